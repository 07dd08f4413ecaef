package io.latchkey.zab.sim;

import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.http.locks.SimLockRoutes;
import io.latchkey.server.lock.LockMonitor;
import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.SessionIds;
import io.latchkey.server.zk.ZkConfig;
import io.latchkey.server.zk.ZkFeatureFlags;
import io.latchkey.server.zk.ZkLimits;
import io.latchkey.server.zk.ZkServer;
import io.latchkey.server.zk.authn.ClientAuthPolicy;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Starts the production client port and lock monitor for one run of a server, and tracks its open connections. */
final class SimClientPort {
    /** Heartbeats are reported four times per tick. */
    private static final int TICK_MS = 200;

    private static final int SESSION_TIMEOUT_MS_MAX = 60_000;
    private static final int HANDSHAKE_TIMEOUT_MS = 5_000;

    /** A few events, so that slow readers reach it. */
    private static final int UNSENT_BYTES_MAX = 800;

    private static final MemoryBudget BUDGET = new MemoryBudget(1 << 30);

    private final SimVertx vertx;
    private final DeliveryTable deliveries;
    private final Set<SimConnection> connections = new LinkedHashSet<>();
    private @Nullable LocalTreeView httpView;
    private @Nullable SimLockRoutes lockRoutes;

    SimClientPort(Simulation sim, SimNode node, SimRandom random) {
        vertx = new SimVertx(sim, node, random);
        deliveries = new DeliveryTable(() -> node.wallClock().nowMs());
    }

    DeliveryTable deliveries() {
        return deliveries;
    }

    SimVertx vertx() {
        return vertx;
    }

    void start(Simulation sim, SimNode node, long seed) {
        ZkLimits defaults = ZkLimits.DEFAULT;
        ZkLimits limits = new ZkLimits(
                sim.limits().queuedRequestsMax(),
                defaults.queuedBytesMax(),
                UNSENT_BYTES_MAX,
                defaults.watchesPerConnectionMax(),
                defaults.watchesPerLoopMax(),
                defaults.authIdsMax(),
                defaults.halfOpenMax(),
                HANDSHAKE_TIMEOUT_MS,
                Integer.MAX_VALUE);
        ZkConfig config = new ZkConfig(
                "simulated",
                1,
                node.id(),
                TICK_MS,
                TICK_MS,
                SESSION_TIMEOUT_MS_MAX,
                0,
                ZkConfig.FRAME_BYTES_MAX,
                null,
                Set.of(),
                sim.limits().loops(),
                limits,
                ZkFeatureFlags.DEFAULT,
                Map.of());
        failOnError(ZkServer.start(
                vertx.vertx(),
                config,
                null,
                new ClientAuthPolicy(null, false),
                node.engine(),
                new ClusterMembers(sim.initialConfig()),
                deliveries,
                new MemoryLedger(BUDGET),
                new SessionIds(node.id(), new SplittableRandom(seed))));
        if (!sim.lockers().isEmpty()) {
            failOnError(LockMonitor.start(
                    vertx.vertx(), node.engine(), () -> sim.clock().nowMs() * 1_000_000));
            Deployable httpLoop = context -> {
                LocalTreeView view = LocalTreeView.attach(context, node.engine());
                view.setEager(false);
                httpView = view;
                lockRoutes =
                        new SimLockRoutes(view, node.engine(), new SessionIds(node.id(), new SplittableRandom(seed)));
                return Future.succeededFuture();
            };
            failOnError(vertx.vertx().deployVerticle(httpLoop, new DeploymentOptions()));
        }
    }

    /** Handles a request on an event loop that stands in for those of the HTTP port. Requires a run with locks. */
    void onHttpLoop(Consumer<LocalTreeView> request) {
        LocalTreeView view = Objects.requireNonNull(httpView, "this run has no lock clients");
        view.runLater(() -> {
            view.catchUp();
            request.accept(view);
        });
    }

    /** Use only {@linkplain #onHttpLoop on the HTTP event loop}. */
    SimLockRoutes lockRoutes() {
        return Objects.requireNonNull(lockRoutes, "this run has no lock clients");
    }

    private static void failOnError(Future<?> started) {
        started.onFailure(e -> LoggerFactory.getLogger(SimClientPort.class).error("the server did not start", e));
    }

    /** Returns null if the port is not open yet. */
    @Nullable
    SimChannel accept(SimConnection connection) {
        SimChannel channel = vertx.accept(connection);
        if (channel != null) {
            connections.add(connection);
        }
        return channel;
    }

    void onClosed(SimConnection connection) {
        connections.remove(connection);
    }

    /** The operating system closes the sockets of a crashed process. */
    void onCrash() {
        List.copyOf(connections).forEach(SimConnection::onServerClosed);
    }
}
