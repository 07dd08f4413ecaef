package io.latchkey.server.config.split;

/** A file or a set of keys cannot be converted without changing its meaning. The message names the line or key. */
public final class ConversionException extends Exception {
    private static final long serialVersionUID = 1L;

    ConversionException(String message) {
        super(message);
    }

    ConversionException(int line, String message) {
        super("line " + line + ": " + message);
    }
}
