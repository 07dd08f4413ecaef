package io.latchkey.client;

import java.io.Serial;

/**
 * Thrown when the connection is lost after a write was sent, so the write may have been applied. Read the current state
 * before retrying.
 */
public class OutcomeUnknownException extends LatchkeyException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public OutcomeUnknownException(String message) {
        super(message);
    }
}
