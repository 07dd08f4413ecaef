package io.latchkey.zab.codec;

/** Thrown for malformed data. The message gives the position and the cause. */
public final class FormatException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public FormatException(String message) {
        super(message);
    }
}
