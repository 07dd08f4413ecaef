package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.CheckedHttpClient;
import io.latchkey.server.security.tls.TestCertificate;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.Storage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In-process servers: startup, shutdown, startup failures and clustering. */
class NodeVerticleTest {
    @TempDir
    Path dir;

    private final List<Running> running = new ArrayList<>();

    private record Running(Vertx vertx, NodeVerticle node) {
        void stop() throws Exception {
            Waiting.get(vertx.close().toCompletionStage());
        }
    }

    @AfterEach
    void stopAll() throws Exception {
        for (Running each : running) {
            each.stop();
        }
    }

    private ServerConfig config(int id, Map<Setting<?>, String> more) throws Exception {
        Map<Setting<?>, String> flags = new HashMap<>(Map.of(
                Settings.ID,
                Integer.toString(id),
                Settings.DATA_DIR,
                dir.resolve("node-" + id).toString(),
                Settings.CLIENT_PORT,
                "0",
                Settings.HTTP_PORT,
                "0"));
        flags.putAll(more);
        return ServerConfig.of(SettingsLoader.load(null, Map.of(), flags));
    }

    private Running start(ServerConfig config) throws Exception {
        Vertx vertx = NodeProcess.vertx(config);
        NodeVerticle node = new NodeVerticle(config, problem -> {
            throw new AssertionError("unexpected fatal server error", problem);
        });
        Running started = new Running(vertx, node);
        running.add(started);
        Waiting.get(vertx.deployVerticle(node).toCompletionStage());
        return started;
    }

