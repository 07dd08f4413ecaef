package io.latchkey.zab.storage;

import java.io.IOException;

/**
 * Thrown when durable data is corrupt or missing in a way that a torn write cannot explain. The message gives the cause
 * and location.
 */
public final class CorruptDataException extends IOException {
    private static final long serialVersionUID = 1;

    private final String description;

    public CorruptDataException(String description) {
        super(description);
        this.description = description;
    }

    public CorruptDataException(String description, Throwable cause) {
        super(description, cause);
        this.description = description;
    }

    /** Returns the message. */
    public String description() {
        return description;
    }
}
