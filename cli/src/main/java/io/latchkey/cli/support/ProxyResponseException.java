package io.latchkey.cli.support;

import java.io.Serial;
import java.net.URI;
import java.net.http.HttpHeaders;

/**
 * A response that is not Latchkey's, such as a proxy's error page. Its status proves nothing about keys or permissions.
 * The message omits the page, which can repeat the request's credentials.
 */
public final class ProxyResponseException extends CliException {
    @Serial
    private static final long serialVersionUID = 1L;

    static final String BODY_LIMIT = "the proxy's request body limit (nginx: client_max_body_size)";

    private final int status;

    ProxyResponseException(URI node, int status) {
        super(
                status == 408 || (status >= 502 && status <= 504) ? ExitCode.UNAVAILABLE : ExitCode.FAILED,
                node + ": HTTP " + status + " from a proxy or another service, not from Latchkey; " + advice(status));
        this.status = status;
    }

    private static String advice(int status) {
        return switch (status) {
            case 400 -> "check that the URL has the scheme and port of the HTTP API";
            case 408, 429 -> "check the proxy's limits";
            case 413 -> "raise " + BODY_LIMIT;
            default ->
                status >= 500
                        ? "check the proxy's backends and timeouts"
                        : "check the URL, and the proxy's routes and access rules";
        };
    }

    /** Recognizes a page before its body has arrived. The API never returns HTML. */
    static boolean isPage(HttpHeaders headers) {
        return headers.firstValue("Content-Type").orElse("").startsWith("text/html");
    }

    /** Returns whether the page may have replaced a server's response. */
    boolean mayHaveBeenForwarded() {
        return status >= 500 || status < 300;
    }

    @Override
    public boolean isTemporary() {
        return super.isTemporary() || status == 429 || status >= 500;
    }
}
