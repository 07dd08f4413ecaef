package io.latchkey.client;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** Base class of the unchecked exceptions that this library throws. */
public class LatchkeyException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public LatchkeyException(String message) {
        super(message);
    }

    /** Creates an exception with the given message and cause. */
    public LatchkeyException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
