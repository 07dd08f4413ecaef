package io.latchkey.server.settings;

/** Thrown with a message that identifies the invalid part of a long value. */
final class InvalidPartException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    InvalidPartException(String message) {
        super(message);
    }
}
