package io.latchkey.spring;

import io.latchkey.client.LatchkeyException;
import java.io.Serial;

/**
 * Thrown instead of calling a {@link Locked} method whose lock was still held after {@link Locked#waitAtMost}. The
 * message names the holder, as read immediately after the wait.
 */
public class LockHeldException extends LatchkeyException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public LockHeldException(String message) {
        super(message);
    }
}
