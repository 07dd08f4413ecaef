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
 * What is known of the past of the ensemble, for people who look later.
 *
 * @param events what has happened to the servers
 * @param figures how much this server had to do since it started
 */
public record ClusterHistory(ClusterEvents events, ClusterFigures figures) {
    private static final int LOOK_MS = 1_000;

    public ClusterHistory() {
        this(new ClusterEvents());
    }

    public ClusterHistory(ClusterEvents events) {
        this(events, new ClusterFigures());
    }

    /**
     * Looks each second, as long as Vert.x runs.
     *
     * @param waiting how many wait for locks
     */
    public void follow(Vertx vertx, Context loop, ZabServer engine, ClusterView cluster, LongSupplier waiting) {
        LocalTreeView view = LocalTreeView.attach(loop, engine);
        view.setEager(false);
        int looksForSample = ClusterFigures.STEP_MS / LOOK_MS;
        long[] looks = {0};
        vertx.setPeriodic(LOOK_MS, timer -> {
            view.catchUp();
            EngineStatus status = engine.status();
            long nowMs = WallClock.nowMs();
            events.see(new ClusterEvents.Look(
                    nowMs,
                    status.state().serverId(),
                    status.state().leader(),
                    Set.copyOf(cluster.membership().of(view.tree()).ids()),
                    cluster.status().all().keySet()));
            if (looks[0]++ % looksForSample == 0) {
                figures.sample(
                        nowMs, status.committedZxid(), view.tree().sessions().size(), waiting.getAsLong());
            }
        });
    }

    /** A few figures of the last hours, at equal distances, so that a page has a past to show when it is opened. */
    public static final class ClusterFigures {
        /** Between two samples. */
        public static final int STEP_MS = 10_000;

        private static final int KEPT = 6 * 360;

        private volatile List<Sample> samples = List.of();
        private volatile long lastMs;
        private long lastZxid;

        /**
         * What was measured at a moment.
         *
         * @param commits transactions a second
         * @param sessions that are open
         * @param waiting how many wait for locks
         */
        public record Sample(long commits, long sessions, long waiting) {}

        /**
         * Takes a sample. On one thread.
         *
         * @param committedZxid the last transaction
         */
        public void sample(long nowMs, long committedZxid, long sessions, long waiting) {
            if (lastMs > 0) {
                long commits = commits(committedZxid) * 1_000 / Math.max(1, nowMs - lastMs);
                List<Sample> kept = samples;
                List<Sample> more = new ArrayList<>(kept.subList(Math.max(0, kept.size() + 1 - KEPT), kept.size()));
                more.add(new Sample(commits, sessions, waiting));
                samples = List.copyOf(more);
            }
            lastMs = nowMs;
            lastZxid = committedZxid;
        }

        /** Each epoch counts from the beginning. */
        private long commits(long zxid) {
            return Math.max(0, Zxid.epoch(zxid) == Zxid.epoch(lastZxid) ? zxid - lastZxid : Zxid.counter(zxid));
        }

        /** When the newest sample was taken, in ms since 1970. Any thread. */
        public long toMs() {
            return lastMs;
        }

        /** The oldest first. Any thread. */
        public List<Sample> samples() {
            return samples;
        }
    }
}
