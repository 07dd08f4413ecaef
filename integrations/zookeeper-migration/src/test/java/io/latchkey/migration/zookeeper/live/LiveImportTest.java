package io.latchkey.migration.zookeeper.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.StockServer;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.NodeVerticle;
import io.latchkey.server.ServerConfig;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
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
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * From a real ZooKeeper to a server of ours, both at work. Ours has users, lets in only those who sign in, and is copied
 * to by TLS.
 */
@Tag("e2e")
class LiveImportTest {
    private static final Path TLS = Path.of("../latchkey-test/src/test/tls");
    private static final String JOE = "joe:secret";
    /** To whom no ACL of ours applies; in ZooKeeper he is a user like others. */
    private static final String SUPER_DIGEST = "joe:oesAybBun9icKJjQSTRN8OBueSc=";

    private static final int TICK_MS = 2_000;
    private static final int SESSION_MS = 40_000;
    private static final List<ACL> SECRET =
            Arrays.asList(new ACL(31, Ids.ANYONE_ID_UNSAFE), new ACL(1, new Id("digest", "a:b")));

    @TempDir
    static Path dir;

    private static final Vertx VERTX = Vertx.vertx();
    private static StockServer stock;
    private static ZooKeeper theirs;
    private static ZooKeeper ours;
    private static int port;

    private final List<String> said = new CopyOnWriteArrayList<>();
    private final AtomicBoolean entered = new AtomicBoolean();

    @BeforeAll
    static void start() throws Exception {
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
        NodeVerticle node = new NodeVerticle(config, problem -> {});
        Waiting.get(VERTX.deployVerticle(node).toCompletionStage());
        Waiting.until("it leads itself", node::isReady);
        port = node.clientTlsPort();
        makeUser(node);
        theirs = connected(stock.port());
        ours = connected(node.clientPort());
    }

