package io.latchkey.client.internal.lock;

import io.latchkey.client.LockUnavailableException;
import java.io.Serial;

/** Signals that no server responded or the session expired while waiting, so a retry may succeed. */
final class OutageException extends LockUnavailableException {
    @Serial
    private static final long serialVersionUID = 1L;

    OutageException(String message) {
        super(message);
    }
}
