package io.latchkey.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.cli.CliRun;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.session.SslContextFactory;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.NodeProcess;
import io.latchkey.server.NodeVerticle;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.client.ZKClientConfig;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tries each built-in role, and no credential, on every port and adapter of a cluster from {@code latchkey init}. */
@Tag("e2e")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RoleMatrixTest {
    private static final String TABLE = """
            (no credential),
            anonymous,
            viewer,           read other znodes metrics
            editor,           read other znodes metrics write
            publisher,        read other znodes metrics write namespace
            service,          read other lock
            viewer:orders,    read
            editor:orders,    read write
            publisher:orders, read write namespace
            service:orders,   read lock
            reader:orders,    read
            scope:prod,       lock
            scope:test,
            backup,           backup
            monitoring,       metrics
            admin,            read other znodes metrics write namespace lock backup administer
            """;

    private static final String KEY = "/config/orders/limit";
    private static final String NACOS = "/nacos/v1/cs/configs?group=DEFAULT_GROUP&dataId=limit&tenant=";

    private final List<Vertx> servers = new ArrayList<>();
    private final List<NodeVerticle> nodes = new ArrayList<>();
    private final List<Integer> peerPorts = List.of(Ports.free(), Ports.free(), Ports.free());
    private Path ca;
    private SSLContext trust;
    private HttpClient http;
    private String administrator;

    @BeforeAll
    void start(@TempDir Path dir) throws Exception {
        List<String> init =
                new ArrayList<>(List.of("init", "--dir", dir.resolve("cluster").toString()));
        peerPorts.forEach(port -> init.add("localhost:%d:%d:%d".formatted(port, Ports.free(), Ports.free())));
        CliRun created = CliRun.of(init.toArray(String[]::new));
        assertThat(created.exitCode()).as(created.err()).isZero();
        List<Future<?>> started = new ArrayList<>();
        for (int port : peerPorts) {
            Map<Setting<?>, String> more = Map.of(
                    Settings.require("http.adapters"),
                    "nacos,apollo,spring-cloud-config",
                    Settings.require("http.nacosGrpcPort"),
                    Integer.toString(Ports.free()),
                    Settings.CLIENT_FOUR_LETTER_WORDS,
                    "*",
                    Settings.HTTP_PASSWORD_ROUNDS,
                    "10000",
                    Settings.ENGINE_SYNC_LIMIT_MS,
                    "20000"); // A busy machine misses heartbeats.
            Path file = dir.resolve("cluster/localhost_" + port + "/latchkey.yaml");
            ServerConfig config = ServerConfig.of(SettingsLoader.load(file, Map.of(), more));
            servers.add(NodeProcess.vertx(config));
            nodes.add(new NodeVerticle(config, problem -> {
                throw new AssertionError("unexpected fatal server error", problem);
            }));
            started.add(servers.getLast().deployVerticle(nodes.getLast()));
        }
        Waiting.get(Future.all(started).toCompletionStage());
        Waiting.until("all servers are serving", () -> nodes.stream().allMatch(NodeVerticle::isReady));

        ca = dir.resolve("cluster/ca.crt");
        trust = SslContextFactory.trusting(ca);
        http = HttpClient.newBuilder().sslContext(trust).build();
        String pair = "admin:"
                + Files.readString(dir.resolve("cluster/admin.password")).strip();
        administrator = "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
        for (String namespace : List.of("orders", "billing")) {
            assertThat(allowed(administrator, "PUT", "/api/v1/namespaces/" + namespace + "/keys/limit", "17"))
                    .isTrue();
        }
        try (ZooKeeper admin = connect(token("admin"))) {
            for (String path : List.of("/locks", "/locks/prod", "/locks/prod/job", "/services", "/services/shop")) {
                if (admin.exists(path, false) == null) {
                    admin.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                }
            }
            byte[] instance = "{\"id\": \"1\", \"serviceType\": \"STATIC\"}".getBytes(StandardCharsets.UTF_8);
            admin.create("/services/shop/1", instance, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    @AfterAll
    void stop() throws Exception {
        http.close();
        for (Vertx server : servers) {
            Waiting.get(server.close().toCompletionStage());
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = TABLE)
    void every_port_allows_exactly_what_the_role_grants(String role, String granted) throws Exception {
        Set<String> expected = granted == null ? Set.of() : Set.of(granted.split(" "));
        String token = role.startsWith("(") ? "" : token(role);
        SoftAssertions all = new SoftAssertions();
        try (ZooKeeperAdmin zk = connect(token)) {
            for (Attempt attempt : attempts(token, zk)) {
                all.assertThat(attempt.isAllowed().call())
                        .as("%s on %s", attempt.permission(), attempt.port())
                        .isEqualTo(expected.contains(attempt.permission()));
            }
        }
        all.assertAll();
    }

    @Test
    void table_lists_every_built_in_role() throws Exception {
        new JsonObject(send(administrator, "GET", "/api/v1/access/roles", "").body())
                .getJsonArray("roles")
                .forEach(role ->
                        assertThat(TABLE).containsPattern("(?m)^" + ((JsonObject) role).getString("name") + ","));
    }

    @Test
    void protocols_without_credentials_reveal_nothing() throws Exception {
        assertThat(nodes.getFirst().clientPort()).as("the plaintext port").isZero();
        int port = nodes.getFirst().clientTlsPort();
        assertThat(exchange(port, "srvr")).matches("Mode: \\w+\n");
        for (String word : List.of("mntr", "conf", "cons", "dump", "envi", "wchp", "srst")) {
            assertThat(exchange(port, word)).startsWith(word + " is not executed");
        }
        assertThatThrownBy(() -> exchange(peerPorts.getFirst(), "srvr"))
                .as("the peer port requires a certificate")
                .isInstanceOf(IOException.class);
    }

    /** @param permission a word of the table */
    private record Attempt(String permission, String port, Callable<Boolean> isAllowed) {}

    private List<Attempt> attempts(String token, ZooKeeperAdmin zk) {
        String by = token.isEmpty() ? "" : "Bearer " + token;
        List<Attempt> all = new ArrayList<>();
        Map.of("read", "orders", "other", "billing")
                .forEach((read, namespace) -> all.addAll(List.of(
                        new Attempt(
                                read,
                                "client port",
                                () -> allowed(() -> zk.getData("/config/" + namespace + "/limit", false, null))),
                        new Attempt(read, "subscription", () -> subscribes(token, namespace)),
                        new Attempt(
                                read,
                                "HTTP",
                                () -> allowed(by, "GET", "/api/v1/namespaces/" + namespace + "/keys/limit", "")),
                        new Attempt(
                                read,
                                "HTTP tree",
                                () -> allowed(by, "GET", "/api/v1/tree?path=/config/" + namespace + "/limit", "")),
                        new Attempt(
                                read,
                                "Nacos",
                                () -> allowed("", "GET", NACOS + namespace + "&accessToken=" + token, "")),
                        new Attempt(read, "Nacos gRPC", () -> grpc(token, "ConfigQueryRequest", namespace)),
                        new Attempt(
                                read,
                                "Apollo",
                                () -> allowed(by, "GET", "/apollo/configs/" + namespace + "/default/application", "")),
                        new Attempt(
                                read,
                                "Spring Cloud Config",
                                () -> shows(by, "/spring/" + namespace + "/default", "limit")))));
        all.addAll(List.of(
                new Attempt("write", "client port", () -> allowed(() -> zk.setData(KEY, new byte[] {'1'}, -1))),
                new Attempt("write", "HTTP", () -> allowed(by, "PUT", "/api/v1/namespaces/orders/keys/limit", "2")),
                new Attempt(
                        "write",
                        "Nacos",
                        () -> allowed("", "POST", NACOS + "orders&content=3&accessToken=" + token, "")),
                new Attempt("write", "Nacos gRPC", () -> grpc(token, "ConfigPublishRequest", "orders")),
                new Attempt("namespace", "HTTP", () -> allowed(by, "PUT", "/api/v1/namespaces/orders/settings", "{}")),
                new Attempt("lock", "client port", () -> allowed(() -> takeAndRelease(zk))),
                new Attempt("lock", "HTTP", () -> locksOverHttp(by)),
                new Attempt("znodes", "client port", () -> allowed(() -> zk.getData("/services/shop/1", false, null))),
                new Attempt("znodes", "discovery", () -> shows(by, "/api/v1/services", "shop")),
                new Attempt("metrics", "HTTP", () -> allowed(by, "GET", "/metrics", "")),
                new Attempt("metrics", "sessions", () -> allowed(by, "GET", "/api/v1/sessions", "")),
                new Attempt("backup", "HTTP", () -> allowed(by, "GET", "/api/v1/cluster/backup", "")),
                new Attempt("administer", "HTTP", () -> allowed(by, "GET", "/api/v1/access/users", "")),
                new Attempt("administer", "admin commands", () -> allowed(by, "GET", "/commands/dump", "")),
                new Attempt("administer", "client port", () -> mayReconfigure(zk))));
        return all;
    }

    private String token(String role) throws Exception {
        String body = JsonObject.of("name", "test", "roles", List.of(role)).encode();
        HttpResponse<String> created = send(administrator, "POST", "/api/v1/access/tokens", body);
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        return new JsonObject(created.body()).getString("token");
    }

    private HttpResponse<String> send(String authorization, String method, String path, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("https://localhost:" + nodes.getFirst().httpPort() + path))
                .method(method, BodyPublishers.ofString(body));
        if (!body.isEmpty()) {
            request.header("Content-Type", body.startsWith("{") ? "application/json" : "text/plain");
        }
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        return http.send(request.build(), BodyHandlers.ofString());
    }

    private boolean allowed(String authorization, String method, String path, String body) throws Exception {
        return succeeded(send(authorization, method, path, body));
    }

    /** Fails for any outcome other than success or denial. */
    private static boolean succeeded(HttpResponse<String> response) {
        assertThat(response.statusCode())
                .as("%s: %s", response.uri().getPath(), response.body())
                .isIn(200, 201, 204, 401, 403);
        return response.statusCode() < 300;
    }

    /** For lists, which omit what the caller may not read. */
    private boolean shows(String authorization, String path, String text) throws Exception {
        HttpResponse<String> response = send(authorization, "GET", path, "");
        return succeeded(response) && response.body().contains(text);
    }

    private boolean locksOverHttp(String by) throws Exception {
        HttpResponse<String> opened = send(by, "POST", "/api/v1/leases", "{\"ttlMs\": 30000}");
        if (!succeeded(opened)) {
            return false;
        }
        String lease = new JsonObject(opened.body()).getString("lease");
        boolean acquired = allowed(
                by,
                "POST",
                "/api/v1/locks/acquire/prod/http",
                JsonObject.of("lease", lease).encode());
        assertThat(allowed(by, "DELETE", "/api/v1/leases/" + lease, "")).isTrue();
        return acquired;
    }

    private boolean grpc(String token, String type, String namespace) throws Exception {
        JsonObject key =
                JsonObject.of("tenant", namespace, "group", "DEFAULT_GROUP", "dataId", "limit", "content", "4");
        int code = new NacosGrpcCall(servers.getLast(), nodes.getFirst().adapterPort(), ca, token).send(type, key);
        assertThat(code).isIn(0, 403);
        return code == 0;
    }

    private boolean subscribes(String token, String namespace) throws InterruptedException {
        ClientOptions.Builder options = ClientOptions.builder(
                        "localhost:" + nodes.getFirst().clientTlsPort())
                .tls(trust);
        try (ConfigClient client = ConfigClient.connect((token.isEmpty() ? options : options.token(token)).build())) {
            return client.view(namespace).ready(Waiting.BOUND).keys().contains("limit");
        } catch (ServiceUnavailableException denied) {
            assertThat(denied).hasMessageContaining("permission denied");
            return false;
        }
    }

    private ZooKeeperAdmin connect(String token) throws IOException {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty("zookeeper.ssl.trustStore.location", ca.toString());
        config.setProperty("zookeeper.ssl.trustStore.type", "PEM");
        ZooKeeperAdmin client =
                new ZooKeeperAdmin("localhost:" + nodes.getFirst().clientTlsPort(), 40_000, event -> {}, config);
        if (!token.isEmpty()) {
            client.addAuthInfo("latchkey", token.getBytes(StandardCharsets.UTF_8));
        }
        return client;
    }

    private static boolean allowed(Callable<?> request) throws Exception {
        try {
            request.call();
            return true;
        } catch (KeeperException.NoAuthException denied) {
            return false;
        }
    }

    private static String takeAndRelease(ZooKeeper zk) throws Exception {
        String entry = zk.create("/locks/prod/job/lock-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        zk.delete(entry, -1);
        return entry;
    }

    /** The outdated version stops a permitted request from changing the membership. */
    private static boolean mayReconfigure(ZooKeeperAdmin zk) throws Exception {
        try {
            return allowed(() -> zk.reconfigure(null, "3", null, Long.MAX_VALUE, null));
        } catch (KeeperException.BadVersionException permitted) {
            return true;
        }
    }

    private String exchange(int port, String text) throws IOException {
        try (Socket socket = trust.getSocketFactory().createSocket("localhost", port)) {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
