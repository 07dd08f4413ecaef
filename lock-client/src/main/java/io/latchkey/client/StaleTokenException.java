package io.latchkey.client;

import java.io.Serial;

/**
 * Thrown when a fenced resource has seen a higher fencing token. The caller has lost the lock, possibly without having
 * been notified yet, and must stop writing.
 */
public class StaleTokenException extends LatchkeyException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the rejected token and a description of the higher token. */
    public StaleTokenException(FencingToken refused, String known) {
        super("rejected a write with stale fencing token " + refused + ": " + known
                + ". The lock was lost; stop writing and acquire it again");
    }
}
