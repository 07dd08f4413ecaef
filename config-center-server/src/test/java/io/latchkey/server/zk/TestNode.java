package io.latchkey.server.zk;

import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.runtime.engine.EngineEnvironment;
import io.latchkey.zab.runtime.engine.ReplicatedServer;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.storage.MemoryStorage;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.WriteRule;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An in-process server: a real engine with in-memory storage behind a real client port. */
public final class TestNode implements AutoCloseable {
    public static final long TIMEOUT_SECONDS = 300;

    static final int LONG_SESSION_MS = 3_600_000;

    private final Vertx vertx = Vertx.vertx();
    private final AtomicReference<Throwable> fatal = new AtomicReference<>();
    private final ReplicatedServer engine;
    private final ZkServer server;

    private TestNode(ZkConfig config, EngineConfig engineConfig, LongSupplier wallClockMs, boolean serving) {
        this(
                config,
                engineConfig,
                environment(engineConfig, MemoryStorage.empty(), wallClockMs),
                serving,
                List.of(),
                engine -> engine);
    }

    private static EngineEnvironment environment(EngineConfig config, MemoryStorage disk, LongSupplier wallClockMs) {
        EngineEnvironment real = EngineEnvironment.of(config, disk, PeerTransport.none());
        return new EngineEnvironment(real.storage(), real.peers(), real.ticker(), wallClockMs);
    }

    private TestNode(
            ZkConfig config,
            EngineConfig engineConfig,
            EngineEnvironment environment,
            boolean serving,
            List<WriteRule> rules,
            UnaryOperator<ZabServer> decorator) {
        engine = ReplicatedServer.create(engineConfig, environment, rules, fatal::set);
        engine.start();
        if (serving) {
            awaitServing();
        }
        server = await(ZkServer.start(
                        vertx,
                        config,
                        decorator.apply(engine),
                        new ClusterMembers(engineConfig.zab().quorum()))
                .toCompletionStage()
                .toCompletableFuture());
    }

    /** Starts a server with all four-letter words and no connection limit. */
    public static TestNode start() {
        return start(config());
    }

    static TestNode start(List<WriteRule> rules) {
        return new TestNode(longSessionConfig(), engineConfig(), inMemory(), true, rules, engine -> engine);
    }

    private static EngineEnvironment inMemory() {
        return environment(engineConfig(), MemoryStorage.empty(), System::currentTimeMillis);
    }

    /** Starts a server with this restored tree, in an epoch above the promised one. */
    static TestNode startWith(DataTree tree, long promised) throws IOException {
        MemoryStorage disk = MemoryStorage.empty();
        disk.recover();
        disk.snapshots().write(tree.zxid(), out -> TreeFormat.write(tree, out));
        disk.journal().append(new JournalRecord.Epochs(promised, Zxid.epoch(tree.zxid()), 0));
        disk.journal().append(new JournalRecord.Install(tree.zxid()));
        disk.journal().force();
        EngineEnvironment environment = environment(engineConfig(), disk, System::currentTimeMillis);
        return new TestNode(config(), engineConfig(), environment, true, List.of(), engine -> engine);
    }

    static TestNode start(ZkConfig config, MemoryStorage disk) {
        EngineEnvironment environment = environment(engineConfig(), disk, System::currentTimeMillis);
        return new TestNode(config, engineConfig(), environment, true, List.of(), engine -> engine);
    }

    static TestNode start(ZkConfig config) {
        return start(config, engineConfig());
    }

    static TestNode start(ZkConfig config, EngineConfig engineConfig) {
        return start(config, engineConfig, System::currentTimeMillis);
    }

    static TestNode start(ZkConfig config, EngineConfig engineConfig, LongSupplier wallClockMs) {
        return new TestNode(config, engineConfig, wallClockMs, true);
    }

    /** Starts one server of three. It has no quorum and serves no clients. */
    static TestNode startWithoutQuorum() {
        EngineConfig oneOfThree = EngineConfig.of(ZabConfig.of(1, QuorumConfig.majorityOf(1, 2, 3)));
        return new TestNode(config(), oneOfThree, System::currentTimeMillis, false);
    }

