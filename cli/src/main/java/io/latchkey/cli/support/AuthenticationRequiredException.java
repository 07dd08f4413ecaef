package io.latchkey.cli.support;

import java.io.Serial;
import java.net.URI;

/** Thrown when the server requires authentication and the command has no credentials. */
public final class AuthenticationRequiredException extends AccessDeniedException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final URI node;
    private final String detail;

    /** Appends advice to the server's message. */
    AuthenticationRequiredException(URI node, String detail, String keyFile) {
        super(
                detail + "; run 'latchkey login --api " + node + "', or pass --token-file FILE or --user NAME",
                node,
                keyFile);
        this.node = node;
        this.detail = detail;
    }

    /** Returns the server that denied access. */
    URI node() {
        return node;
    }

    /** Returns the message without the advice. */
    public String detail() {
        return detail;
    }
}
