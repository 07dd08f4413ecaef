package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.CheckedHttpClient;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.zab.storage.MemoryStorage;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** Complete in-process servers: a single server or a cluster of three. */
public final class EmbeddedNodes implements AutoCloseable {
    /** Long enough that no session expires during a pause of the machine. */
    private static final int SESSION_MS = 40_000;

    private static final HttpClient HTTP = CheckedHttpClient.create();

    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
    private final String servers;
    private boolean peerSecret = true;

    private record Node(Vertx vertx, NodeVerticle verticle) {}

    private EmbeddedNodes(String servers) {
        this.servers = servers;
    }

    public static EmbeddedNodes standalone() {
        return new EmbeddedNodes("");
    }

    public static EmbeddedNodes three() throws IOException {
        return new EmbeddedNodes(
                "1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d".formatted(Ports.free(), Ports.free(), Ports.free()));
    }

    /** For very large transfers: without the optimizing compiler, the MAC of each MiB takes 60 ms per server. */
    EmbeddedNodes withoutPeerSecret() {
        peerSecret = false;
        return this;
    }

    /** @param more settings in addition to the ID, ports and peers */
    void start(int id, Path data, Map<Setting<?>, String> more) throws Exception {
        start(id, config(id, data, more));
    }

    void start(int id, ServerConfig config) throws Exception {
        start(id, config, NodeEnvironment.local());
    }

    /** Starts a server with in-memory storage, and without an admin key unless {@code more} sets one. */
    public void start(int id, Map<Setting<?>, String> more) throws Exception {
        Map<Setting<?>, String> settings = new HashMap<>(more);
        settings.put(Settings.HTTP_ADMIN_KEY_REQUIRED, Boolean.toString(more.containsKey(Settings.HTTP_ADMIN_KEY)));
        MemoryStorage storage = MemoryStorage.empty();
        start(id, config(id, Path.of("memory"), settings), disk -> storage);
    }

    void start(int id, ServerConfig config, NodeEnvironment environment) throws Exception {
        Waiting.get(deploy(id, config, environment));
        if (servers.isEmpty()) {
            Waiting.until("the server is ready", node(id)::isReady);
        }
    }

    /** Starts a server without waiting for its ports to open. */
    CompletableFuture<?> deploy(int id, ServerConfig config) {
        return deploy(id, config, NodeEnvironment.local());
    }

    CompletableFuture<?> deploy(int id, ServerConfig config, NodeEnvironment environment) {
        Vertx vertx = NodeProcess.vertx(config);
        NodeVerticle verticle = new NodeVerticle(config, environment, fatal::add);
        nodes.put(id, new Node(vertx, verticle));
        return vertx.deployVerticle(verticle).toCompletionStage().toCompletableFuture();
    }

    /** Returns the configuration that {@link #start} uses. */
    ServerConfig config(int id, Path data, Map<Setting<?>, String> more) throws Exception {
        Map<Setting<?>, String> settings = new HashMap<>(Map.of(
                Settings.ID,
                Integer.toString(id),
                Settings.DATA_DIR,
                data.toString(),
                Settings.CLIENT_PORT,
                "0",
                Settings.HTTP_PORT,
                "0",
                Settings.HTTP_PASSWORD_ROUNDS,
                "10000", // tests need no brute-force protection
                Settings.ENGINE_EVENT_LOOPS,
                Integer.toString(id), // covers different numbers of event loops
                Settings.ENGINE_IO_URING,
                Boolean.toString(id != 2))); // covers both transports
        if (!servers.isEmpty()) {
            settings.put(Settings.PEERS_SERVERS, servers);
            if (peerSecret) {
                settings.put(Settings.PEERS_SECRET, "only these three know it");
            }
            // A stopped server closes its links. On a busy machine, missed heartbeats do not mean a failure.
            settings.put(Settings.ENGINE_SYNC_LIMIT_MS, "20000");
        }
        settings.putAll(more);
        return ServerConfig.of(SettingsLoader.load(null, Map.of(), settings));
    }

    void stop(int id) throws Exception {
        Waiting.get(nodes.remove(id).vertx().close().toCompletionStage());
    }

    @Override
    public void close() throws Exception {
        for (int id : List.copyOf(nodes.keySet())) {
            stop(id);
        }
        assertThat(fatal).as("fatal server errors").isEmpty();
    }

    /** Waits for a fatal error that the test expects. */
    Throwable awaitFatalError() throws TimeoutException {
        Waiting.until("a server has failed", () -> !fatal.isEmpty());
        return fatal.remove(0);
    }

    /** Returns the value of {@code peers.servers}. */
    String servers() {
        return servers;
    }

    public NodeVerticle node(int id) {
        return nodes.get(id).verticle();
    }

    public Vertx vertx(int id) {
        return nodes.get(id).vertx();
    }

    int clientPort(int id) {
        return nodes.get(id).verticle().clientPort();
    }

    int nacosPort(int id) {
        return nodes.get(id).verticle().adapterPort();
    }

    ZooKeeper connect(int id) throws Exception {
        return connected(clientPort(id));
    }

    /** Connects a client with a session to a local server. */
    public static ZooKeeper connected(int clientPort) throws Exception {
        return connected("127.0.0.1:" + clientPort);
    }

    /** @param servers a ZooKeeper connect string */
    static ZooKeeper connected(String servers) throws Exception {
        CompletableFuture<Void> connected = new CompletableFuture<>();
        ZooKeeper client = new ZooKeeper(servers, SESSION_MS, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.complete(null);
            }
        });
        Waiting.get(connected);
        return client;
    }

    /** Waits for a condition that queries servers, polling at most a few hundred times per second. */
    static void until(String what, Callable<Boolean> condition) throws TimeoutException {
        Waiting.until(what, () -> {
            try {
                return condition.call();
            } catch (Exception e) {
                throw new AssertionError("while waiting: " + what, e);
            }
        });
    }

    static void create(ZooKeeper client, String path) throws Exception {
        client.create(path, path.getBytes(StandardCharsets.UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    HttpResponse<String> http(int id, String method, String path) {
        return send(
                id,
                request(id, path)
                        .method(
                                method,
                                method.equals("GET") ? BodyPublishers.noBody() : BodyPublishers.ofString("value")),
                HttpResponse.BodyHandlers.ofString());
    }

    HttpRequest.Builder request(int id, String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + nodes.get(id).verticle().httpPort() + path));
    }

    static <T> HttpResponse<T> send(int id, HttpRequest.Builder request, HttpResponse.BodyHandler<T> handler) {
        try {
            return HTTP.send(request.build(), handler);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("server " + id + " does not respond", e);
        }
    }

    JsonObject cluster(int id) {
        return new JsonObject(http(id, "GET", "/api/v1/cluster").body());
    }

    /** Returns the leader's ID, or 0 if there is no leader. */
    int leader() {
        for (int id : nodes.keySet()) {
            JsonObject cluster = cluster(id);
            if (cluster.getBoolean("serving") && cluster.getString("role").equals("LEADING")) {
                return id;
            }
        }
        return 0;
    }

    int awaitLeader() throws TimeoutException {
        AtomicInteger leader = new AtomicInteger();
        Waiting.until("a leader is elected", () -> leader.updateAndGet(none -> leader()) != 0);
        return leader.get();
    }

    /** Waits until every running server accepts writes. A follower may still be syncing when the leader is ready. */
    public void awaitAll() throws TimeoutException {
        Waiting.until(
                "all servers are serving",
                () -> nodes.keySet().stream().allMatch(id -> cluster(id).getBoolean("serving")));
    }
}
