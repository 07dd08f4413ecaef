package io.latchkey.server.zk;

import io.latchkey.server.security.tls.ServerTls;
import java.io.IOException;

/**
 * A second port, for clients that speak TLS.
 *
 * @param port 0 for any free one
 */
public record TlsPort(String address, int port, ServerTls tls) {
    /** The server can't listen at this port. */
    public static final class Closed extends IOException {
        private static final long serialVersionUID = 1;

        Closed(Throwable cause) {
            super(cause.getMessage(), cause);
        }
    }
}
