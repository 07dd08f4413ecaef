package io.latchkey.server.http.support;

import java.io.IOException;

/** Thrown when the server cannot listen on a port that an adapter needs. */
public final class PortUnavailableException extends IOException {
    private static final long serialVersionUID = 1;

    public PortUnavailableException(Throwable cause) {
        super(cause.getMessage(), cause);
    }
}
