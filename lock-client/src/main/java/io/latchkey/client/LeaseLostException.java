package io.latchkey.client;

import java.io.Serial;

/**
 * Thrown when a lease is no longer held. Another client may hold the lock, so stop modifying the protected resource,
 * including for cleanup.
 */
public class LeaseLostException extends LatchkeyException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public LeaseLostException(String message) {
        super(message);
    }
}
