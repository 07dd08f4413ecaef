package io.latchkey.zab.runtime;

import io.latchkey.zab.runtime.ZabServer.ServerState;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * The status and metrics of one server's engine.
 *
 * @param lastZxid the last proposal in the history
 * @param committedZxid the last committed and applied transaction
 * @param pending the number of accepted but uncommitted submissions
 * @param journalBytes the journal's size on disk
 * @param lastSnapshotZxid the newest durable snapshot, or 0 if there is none
 * @param learners on the leader, every other server; otherwise empty
 * @param past this server's divergences since the process started
 * @param syncNanos the durations of journal fsyncs
 * @param proposalBytes the sizes of the transactions that this server proposed
 * @param work the counters since startup
 * @param waitsFor a human-readable reason why the server cannot participate yet, or null
 * @param trouble a human-readable description of an error that recurs while serving, or null
 */
public record EngineStatus(
        ServerState state,
        long lastZxid,
        long committedZxid,
        int pending,
        long journalBytes,
        long lastSnapshotZxid,
        List<LearnerStatus> learners,
        DiskStatus disk,
        PastDivergences past,
        Measurements syncNanos,
        Measurements proposalBytes,
        EngineWork work,
        @Nullable String waitsFor,
        @Nullable String trouble) {
    /** Returns the status of an engine that has done no work yet. */
    public static EngineStatus unmeasured(
            ServerState state,
            long zxid,
            List<LearnerStatus> learners,
            DiskStatus disk,
            PastDivergences past,
            @Nullable String waitsFor) {
        return new EngineStatus(
                state,
                zxid,
                zxid,
                0,
                0,
                0,
                learners,
                disk,
                past,
                Measurements.NONE,
                Measurements.NONE,
                EngineWork.none(),
                waitsFor,
                null);
    }

    /**
     * @param ackedZxid the last zxid that the leader knows to be durable on the learner
     * @param behindMs how long the learner has been missing committed transactions
     */
    public record LearnerStatus(int serverId, boolean linked, boolean upToDate, long ackedZxid, long behindMs) {
        /** Creates the status of a learner that is caught up. */
        public LearnerStatus(int serverId, boolean linked, boolean upToDate, long ackedZxid) {
            this(serverId, linked, upToDate, ackedZxid, 0);
        }
    }

    /**
     * The engine's counters since startup.
     *
     * @param syncs a live histogram of journal fsyncs
     * @param commits a live histogram of the time from passing a proposal to the log thread until it is applied locally
     * @param applied the number of transactions committed and applied individually
     * @param lost the number of local submissions with an unknown outcome
     * @param leaders the number of times a leader was found, including the first
     * @param gotBack the number of lost journal transactions recovered from peers at startup
     */
    public record EngineWork(
            DurationCounts syncs, DurationCounts commits, long applied, long lost, long leaders, long gotBack) {
        /** Returns the counters of an engine that has not started. */
        public static EngineWork none() {
            return new EngineWork(new DurationCounts(), new DurationCounts(), 0, 0, 0, 0);
        }
    }

    /**
     * The state of a server's disks.
     *
     * @param freeBytes the free space on the fullest disk
     * @param usage see {@link io.latchkey.zab.storage.DiskSpace#usage}
     * @param low whether the disk is nearly full; see {@link io.latchkey.zab.storage.DiskConfig#freeBytesMin}
     * @param writingMs how long the current journal write has been in progress, or 0 if there is none
     * @param hangs whether that exceeds the peer timeout; the server cannot acknowledge anything until the write
     *     completes
     */
    public record DiskStatus(long freeBytes, double usage, boolean low, long writingMs, boolean hangs) {
        /** The status before the first measurement. */
        public static final DiskStatus UNKNOWN = new DiskStatus(Long.MAX_VALUE, false);

        /** Creates the status of an idle disk. */
        public DiskStatus(long freeBytes, boolean low) {
            this(freeBytes, low ? 1 : 0, low, 0, false);
        }

        /** Returns a copy with a write in progress. */
        public DiskStatus writing(long ms, boolean tooLong) {
            return new DiskStatus(freeBytes, usage, low, ms, tooLong);
        }
    }

    /**
     * The divergences from the leader's tree since the process started. Each causes an in-process restart.
     *
     * @param divergences the number of divergences
     * @param lastDivergence the location of the most recent one, or null if there was none
     */
    public record PastDivergences(int divergences, @Nullable String lastDivergence) {
        public static final PastDivergences NONE = new PastDivergences(0, null);

        public PastDivergences after(StateDivergenceException divergence) {
            return new PastDivergences(divergences + 1, divergence.getMessage());
        }
    }

    /**
     * A histogram of durations. Recording takes a few nanoseconds, does not allocate, and must be done by one thread at
     * a time. Any thread may read.
     */
    public static final class DurationCounts {
        /** The first bucket covers up to 125 microseconds and each further bound doubles. The last is unbounded. */
        public static final int BUCKETS = 18;

        private static final long FIRST_NANOS = 125_000;

        private final AtomicLongArray counts = new AtomicLongArray(BUCKETS);
        private final AtomicLong sumNanos = new AtomicLong();

        /** Returns the upper bound of a bucket, which is infinite for the last. */
        public static double boundSeconds(int bucket) {
            return bucket == BUCKETS - 1 ? Double.POSITIVE_INFINITY : (FIRST_NANOS << bucket) / 1e9;
        }

        public void record(long nanos) {
            long counted = Math.max(1, nanos);
            int bucket = Math.min(BUCKETS - 1, Long.SIZE - Long.numberOfLeadingZeros((counted - 1) / FIRST_NANOS));
            counts.lazySet(bucket, counts.get(bucket) + 1);
            sumNanos.lazySet(sumNanos.get() + counted);
        }

        /** Returns the non-cumulative count of a bucket. */
        public long count(int bucket) {
            return counts.get(bucket);
        }

        public double sumSeconds() {
            return sumNanos.get() / 1e9;
        }
    }

    /**
     * The count, sum, minimum, maximum and last value of a metric since the server started.
     *
     * @param last 0 if there is no value yet, like the other components
     */
    public record Measurements(long count, long sum, long min, long max, long last) {
        public static final Measurements NONE = new Measurements(0, 0, 0, 0, 0);

        public Measurements with(long value) {
            return new Measurements(
                    count + 1, sum + value, count == 0 ? value : Math.min(min, value), Math.max(max, value), value);
        }
    }
}
