package io.latchkey.server.monitoring;

import io.latchkey.server.common.WallClock;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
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

    /**
     * A few metrics from the last hours at a fixed interval, so that the admin UI can show history as soon as it opens.
     */
    public static final class MetricHistory {
        /** The sampling interval. */
        public static final int STEP_MS = 10_000;

        private static final int SAMPLES_MAX = 6 * 360;

        private volatile List<Sample> samples = List.of();
        private volatile long lastMs;
        private long lastZxid;

        /**
         * One sample.
         *
         * @param commits transactions per second
         * @param sessions the open sessions
         * @param waiting the lock waiters
         */
        public record Sample(long commits, long sessions, long waiting) {}

        /**
         * Records a sample. Must be called from a single thread.
         *
         * @param committedZxid the last committed transaction
         */
        public void sample(long nowMs, long committedZxid, long sessions, long waiting) {
            if (lastMs > 0) {
                long commits = commits(committedZxid) * 1_000 / Math.max(1, nowMs - lastMs);
                List<Sample> kept = samples;
                List<Sample> more =
                        new ArrayList<>(kept.subList(Math.max(0, kept.size() + 1 - SAMPLES_MAX), kept.size()));
                more.add(new Sample(commits, sessions, waiting));
                samples = List.copyOf(more);
            }
            lastMs = nowMs;
            lastZxid = committedZxid;
        }

        /** The zxid counter restarts with each epoch. */
        private long commits(long zxid) {
            return Math.max(0, Zxid.epoch(zxid) == Zxid.epoch(lastZxid) ? zxid - lastZxid : Zxid.counter(zxid));
        }

        /** Returns the time of the latest sample, in epoch milliseconds. Thread-safe. */
        public long lastSampleMs() {
            return lastMs;
        }

        /** Returns the samples, oldest first. Thread-safe. */
        public List<Sample> samples() {
            return samples;
        }
    }
}
