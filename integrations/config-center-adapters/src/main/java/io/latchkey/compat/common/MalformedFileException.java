package io.latchkey.compat.common;

/** Thrown if a file-valued key cannot be parsed. The message gives the reason. */
public final class MalformedFileException extends Exception {
    private static final long serialVersionUID = 1;

    public MalformedFileException(String reason) {
        super(reason, null, false, false);
    }
}
