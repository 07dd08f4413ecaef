package io.latchkey.protocol;

import java.io.Serial;

/** Thrown when the server sends an invalid frame. The connection is then closed. */
public final class MalformedFrameException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public MalformedFrameException(String message) {
        super(message);
    }
}
