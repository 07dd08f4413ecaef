package io.latchkey.migration.zookeeper.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.StockServer;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.NodeVerticle;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports from a running ZooKeeper server into a running Latchkey server that requires authentication and TLS. */
@Tag("e2e")
class LiveImportTest {
    private static final Path TLS = Path.of("../latchkey-test/src/test/tls");
    private static final String JOE = "joe:secret";
    /** The super user, which bypasses Latchkey's ACLs. In ZooKeeper it is an ordinary user. */
    private static final String SUPER_DIGEST = "joe:oesAybBun9icKJjQSTRN8OBueSc=";

    private static final int TICK_MS = 2_000;
    private static final int SESSION_MS = 40_000;
    private static final List<ACL> SECRET =
            Arrays.asList(new ACL(31, Ids.ANYONE_ID_UNSAFE), new ACL(1, new Id("digest", "a:b")));

    @TempDir
    Path dir;

    private final Vertx vertx = Vertx.vertx();
    private StockServer stock;
    private ZooKeeper source;
    private ZooKeeper target;
    private int port;
    private int plaintextPort;

    private final List<String> output = new CopyOnWriteArrayList<>();
    private final AtomicBoolean enterPressed = new AtomicBoolean();

    @BeforeEach
    void start() throws Exception {
        stock = new StockServer(dir.resolve("zk"), TICK_MS);
        ServerConfig config = ServerConfig.of(SettingsLoader.load(
                null,
                Map.of(),
                Map.of(
                        Settings.DATA_DIR,
                        dir.resolve("data").toString(),
                        Settings.CLIENT_PORT,
                        "0",
                        Settings.HTTP_PORT,
                        "0",
                        Settings.HTTP_PASSWORD_ROUNDS,
                        "10000",
                        Settings.CLIENT_TLS_PORT,
                        "0",
                        Settings.CLIENT_TLS_CERTIFICATE.file(),
                        TLS.resolve("server.crt").toString(),
                        Settings.CLIENT_TLS_CERTIFICATE.key(),
                        TLS.resolve("server.key").toString(),
                        Settings.CLIENT_SUPER_DIGEST,
                        SUPER_DIGEST,
                        Settings.CLIENT_SIGN_IN_REQUIRED,
                        "true")));
        NodeVerticle verticle = new NodeVerticle(config, problem -> {});
        Waiting.get(vertx.deployVerticle(verticle).toCompletionStage());
        Waiting.until("the server is ready", verticle::isReady);
        port = verticle.clientTlsPort();
        plaintextPort = verticle.clientPort();
        createUser(verticle);
        source = connected(stock.port());
        target = connected(plaintextPort);
    }

