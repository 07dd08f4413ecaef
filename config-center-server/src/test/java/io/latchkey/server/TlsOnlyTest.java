package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.internal.session.SslContextFactory;
import io.latchkey.client.testing.Ports;
import io.latchkey.server.security.tls.TestCertificate;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server without a plaintext client port. */
class TlsOnlyTest {
    @TempDir
    Path dir;

    private Map<Setting<?>, String> settings(Map<Setting<?>, String> more) throws Exception {
        TestCertificate certificate = TestCertificate.create(dir, "server", "ip:127.0.0.1,dns:localhost");
        Map<Setting<?>, String> settings = new HashMap<>(Map.of(
                Settings.CLIENT_PORT,
                "none",
                Settings.CLIENT_TLS_PORT,
                Integer.toString(Ports.free()),
                Settings.CLIENT_TLS_CERTIFICATE.file(),
                certificate.certificate().toString(),
                Settings.CLIENT_TLS_CERTIFICATE.key(),
                certificate.key().toString(),
                Settings.CLIENT_FOUR_LETTER_WORDS,
                "conf, srvr"));
        settings.putAll(more);
        return settings;
    }

    @Test
    void clients_and_four_letter_words_are_served_over_tls() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            Map<Setting<?>, String> settings = settings(Map.of());
            int port = Integer.parseInt(settings.get(Settings.CLIENT_TLS_PORT));
            nodes.start(1, dir.resolve("data"), settings);
            assertThat(nodes.clientPort(1)).isZero();
            ClientOptions options = ClientOptions.builder("127.0.0.1:" + port)
                    .tls(dir.resolve("server.crt"))
                    .connectTimeout(Duration.ofMinutes(2))
                    .build();
            try (LockClient client = LockClient.connect(options)) {
                client.lock("orders/1").acquire().close();
            }
            try (Socket socket = SslContextFactory.trusting(dir.resolve("server.crt"))
                    .getSocketFactory()
                    .createSocket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream().write("conf".getBytes(StandardCharsets.US_ASCII));
                assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                        .contains("clientPort=-1\n", "secureClientPort=" + port + "\n");
            }
            assertThat(nodes.http(1, "GET", "/readyz").statusCode()).isEqualTo(200);
            assertThat(nodes.http(1, "GET", "/commands/configuration").body()).contains("\"client_port\"");
            assertThat(nodes.cluster(1).getBoolean("serving")).isTrue();
        }
    }

    @Test
    void tls_port_in_use_is_reported_with_its_flag() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone();
                java.net.ServerSocket taken = new java.net.ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = Integer.toString(taken.getLocalPort());
            assertThatThrownBy(
                            () -> nodes.start(1, dir.resolve("data"), settings(Map.of(Settings.CLIENT_TLS_PORT, port))))
                    .hasMessageContaining("TLS clients at 127.0.0.1:" + port + ": address already in use")
                    .hasMessageContaining("--client-tls-port");
        }
    }

    private void assertRejected(Map<Setting<?>, String> more, String... parts) {
        assertThatThrownBy(() -> EmbeddedNodes.standalone().config(1, dir.resolve("data"), settings(more)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(parts);
    }

    @Test
    void tls_port_must_differ_from_all_other_ports() throws IOException {
        assertRejected(
                Map.of(Settings.CLIENT_TLS_PORT, "2281", Settings.CLIENT_PORT, "2281"), "port 2281", "must differ");
        assertRejected(
                Map.of(Settings.CLIENT_TLS_PORT, "8080", Settings.HTTP_PORT, "8080"), "port 8080", "must differ");
        assertRejected(Map.of(Settings.CLIENT_TLS_PORT, "8081", Settings.HTTP_HEALTH_PORT, "8081"), "must differ");
        String peers = "1=127.0.0.1:2888,2=127.0.0.1:2889";
        assertRejected(
                Map.of(Settings.CLIENT_TLS_PORT, "2888", Settings.PEERS_SERVERS, peers), "port 2888", "must differ");
    }

    @Test
    void tls_port_may_equal_the_client_port_on_another_address() throws Exception {
        Map<Setting<?>, String> settings = settings(Map.of(
                Settings.CLIENT_TLS_PORT,
                "2281",
                Settings.CLIENT_PORT,
                "2281",
                Settings.CLIENT_TLS_ADDRESS,
                "10.0.0.7"));
        assertThat(EmbeddedNodes.standalone()
                        .config(1, dir.resolve("data"), settings)
                        .clients()
                        .port())
                .isEqualTo(2281);
    }

    @Test
    void config_without_any_client_port_is_rejected() {
        assertThatThrownBy(() ->
                        EmbeddedNodes.standalone().config(1, dir.resolve("data"), Map.of(Settings.CLIENT_PORT, "none")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("client.tlsPort");
    }
}
