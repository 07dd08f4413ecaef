package io.latchkey.testing.model;

import io.latchkey.server.NodeEnvironment;
import io.latchkey.server.NodeProcess;
import io.latchkey.server.NodeVerticle;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.ServerClock;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.engine.EngineEnvironment;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.MemoryStorage;
import io.latchkey.zab.storage.Storage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A second server, which learns of commits only when it contacts the leader. It has no vote, so it delays no write. */
final class LaggingFollower implements AutoCloseable {
    private final VirtualClock clock;
    private final MemoryBudget memory;
    private final Vertx vertx;
    private final HttpConnection http;
    private volatile LaggingTransport transport;

    LaggingFollower(ServerConfig config, VirtualClock clock, MemoryBudget memory, Consumer<Throwable> onFatal) {
        this.clock = clock;
        this.memory = memory;
        vertx = NodeProcess.vertx(config);
        NodeVerticle node = new NodeVerticle(config, new Environment(), onFatal);
        ModelServer.await(vertx.deployVerticle(node).toCompletionStage());
        http = new HttpConnection(node.httpPort());
        ModelServer.awaitCondition("the follower serves", node::isReady);
        transport.lag();
    }

    Response send(String method, String path, String headers, String body) {
        Response response = http.send(method, path, headers, body);
        transport.lag();
        return response;
    }

    @Override
    public void close() {
        http.close();
        transport.catchUp();
        ModelServer.await(vertx.close().toCompletionStage());
    }

    private final class Environment implements NodeEnvironment, ServerClock {
        @Override
        public Storage open(DiskConfig config) {
            return MemoryStorage.empty();
        }

        @Override
        public EngineEnvironment engineEnvironment(EngineConfig config, Storage storage, PeerTransport peers) {
            transport = new LaggingTransport(peers, vertx.getOrCreateContext());
            return new EngineEnvironment(
                    storage,
                    transport,
                    EngineEnvironment.of(config, storage, peers).ticker(),
                    clock::wallMs);
        }

        @Override
        public MemoryBudget memory() {
            return memory;
        }

        @Override
        public ServerClock clock() {
            return this;
        }

        @Override
        public long wallMs() {
            return clock.wallMs();
        }

        @Override
        public long monotonicMs() {
            return clock.monotonicMs();
        }

        /** A task may wait for a write that was already in flight when the lag started. */
        @Override
        public void every(Vertx owner, long periodMs, Supplier<Future<?>> task) {
            clock.every(owner, periodMs, () -> {
                transport.catchUp();
                return task.get().andThen(done -> transport.lag());
            });
        }
    }
}