    /** @param decorator wraps the real engine that the client port uses */
    static TestNode start(ZkConfig config, UnaryOperator<ZabServer> decorator) {
        return new TestNode(config, engineConfig(), inMemory(), true, List.of(), decorator);
    }

    /** @param decorator wraps the real engine that the client port uses */
    static TestNode start(UnaryOperator<ZabServer> decorator) {
        return new TestNode(config(), engineConfig(), inMemory(), true, List.of(), decorator);
    }

    static EngineConfig engineConfig() {
        return EngineConfig.of(ZabConfig.of(1, QuorumConfig.majorityOf(1)));
    }

    /** Uses one event loop, so that a write acknowledged to one client is immediately visible to the others. */
    public static ZkConfig config() {
        return config(Set.of("*"), 0, ZkLimits.DEFAULT, 1);
    }

    /** @param superDigest the digest of the super user, who bypasses ACLs */
    static ZkConfig withSuperUser(String superDigest) {
        return config(Set.of("*"), 0, ZkLimits.DEFAULT, 1, superDigest);
    }

    static ZkConfig config(Set<String> words, int maxClientCnxns, ZkLimits limits, int loops) {
        return config(words, maxClientCnxns, limits, loops, null);
    }

    private static ZkConfig config(
            Set<String> words, int maxClientCnxns, ZkLimits limits, int loops, @Nullable String superDigest) {
        return new ZkConfig(
                "127.0.0.1",
                0,
                1,
                2_000,
                4_000,
                40_000,
                maxClientCnxns,
                ZkConfig.FRAME_BYTES_MAX,
                superDigest,
                words,
                loops,
                limits,
                ZkFeatureFlags.DEFAULT,
                Map.of("dataDir", "memory"));
    }

    /** Allows the shortest practical sessions, which expire within half a second. */
    static ZkConfig shortSessionConfig() {
        return withSessions(config(Set.of("*"), 0, ZkLimits.DEFAULT, 2), 50, 40_000);
    }

    /**
     * Allows sessions that outlast any test. Uses one event loop, so that a watch event arrives no later than another
     * client's reply.
     */
    static ZkConfig longSessionConfig() {
        return withSessions(config(Set.of(), 0, ZkLimits.DEFAULT, 1), 2_000, LONG_SESSION_MS);
    }

    /** Like {@link #longSessionConfig}, with all four-letter words and the super user of {@link StockServer}. */
    static ZkConfig conformanceConfig() {
        return withSessions(
                withSuperUser(System.getProperty("zookeeper.DigestAuthenticationProvider.superDigest")),
                2_000,
                LONG_SESSION_MS);
    }

    private static ZkConfig withSessions(ZkConfig base, int tickMs, int sessionMsMax) {
        return new ZkConfig(
                base.address(),
                base.port(),
                base.serverId(),
                tickMs,
                2 * tickMs,
                sessionMsMax,
                base.maxClientCnxns(),
                base.frameBytesMax(),
                base.superDigest(),
                base.fourLetterWords(),
                base.loops(),
                base.limits(),
                ZkFeatureFlags.DEFAULT,
                base.settings());
    }

    private void awaitServing() {
        CompletableFuture<Void> serving = new CompletableFuture<>();
        Subscriber subscriber = batch -> {
            if (batch.state().serving()) {
                serving.complete(null);
            }
        };
        engine.subscribe(subscriber);
        await(serving);
        engine.unsubscribe(subscriber);
    }

    static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError("timed out after " + TIMEOUT_SECONDS + " s", e);
        }
    }

    public int port() {
        return server.port();
    }

    public String connectString() {
        return "127.0.0.1:" + port();
    }

    public ZkServer server() {
        return server;
    }

    public ReplicatedServer engine() {
        return engine;
    }

    Vertx vertx() {
        return vertx;
    }

    @Override
    public void close() {
        await(server.close().toCompletionStage().toCompletableFuture());
        engine.close();
        await(vertx.close().toCompletionStage().toCompletableFuture());
        Throwable problem = fatal.get();
        if (problem != null) {
            throw new AssertionError("the engine failed", problem);
        }
    }
}
