package io.latchkey.client.internal.binding;

import java.io.Serial;

/**
 * Thrown when text cannot be converted to the requested type. The message never contains the text, which may be a
 * secret.
 */
public final class ValueConversionException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    private final String location;

    /**
     * @param location the key or document path, or "" if there is no single one
     * @param reason the problem, such as {@code is not a number}
     */
    public ValueConversionException(String location, String reason) {
        super(location.isEmpty() ? reason : location + " " + reason);
        this.location = location;
    }

    /** Returns the message, which is never null. */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    /** Returns the key or document path, or "" if there is no single one. */
    public String location() {
        return location;
    }
}
