package io.latchkey.client;

import java.io.Serial;

/** Thrown when a conditional write finds a different version than expected. Read the current value before retrying. */
public class ConfigConflictException extends LatchkeyException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public ConfigConflictException(String message) {
        super(message);
    }
}
