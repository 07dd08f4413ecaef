package io.latchkey.server.zk;

import io.latchkey.server.security.tls.ServerTls;
import java.io.IOException;

/**
 * The additional client port for TLS.
 *
 * @param port the port, or 0 for any free port
 */
public record TlsPort(String address, int port, ServerTls tls) {
    /** Thrown when the server cannot listen on this port. */
    public static final class PortUnavailableException extends IOException {
        private static final long serialVersionUID = 1;

        PortUnavailableException(Throwable cause) {
            super(cause.getMessage(), cause);
        }
    }
}
