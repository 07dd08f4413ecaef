package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Tools;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.security.tls.TestCertificate;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with users and a {@code zoo.cfg}, and stock clients that are unaware of roles. */
@Tag("e2e")
class StockClientRolesTest {
    private static final String KEY = "the administrator's own key";
    private static final String BEN = "ben:correct horse";
    private static final int SESSION_MS = 40_000;

    @TempDir
    Path dir;

    /** A kazoo program, which first prints kazoo's version. */
    private static final String KAZOO = """
            import sys
            import kazoo
            from kazoo.client import KazooClient
            from kazoo.exceptions import NoAuthError

            print("kazoo", kazoo.__version__, flush=True)
            server, ca, certificate, key, user, seconds = sys.argv[1:]
            client = KazooClient(server, use_ssl=True, verify_certs=True, ca=ca, certfile=certificate, keyfile=key,
                                 auth_data=[("digest", user)])
            client.start(int(seconds))
            with client.Lock("/locks/orders/17", "ben") as lock:
                print("held by", client.Lock("/locks/orders/17").contenders())
            try:
                client.Lock("/locks/billing/17").acquire()
            except NoAuthError:
                print("no other")
            client.stop()
            """;

    private final EmbeddedNodes nodes = EmbeddedNodes.standalone();
    private final int securePort = Ports.free();

    @BeforeEach
    void start() throws Exception {
        TestCertificate server = TestCertificate.create(dir, "server", "ip:127.0.0.1,dns:localhost");
        TestCertificate robot = TestCertificate.create(dir, "robot", "dns:robot");
        Path zooCfg = Files.writeString(dir.resolve("zoo.cfg"), """
                dataDir=%s
                clientPort=%d
                secureClientPort=%d
                ssl.keyStore.location=%s
                ssl.keyStore.password=%s
                ssl.trustStore.location=%s
                """.formatted(
                        dir.resolve("data"),
                        Ports.free(),
                        securePort,
                        server.store(),
                        TestCertificate.PASSWORD,
                        robot.certificate()));
        Map<Setting<?>, String> more = Map.of(
                Settings.HTTP_PORT,
                "0",
                Settings.HTTP_ADMIN_KEY,
                KEY,
                Settings.HTTP_PASSWORD_ROUNDS,
                "10000",
                Settings.HTTP_AUDIT_FILE,
                dir.resolve("audit.log").toString());
        nodes.start(1, ServerConfig.of(SettingsLoader.load(zooCfg, Map.of(), more)));
        put("users/ann", new JsonObject().put("password", "correct horse").put("roles", List.of("admin")));
        put("roles/locker", new JsonObject().put("rules", List.of("lock orders/")));
        put("users/ben", new JsonObject().put("password", "correct horse").put("roles", List.of("locker")));
    }

    @AfterEach
    void stop() throws Exception {
        nodes.close();
    }

