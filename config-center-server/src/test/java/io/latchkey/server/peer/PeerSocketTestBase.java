package io.latchkey.server.peer;

import io.latchkey.client.testing.Ports;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Transports for servers 1 to 4 on free loopback ports. */
abstract class PeerSocketTestBase {
    static final int FRAME_MAX = 1_000_000;

    /** Short retry delays, and timeouts that are long enough for a slow machine. */
    private static final PeerConfig.Timing TIMING = new PeerConfig.Timing(5, 50, 60_000, 60_000, 3_000, 20);

    private static final long UNSENT_MAX = 8_000_000;

    private final Vertx vertx = Vertx.vertx();
    private final List<VertxPeerTransport> opened = new ArrayList<>();
    private Map<Integer, PeerAddress> addresses = Map.of();

    @BeforeEach
    void chooseAddresses() throws IOException {
        addresses = freeAddresses(1, 2, 3, 4);
    }

    @AfterEach
    void close() throws Exception {
        opened.forEach(VertxPeerTransport::close);
        vertx.close().toCompletionStage().toCompletableFuture().get(5, TimeUnit.MINUTES);
    }

    static Map<Integer, PeerAddress> freeAddresses(int... ids) {
        Map<Integer, PeerAddress> addresses = new TreeMap<>();
        for (int id : ids) {
            addresses.put(id, new PeerAddress("127.0.0.1", Ports.free()));
        }
        return addresses;
    }

    static PeerCredentials trust(@Nullable String secret) {
        return new PeerCredentials("", secret, null, false);
    }

    PeerAddress address(int id) {
        return addresses.get(id);
    }

    int port(int id) {
        return address(id).port();
    }

    /** Returns the addresses in the form that the engine passes to the transport. */
    Map<Integer, String> addressStrings(int... ids) {
        Map<Integer, String> addressStrings = new TreeMap<>();
        for (int id : ids) {
            addressStrings.put(id, address(id).toString());
        }
        return addressStrings;
    }

    PeerConfig config(int self, PeerCredentials trust) {
        return config(self, trust, 1, 2, 3);
    }

    /** @param list the IDs of the initially known servers */
    PeerConfig config(int self, PeerCredentials trust, int... list) {
        Map<Integer, PeerAddress> known = new TreeMap<>();
        for (int id : list) {
            known.put(id, address(id));
        }
        return new PeerConfig(self, new EnsembleConfig(known), "127.0.0.1", trust, FRAME_MAX, UNSENT_MAX, TIMING);
    }

    /** Returns the configuration with another handshake timeout. */
    static PeerConfig withHandshakeTimeout(int ms, PeerConfig c) {
        PeerConfig.Timing t = c.timing();
        PeerConfig.Timing timing =
                new PeerConfig.Timing(t.retryMin(), t.retryMax(), t.connect(), ms, t.linger(), t.status());
        return new PeerConfig(
                c.self(),
                c.ensemble(),
                c.bindAddress(),
                c.credentials(),
                c.frameBytesMax(),
                c.unsentBytesMax(),
                timing);
    }

    VertxPeerTransport open(PeerConfig config) throws Exception {
        VertxPeerTransport transport = VertxPeerTransport.open(vertx, config)
                .toCompletionStage()
                .toCompletableFuture()
                .get(5, TimeUnit.MINUTES);
        opened.add(transport);
        return transport;
    }

    VertxPeerTransport start(int self, PeerCredentials trust, RecordingListener listener) throws Exception {
        return start(config(self, trust), listener);
    }

    VertxPeerTransport start(PeerConfig config, RecordingListener listener) throws Exception {
        VertxPeerTransport transport = open(config);
        transport.start(listener);
        return transport;
    }

    FakePeer fakePeer(int to) throws IOException {
        return FakePeer.connect(port(to));
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
