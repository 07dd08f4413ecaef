package io.latchkey.cli.server;

import io.latchkey.cli.support.CliException;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockClient;
import io.latchkey.server.NodeProcess;
import io.latchkey.server.NodeVerticle;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A training run in which three in-process servers serve clients, take a snapshot, lose their leader, stop and restart
 * from disk. An archive of the classes loaded speeds up a server's start, its first requests and its first failover.
 *
 * @param dir the data directory, which should be empty
 */
record ClassArchiveRun(Path dir) {
    private static final int NODES = 3;
    private static final int WAIT_SECONDS_MAX = 20;
    private static final int POLL_MS = 10;

    /** @throws CliException if the nodes time out; the message gives the reason */
    void run() throws InterruptedException {
        List<ServerConfig> configs;
        try {
            configs = configs();
        } catch (ConfigException | IOException e) {
            throw new CliException("warm-up failed: " + e.getMessage());
        }
        Vertx vertx = NodeProcess.vertx(configs.get(0));
        try {
            runNodes(vertx, configs, true);
            runNodes(vertx, configs, false);
        } finally {
            await(vertx.close());
        }
    }

    private List<ServerConfig> configs() throws IOException, ConfigException {
        List<Integer> ports = freePorts();
        String servers = IntStream.rangeClosed(1, NODES)
                .mapToObj(id -> id + "=127.0.0.1:" + ports.get(id - 1))
                .collect(Collectors.joining(","));
        List<ServerConfig> configs = new ArrayList<>();
        for (int id = 1; id <= NODES; id++) {
            Map<Setting<?>, String> flags = new HashMap<>();
            flags.put(Settings.ID, Integer.toString(id));
            flags.put(Settings.DATA_DIR, dir.resolve("node-" + id).toString());
            flags.put(Settings.CLIENT_PORT, "0");
            flags.put(Settings.HTTP_ENABLED, "false");
            flags.put(Settings.PEERS_SERVERS, servers);
            flags.put(Settings.ENGINE_SNAPSHOT_TXNS, "1");
            configs.add(ServerConfig.of(SettingsLoader.load(null, Map.of(), flags)));
        }
        return configs;
    }

    private static List<Integer> freePorts() throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < NODES; i++) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return sockets.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }

    private static void runNodes(Vertx vertx, List<ServerConfig> configs, boolean writing) throws InterruptedException {
        List<NodeVerticle> nodes = new ArrayList<>();
        List<Future<String>> deployed = new ArrayList<>();
        for (ServerConfig config : configs) {
            // A failed node does not serve, which is detected below.
            NodeVerticle node = new NodeVerticle(config, problem -> {});
            nodes.add(node);
            deployed.add(vertx.deployVerticle(node));
        }
        await(Future.join(deployed));
        for (NodeVerticle node : nodes) {
            until(vertx, "a server is ready", () -> DevNode.mode(node.clientPort()) != null);
        }
        if (writing) {
            write(nodes.get(0).clientPort());
            for (ServerConfig config : configs) {
                Path snapshots = config.dataDir().resolve("snapshots");
                until(vertx, "a server takes a snapshot", () -> holdsSnapshot(snapshots));
            }
        }
        int leader = leaderOf(nodes);
        await(vertx.undeploy(deployed.remove(leader).result()));
        nodes.remove(leader);
        write(nodes.get(0).clientPort());
        for (Future<String> id : deployed) {
            await(vertx.undeploy(id.result()));
        }
    }

    private static int leaderOf(List<NodeVerticle> nodes) {
        return IntStream.range(0, nodes.size())
                .filter(i -> "leader".equals(DevNode.mode(nodes.get(i).clientPort())))
                .findFirst()
                .orElse(0); // During an election, any server will do.
    }

    /** Creates a session, acquires a lock, and publishes a key to a subscriber. */
    private static void write(int port) throws InterruptedException {
        try (LockClient client = LockClient.connect(ClientOptions.builder("127.0.0.1:" + port)
                        .environment(Map.of())
                        .build());
                ConfigClient config = ConfigClient.sharing(client);
                ConfigView view = config.view("rehearsal")) {
            client.lock("rehearsal").acquire().close();
            view.ready(Duration.ofSeconds(WAIT_SECONDS_MAX));
            await(Future.fromCompletionStage(config.publish("rehearsal/key", Integer.toString(port))));
        } catch (LatchkeyException e) {
            throw new CliException("warm-up failed: " + e.getMessage());
        }
    }

    private static boolean holdsSnapshot(Path snapshots) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(snapshots, "snapshot-????????????????")) {
            return files.iterator().hasNext();
        } catch (IOException e) {
            throw new CliException("warm-up cannot read " + snapshots + ": " + e);
        }
    }

    private static void until(Vertx vertx, String what, BooleanSupplier holds) throws InterruptedException {
        long giveUp = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
        while (!holds.getAsBoolean()) {
            if (System.nanoTime() > giveUp) {
                throw new CliException("warm-up timed out after " + WAIT_SECONDS_MAX + " s waiting until " + what);
            }
            await(vertx.timer(POLL_MS, TimeUnit.MILLISECONDS));
        }
    }

    private static void await(Future<?> future) throws InterruptedException {
        try {
            future.toCompletionStage().toCompletableFuture().get(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new CliException("warm-up failed: " + e);
        }
    }
}
