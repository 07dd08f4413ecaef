package io.latchkey.client.internal.binding;

import java.io.Serial;

/** Texts make no value of the type that is wanted. The message never repeats them, since they may be secrets. */
public final class ValueConversionException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    private final String place;

    /**
     * Names the key.
     *
     * @param place  the key, or a place in a document; "" if it is not a single one
     * @param reason what is wrong with it, as in {@code is not a number}
     */
    public ValueConversionException(String place, String reason) {
        super(place.isEmpty() ? reason : place + " " + reason);
        this.place = place;
    }

    /** The message, which is always there. */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    /** The key, or a place in a document; "" if it is not a single one. */
    public String place() {
        return place;
    }
}
