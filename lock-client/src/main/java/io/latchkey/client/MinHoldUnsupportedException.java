package io.latchkey.client;

import java.io.Serial;

/**
 * Thrown when the servers cannot enforce a {@link AcquireOptions#withMinHold minimum hold}, because they run ZooKeeper
 * or the client uses {@link ClientOptions.Builder#stockProtocol}. Nothing is held.
 */
public final class MinHoldUnsupportedException extends LockUnavailableException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public MinHoldUnsupportedException(String message) {
        super(message);
    }
}
