package io.latchkey.cli;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.NodeProcess;
import io.latchkey.server.NodeVerticle;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An in-process cluster of three servers, for commands that query each server. */
public final class EmbeddedCluster implements AutoCloseable {
    private static final int SIZE = 3;

    private record Server(Vertx vertx, NodeVerticle verticle) {}

    private final List<Server> servers = new ArrayList<>();

    /** @param extraSettings settings for all servers, in addition to the ID, ports and peers */
    public EmbeddedCluster(Path dir, Map<Setting<?>, String> extraSettings) throws Exception {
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
                    "20000")); // on a busy machine, a missed heartbeat does not mean that the peer has failed
            settings.putAll(extraSettings);
            start(ServerConfig.of(SettingsLoader.load(null, Map.of(), settings)));
        }
        // Otherwise the CLI would skip a server that is still synchronizing, and the next command might not.
        Waiting.until(
                "all servers are serving",
                () -> servers.stream().allMatch(server -> server.verticle().isReady()));
    }

    private void start(ServerConfig config) throws Exception {
        Vertx vertx = NodeProcess.vertx(config);
        NodeVerticle verticle = new NodeVerticle(config, problem -> {
            throw new AssertionError("unexpected fatal server error", problem);
        });
        servers.add(new Server(vertx, verticle));
        Waiting.get(vertx.deployVerticle(verticle).toCompletionStage());
    }

    /** Returns one server's URL in the format of {@code --api}. Server IDs start at 1. */
    public String api(int id) {
        return "http://127.0.0.1:" + servers.get(id - 1).verticle().httpPort();
    }

    public String api() {
        return IntStream.rangeClosed(1, SIZE).mapToObj(this::api).collect(Collectors.joining(","));
    }

    public String connectString(int id) {
        return "127.0.0.1:" + servers.get(id - 1).verticle().clientPort();
    }

    /** Returns the connect string of all servers. */
    public String connectString() {
        return IntStream.rangeClosed(1, SIZE).mapToObj(this::connectString).collect(Collectors.joining(","));
    }

    /** Stops one server permanently. */
    public void stop(int id) throws Exception {
        Waiting.get(servers.get(id - 1).vertx().close().toCompletionStage());
    }

    @Override
    public void close() throws Exception {
        for (Server server : servers) {
            Waiting.get(server.vertx().close().toCompletionStage());
        }
    }
}
