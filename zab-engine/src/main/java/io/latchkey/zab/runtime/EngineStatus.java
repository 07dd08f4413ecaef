package io.latchkey.zab.runtime;

import io.latchkey.zab.runtime.ZabServer.ServerState;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * Figures of one server's engine.
 *
 * @param lastZxid the last proposal in the history
 * @param committedZxid the last one committed and applied
 * @param pending submissions taken and not yet committed
 * @param journalBytes disk space that the journal takes
 * @param lastSnapshotZxid newest durable snapshot, 0 if none
 * @param learners on the leader, one for each other server; else empty
 * @param past divergences of this server since the process started
 * @param syncNanos how long the disk took for each sync of the journal
 * @param proposalBytes transactions that this server has proposed
 * @param work what it has done since it started
 * @param waitsFor what keeps it from taking part in anything yet, a sentence for people; null if nothing does
 * @param trouble what goes wrong again and again while it serves, a sentence for people; null if nothing does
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
    /** Of a server on which nothing was measured. */
    public EngineStatus(
            ServerState state,
            long lastZxid,
            long committedZxid,
            int pending,
            long journalBytes,
            long lastSnapshotZxid,
            List<LearnerStatus> learners,
            DiskStatus disk,
            PastDivergences past,
            @Nullable String waitsFor) {
        this(
                state,
                lastZxid,
                committedZxid,
                pending,
                journalBytes,
                lastSnapshotZxid,
                learners,
                disk,
                past,
                Measurements.NONE,
                Measurements.NONE,
                EngineWork.none(),
                waitsFor,
                null);
    }

    /** Of a server that waits for nothing. */
    public EngineStatus(
            ServerState state,
            long lastZxid,
            long committedZxid,
            int pending,
            long journalBytes,
            long lastSnapshotZxid,
            List<LearnerStatus> learners,
            DiskStatus disk,
            PastDivergences past) {
        this(state, lastZxid, committedZxid, pending, journalBytes, lastSnapshotZxid, learners, disk, past, null);
    }

    /**
     * @param ackedZxid everything up to here is durable there, as far as the leader knows
     * @param behindMs for how long it has lacked something that is committed
     */
    public record LearnerStatus(int serverId, boolean linked, boolean upToDate, long ackedZxid, long behindMs) {
        /** Of one that lacks nothing. */
        public LearnerStatus(int serverId, boolean linked, boolean upToDate, long ackedZxid) {
            this(serverId, linked, upToDate, ackedZxid, 0);
        }
    }

    /**
     * What an engine has done since it started.
     *
     * @param syncs of the journal; goes on counting
     * @param commits from the moment when a proposal is given to this server's log thread until it is applied here;
     *     goes on counting
     * @param applied transactions that were committed and applied one by one
     * @param lost submissions of this server's clients of which nobody knows what became of them
     * @param leaders how often a leader was found, the first one too
     * @param gotBack transactions that its journal had lost when it started, and other servers gave back
     */
    public record EngineWork(
            DurationCounts syncs, DurationCounts commits, long applied, long lost, long leaders, long gotBack) {
        /** Of one that has not begun. */
        public static EngineWork none() {
            return new EngineWork(new DurationCounts(), new DurationCounts(), 0, 0, 0, 0);
        }
    }

    /**
     * The disks of a server.
     *
     * @param freeBytes on the disk that has the least room
     * @param low clients' writes should be refused, see {@link io.latchkey.zab.storage.DiskConfig#freeBytesMin}
     * @param writingMs for how long the present write to the journal has been under way; 0 if there is none
     * @param hangs that is longer than servers may be silent: until it ends, this one can acknowledge nothing
     */
    public record DiskStatus(long freeBytes, boolean low, long writingMs, boolean hangs) {
        /** Of a server that has not measured yet. */
        public static final DiskStatus UNKNOWN = new DiskStatus(Long.MAX_VALUE, false);

        /** Of a disk that has nothing to write. */
        public DiskStatus(long freeBytes, boolean low) {
            this(freeBytes, low, 0, false);
        }

        /** The same disk, with a write under way. */
        public DiskStatus writing(long ms, boolean tooLong) {
            return new DiskStatus(freeBytes, low, ms, tooLong);
        }
    }

    /**
     * How often a server's tree has differed from the leader's since the process started. It starts again inside the
     * process each time.
     *
     * @param divergences how often its tree differed from the leader's, so that it had to start anew
     * @param lastDivergence where, the last time; null if it never did
     */
    public record PastDivergences(int divergences, @Nullable String lastDivergence) {
        public static final PastDivergences NONE = new PastDivergences(0, null);

        public PastDivergences after(StateDivergenceException divergence) {
            return new PastDivergences(divergences + 1, divergence.getMessage());
        }
    }

    /**
     * Counts durations by their length. One thread at a time records, which costs some nanoseconds and no memory; any
     * thread reads.
     */
    public static final class DurationCounts {
        /**
         * The first holds what took up to 125 microseconds, each other one twice as much; the last all that took more.
         */
        public static final int BUCKETS = 18;

        private static final long FIRST_NANOS = 125_000;

        private final AtomicLongArray counts = new AtomicLongArray(BUCKETS);
        private final AtomicLong sumNanos = new AtomicLong();

        /** Upper bound of a bucket; infinite for the last. */
        public static double boundSeconds(int bucket) {
            return bucket == BUCKETS - 1 ? Double.POSITIVE_INFINITY : (FIRST_NANOS << bucket) / 1e9;
        }

        public void record(long nanos) {
            long counted = Math.max(1, nanos);
            int bucket = Math.min(BUCKETS - 1, Long.SIZE - Long.numberOfLeadingZeros((counted - 1) / FIRST_NANOS));
            counts.lazySet(bucket, counts.get(bucket) + 1);
            sumNanos.lazySet(sumNanos.get() + counted);
        }

        /** The number of durations in that bucket alone. */
        public long count(int bucket) {
            return counts.get(bucket);
        }

        public double sumSeconds() {
            return sumNanos.get() / 1e9;
        }
    }

    /**
     * Count, sum, smallest, largest and last of the values of one kind since the server started.
     *
     * @param last 0 if there is no value yet, as the others
     */
    public record Measurements(long count, long sum, long min, long max, long last) {
        public static final Measurements NONE = new Measurements(0, 0, 0, 0, 0);

        public Measurements with(long value) {
            return new Measurements(
                    count + 1, sum + value, count == 0 ? value : Math.min(min, value), Math.max(max, value), value);
        }
    }
}
