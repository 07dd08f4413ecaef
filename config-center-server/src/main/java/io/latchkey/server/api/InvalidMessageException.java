package io.latchkey.server.api;

import java.io.Serial;

/** Thrown when JSON does not match its record. The message names the field and the rule. */
public final class InvalidMessageException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1;

    InvalidMessageException(String message) {
        super(message, null, false, false);
    }
}
