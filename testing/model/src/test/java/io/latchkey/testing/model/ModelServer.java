package io.latchkey.testing.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.compat.AdapterSettings;
import io.latchkey.compat.CompatProtocol;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.AgedState;
import io.latchkey.server.NodeEnvironment;
import io.latchkey.server.NodeProcess;
import io.latchkey.server.NodeVerticle;
import io.latchkey.server.backup.BackupRestore;
import io.latchkey.server.backup.BackupSource;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.ServerClock;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.engine.EngineEnvironment;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.storage.MemoryStorage;
import io.latchkey.zab.storage.Storage;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** An embedded leader and its follower, with all adapters, a virtual clock, a small data limit and an in-memory journal. */
final class ModelServer implements AutoCloseable {
    static final String ADMIN_KEY = "the admin key of the model test";
    static final long TIMEOUT_SECONDS = 120;

    private static final long HEAP_BYTES = 8 << 20;
    private static final long RESTORE_MS = 120_000;

    /** Only the ceiling stops the server's own records, so the second leaves no allowance to the namespaces. */
    private static final List<String> BALLAST = List.of("/ballast", "/latchkey/ballast");

    private static final int BALLAST_BYTES_MAX = 200_000;

    final VirtualClock clock = new VirtualClock();

    private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
    private final Object changed = new Object();
    private final String peers = "1=127.0.0.1:" + Ports.free() + ",2=127.0.0.1:" + Ports.free() + " observer";
    private final MemoryBudget memory;
    private MemoryStorage storage;
    private Vertx vertx;
    private NodeVerticle node;
    private LocalTreeView view;
    private Context loop;
    private HttpConnection http;
    private LaggingFollower follower;
    private DataTree tree;
    private boolean serving;

    /** @param aged the initial state, which gets additional memory, or null for a new cluster */
    ModelServer(AgedState aged) {
        storage = aged == null ? MemoryStorage.empty() : aged.storage();
        memory = new MemoryBudget(
                HEAP_BYTES + (aged == null ? 0 : 3 * aged.tree().memoryBytes()));
        start();
    }

