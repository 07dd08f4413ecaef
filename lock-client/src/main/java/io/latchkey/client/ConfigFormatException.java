package io.latchkey.client;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** Thrown when a configuration value cannot be converted to the requested type. */
public class ConfigFormatException extends LatchkeyException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public ConfigFormatException(String message) {
        super(message);
    }

    /** Creates an exception with the given message and the exception of the type's factory method, if any. */
    public ConfigFormatException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