    private void put(String path, JsonObject body) {
        HttpResponse<String> response = EmbeddedNodes.send(
                1,
                nodes.request(1, "/api/v1/access/" + path)
                        .headers("Authorization", "Bearer " + KEY, "Content-Type", "application/json")
                        .PUT(BodyPublishers.ofString(body.encode())),
                BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    @Test
    @Tag("access-23")
    void curator_can_acquire_only_the_locks_of_its_role() throws Exception {
        put("roles/anonymous", new JsonObject().put("rules", new JsonArray()));
        try (CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString("127.0.0.1:" + nodes.clientPort(1))
                .sessionTimeoutMs(SESSION_MS)
                .retryPolicy(new RetryForever(100))
                .authorization("digest", BEN.getBytes(StandardCharsets.UTF_8))
                .build()) {
            curator.start();
            InterProcessMutex allowed = new InterProcessMutex(curator, "/locks/orders/17");
            assertThat(allowed.acquire(Waiting.BOUND.toMinutes(), TimeUnit.MINUTES))
                    .isTrue();
            allowed.release();
            InterProcessMutex other = new InterProcessMutex(curator, "/locks/billing/17");
            assertThatThrownBy(() -> other.acquire(Waiting.BOUND.toMinutes(), TimeUnit.MINUTES))
                    .isInstanceOf(KeeperException.NoAuthException.class);
        }
    }

    @Test
    void audit_file_is_readable_only_by_its_owner_and_group() throws Exception {
        Path audit = dir.resolve("audit.log");
        Waiting.until("a record is written", () -> Files.exists(audit));
        assertThat(Files.getPosixFilePermissions(audit)).isSubsetOf(PosixFilePermissions.fromString("rw-r-----"));
        EmbeddedNodes.until(
                "all startup records are written",
                () -> Files.readAllLines(audit).size() >= 4);
        assertThat(Files.readAllLines(audit)).allMatch(line -> line.startsWith("{") && line.endsWith("}"));
    }

    /** Shows an operator which clients a narrower {@code anonymous} role would deny. */
    @Test
    void session_list_shows_each_sessions_user_or_null() throws Exception {
        try (ZooKeeper anonymous = nodes.connect(1);
                ZooKeeper ben = nodes.connect(1)) {
            ben.addAuthInfo("digest", BEN.getBytes(StandardCharsets.UTF_8));
            ben.exists("/", false); // waits for the authentication
            Map<String, Object> users = new HashMap<>();
            HttpResponse<String> response = EmbeddedNodes.send(
                    1,
                    nodes.request(1, "/api/v1/sessions?consistency=linearizable")
                            .header("Authorization", "Bearer " + KEY),
                    BodyHandlers.ofString());
            for (Object session : new JsonObject(response.body()).getJsonArray("sessions")) {
                users.put(((JsonObject) session).getString("id"), ((JsonObject) session).getValue("user"));
            }
            assertThat(users)
                    .hasSize(2)
                    .containsEntry("0x" + Long.toHexString(ben.getSessionId()), "ben")
                    .containsEntry("0x" + Long.toHexString(anonymous.getSessionId()), null);
        }
    }

    @Test
    @Tag("access-30")
    void x509_acl_matches_a_stock_clients_certificate() throws Exception {
        put("roles/anonymous", new JsonObject().put("rules", List.of("read path:/", "write path:/")));
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty(
                "zookeeper.ssl.keyStore.location", dir.resolve("robot.p12").toString());
        config.setProperty("zookeeper.ssl.keyStore.password", TestCertificate.PASSWORD);
        config.setProperty(
                "zookeeper.ssl.trustStore.location", dir.resolve("server.crt").toString());
        config.setProperty("zookeeper.ssl.trustStore.type", "PEM");
        try (ZooKeeper robot = new ZooKeeper("127.0.0.1:" + securePort, SESSION_MS, event -> {}, config);
                ZooKeeper other = nodes.connect(1)) {
            List<ACL> own = Collections.singletonList(
                    new ACL(ZooDefs.Perms.ALL, new Id("x509", "CN=robot"))); // unlike List.of, supports contains(null)
            robot.create("/of-robot", new byte[] {1}, own, CreateMode.PERSISTENT);
            assertThat(robot.getData("/of-robot", false, null)).containsExactly(1);
            assertThatThrownBy(() -> other.getData("/of-robot", false, null))
                    .isInstanceOf(KeeperException.NoAuthException.class);
        }
    }

    @Test
    @Tag("access-30")
    void kazoo_connects_over_tls_and_acquires_only_the_locks_of_its_role() throws Exception {
        put("roles/anonymous", new JsonObject().put("rules", new JsonArray()));
        Path program = Files.writeString(dir.resolve("program.py"), KAZOO);
        ProcessBuilder python = new ProcessBuilder(
                        Tools.require("python3").toString(),
                        program.toString(),
                        "localhost:" + securePort,
                        dir.resolve("server.crt").toString(),
                        dir.resolve("robot.crt").toString(),
                        dir.resolve("robot.key").toString(),
                        BEN,
                        Long.toString(Waiting.BOUND.toSeconds()))
                .redirectErrorStream(true);
        Process kazoo = python.start();
        String output = new String(kazoo.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int exitCode = kazoo.waitFor();
        if (output.contains("No module named 'kazoo'")) {
            Tools.missing("kazoo");
        }
        assertThat(exitCode).as(output).isZero();
        assertThat(output).contains("held by ['ben']\n", "no other\n");
    }

    @Test
    void audit_file_has_one_json_line_per_record() throws Exception {
        Path file = dir.resolve("audit.log");
        EmbeddedNodes.until(
                "the last change is audited",
                () -> Files.exists(file) && Files.readString(file).contains("\"user ben\""));
        assertThat(Files.readAllLines(file))
                .extracting(line -> new JsonObject(line).getString("target"))
                .containsExactly("user ann", "role anonymous", "role locker", "user ben");
    }
}
