package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.CheckedHttpClient;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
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

/** Whole nodes in this process: one alone, or three together. */
public final class EmbeddedNodes implements AutoCloseable {
    /** No session ends while the machine stands still. */
    private static final int SESSION_MS = 40_000;

    private static final HttpClient HTTP = CheckedHttpClient.create();

    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
    private final String servers;

    private record Node(Vertx vertx, NodeVerticle verticle) {}

    private EmbeddedNodes(String servers) {
        this.servers = servers;
    }

    public static EmbeddedNodes alone() {
        return new EmbeddedNodes("");
    }

    public static EmbeddedNodes three() throws IOException {
        return new EmbeddedNodes(
                "1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d".formatted(Ports.free(), Ports.free(), Ports.free()));
    }

    /** @param more settings beside id, ports and peers */
    void start(int id, Path data, Map<Setting<?>, String> more) throws Exception {
        start(id, config(id, data, more));
    }

    void start(int id, ServerConfig config) throws Exception {
        start(id, config, NodeEnvironment.local());
    }

    /** Without a disk, and without a key for administrators unless {@code more} has one. */
    public void start(int id, Map<Setting<?>, String> more) throws Exception {
        Map<Setting<?>, String> settings = new HashMap<>(more);
        settings.put(Settings.HTTP_ADMIN_KEY_REQUIRED, Boolean.toString(more.containsKey(Settings.HTTP_ADMIN_KEY)));
        MemoryStorage storage = MemoryStorage.empty();
        start(id, config(id, Path.of("memory"), settings), disk -> storage);
    }

    private void start(int id, ServerConfig config, NodeEnvironment machine) throws Exception {
        Waiting.get(deploy(id, config, machine));
        if (servers.isEmpty()) {
            Waiting.until("it leads itself", node(id)::isReady);
        }
    }

    /** Starts a server without waiting for its ports to open. */
    CompletableFuture<?> deploy(int id, ServerConfig config) {
        return deploy(id, config, NodeEnvironment.local());
    }

    private CompletableFuture<?> deploy(int id, ServerConfig config, NodeEnvironment machine) {
        Vertx vertx = NodeProcess.vertx(config);
        NodeVerticle verticle = new NodeVerticle(config, machine, fatal::add);
        nodes.put(id, new Node(vertx, verticle));
        return vertx.deployVerticle(verticle).toCompletionStage().toCompletableFuture();
    }

    /** What {@link #start} starts a node with. */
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
                "10000", // tests need no protection against guesses
                Settings.ENGINE_EVENT_LOOPS,
                Integer.toString(id), // so that all numbers of loops occur
                Settings.ENGINE_IO_URING,
                Boolean.toString(id != 2))); // and both kinds of them
        if (!servers.isEmpty()) {
            settings.put(Settings.PEERS_SERVERS, servers);
            settings.put(Settings.PEERS_SECRET, "only these three know it");
            // who goes closes its links; on a busy machine, silence does not mean that somebody is gone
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
        assertThat(fatal).as("what is fatal to a node").isEmpty();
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
        return nodes.get(id).verticle().nacosPort();
    }

    ZooKeeper connect(int id) throws Exception {
        return connected(clientPort(id));
    }

    /** A client of any node of this machine, with a session. */
    public static ZooKeeper connected(int clientPort) throws Exception {
        return connected("127.0.0.1:" + clientPort);
    }

    /** @param servers as a stock client takes them */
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

    /** Waits until a condition holds that asks servers, a few hundred times a second at most. */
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

    static <T> HttpResponse<T> send(int id, HttpRequest.Builder request, HttpResponse.BodyHandler<T> answer) {
        try {
            return HTTP.send(request.build(), answer);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("node " + id + " does not answer", e);
        }
    }

    JsonObject cluster(int id) {
        return new JsonObject(http(id, "GET", "/api/v1/cluster").body());
    }

    /** The id of one that leads, 0 if none does. */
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
        Waiting.until("one of them leads", () -> leader.updateAndGet(none -> leader()) != 0);
        return leader.get();
    }

    /** Until each that runs takes writes: a follower may still be joining when the leader does. */
    public void awaitAll() throws TimeoutException {
        Waiting.until(
                "all of them serve",
                () -> nodes.keySet().stream().allMatch(id -> cluster(id).getBoolean("serving")));
    }
}
