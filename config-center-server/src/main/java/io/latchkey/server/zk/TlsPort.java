package io.latchkey.server.zk;

import io.latchkey.server.security.tls.PortTls;
import java.io.IOException;

/**
 * A second port, for clients that speak TLS.
 *
 * @param port 0 for any free one
 */
public record TlsPort(String address, int port, PortTls tls) {
    /** The server can't listen at this port. */
    public static final class Closed extends IOException {
        private static final long serialVersionUID = 1;

        Closed(Throwable cause) {
            super(cause.getMessage(), cause);
        }
    }
}
