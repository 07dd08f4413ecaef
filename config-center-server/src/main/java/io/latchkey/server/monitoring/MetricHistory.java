package io.latchkey.server.monitoring;

import io.latchkey.zab.core.Zxid;
import java.util.ArrayList;
import java.util.List;

/**
 * A few metrics from the last hours at a fixed interval, so that the admin UI can show history as soon as it opens.
 */
public final class MetricHistory {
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
            List<Sample> more = new ArrayList<>(kept.subList(Math.max(0, kept.size() + 1 - SAMPLES_MAX), kept.size()));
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
