package io.latchkey.zab.runtime;

import io.latchkey.zab.core.ZabConfig;

/**
 * The settings of one server's engine.
 *
 * @param tickMs the tick length in milliseconds, at least 1; should be the same on all servers
 * @param sessionBucketTicks the number of ticks to which session deadlines are rounded up, at least 1
 * @param electionGraceTicks how long a server without a leader keeps its clients, or 0 to disable. Should be well below
 *     the shortest session timeout, so that clients have time to reconnect elsewhere
 * @param pendingMax the maximum number of this server's uncommitted submissions, at least 1
 * @param pendingBytesMax their maximum total size, which a single submission may exceed
 * @param snapshotTxns the number of transactions that triggers a snapshot, at least 1
 * @param snapshotBytes the transaction volume that triggers a snapshot if reached first, at least 1
 * @param snapshotsKept the number of complete snapshots to retain, at least 1
 * @param containerCheckTicks the interval at which the leader deletes empty containers, at least 1
 * @param snapshotRates the rate limits for writing and sending snapshots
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
     * Returns the limit for unread bytes from one peer: enough for a rejoining server to catch up, plus the in-flight
     * data of all servers.
     */
    public long peerQueueBytesMax() {
        int servers = Math.max(SERVERS_USUAL_MAX, zab.quorum().ids().size());
        return snapshotBytes + zab.diffBytesMax() + servers * pendingBytesMax + 2L * PeerTransport.FRAME_BYTES_MAX;
    }

    /** Returns the limit for bytes held back while a peer receives a snapshot. */
    public long heldBytesMax() {
        return 2 * Math.max(zab.diffBytesMax(), pendingBytesMax);
    }

    /** Returns defaults: 20 ms ticks, and limits for a machine with a few GB of memory. */
    public static EngineConfig of(ZabConfig zab) {
        return new EngineConfig(
                zab,
                /* tickMs= */ 20,
                /* sessionBucketTicks= */ 8,
                /* electionGraceTicks= */ 65,
                /* pendingMax= */ 20_000,
                /* pendingBytesMax= */ 64 * MIB,
                /* snapshotTxns= */ 100_000,
                /* snapshotBytes= */ 64 * MIB,
                /* snapshotsKept= */ 3,
                /* containerCheckTicks= */ 3_000,
                SnapshotRates.DEFAULT);
    }

    private static void atLeast(long min, long value, String name) {
        if (value < min) {
            throw new IllegalArgumentException(name + " is " + value + ", but must be at least " + min);
        }
    }

    /**
     * Rate limits for snapshots, which preserve disk, network and CPU capacity for writes.
     *
     * @param writeBytesPerSecond the disk write rate, at least 1 MiB
     * @param sendBytesPerSecond the transfer rate to one lagging server, at least 1 MiB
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
