package io.latchkey.server.api;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** Thrown when JSON does not match its record. The message names the field and the rule. */
public final class InvalidMessageException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1;

    private final @Nullable String reason;

    InvalidMessageException(String message) {
        this(message, null);
    }

    InvalidMessageException(String message, @Nullable String reason) {
        super(message, null, false, false);
        this.reason = reason;
    }

    /** Returns the reason in the problem response, if there is one. */
    public @Nullable String reason() {
        return reason;
    }
}
