package io.latchkey.testing.rehearsal;

import static io.latchkey.testing.rehearsal.Deployment.SERVERS;

import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.SlowLink;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;

/** The network of a deployment: the ports of the servers, the links between them, and each {@link Route} to them. */
final class Topology implements AutoCloseable {
    /** A server listens on the port of its advertised address, so its relay uses another loopback address. */
    static final String RELAY_HOST = "127.0.0.2";

    private static final Duration PEER_ROUND_TRIP = Duration.ofMillis(5);
    private static final int PEER_MEGABITS = 1_000;
    private static final Duration DISTANT_ROUND_TRIP = Duration.ofMillis(150);
    private static final int DISTANT_MEGABITS = 10;

    private final int firstPort = Ports.firstOf(9);
    private final int balancedClientPort = Ports.free();
    private final int balancedHttpPort = Ports.free();
    private final int firstDistantPort = Ports.firstOf(6);
    private final List<FaultProxy> relays = new ArrayList<>();

    Topology() {
        SlowLink distant = new SlowLink(DISTANT_ROUND_TRIP, DISTANT_MEGABITS);
        for (int id : SERVERS) {
            relays.add(FaultProxy.over(
                    new SlowLink(PEER_ROUND_TRIP, PEER_MEGABITS),
                    new InetSocketAddress(RELAY_HOST, peerPort(id)),
                    peerPort(id)));
            for (int port : List.of(clientPort(id), httpPort(id))) {
                relays.add(FaultProxy.over(
                        distant, new InetSocketAddress(InetAddress.getLoopbackAddress(), distantPort(port)), port));
            }
        }
    }

    /**
     * Returns the configuration of HAProxy, which balances each HTTP request and each connection to the client port. It
     * follows the guide, but checks health with HTTP/1.1, which the release before the upgrade requires.
     */
    String balancerConfig() {
        return """
                global
                  maxconn 200
                  log stdout format iso daemon
                defaults
                  log global
                  option dontlog-normal
                  timeout connect 2s
                  timeout client 70s
                  timeout server 70s
                  balance roundrobin
                  option redispatch 1
                listen http
                  mode http
                  option httplog
                  bind 127.0.0.1:%d ssl crt balancer.pem alpn h2,http/1.1
                  option abortonclose
                  option forwardfor
                  http-request set-header X-Forwarded-Proto https
                  option httpchk
                  http-check send meth GET uri /readyz ver HTTP/1.1 hdr Host localhost
                  default-server ssl ca-file ca.crt check rise 1 on-marked-down shutdown-sessions
                %s
                listen clients
                  mode tcp
                  option tcplog
                  bind 127.0.0.1:%d
                %s
                """.formatted(
                balancedHttpPort,
                join("\n", id -> "  server s%d 127.0.0.1:%d".formatted(id, httpPort(id))),
                balancedClientPort,
                join("\n", id -> "  server s%1$d 127.0.0.1:%2$d track http/s%1$d".formatted(id, clientPort(id))));
    }

    /** Returns the arguments of {@code latchkey init}. */
    String hosts() {
        return join(" ", id -> "%s:%d:%d:%d".formatted(RELAY_HOST, peerPort(id), clientPort(id), httpPort(id)));
    }

    /** Returns the name of the directory that {@code latchkey init} writes for a server. */
    String hostDirectory(int id) {
        return RELAY_HOST + "_" + peerPort(id);
    }

    String urls(Route route) {
        return addresses(route, "https://localhost:", this::httpPort, balancedHttpPort);
    }

    String connectString(Route route) {
        return addresses(route, "localhost:", this::clientPort, balancedClientPort);
    }

    private String addresses(Route route, String prefix, IntUnaryOperator port, int balancedPort) {
        return switch (route) {
            case DIRECT -> join(",", id -> prefix + port.applyAsInt(id));
            case BALANCED -> prefix + balancedPort;
            case DISTANT -> join(",", id -> prefix + distantPort(port.applyAsInt(id)));
        };
    }

    int clientPort(int id) {
        return firstPort + id - 1;
    }

    int httpPort(int id) {
        return clientPort(id) + 3;
    }

    private int peerPort(int id) {
        return clientPort(id) + 6;
    }

    private int distantPort(int serverPort) {
        return firstDistantPort + serverPort - firstPort;
    }

    private static String join(String separator, IntFunction<String> entry) {
        return SERVERS.stream().map(entry::apply).collect(Collectors.joining(separator));
    }

    @Override
    public void close() {
        relays.forEach(FaultProxy::close);
    }
}
