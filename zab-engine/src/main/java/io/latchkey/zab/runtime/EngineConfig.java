package io.latchkey.zab.runtime;

import io.latchkey.zab.core.ZabConfig;

/**
 * What one server's engine must know.
 *
 * @param tickMs length of a tick in ms, at least 1; all servers of an ensemble should have the same
 * @param sessionBucketTicks a session ends late by up to this many ticks, never early; at least 1
 * @param electionGraceTicks how long a server that has lost its leader waits for the next one before it turns clients
 *     away; far below the shortest session timeout, so that they have time to go elsewhere; 0 for not at all
 * @param pendingMax submissions of this server that may wait for their commit, at least 1
 * @param pendingBytesMax how many bytes they may have together, unless there is only one
 * @param snapshotTxns a snapshot is taken after this many transactions, at least 1
 * @param snapshotBytes or after this many bytes of transactions, whichever comes first; at least 1
 * @param snapshotsKept complete snapshots to keep, at least 1
 * @param containerCheckTicks how often the leader looks for empty containers to delete, at least 1
 * @param snapshotRates how fast snapshots are written and sent
 */
public record EngineConfig(
        ZabConfig zab,
        int tickMs,
        int sessionBucketTicks,
        int electionGraceTicks,
        int pendingMax,
        long pendingBytesMax,
        int snapshotTxns,
        long snapshotBytes,
        int snapshotsKept,
        int containerCheckTicks,
        SnapshotRates snapshotRates) {
    private static final long MIB = 1 << 20;
    private static final int SERVERS_USUAL_MAX = 5;

    public EngineConfig {
        atLeast(1, tickMs, "tickMs");
        atLeast(1, sessionBucketTicks, "sessionBucketTicks");
        atLeast(0, electionGraceTicks, "electionGraceTicks");
        atLeast(1, pendingMax, "pendingMax");
        atLeast(MIB, pendingBytesMax, "pendingBytesMax");
        atLeast(1, snapshotTxns, "snapshotTxns");
        atLeast(1, snapshotBytes, "snapshotBytes");
        atLeast(1, snapshotsKept, "snapshotsKept");
        atLeast(1, containerCheckTicks, "containerCheckTicks");
    }

    /**
     * What one peer may have sent that was not read yet: all that a server lacks when it comes back, and what all
     * servers together have under way.
     */
    public long mailBytesMax() {
        int servers = Math.max(SERVERS_USUAL_MAX, zab.quorum().ids().size());
        return snapshotBytes + zab.diffBytesMax() + servers * pendingBytesMax + 2L * PeerTransport.FRAME_BYTES_MAX;
    }

    /** What may wait for a peer to take a snapshot. */
    public long heldBytesMax() {
        return 2 * Math.max(zab.diffBytesMax(), pendingBytesMax);
    }

    /** With the usual rates. */
    public EngineConfig(
            ZabConfig zab,
            int tickMs,
            int sessionBucketTicks,
            int electionGraceTicks,
            int pendingMax,
            long pendingBytesMax,
            int snapshotTxns,
            long snapshotBytes,
            int snapshotsKept,
            int containerCheckTicks) {
        this(
                zab,
                tickMs,
                sessionBucketTicks,
                electionGraceTicks,
                pendingMax,
                pendingBytesMax,
                snapshotTxns,
                snapshotBytes,
                snapshotsKept,
                containerCheckTicks,
                SnapshotRates.DEFAULT);
    }

    /** Ticks of 20 ms, and limits that suit a machine with some GB of memory. */
    public static EngineConfig of(ZabConfig zab) {
        return new EngineConfig(zab, 20, 10, 65, 20_000, 64 * MIB, 100_000, 64 * MIB, 3, 3_000);
    }

    private static void atLeast(long min, long value, String name) {
        if (value < min) {
            throw new IllegalArgumentException(name + " is " + value + ", but must be at least " + min);
        }
    }

    /**
     * How fast snapshots may go, so that they leave disk, links and processors to the writes.
     *
     * @param writeBytesPerSecond to the disk, at least 1 MiB
     * @param sendBytesPerSecond to one server that lacks much, at least 1 MiB
     */
    public record SnapshotRates(long writeBytesPerSecond, long sendBytesPerSecond) {
        private static final long MIB = 1 << 20;

        public static final SnapshotRates DEFAULT = new SnapshotRates(16 * MIB, 128 * MIB);

        public SnapshotRates {
            if (writeBytesPerSecond < MIB || sendBytesPerSecond < MIB) {
                throw new IllegalArgumentException("snapshot rates must be at least " + MIB
                        + " bytes per second, but are " + writeBytesPerSecond + " and " + sendBytesPerSecond);
            }
        }
    }
}
