package io.latchkey.protocol;

import java.io.Serial;

/** The server sent bytes that are no valid frame; the connection is given up. */
public final class MalformedFrameException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public MalformedFrameException(String message) {
        super(message);
    }
}
