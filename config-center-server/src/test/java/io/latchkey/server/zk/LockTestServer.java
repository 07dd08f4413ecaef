package io.latchkey.server.zk;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.TestServer;
import io.latchkey.server.AgedState;
import io.latchkey.server.lock.LockMonitor;
import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.engine.Recorder;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** An in-process server for the lock client's tests. */
public final class LockTestServer implements TestServer {
    private final TestNode node;
    private final int port;
    private ZkServer server;

    public LockTestServer() {
        this(TestNode.engineConfig(), System::currentTimeMillis);
    }

    /** @param wallClockMs the leader's clock, in epoch milliseconds */
    public LockTestServer(LongSupplier wallClockMs) {
        this(TestNode.engineConfig(), wallClockMs);
    }

    /** @param wallClockMs the leader's clock, in epoch milliseconds */
    public LockTestServer(EngineConfig engine, LongSupplier wallClockMs) {
        this(TestNode.start(config(0), engine, wallClockMs));
    }

    public LockTestServer(AgedState state) {
        this(TestNode.start(config(0), state.storage()));
    }

    private LockTestServer(TestNode node) {
        this.node = node;
        port = node.port();
        server = node.server();
    }

    private static ZkConfig config(int port) {
        return new ZkConfig(
                "127.0.0.1",
                port,
                1,
                ClientTestBed.TICK_MILLIS,
                2 * ClientTestBed.TICK_MILLIS,
                (int) ClientTestBed.LONG_SESSION_TIMEOUT.toMillis(),
                0,
                ZkConfig.FRAME_BYTES_MAX,
                null,
                Set.of("mntr"),
                2,
                ZkLimits.DEFAULT,
                ZkFeatureFlags.DEFAULT,
                Map.of());
    }

    @Override
    public void start() {
        server = TestNode.await(ZkServer.start(
                        node.vertx(),
                        config(port),
                        node.engine(),
                        new ClusterMembers(TestNode.engineConfig().zab().quorum()))
                .toCompletionStage()
                .toCompletableFuture());
    }

    @Override
    public void stop() {
        TestNode.await(server.close().toCompletionStage().toCompletableFuture());
    }

    @Override
    public int port() {
        return port;
    }

    /** Returns the zxid of the last transaction. */
    public long zxid() {
        return tree().zxid();
    }

    /** Returns a tree that includes every write that a client has observed. */
    public DataTree tree() {
        return with(recorder -> Recorder.await(recorder.sync(node.engine())));
    }

    /** Uses a short-lived recorder, because a recorder retains every tree that it receives. */
    private <T> T with(Function<Recorder, T> use) {
        Recorder recorder = new Recorder();
        node.engine().subscribe(recorder);
        try {
            recorder.awaitServing();
            return use.apply(recorder);
        } finally {
            node.engine().unsubscribe(recorder);
        }
    }

    public ZabServer engine() {
        return node.engine();
    }

    /** Starts the lock monitor, as a full server does. */
    public LockMonitor startLockMonitor() {
        return TestNode.await(LockMonitor.start(node.vertx(), node.engine())
                .toCompletionStage()
                .toCompletableFuture());
    }

    /** Returns a metric from the output of {@code mntr}. */
    public int metric(String name) {
        try (RawClient client = new RawClient(port)) {
            client.sendBytes("mntr".getBytes(StandardCharsets.US_ASCII));
            String start = name + "\t";
            return client.readText()
                    .lines()
                    .filter(line -> line.startsWith(start))
                    .mapToInt(line -> Integer.parseInt(line.substring(start.length())))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<String> children(String path) {
        ZNode parent = tree().node(path);
        return parent == null ? List.of() : List.copyOf(parent.childNames());
    }

    @Override
    public void expire(long sessionId) {
        request(new Request.ExpireSession(sessionId));
    }

    @Override
    public void remove(String path) {
        request(new Request.Delete(path, Request.ANY_VERSION));
    }

    /** Submits a request as the server. */
    public void request(Request request) {
        var unused = with(recorder -> recorder.request(node.engine(), request));
    }

    @Override
    public void close() {
        stop();
        node.close();
    }
}
