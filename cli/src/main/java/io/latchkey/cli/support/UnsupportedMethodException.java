package io.latchkey.cli.support;

import java.io.Serial;

/** The server responded with status 405, which an older server does for an endpoint that it lacks. */
public final class UnsupportedMethodException extends CliException {
    @Serial
    private static final long serialVersionUID = 1L;

    UnsupportedMethodException(String message) {
        super(message);
    }
}
