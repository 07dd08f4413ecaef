package io.latchkey.server.replica;

/** Thrown when the server has too much queued work to accept a request. A later retry may succeed. */
public final class OverloadedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    OverloadedException() {
        this("too many writes are in progress");
    }

    public OverloadedException(String message) {
        super(message, null, false, false);
    }
}
