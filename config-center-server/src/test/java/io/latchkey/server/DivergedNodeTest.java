package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.CheckedHttpClient;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.storage.Storage;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.TestNodeSpec;
import io.latchkey.zab.tree.TreeLoader;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers, one of which has a different tree on its disk than the others. */
@Tag("e2e")
class DivergedNodeTest {
    private static final HttpClient HTTP = CheckedHttpClient.create();

    @TempDir
    Path dir;

    private final Map<Integer, Integer> clientPorts = new TreeMap<>();
    private final Map<Integer, Integer> httpPorts = new TreeMap<>();
    private final Map<Integer, RunningServer> running = new TreeMap<>();
    private String servers = "";

    /** A server process, simulated by a thread. */
    private record RunningServer(Thread thread, CompletableFuture<Void> end, CompletableFuture<Boolean> ended) {}

    @BeforeEach
    void choosePorts() throws IOException {
        int[] peerPorts = new int[4];
        for (int id = 1; id <= 3; id++) {
            clientPorts.put(id, Ports.free());
            httpPorts.put(id, Ports.free());
            peerPorts[id] = Ports.free();
        }
        servers = "1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d".formatted(peerPorts[1], peerPorts[2], peerPorts[3]);
    }

    @AfterEach
    void stopAll() throws Exception {
        for (int id : List.copyOf(running.keySet())) {
            stop(id);
        }
    }

    private void start(int id) throws Exception {
        Map<Setting<?>, String> settings = new HashMap<>();
        settings.put(Settings.ID, Integer.toString(id));
        settings.put(Settings.DATA_DIR, data(id).toString());
        settings.put(Settings.CLIENT_PORT, String.valueOf(clientPorts.get(id)));
        settings.put(Settings.HTTP_PORT, String.valueOf(httpPorts.get(id)));
        settings.put(Settings.PEERS_SERVERS, servers);
        settings.put(Settings.PEERS_SECRET, "only these three know it");
        ServerConfig config = ServerConfig.of(SettingsLoader.load(null, Map.of(), settings));
        CompletableFuture<Void> end = new CompletableFuture<>();
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        ProcessContext context = new ProcessContext(
                Map.of(),
                "ann",
                dir,
                new ByteArrayInputStream(new byte[0]),
                List::of,
                action -> end.whenComplete((x, y) -> {
                    action.run();
                }));
        Thread thread = new Thread(() -> {
            try {
                ended.complete(new NodeProcess(config, context).run(end));
            } catch (InterruptedException | RuntimeException e) {
                ended.completeExceptionally(e);
            }
        });
        running.put(id, new RunningServer(thread, end, ended));
        thread.start();
    }

    private Path data(int id) {
        return dir.resolve("node-" + id);
    }

    private void stop(int id) throws Exception {
        RunningServer server = running.remove(id);
        server.end().complete(null);
        assertThat(Waiting.get(server.ended())).isTrue();
        server.thread().join();
    }

    private ZooKeeper connect(int id) throws Exception {
        return EmbeddedNodes.connected(clientPorts.get(id));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Creates a znode and returns its zxid. */
    private static long write(ZooKeeper client, String path, String data) throws Exception {
        Stat created = new Stat();
        client.create(path, bytes(data), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, created);
        return created.getCzxid();
    }

    private static TreeLoader loader(long zxid) {
        TreeLoader loader = TestNodeSpec.loader(zxid);
        var stat = new io.latchkey.zab.tree.Stat(0, 0, 0, 0, 7, 0, 0, 0, 0, 0, 0);
        loader.node("", new TestNodeSpec(new byte[0], Acl.OPEN, NodeKind.PERSISTENT, 0, stat));
        return loader;
    }

    private static DataTree divergedTree(long zxid) {
        try {
            return loader(zxid).finish(0);
        } catch (IllegalArgumentException e) { // The message contains the computed digest.
            String text = String.valueOf(e.getMessage());
            return loader(zxid).finish(Long.parseUnsignedLong(text.replaceFirst("^the digest is (\\w+),.*", "$1"), 16));
        }
    }

    @Test
    void diverged_server_recovers_from_its_peers_automatically() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id);
        }
        ZooKeeper other = connect(1);
        write(other, "/first", "1");
        EmbeddedNodes.until("another server is following", () -> follows(2) || follows(3));
        int diverged = follows(2) ? 2 : 3;
        connect(diverged).close();
        stop(diverged);
        long zxid = write(other, "/second", "2") + 20; // later than every existing transaction
        try (Storage disk = DiskStorage.open(DiskConfig.of(data(diverged)))) {
            disk.recover();
            disk.snapshots().write(zxid, out -> TreeFormat.write(divergedTree(zxid), out));
        }
        for (long at = 0; at <= zxid; ) {
            at = write(other, "/n" + at, "n");
        }
        start(diverged);
        connect(diverged).close(); // the new session is a transaction that the server must apply
        EmbeddedNodes.until("the server has recovered from a second divergence", () -> {
            write(other, "/more" + System.nanoTime(), "3");
            JsonObject cluster = cluster(diverged);
            return cluster != null && cluster.getInteger("divergences") >= 2 && cluster.getBoolean("serving");
        });
        other.close();
        JsonObject cluster = cluster(diverged);
        assertThat(cluster.getString("lastDivergence")).contains("digest");
        try (ZooKeeper client = connect(diverged)) {
            client.sync("/", (code, path, context) -> {}, null);
            assertThat(client.getData("/first", false, null)).isEqualTo(bytes("1"));
            assertThat(client.getData("/second", false, null)).isEqualTo(bytes("2"));
        }
        try (Stream<Path> files = Files.list(data(diverged))) {
            assertThat(files).anyMatch(file -> file.getFileName().toString().startsWith("damaged-"));
        }
    }

    private boolean follows(int id) throws InterruptedException {
        JsonObject cluster = cluster(id);
        return cluster != null && cluster.getString("role").equals("FOLLOWING");
    }

    /** Returns the cluster status, or null while the server is unreachable. */
    private JsonObject cluster(int id) throws InterruptedException {
        try {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + httpPorts.get(id) + "/api/v1/cluster"))
                    .build();
            return new JsonObject(
                    HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body());
        } catch (IOException e) {
            return null;
        } catch (DecodeException e) {
            throw new AssertionError("no JSON", e);
        }
    }
}
