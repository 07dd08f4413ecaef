package io.latchkey.client;

import java.io.Serial;

/**
 * Thrown when no server is reachable within the timeout, or the session expires before the response arrives. Unless the
 * method documents otherwise, the call has acquired and changed nothing and is safe to retry.
 */
public class ServiceUnavailableException extends LatchkeyException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public ServiceUnavailableException(String message) {
        super(message);
    }
}
