package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.security.tls.HandshakeFailureLog;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.security.tls.TestCertificate;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("e2e")
class TlsFailureLogTest {
    /** A handshake record of an unknown message type. */
    private static final byte[] MALFORMED = {22, 3, 1, 0, 5, 'h', 'e', 'l', 'l', 'o'};

    private static final int ATTEMPTS = 30;

    @ParameterizedTest
    @CsvSource({
        "auto, BoringSSL, 'the JDK, because the port requests certificates and engine.nativeTls is auto'",
        "true, BoringSSL, BoringSSL",
        "false, 'the JDK, because engine.nativeTls is false', 'the JDK, because engine.nativeTls is false'"
    })
    void every_port_logs_its_engine_and_failed_handshakes_with_the_address_and_a_rate_limit(
            String nativeTls, String engine, String peerEngine, @TempDir Path dir) throws Exception {
        TestCertificate certificate = TestCertificate.create(dir, "server", "ip:127.0.0.1");
        int peers = Ports.free();
        Map<Setting<?>, String> settings = new HashMap<>(certificate.forHttp());
        settings.put(Settings.ENGINE_NATIVE_TLS, nativeTls);
        settings.put(Settings.CLIENT_TLS_PORT, "0");
        settings.put(Settings.PEERS_SERVERS, "1=127.0.0.1:" + peers);
        settings.put(
                Settings.PEERS_TLS_CERTIFICATE.file(), certificate.certificate().toString());
        settings.put(Settings.PEERS_TLS_CERTIFICATE.key(), certificate.key().toString());
        settings.put(
                Settings.PEERS_TLS_AUTHORITY.file(), certificate.certificate().toString());
        try (LogCapture handshakes = new LogCapture(HandshakeFailureLog.class);
                LogCapture clientPort = new LogCapture(Class.forName("io.latchkey.server.zk.ZkLoop"));
                LogCapture engines = new LogCapture(ServerTls.class);
                LogCapture vertx = new LogCapture(ConnectionBase.class)) {
            try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
                nodes.start(1, settings);
                assertThat(engines.messages())
                        .contains(
                                "TLS on the client port uses " + engine,
                                "TLS on the HTTP port uses " + engine,
                                "TLS on the peer port uses " + peerEngine);
                failHandshakes(nodes.node(1).httpPort(), handshakes, "the HTTP client");
                failHandshakes(peers, handshakes, "the peer");
                failHandshakes(nodes.node(1).clientTlsPort(), clientPort, "the client");
            }
            assertThat(vertx.messages()).isEmpty();
        }
    }

    private static void failHandshakes(int port, LogCapture log, String client) throws Exception {
        log.clear();
        for (int i = 0; i < ATTEMPTS; i++) {
            failHandshake(port);
        }
        Waiting.until("the failure is logged", () -> !log.messages().isEmpty());
        assertThat(log.messages())
                .hasSizeLessThan(ATTEMPTS / 2) // A stalled machine may log a few.
                .anyMatch(line -> line.startsWith("TLS handshake with " + client + " at 127.0.0.1 failed: "));
    }

    private static void failHandshake(int port) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream().write(MALFORMED);
            socket.getInputStream().readAllBytes();
        } catch (SocketException e) {
            assertThat(e).hasMessageContaining("reset");
        }
    }
}
