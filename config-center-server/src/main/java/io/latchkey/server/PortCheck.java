package io.latchkey.server;

import io.latchkey.server.http.support.CompatConfig;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.setup.ServerConfig;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a server's ports are free before it joins an election. Otherwise a server that is about to fail would
 * first become the leader, and log that it is.
 */
final class PortCheck {
    private PortCheck() {}

    /**
     * Binds and releases each client-facing port. Blocks.
     *
     * @throws IOException if a port that the server requires is not available
     */
    static void run(ServerConfig config) throws IOException {
        Integer plain = config.clients().port();
        if (plain != null) {
            probe("clients", config.clients().address(), plain, "--client-port");
        }
        ServerConfig.ClientPort tls = config.protection().clients();
        if (tls != null) {
            probe("TLS clients", tls.address(), tls.port(), "--client-tls-port");
        }
        if (config.settings().get(Settings.HTTP_ENABLED) && !config.httpOptional()) {
            String address = config.http().address();
            probe("HTTP", address, config.http().port(), "--http-port");
            CompatConfig.Port port = config.http().compat().port();
            if (port != null) {
                probe(
                        port.clients(),
                        address,
                        port.number(),
                        Settings.require(port.setting()).flag());
            }
        }
    }

    /** The socket never listens, so no client can connect to it and then be disconnected. */
    private static void probe(String purpose, String host, int port, String flag) throws IOException {
        InetSocketAddress address = new InetSocketAddress(host, Math.max(port, 0));
        if (port <= 0 || address.isUnresolved()) {
            return; // The listener chooses a free port, or reports the unknown host.
        }
        try (SocketChannel socket = SocketChannel.open()) {
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address);
        } catch (BindException e) {
            throw cannotListen(purpose, PeerAddress.format(host, port), flag, e);
        }
    }

    /** Describes a failed bind, with the flag that changes the port. */
    static IOException cannotListen(String purpose, String address, String flag, Throwable cause) {
        String reason = String.valueOf(cause.getMessage());
        if (reason.contains("assign requested address")) {
            reason = "the address does not belong to this host";
        } else if (reason.contains("Permission denied")) {
            reason = "permission denied (ports below 1024 are usually privileged); choose another port with " + flag;
        } else if (isBind(cause)) {
            reason = "address already in use; choose another port with " + flag;
        }
        return new IOException("cannot listen for " + purpose + " at " + address + ": " + reason, cause);
    }

    static boolean isBind(@Nullable Throwable e) {
        return e != null && (e instanceof BindException || isNativeBind(e) || isBind(e.getCause()));
    }

    /** Netty's native transport has no exception class for a failed bind, but its message names the call. */
    private static boolean isNativeBind(Throwable e) {
        return e instanceof IOException
                && e.getMessage() != null
                && e.getMessage().startsWith("bind(");
    }
}
