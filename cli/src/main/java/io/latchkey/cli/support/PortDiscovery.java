package io.latchkey.cli.support;

import io.latchkey.client.session.ConnectString;
import io.latchkey.server.api.cluster.PortInfo;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Discovers a server's HTTP port from its client port and vice versa, so that users can specify either. */
public final class PortDiscovery {
    /** Marks a client port that was given where an HTTP API is needed. */
    public static final String CLIENT_PORT_PREFIX = "clients://";

    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1", "[::1]");
    private static final int TIMEOUT_MS = 3_000;
    private static final int RESPONSE_BYTES_MAX = 4_096;
    private static final int PAUSE_MS = 300;
    private static final int DEFAULT_API_PORT = 8080;

    private PortDiscovery() {}

    /**
     * The client ports that a command connects to.
     *
     * @param tls whether they use TLS
     */
    public record ClientPorts(String servers, boolean tls) {}

    public static boolean isLoopback(String host) {
        return LOOPBACK.contains(host);
    }

    /**
     * Discovers the servers' HTTP APIs.
     *
     * @param clients their client ports, each prefixed with {@link #CLIENT_PORT_PREFIX}
     * @param tls the TLS context, or null for plaintext
     * @throws CliException if no server reports its API, because the default port may belong to a different server
     */
    static List<String> apis(List<String> clients, @Nullable SSLContext tls) {
        String named = String.join(",", clients).replace(CLIENT_PORT_PREFIX, "");
        try {
            List<String> apis = ConnectString.parse(named).hosts().stream()
                    .map(server -> api(server, tls))
                    .filter(api -> !api.isEmpty())
                    .toList();
            if (!apis.isEmpty()) {
                return apis;
            }
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, "LATCHKEY_SERVER: " + e.getMessage());
        }
        throw new CliException(
                ExitCode.UNAVAILABLE,
                "no server is reachable at " + named
                        + " (from LATCHKEY_SERVER); start it, or specify another with --api");
    }

    /**
     * Returns an empty string if the server does not respond. A server on the default client port is assumed to use the
     * default HTTP port.
     */
    private static String api(ConnectString.HostPort server, @Nullable SSLContext tls) {
        String notified = sendWord(server.host(), server.port(), tls, "http");
        String response = notified.matches("https?:[1-9][0-9]*") ? notified : "";
        String usual = server.port() == ConnectString.DEFAULT_PORT ? "http:" + DEFAULT_API_PORT : "";
        String[] parts = (response.isEmpty() ? usual : response).split(":", 2);
        String host = server.host().contains(":") ? "[" + server.host() + "]" : server.host();
        return parts.length == 2 ? parts[0] + "://" + host + ":" + parts[1] : "";
    }

    /**
     * Returns the login for the first of these servers, or null. It is never sent in plaintext to another host.
     *
     * @param clients the client ports
     */
    public static TokenStore.@Nullable Login login(String clients, boolean tls, CredentialOptions signIn) {
        ConnectString.HostPort server = ConnectString.parse(clients).hosts().get(0);
        boolean secret = tls || signIn.authority() != null || isLoopback(server.host());
        SSLContext context = tls ? signIn.tls(signIn.authority()) : null;
        return secret && signIn.needsLogin()
                ? signIn.logins()
                        .ofHost(
                                server.host(),
                                () -> URI.create(api(server, context)).getPort())
                : null;
    }

    /** Sends a four-letter word and returns the response, or an empty string if there is none. */
    public static String sendWord(String host, int port, @Nullable SSLContext tls, String word) {
        try (Socket socket = tls == null ? new Socket() : tls.getSocketFactory().createSocket()) {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readNBytes(RESPONSE_BYTES_MAX), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Discovers the servers' client ports.
     *
     * @param named client ports or HTTP API URLs
     * @param timeout how long to wait for one of them to respond
     * @throws CliException if none responds, because the default port may belong to a different server
     */
    public static ClientPorts clients(String named, boolean byTls, CredentialOptions signIn, Duration timeout)
            throws InterruptedException {
        if (!named.contains("://")) {
            return new ClientPorts(named, byTls);
        }
        ApiOptions api = new ApiOptions(signIn);
        List<URI> nodes = ApiOptions.nodes(List.of(named.split(",")));
        boolean tls = byTls
                || signIn.authority() != null
                || signIn.hasCertificate()
                || nodes.stream().anyMatch(PortDiscovery::needsTls);
        long end = System.nanoTime() + timeout.toNanos();
        while (true) {
            try {
                return new ClientPorts(clients(api, nodes, tls), tls);
            } catch (CliException e) {
                if (e.exitCode() != ExitCode.UNAVAILABLE || System.nanoTime() - end > 0) {
                    String reason = String.valueOf(e.getMessage());
                    throw new CliException(
                            e.exitCode(), reason.replace("--api", "--server")); // These commands use --server instead.
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            }
        }
    }

    /** Returns the client ports of all responding servers, or throws the last failure. */
    private static String clients(ApiOptions api, List<URI> nodes, boolean tls) throws InterruptedException {
        StringJoiner servers = new StringJoiner(",");
        for (URI node : nodes) {
            try {
                servers.add(node.getHost() + ":" + port(api, node, tls));
            } catch (CliException e) {
                if (servers.length() == 0 && node.equals(nodes.getLast())) {
                    throw e;
                }
            }
        }
        return servers.toString();
    }

    /** A user who reaches the API over TLS expects no plaintext on the network. Loopback traffic is exempt. */
    private static boolean needsTls(URI node) {
        return "https".equals(node.getScheme()) && !isLoopback(node.getHost());
    }

    private static int port(ApiOptions api, URI node, boolean tls) throws InterruptedException {
        PortInfo ports = api.client(List.of(node)).get("/ports", PortInfo.class);
        int port = tls ? ports.clientTls() : ports.client();
        if (port < 0) {
            throw new CliException("locks require a client port " + (tls ? "with" : "without") + " TLS, but " + node
                    + " has none; set " + (tls ? "client.tlsPort" : "client.port")
                    + " on that server, or specify another with --server");
        }
        return port;
    }
}
