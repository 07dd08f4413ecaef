package io.latchkey.server;

import io.latchkey.server.common.AcceptedConnections;
import io.latchkey.server.common.EventLoopTurnRunner;
import io.latchkey.server.platform.IoUringDiskIo;
import io.latchkey.zab.disk.LoadedServer;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.engine.EngineEnvironment;
import io.latchkey.zab.runtime.engine.ReplicatedServer;
import io.latchkey.zab.storage.Storage;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.transport.Transport;
import java.util.List;

/**
 * A server under load whose writes are submitted on an event loop, few enough that the loop writes the journal itself.
 */
final class LoadedEventLoopServer extends LoadedServer {
    private static final int OUTSTANDING_MAX = 2;

    private final Vertx vertx = AcceptedConnections.vertx(new VertxOptions(), List.of(Transport.IO_URING));
    private final Context loop = vertx.getOrCreateContext();

    private LoadedEventLoopServer() {
        super(OUTSTANDING_MAX);
    }

    public static void main(String[] arguments) throws InterruptedException {
        new LoadedEventLoopServer().run(arguments);
    }

    @Override
    protected EngineEnvironment environment(EngineConfig config, Storage storage) {
        IoUringDiskIo rings = IoUringDiskIo.open(vertx)
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        return EngineEnvironment.of(config, storage, PeerTransport.none()).withDiskIo(rings);
    }

    @Override
    protected void submit(ReplicatedServer server, Submission write, ReplyTo pending) {
        loop.runOnContext(ignored -> super.submit(server, write, pending));
    }

    @Override
    public boolean defer(Runnable turn) {
        return EventLoopTurnRunner.defer(loop, turn);
    }
}
