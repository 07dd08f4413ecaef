package io.latchkey.server.monitoring;

import io.latchkey.server.common.WallClock;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The recent history of the cluster, for later analysis.
 *
 * @param events the cluster events
 * @param metrics this server's load since it started
 */
public record ClusterHistory(ClusterEvents events, MetricHistory metrics) {
    private static final int POLL_INTERVAL_MS = 1_000;

    public ClusterHistory() {
        this(new ClusterEvents());
    }

    public ClusterHistory(ClusterEvents events) {
        this(events, new MetricHistory());
    }

    /**
     * Samples once per second until Vert.x closes.
     *
     * @param waiting supplies the number of lock waiters
     */
    public void startSampling(Vertx vertx, Context loop, ZabServer engine, ClusterView cluster, LongSupplier waiting) {
        LocalTreeView view = LocalTreeView.attach(loop, engine);
        view.setEager(false);
        int looksForSample = MetricHistory.STEP_MS / POLL_INTERVAL_MS;
        long[] looks = {0};
        vertx.setPeriodic(POLL_INTERVAL_MS, timer -> {
            view.catchUp();
            EngineStatus status = engine.status();
            long nowMs = WallClock.nowMs();
            events.observe(new ClusterEvents.Observation(
                    nowMs,
                    status.state().serverId(),
                    status.state().leader(),
                    Set.copyOf(cluster.membership().of(view.tree()).ids()),
                    cluster.status().all().keySet()));
            if (looks[0]++ % looksForSample == 0) {
                metrics.sample(
                        nowMs, status.committedZxid(), view.tree().sessions().size(), waiting.getAsLong());
            }
        });
    }
}
