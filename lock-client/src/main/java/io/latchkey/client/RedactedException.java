package io.latchkey.client;

import java.io.Serial;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * A copy of an exception, for logging a failure of code that handles decrypted values. It has the class names and stack
 * traces of the exception, its causes and its suppressed exceptions. It omits their messages entirely, because masking
 * cannot recognize a part or another encoding of a secret.
 */
public final class RedactedException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private static final int EXCEPTIONS_MAX = 100;

    private RedactedException(Throwable original) {
        super(original.getClass().getName() + " (message omitted because it may contain a secret)");
    }

    /** Returns a copy of the failure without its messages. */
    public static RedactedException of(Throwable failure) {
        return copy(failure, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static RedactedException copy(Throwable original, Set<Throwable> seen) {
        RedactedException copy = new RedactedException(original);
        copy.setStackTrace(original.getStackTrace());
        if (seen.size() < EXCEPTIONS_MAX && seen.add(original)) {
            Throwable cause = original.getCause();
            if (cause != null) {
                copy.initCause(copy(cause, seen));
            }
            for (Throwable suppressed : original.getSuppressed()) {
                copy.addSuppressed(copy(suppressed, seen));
            }
        }
        return copy;
    }
}
