package io.latchkey.client;

import java.io.Serial;

/** Thrown when a configuration value cannot be converted to the requested type. */
public class ConfigFormatException extends LatchkeyException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public ConfigFormatException(String message) {
        super(message);
    }
}