    static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    static void awaitCondition(String what, BooleanSupplier condition) {
        try {
            Waiting.until(what, condition);
        } catch (TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }

    static ServerConfig config() {
        return config(Map.of());
    }

    private ServerConfig memberConfig(int id) {
        // The follower misses heartbeats while it lags.
        String limitMs = Long.toString(TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
        return config(Map.of(
                Settings.ID, Integer.toString(id),
                Settings.PEERS_SERVERS, peers,
                Settings.ENGINE_SYNC_LIMIT_MS, limitMs,
                Settings.ENGINE_INIT_LIMIT_MS, limitMs));
    }

    private static ServerConfig config(Map<Setting<?>, String> more) {
        Map<Setting<?>, String> settings = new HashMap<>(Map.of(
                Settings.DATA_DIR, "memory",
                Settings.CLIENT_PORT, "0",
                Settings.HTTP_PORT, "0",
                AdapterSettings.NACOS_GRPC_PORT, "0",
                AdapterSettings.ENABLED, CompatProtocol.allNames(),
                Settings.HTTP_ADMIN_KEY, ADMIN_KEY,
                Settings.HTTP_PASSWORD_ROUNDS, "10000",
                Settings.ENGINE_EVENT_LOOPS, "1",
                Settings.ENGINE_IO_URING, "false",
                Settings.CLIENT_ROLLOUT_GRACE_MS, "1000"));
        settings.putAll(more);
        try {
            return ServerConfig.of(SettingsLoader.load(null, Map.of(), settings));
        } catch (Exception e) {
            throw new IllegalStateException("invalid settings", e);
        }
    }

    private void start() {
        ServerConfig config = memberConfig(1);
        vertx = NodeProcess.vertx(config);
        node = new NodeVerticle(config, new Environment(), fatal::add);
        await(vertx.deployVerticle(node).toCompletionStage());
        node.engine().subscribe(batch -> {
            synchronized (changed) {
                tree = batch.tree();
                serving = batch.state().serving();
                changed.notifyAll();
            }
        });
        awaitTree("the server leads", any -> serving);
        loop = vertx.getOrCreateContext();
        view = LocalTreeView.attach(loop, node.engine());
        view.setEager(false);
        await(view.started().toCompletionStage());
        http = new HttpConnection(node.httpPort());
        follower = new LaggingFollower(memberConfig(2), clock, memory, fatal::add);
    }

    /** Sends a request to the follower, and returns once reads on the leader reflect it. */
    Response sendToFollower(String method, String path, String headers, String body) {
        Response response = follower.send(method, path, headers, body);
        tree();
        return response;
    }

    private final class Environment implements NodeEnvironment {
        @Override
        public Storage open(DiskConfig config) {
            return storage;
        }

        @Override
        public EngineEnvironment engineEnvironment(EngineConfig config, Storage opened, PeerTransport peers) {
            return new EngineEnvironment(
                    opened, peers, EngineEnvironment.of(config, opened, peers).ticker(), clock::wallMs);
        }

        @Override
        public ServerClock clock() {
            return clock;
        }

        @Override
        public MemoryBudget memory() {
            return memory;
        }
    }

    HttpConnection http() {
        return http;
    }

    int httpPort() {
        return node.httpPort();
    }

    int clientPort() {
        return node.clientPort();
    }

    /** Returns a tree that contains every acknowledged change. */
    DataTree tree() {
        CompletableFuture<DataTree> latest = new CompletableFuture<>();
        loop.runOnContext(ignored -> {
            view.catchUp();
            view.sync().onComplete(latest::complete, latest::completeExceptionally);
        });
        return await(latest);
    }

    void awaitTree(String what, Predicate<DataTree> condition) {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        synchronized (changed) {
            while (tree == null || !condition.test(tree)) {
                long leftNanos = endNanos - System.nanoTime();
                if (leftNanos <= 0) {
                    throw new IllegalStateException("timed out waiting until " + what);
                }
                try {
                    TimeUnit.NANOSECONDS.timedWait(changed, leftNanos);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IllegalStateException("interrupted while waiting until " + what, e);
                }
            }
        }
    }

    /** Returns the size of the data in percent of the limit. */
    double percentUsed(DataTree tree) {
        return 100.0 * tree.memoryBytes() / memory.data();
    }

    /** Stores ever smaller znodes until even an empty one is rejected. */
    void fill() {
        BALLAST.forEach(this::fill);
    }

    private void fill(String root) {
        submit(new Request.Create(root, null, Acl.OPEN, CreateMode.PERSISTENT));
        for (int bytes = BALLAST_BYTES_MAX; bytes > 0; bytes /= 8) {
            Request create =
                    new Request.Create(root + "/", new byte[bytes], Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL);
            boolean stored = true;
            while (stored) {
                stored = submit(create);
            }
        }
    }

    /** Deletes what {@link #fill} stored. */
    void free() {
        BALLAST.forEach(this::free);
    }

    private void free(String root) {
        ZNode ballast = tree().node(root);
        if (ballast != null) {
            submit(new Request.Multi(ballast.childNames().stream()
                    .<Request>map(name -> new Request.Delete(root + "/" + name, Request.ANY_VERSION))
                    .toList()));
        }
    }

    boolean submit(Request request) {
        CompletableFuture<Committed> done = new CompletableFuture<>();
        loop.runOnContext(ignored ->
                view.submit(Submission.ofServer(request)).onComplete(done::complete, done::completeExceptionally));
        return await(done).result().error() == ErrorCode.OK;
    }

    void restart() {
        stop();
        start();
    }

    /** Restores a backup into a data directory, as an operator does, and continues from that directory's contents. */
    void restore(byte[] backup) {
        stop();
        clock.advance(RESTORE_MS);
        storage = MemoryStorage.empty();
        try {
            Path directory = Files.createTempDirectory("latchkey-model");
            new BackupRestore(line -> {}, clock::wallMs)
                    .run(
                            new BackupSource.OfStream(new ByteArrayInputStream(backup), "backup"),
                            directory,
                            directory,
                            new BackupRestore.Options(null, false, false));
            try (Storage restored = DiskStorage.open(DiskConfig.of(directory))) {
                DurableState state = restored.recover();
                byte[] snapshot = restored.snapshots().read(state.snapshotZxid(), InputStream::readAllBytes);
                storage.recover();
                storage.snapshots().write(state.snapshotZxid(), out -> out.write(snapshot));
                storage.journal().append(new JournalRecord.Epochs(state.acceptedEpoch(), state.currentEpoch(), 0));
                storage.journal().append(new JournalRecord.Install(state.snapshotZxid()));
                storage.close();
            }
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start();
    }

    private void stop() {
        follower.close();
        http.close();
        await(vertx.close().toCompletionStage());
        clock.clearTasks();
        synchronized (changed) {
            tree = null;
        }
        assertThat(fatal).as("fatal server errors").isEmpty();
    }

    @Override
    public void close() {
        stop();
    }
}