    private void createUser(NodeVerticle verticle) throws Exception {
        String key = Files.readString(dir.resolve("data/admin.key")).strip();
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + verticle.httpPort() + "/api/v1/access/users/ann"))
                .headers("Content-Type", "application/json", "Authorization", "Bearer " + key)
                .PUT(BodyPublishers.ofString("{\"password\": \"correct horse\", \"roles\": [\"admin\"]}"))
                .build();
        HttpResponse<String> created = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
        assertThat(created.statusCode()).as(created.body()).isEqualTo(200);
    }

    @AfterEach
    void stop() throws Exception {
        source.close();
        target.close();
        stock.close();
        Waiting.get(vertx.close().toCompletionStage());
    }

    private static ZooKeeper connected(int port) throws Exception {
        CompletableFuture<Void> connected = new CompletableFuture<>();
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, SESSION_MS, event -> connected.complete(null));
        client.addAuthInfo("digest", JOE.getBytes(StandardCharsets.UTF_8));
        Waiting.get(connected);
        return client;
    }

    private void createInSource(String path) throws Exception {
        source.create(path, path.getBytes("UTF-8"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private String nextSequential(ZooKeeper client, String prefix) throws Exception {
        return client.create(prefix, null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    private LiveImport copy(boolean resume, boolean eachNode) {
        ClientOptions.Builder from = ClientOptions.builder("127.0.0.1:" + stock.port());
        return copy(from.digest("joe", "secret"), resume, eachNode);
    }

    private LiveImport copy(ClientOptions.Builder from, boolean resume, boolean eachNode) {
        ClientOptions.Builder to = ClientOptions.builder("127.0.0.1:" + port)
                .tls(TLS.resolve("server.crt"))
                .digest("joe", "secret");
        return copy(from, to, resume, eachNode);
    }

    private static ClientOptions.Builder asJoe(String servers) {
        return ClientOptions.builder(servers).digest("joe", "secret").sessionTimeout(Duration.ofMillis(SESSION_MS));
    }

    private LiveImport copy(ClientOptions.Builder from, ClientOptions.Builder to, boolean resume, boolean eachNode) {
        Duration timeout = Duration.ofMinutes(2);
        return new LiveImport(
                new LiveImport.Plan(
                        from.connectTimeout(timeout).build(),
                        to.connectTimeout(timeout).build(),
                        resume,
                        false,
                        eachNode),
                output::add,
                () -> enterPressed.getAndSet(false));
    }

    private CompletableFuture<Integer> started(LiveImport copy) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return copy.run();
                    } catch (Exception e) {
                        throw new AssertionError(String.join("\n", output), e);
                    }
                },
                task -> new Thread(task).start());
    }

    private CompletableFuture<Integer> running(LiveImport copy) throws Exception {
        CompletableFuture<Integer> done = started(copy);
        Waiting.until(
                "the initial copy is complete",
                () -> done.isDone() || output.stream().anyMatch(line -> line.startsWith("Latchkey has copied all")));
        return done;
    }

    @Test
    void cutover_includes_all_changes_and_resume_reconciles_existing_data() throws Exception {
        createInSource("/app");
        for (int i = 0; i < 300; i++) {
            source.create("/app/job-", null, SECRET, CreateMode.PERSISTENT_SEQUENTIAL);
            if (i < 290) {
                source.delete(String.format("/app/job-%010d", i), -1);
            }
        }
        createInSource("/app/a");
        createInSource("/app/a/b");
        createInSource("/app/old");
        source.create("/joes", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        source.create("/joes/own", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        source.create("/app/me", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        try (LiveImport copy = copy(false, false)) {
            CompletableFuture<Integer> done = running(copy);
            change();
            enterPressed.set(true);
            assertThat(Waiting.get(done)).isEqualTo(copied(source).size() + 2);
            assertThat(copy.ephemerals()).isEqualTo(1);
        }
        assertThat(copied(target)).isEqualTo(copied(source));
        assertThat(target.create("/app/job-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL))
                .isEqualTo(source.create("/app/job-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL));

        createInSource("/app/later");
        target.create("/only", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        target.create("/only/ours", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        try (LiveImport copy = copy(false, false)) {
            assertThatThrownBy(copy::run)
                    .isInstanceOf(LiveImport.ImportRejectedException.class)
                    .hasMessageContaining("--resume");
        }
        try (LiveImport copy = copy(true, true)) {
            output.clear();
            CompletableFuture<Integer> done = running(copy);
            source.delete("/app/later", -1);
            source.delete("/app/new", -1);
            change();
            enterPressed.set(true);
            Waiting.get(done);
        }
        assertThat(copied(target)).isEqualTo(copied(source));
    }

    /** The create finds an existing znode, as in a resumed import, so its value is written after the newer one. */
    @Test
    void cutover_corrects_a_value_that_an_older_write_overwrote() throws Exception {
        try (FaultProxy from = new FaultProxy(stock.port());
                FaultProxy to = new FaultProxy(plaintextPort);
                LiveImport copy = copy(asJoe(from.address()), asJoe(to.address()), false, false)) {
            CompletableFuture<Integer> done = running(copy);
            target.create("/max", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            to.holdNextRequest(OpCode.create);
            source.create("/max", new byte[] {1}, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            Waiting.until("the create is in flight", to::held);
            int requests = from.requests();
            source.setData("/max", new byte[] {2}, -1);
            createInSource("/later");
            Waiting.until("both values and the new ACL are requested", () -> from.requests() >= requests + 3);
            to.heal();
            enterPressed.set(true);
            Waiting.get(done);
        }
        assertThat(target.getData("/max", false, null)).containsExactly(2);
    }

    @Test
    void cutover_compares_data_and_acls() throws Exception {
        for (String path : List.of("/data", "/acl", "/config", "/config/shop", "/config/shop/max", "/locks")) {
            createInSource(path);
        }
        source.create("/config/shop/folder", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        source.create("/config/shop/empty", new byte[0], SECRET, CreateMode.PERSISTENT);
        try (LiveImport copy = copy(false, false)) {
            CompletableFuture<Integer> done = running(copy);
            target.setData("/data", "/DATA".getBytes(StandardCharsets.UTF_8), -1);
            target.setACL("/acl", SECRET, -1);
            enterPressed.set(true);
            Waiting.get(done);
        }
        assertThat(copied(target)).isEqualTo(copied(source));
    }

    @Test
    void sequence_numbers_include_those_used_during_replication() throws Exception {
        createInSource("/queue");
        try (LiveImport copy = copy(false, false)) {
            CompletableFuture<Integer> done = running(copy);
            nextSequential(source, "/queue/job-");
            source.create("/queue/job-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            Waiting.until("the job is copied", () -> exists("/queue/job-0000000001"));
            enterPressed.set(true);
            Waiting.get(done);
        }
        assertThat(nextSequential(target, "/queue/job-")).isEqualTo("/queue/job-0000000002");
    }

    /** A reconnect starts the same comparison as the timer. */
    @Test
    void sequence_numbers_are_raised_before_the_cutover() throws Exception {
        createInSource("/lock");
        try (FaultProxy from = new FaultProxy(stock.port());
                LiveImport copy = copy(asJoe(from.address()), false, false)) {
            CompletableFuture<Integer> done = running(copy);
            nextSequential(source, "/lock/entry-");
            from.cut();
            Waiting.until("the counter is raised", () -> stat("/lock").getCversion() > 0);
            enterPressed.set(true);
            Waiting.get(done);
        }
    }

    /** An ID generator deletes each sequential znode that it creates. */
    @Test
    void sequence_numbers_of_a_childless_znode_continue_or_are_reported() throws Exception {
        for (Map.Entry<String, Integer> used :
                Map.of("/ids", 1_500, "/busy", 20_000_000).entrySet()) {
            createInSource(used.getKey());
            stock.server().getZKDatabase().getDataTree().setCversionPzxid(used.getKey(), used.getValue(), 1);
        }
        enterPressed.set(true);
        try (LiveImport copy = copy(false, false)) {
            copy.run();
        }
        assertThat(nextSequential(target, "/ids/")).isEqualTo("/ids/0000001500");
        assertThat(output)
                .filteredOn(line -> line.startsWith("note: "))
                .singleElement()
                .asString()
                .contains("/busy");
    }

    /** ZooKeeper does not repeat the events of a recursive watch after a disconnect. */
    @Test
    void persistent_znode_that_replaces_an_ephemeral_one_is_copied_without_its_events() throws Exception {
        source.create("/owner", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        try (FaultProxy from = new FaultProxy(stock.port());
                LiveImport copy = copy(asJoe(from.address()), false, false)) {
            CompletableFuture<Integer> done = running(copy);
            from.dropEvents();
            source.delete("/owner", -1);
            createInSource("/owner");
            enterPressed.set(true);
            Waiting.get(done);
        }
        assertThat(copied(target)).isEqualTo(copied(source));
    }

    @Test
    void chroot_keeps_the_acl_that_it_was_created_with() throws Exception {
        source.create("/shop", new byte[1], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        createInSource("/shop/max");
        target.create("/shop", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        enterPressed.set(true);
        try (LiveImport copy = copy(
                asJoe("127.0.0.1:" + stock.port() + "/shop"),
                asJoe("127.0.0.1:" + plaintextPort + "/shop"),
                false,
                false)) {
            copy.run();
        }
        assertThat(copied(target)).isEqualTo(copied(source));
    }

    @Test
    void rejected_znode_with_descendants_fails_the_import_and_resume_completes_it() throws Exception {
        for (String path : List.of("/app", "/app/a", "/app/a/b", "/app/a/b/c", "/other")) {
            createInSource(path);
        }
        source.setACL("/app", Ids.READ_ACL_UNSAFE, -1);
        ClientOptions.Builder asAnn = ClientOptions.builder("127.0.0.1:" + port)
                .tls(TLS.resolve("server.crt"))
                .credentials("ann", "correct horse");
        enterPressed.set(true);
        try (LiveImport copy = copy(asJoe("127.0.0.1:" + stock.port()), asAnn, false, false)) {
            assertThatThrownBy(copy::run).hasMessageContaining("Latchkey rejected /app/a (NO_AUTH)");
        }
        assertThat(exists("/other")).isTrue();
        try (LiveImport copy = copy(true, false)) {
            copy.run();
        }
        assertThat(copied(target)).isEqualTo(copied(source));
    }

    /** An expired session loses its watches, as after a long outage. */
    @Test
    void import_keeps_copying_changes_after_its_session_expires() throws Exception {
        createInSource("/first");
        for (boolean eachNode : List.of(false, true)) {
            try (LiveImport copy = copy(true, eachNode)) {
                output.clear();
                CompletableFuture<Integer> done = running(copy);
                for (long session : stock.server().getSessionTracker().globalSessions()) {
                    if (session != source.getSessionId()) {
                        stock.expire(session);
                    }
                }
                String later = "/first/later-" + eachNode;
                createInSource(later);
                Waiting.until("the new znode is copied", () -> exists(later));
                String last = "/first/last-" + eachNode; // the first znode may have been found by the full comparison
                createInSource(last);
                Waiting.until("the new znode is copied", () -> exists(last));
                enterPressed.set(true);
                Waiting.get(done);
            }
        }
    }

    private boolean exists(String path) {
        return stat(path) != null;
    }

    private Stat stat(String path) {
        try {
            return target.exists(path, false);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** A starting or overloaded server accepts the connection but responds late. */
    @Test
    void import_waits_for_an_unresponsive_server_and_reports_it() throws Exception {
        try (FaultProxy slow = new FaultProxy(stock.port())) {
            slow.blackhole();
            ClientOptions.Builder from = ClientOptions.builder(slow.address()).digest("joe", "secret");
            try (LiveImport copy = copy(from, true, false)) {
                output.clear();
                CompletableFuture<Integer> done = started(copy);
                Waiting.until("the import reports that it is waiting", () -> !output.isEmpty());
                assertThat(output.get(0))
                        .startsWith("waiting for ZooKeeper at " + slow.address())
                        .contains("no response yet", "press Ctrl-C to abort");
                slow.heal();
                enterPressed.set(true);
                Waiting.get(done);
                assertThat(output).contains("ZooKeeper is responding again");
            }
        }
    }

    @Test
    void missing_chroot_path_fails_the_import() throws Exception {
        try (LiveImport copy = copy(ClientOptions.builder("127.0.0.1:" + stock.port() + "/none"), true, false)) {
            assertThatThrownBy(copy::run).hasMessageContaining("chroot");
        }
    }

    @Test
    void unreadable_znode_fails_the_import_with_its_path() throws Exception {
        source.create("/hidden", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        enterPressed.set(true);
        try (LiveImport copy = copy(ClientOptions.builder("127.0.0.1:" + stock.port()), true, false)) {
            assertThatThrownBy(copy::run)
                    .hasMessageContainingAll("ZooKeeper", "/hidden", "NO_AUTH")
                    .hasMessageContaining("--super-file");
        }
        source.delete("/hidden", -1);
    }

    @Test
    void a_znode_above_the_request_size_limit_is_reported_instead_of_retried_indefinitely() throws Exception {
        createInSource("/large");
        source.setData("/large", new byte[0xfffff - 26], -1); // Fits a setData request, but not a create with its ACL.
        enterPressed.set(true);
        try (LiveImport copy = copy(true, false)) {
            assertThatThrownBy(copy::run)
                    .hasMessageContaining("Latchkey rejected /large")
                    .hasMessageContaining("client.frameBytesMax");
        } finally {
            source.delete("/large", -1);
        }
    }

    private void change() throws Exception {
        ZKUtil.deleteRecursive(source, "/app/old");
        createInSource("/app/old"); // a new znode at the same path
        source.setData("/app/a", null, -1);
        source.setData("/joes/own", new byte[2], -1);
        source.setACL("/app/a/b", SECRET, -1); // an ACL change triggers no watch
        createInSource("/app/new");
        source.multi(List.of(
                Op.create("/app/old/x", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                Op.create("/app/old/x/y", new byte[3], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
    }

    /** Returns the data and ACL of all znodes except ephemeral and system znodes. */
    private static Map<String, String> copied(ZooKeeper client) throws Exception {
        Map<String, String> all = new TreeMap<>();
        Deque<String> pending = new ArrayDeque<>(List.of("/"));
        while (!pending.isEmpty()) {
            String path = pending.pop();
            Stat stat = new Stat();
            byte[] data = client.getData(path, false, stat);
            if (stat.getEphemeralOwner() == 0) {
                all.put(path, Arrays.toString(data) + client.getACL(path, null));
                List<String> names = new ArrayList<>(client.getChildren(path, false));
                Collections.sort(names);
                names.removeAll(List.of("zookeeper", "latchkey"));
                names.forEach(name -> pending.push((path.equals("/") ? "" : path) + "/" + name));
            }
        }
        return all;
    }
}
