package io.latchkey.cli;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.NodeProcess;
import io.latchkey.server.NodeVerticle;
import io.latchkey.server.ServerConfig;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three servers of one ensemble in this process, for commands that ask each. */
public final class EmbeddedCluster implements AutoCloseable {
    private static final int SIZE = 3;

    private record Node(Vertx vertx, NodeVerticle verticle) {}

    private final List<Node> nodes = new ArrayList<>();

    /** @param more settings of all beside id, ports and peers */
    public EmbeddedCluster(Path dir, Map<Setting<?>, String> more) throws Exception {
        List<String> peers = new ArrayList<>();
        for (int id = 1; id <= SIZE; id++) {
            peers.add(id + "=127.0.0.1:" + Ports.free());
        }
        for (int id = 1; id <= SIZE; id++) {
            Map<Setting<?>, String> settings = new HashMap<>(Map.of(
                    Settings.ID,
                    Integer.toString(id),
                    Settings.DATA_DIR,
                    dir.resolve("node-" + id).toString(),
                    Settings.CLIENT_PORT,
                    "0",
                    Settings.HTTP_PORT,
                    "0",
                    Settings.PEERS_SERVERS,
                    String.join(",", peers),
                    Settings.PEERS_SECRET,
                    "only these three know it",
                    Settings.ENGINE_SYNC_LIMIT_MS,
                    "20000")); // on a busy machine, silence does not mean that somebody is gone
            settings.putAll(more);
            start(ServerConfig.of(SettingsLoader.load(null, Map.of(), settings)));
        }
    }

    private void start(ServerConfig config) throws Exception {
        Vertx vertx = NodeProcess.vertx(config);
        NodeVerticle verticle = new NodeVerticle(config, problem -> {
            throw new AssertionError("nothing fatal happens here", problem);
        });
        nodes.add(new Node(vertx, verticle));
        Waiting.get(vertx.deployVerticle(verticle).toCompletionStage());
    }

    /** Of one, as {@code --api} takes it; they count from 1. */
    public String api(int id) {
        return "http://127.0.0.1:" + nodes.get(id - 1).verticle().httpPort();
    }

    public String api() {
        return IntStream.rangeClosed(1, SIZE).mapToObj(this::api).collect(Collectors.joining(","));
    }

    public String clients(int id) {
        return "127.0.0.1:" + nodes.get(id - 1).verticle().clientPort();
    }

    /** Of all, as a client takes it. */
    public String clients() {
        return IntStream.rangeClosed(1, SIZE).mapToObj(this::clients).collect(Collectors.joining(","));
    }

    /** Ends one of them for good. */
    public void stop(int id) throws Exception {
        Waiting.get(nodes.get(id - 1).vertx().close().toCompletionStage());
    }

    @Override
    public void close() throws Exception {
        for (Node node : nodes) {
            Waiting.get(node.vertx().close().toCompletionStage());
        }
    }
}
