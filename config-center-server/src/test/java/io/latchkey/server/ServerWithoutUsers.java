package io.latchkey.server;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.server.peer.PeerConfig;
import io.latchkey.server.peer.PeerStatus;
import io.latchkey.server.peer.VertxPeerTransport;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.engine.ReplicatedServer;
import io.latchkey.zab.storage.Storage;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;

/** A server of a release that predates users, without client ports. It votes, leads and sends that release's status. */
final class ServerWithoutUsers implements AutoCloseable {
    private final Vertx vertx;
    private final ReplicatedServer engine;

    private ServerWithoutUsers(Vertx vertx, ReplicatedServer engine) {
        this.vertx = vertx;
        this.engine = engine;
    }

    static ServerWithoutUsers start(ServerConfig config) throws Exception {
        NodeComponentFactory factory = new NodeComponentFactory(config, MemoryBudget.ofProcess());
        Storage storage = NodeEnvironment.local().open(factory.disk());
        Vertx vertx = NodeProcess.vertx(config);
        PeerConfig links = Objects.requireNonNull(config.peers());
        VertxPeerTransport peers =
                Waiting.get(VertxPeerTransport.open(vertx, links).toCompletionStage());
        EngineConfig engineConfig = factory.engine();
        ReplicatedServer engine = ReplicatedServer.create(
                engineConfig, storage, peers, List.of(new RevisionRule(HistoryLimits.DEFAULT)), problem -> {
                    throw new AssertionError("unexpected fatal server error", problem);
                });
        engine.start();
        peers.startStatusExchange(new Status(engine));
        return new ServerWithoutUsers(vertx, engine);
    }

    EngineStatus status() {
        return engine.status();
    }

    /** Keeps the data for the upgraded server. */
    @Override
    public void close() throws Exception {
        engine.close();
        Waiting.get(vertx.close().toCompletionStage());
    }

    /** Sends the status fields of those releases, and ignores the status of other servers. */
    private record Status(ReplicatedServer engine) implements PeerStatus {
        @Override
        public byte[] localStatus() {
            EngineStatus status = engine.status();
            return new JsonObject()
                    .put("role", status.state().role().name())
                    .put("serving", status.state().serving())
                    .put("epoch", status.state().epoch())
                    .put("lastZxid", status.lastZxid())
                    .put("committedZxid", status.committedZxid())
                    .toBuffer()
                    .getBytes();
        }

        @Override
        public void onStatus(int peer, byte[] status) {}

        @Override
        public void onLinkDown(int peer) {}
    }
}
