package io.latchkey.protocol;

import java.io.Serial;

/** Thrown for an invalid frame. It has no stack trace, which would be expensive for an exception that any client can trigger. */
public final class MalformedFrameException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public MalformedFrameException(String message) {
        super(message, null, false, false);
    }
}