    private static void makeUser(NodeVerticle node) throws Exception {
        String key = Files.readString(dir.resolve("data/admin.key")).strip();
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + node.httpPort() + "/api/v1/access/users/ann"))
                .headers("Content-Type", "application/json", "Authorization", "Bearer " + key)
                .PUT(BodyPublishers.ofString("{\"password\": \"correct horse\", \"roles\": [\"admin\"]}"))
                .build();
        HttpResponse<String> made = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
        assertThat(made.statusCode()).as(made.body()).isEqualTo(200);
    }

    @AfterAll
    static void stop() throws Exception {
        theirs.close();
        ours.close();
        stock.close();
        Waiting.get(VERTX.close().toCompletionStage());
    }

    private static ZooKeeper connected(int port) throws Exception {
        CompletableFuture<Void> connected = new CompletableFuture<>();
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, SESSION_MS, event -> connected.complete(null));
        client.addAuthInfo("digest", JOE.getBytes(StandardCharsets.UTF_8));
        Waiting.get(connected);
        return client;
    }

    private static void make(String path) throws Exception {
        theirs.create(path, path.getBytes("UTF-8"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private LiveImport copy(boolean resume, boolean eachNode) {
        ClientOptions.Builder from = ClientOptions.builder("127.0.0.1:" + stock.port());
        return copy(from.digest("joe", "secret"), resume, eachNode);
    }

    private LiveImport copy(ClientOptions.Builder from, boolean resume, boolean eachNode) {
        ClientOptions.Builder to = ClientOptions.builder("127.0.0.1:" + port)
                .tls(TLS.resolve("server.crt"))
                .digest("joe", "secret");
        Duration patient = Duration.ofMinutes(2);
        return new LiveImport(
                new LiveImport.Plan(
                        from.connectTimeout(patient).build(),
                        to.connectTimeout(patient).build(),
                        resume,
                        false,
                        eachNode),
                said::add,
                () -> entered.getAndSet(false));
    }

    private CompletableFuture<Integer> started(LiveImport copy) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return copy.run();
            } catch (Exception e) {
                throw new AssertionError(String.join("\n", said), e);
            }
        });
    }

    private CompletableFuture<Integer> running(LiveImport copy) throws Exception {
        CompletableFuture<Integer> done = started(copy);
        Waiting.until(
                "all is copied",
                () -> done.isDone() || said.stream().anyMatch(line -> line.startsWith("Latchkey has copied all")));
        return done;
    }

    @Test
    void all_changes_are_there_at_the_switch() throws Exception {
        make("/app");
        for (int i = 0; i < 300; i++) {
            theirs.create("/app/job-", null, SECRET, CreateMode.PERSISTENT_SEQUENTIAL);
            if (i < 290) {
                theirs.delete(String.format("/app/job-%010d", i), -1);
            }
        }
        make("/app/a");
        make("/app/a/b");
        make("/app/old");
        theirs.create("/joes", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        theirs.create("/joes/own", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        theirs.create("/app/me", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        try (LiveImport copy = copy(false, false)) {
            CompletableFuture<Integer> done = running(copy);
            change();
            entered.set(true);
            assertThat(Waiting.get(done)).isEqualTo(copied(theirs).size() + 2);
            assertThat(copy.ephemerals()).isEqualTo(1);
        }
        assertThat(copied(ours)).isEqualTo(copied(theirs));
        assertThat(ours.create("/app/job-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL))
                .isEqualTo(theirs.create("/app/job-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL));

        make("/app/later");
        ours.create("/only", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        ours.create("/only/ours", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        try (LiveImport copy = copy(false, false)) {
            assertThatThrownBy(copy::run)
                    .hasMessageContaining("Latchkey already contains data (")
                    .hasMessageContaining("--resume");
        }
        try (LiveImport copy = copy(true, true)) {
            said.clear();
            CompletableFuture<Integer> done = running(copy);
            theirs.delete("/app/later", -1);
            theirs.delete("/app/new", -1);
            change();
            entered.set(true);
            Waiting.get(done);
        }
        assertThat(copied(ours)).isEqualTo(copied(theirs));
    }

    /** With the session its watches end, as after a long outage. */
    @Test
    void changes_are_followed_when_a_session_has_expired() throws Exception {
        make("/first");
        for (boolean eachNode : List.of(false, true)) {
            try (LiveImport copy = copy(true, eachNode)) {
                said.clear();
                CompletableFuture<Integer> done = running(copy);
                for (long session : stock.server().getSessionTracker().globalSessions()) {
                    if (session != theirs.getSessionId()) {
                        stock.expire(session);
                    }
                }
                String later = "/first/later-" + eachNode;
                make(later);
                Waiting.until("it is copied", () -> exists(later));
                String last = "/first/last-" + eachNode; // the first one may have been found by comparing all
                make(last);
                Waiting.until("it is copied", () -> exists(last));
                entered.set(true);
                Waiting.get(done);
            }
        }
    }

    private static boolean exists(String path) {
        try {
            return ours.exists(path, false) != null;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** A server that starts or has too much to do takes the connection, and answers late. */
    @Test
    void a_server_that_does_not_answer_yet_is_waited_for_and_named() throws Exception {
        try (FaultProxy slow = new FaultProxy(stock.port())) {
            slow.blackhole();
            ClientOptions.Builder from = ClientOptions.builder(slow.address()).digest("joe", "secret");
            try (LiveImport copy = copy(from, true, false)) {
                said.clear();
                CompletableFuture<Integer> done = started(copy);
                Waiting.until("it says what it waits for", () -> !said.isEmpty());
                assertThat(said.get(0))
                        .startsWith("waiting for ZooKeeper at " + slow.address())
                        .contains("no response yet", "press Ctrl-C to abort");
                slow.heal();
                entered.set(true);
                Waiting.get(done);
                assertThat(said).contains("ZooKeeper is responding again");
            }
        }
    }

    @Test
    void a_part_of_the_tree_that_is_not_there_is_named() throws Exception {
        try (LiveImport copy = copy(ClientOptions.builder("127.0.0.1:" + stock.port() + "/none"), true, false)) {
            assertThatThrownBy(copy::run).hasMessageContaining("the chroot path of the connect string does not exist");
        }
    }

    @Test
    void what_may_not_be_read_is_named_and_never_called_copied() throws Exception {
        theirs.create("/hidden", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        entered.set(true);
        try (LiveImport copy = copy(ClientOptions.builder("127.0.0.1:" + stock.port()), true, false)) {
            assertThatThrownBy(copy::run)
                    .hasMessageContaining("ZooKeeper rejected /hidden (NO_AUTH)")
                    .hasMessageContaining("--super-file");
        }
        theirs.delete("/hidden", -1);
    }

    @Test
    void a_znode_above_the_request_size_limit_is_reported_instead_of_retried_indefinitely() throws Exception {
        make("/large");
        theirs.setData("/large", new byte[0xfffff - 26], -1); // Fits a setData request, but not a create with its ACL.
        entered.set(true);
        try (LiveImport copy = copy(true, false)) {
            assertThatThrownBy(copy::run)
                    .hasMessageContaining("Latchkey rejected /large")
                    .hasMessageContaining("client.frameBytesMax");
        } finally {
            theirs.delete("/large", -1);
        }
    }

    private static void change() throws Exception {
        ZKUtil.deleteRecursive(theirs, "/app/old");
        make("/app/old"); // another one
        theirs.setData("/app/a", null, -1);
        theirs.setData("/joes/own", new byte[2], -1);
        theirs.setACL("/app/a/b", SECRET, -1); // no watch tells of that
        make("/app/new");
        theirs.multi(List.of(
                Op.create("/app/old/x", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                Op.create("/app/old/x/y", new byte[3], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
    }

    /** All nodes but ephemerals and the system's, with data and ACL. */
    private static Map<String, String> copied(ZooKeeper client) throws Exception {
        Map<String, String> all = new TreeMap<>();
        Deque<String> left = new ArrayDeque<>(List.of("/"));
        while (!left.isEmpty()) {
            String path = left.pop();
            Stat stat = new Stat();
            byte[] data = client.getData(path, false, stat);
            if (stat.getEphemeralOwner() == 0) {
                all.put(path, Arrays.toString(data) + client.getACL(path, null));
                List<String> names = new ArrayList<>(client.getChildren(path, false));
                Collections.sort(names);
                names.removeAll(List.of("zookeeper", "latchkey"));
                names.forEach(name -> left.push((path.equals("/") ? "" : path) + "/" + name));
            }
        }
        return all;
    }
}