    private static ZooKeeper connect(Running node) throws Exception {
        return EmbeddedNodes.connected(node.node().clientPort());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void server_serves_clients_and_recovers_its_data_after_a_restart() throws Exception {
        Running first = start(config(1, Map.of()));
        try (ZooKeeper client = connect(first)) {
            client.create("/kept", bytes("value"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        HttpResponse<String> ui = CheckedHttpClient.create()
                .send(
                        HttpRequest.newBuilder(URI.create(
                                        "http://127.0.0.1:" + first.node().httpPort() + "/"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(ui.statusCode()).isEqualTo(200);
        first.stop();

        Running again = start(config(1, Map.of()));
        try (ZooKeeper client = connect(again)) {
            assertThat(client.getData("/kept", false, null)).isEqualTo(bytes("value"));
        }
    }

    @Test
    void a_port_in_use_is_detected_before_the_engine_starts() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Map<Setting<?>, String> port = Map.of(Settings.CLIENT_PORT, Integer.toString(taken.getLocalPort()));
            NodeVerticle server = new NodeVerticle(config(1, port), Throwable::printStackTrace);
            Vertx vertx = Vertx.vertx();
            try {
                assertThatThrownBy(
                                () -> Waiting.get(vertx.deployVerticle(server).toCompletionStage()))
                        .hasMessageContaining("already in use");
                assertThat(server.engine()).isNull();
            } finally {
                Waiting.get(vertx.close().toCompletionStage());
            }
        }
    }

    @Test
    void client_port_in_use_is_reported_with_its_flag_and_a_retry_can_start() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = Integer.toString(taken.getLocalPort());
            assertThatThrownBy(() -> start(config(1, Map.of(Settings.CLIENT_PORT, port))))
                    .hasMessageContaining("cannot listen for clients at 127.0.0.1:" + port + ": address already in use")
                    .hasMessageContaining("--client-port");
        }
        start(config(1, Map.of()));
    }

    /** A task that still runs at process exit would fail and print a stack trace below the one-line error. */
    @Test
    void failed_start_completes_only_after_all_its_startup_tasks() throws Exception {
        CountDownLatch openFailed = new CountDownLatch(1);
        CountDownLatch warm = new CountDownLatch(1);
        NodeEnvironment environment = new NodeEnvironment() {
            @Override
            public Storage open(DiskConfig config) throws IOException {
                openFailed.countDown();
                throw new IOException("in use");
            }

            @Override
            public void warmUp() {
                Waiting.awaitUninterruptibly(warm);
            }
        };
        Vertx vertx = Vertx.vertx();
        NodeVerticle node = new NodeVerticle(config(1, Map.of()), environment, problem -> {});
        running.add(new Running(vertx, node));
        Future<String> started = vertx.deployVerticle(node);
        openFailed.await();
        for (int i = 0; i < 100; i++) { // a start that does not wait completes after about five such steps
            Waiting.get(vertx.executeBlocking(() -> null).toCompletionStage());
        }
        assertThat(started.isComplete()).isFalse();
        warm.countDown();
        assertThatThrownBy(() -> Waiting.get(started.toCompletionStage())).hasMessageContaining("in use");
    }

    /** Another port would not help. The address is reserved for documentation, so no host has it. */
    @Test
    void non_local_bind_address_is_reported_as_not_belonging_to_the_host() {
        assertThatThrownBy(() -> start(config(1, Map.of(Settings.CLIENT_ADDRESS, "192.0.2.1"))))
                .hasMessageEndingWith(
                        "cannot listen for clients at 192.0.2.1:0: the address does not belong to this host");
    }

    @Test
    void mismatched_tls_key_is_not_reported_as_a_port_error() throws Exception {
        TestCertificate one = TestCertificate.create(dir, "one", "ip:127.0.0.1");
        TestCertificate other = TestCertificate.create(dir, "other", "ip:127.0.0.1");
        Map<Setting<?>, String> tls = Map.of(
                Settings.CLIENT_TLS_PORT,
                "0",
                Settings.CLIENT_TLS_CERTIFICATE.file(),
                one.certificate().toString(),
                Settings.CLIENT_TLS_CERTIFICATE.key(),
                other.key().toString());
        assertThatThrownBy(() -> start(config(1, tls)))
                .hasMessageContaining(other.key().toString())
                .hasMessageNotContainingAny("port", "listen");
    }

    @Test
    void http_port_in_use_is_fatal_only_if_it_was_configured() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            ServerConfig explicit = config(1, Map.of(Settings.HTTP_PORT, Integer.toString(port)));
            assertThatThrownBy(() -> start(explicit))
                    .hasMessageContaining("cannot listen for HTTP at 127.0.0.1:" + port + ": address already in use")
                    .hasMessageContaining("--http-port");
            ServerConfig optional = new ServerConfig(
                    explicit.settings(),
                    explicit.servers(),
                    explicit.clients(),
                    explicit.http(),
                    true,
                    explicit.peers(),
                    explicit.protection());
            Running without = start(optional);
            assertThat(without.node().httpPort()).isZero();
            connect(without).close();
        }
    }

    @Test
    void health_port_serves_only_liveness_and_readiness() throws Exception {
        int port = Ports.free();
        String one = "1=127.0.0.1:%d,2=127.0.0.1:%d".formatted(Ports.free(), Ports.free());
        // no quorum: alive and not ready
        start(config(
                1,
                Map.of(
                        Settings.HTTP_HEALTH_PORT,
                        Integer.toString(port),
                        Settings.PEERS_SERVERS,
                        one,
                        Settings.HTTP_ENABLED,
                        "false")));
        assertThat(status(port, "/livez")).isEqualTo(200);
        assertThat(status(port, "/readyz")).isEqualTo(503);
        assertThat(status(port, "/api/v1/cluster")).isEqualTo(404);
        start(config(2, Map.of(Settings.PEERS_SERVERS, one)));
        Waiting.until("server 1 is ready", () -> status(port, "/readyz") == 200);
    }

    @Test
    @Tag("access-02")
    void non_loopback_http_requires_tls_and_a_user() {
        assertThatThrownBy(() -> config(1, Map.of(Settings.HTTP_ADDRESS, "0.0.0.0")))
                .hasMessageContaining("set http.tlsCertificate and http.tlsKey")
                .hasMessageContaining("latchkey users add");
        assertThatThrownBy(() ->
                        start(config(1, Map.of(Settings.HTTP_ADDRESS, "0.0.0.0", Settings.HTTP_INSECURE, "true"))))
                .hasMessageContaining("no user exists");
    }

    @Test
    void locked_or_unusable_data_directory_is_reported_with_its_path() throws Exception {
        start(config(1, Map.of()));
        assertThatThrownBy(() -> start(config(1, Map.of())))
                .hasMessageContaining(dir.resolve("node-1").toString());
        Path data = Files.createDirectories(dir.resolve("node-3"));
        Path key = Files.writeString(data.resolve("admin.key"), "no key");
        assertThatThrownBy(() -> start(config(3, Map.of())))
                .hasMessageContaining(key.toString())
                .hasMessageNotContaining("port");
        Path file = Files.writeString(dir.resolve("file"), "no directory");
        assertThatThrownBy(() -> start(
                        config(2, Map.of(Settings.DATA_DIR, file.resolve("data").toString()))))
                .hasMessageContaining(file.toString());
    }

    @Test
    void three_servers_keep_serving_when_one_stops_and_it_catches_up_on_restart() throws Exception {
        Map<Setting<?>, String> peers = Map.of(
                Settings.PEERS_SERVERS,
                "1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d".formatted(Ports.free(), Ports.free(), Ports.free()),
                Settings.PEERS_SECRET,
                "only these three know it");
        List<Running> nodes = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            nodes.add(start(config(id, peers)));
        }
        try (ZooKeeper client = connect(nodes.get(0))) {
            client.create("/shared", bytes("1"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        nodes.get(2).stop();
        for (Running survivor : nodes.subList(0, 2)) {
            try (ZooKeeper client = connect(survivor)) {
                client.sync("/", (code, path, context) -> {}, null);
                assertThat(client.getData("/shared", false, null)).isEqualTo(bytes("1"));
            }
        }
        Running back = start(config(3, peers));
        try (ZooKeeper client = connect(back)) {
            assertThat(client.getData("/shared", false, null)).isEqualTo(bytes("1"));
        }
    }

    private static int status(int port, String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .build();
        HttpResponse<Void> response = CheckedHttpClient.forHealthPort()
                .sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .join();
        assertThat(response.version()).as("the h2c upgrade is ignored").isEqualTo(HttpClient.Version.HTTP_1_1);
        return response.statusCode();
    }
}
