package io.latchkey.zab.core;

/**
 * The core's settings. Timeouts are in ticks because the core has no clock.
 *
 * @param self this server's id; a server that is not in the configuration follows without voting
 * @param quorum the initial configuration, used until the history overrides it
 * @param electionQuietTicks how long a quorum must agree on a candidate before the election ends without the remaining
 *     voters, unless they have disconnected
 * @param discoveryLimitTicks how long a new leader and its followers try to agree on an epoch before starting a new
 *     election
 * @param initLimitTicks the synchronization timeout, including a full snapshot transfer
 * @param syncLimitTicks the heartbeat timeout between leader and follower
 * @param historyKeep the number of proposals retained below a snapshot, so that a slightly lagging follower needs no
 *     snapshot
 * @param diffBytesMax the size limit of those proposals; a follower that lacks more receives a snapshot
 * @param epochTxnsMax the number of transactions after which a leader starts a new epoch, at most the counter range
 * @param epochStart the counter that precedes an epoch's first transaction: 0 or {@link Zxid#LATE_START}. Each leader
 *     uses its own value, so servers may differ
 */
public record ZabConfig(
        int self,
        QuorumConfig quorum,
        int electionQuietTicks,
        int discoveryLimitTicks,
        int initLimitTicks,
        int syncLimitTicks,
        int historyKeep,
        long diffBytesMax,
        long epochTxnsMax,
        long epochStart) {
    private static final long DIFF_BYTES_MAX = 64L << 20;

    /** About 25 MB of memory at 100 bytes of data each, and never much more than {@link #DIFF_BYTES_MAX}. */
    private static final int HISTORY_KEEP = 1 << 17;

    public ZabConfig {
        if (self < 1 || self > Member.ID_MAX) {
            throw new IllegalArgumentException("server ID must be between 1 and " + Member.ID_MAX + ", but is " + self);
        }
        atLeast(1, electionQuietTicks, "electionQuietTicks");
        atLeast(2, discoveryLimitTicks, "discoveryLimitTicks");
        atLeast(2, initLimitTicks, "initLimitTicks");
        atLeast(2, syncLimitTicks, "syncLimitTicks");
        atLeast(0, historyKeep, "historyKeep");
        atLeast(0, diffBytesMax, "diffBytesMax");
        if (epochStart != 0 && epochStart != Zxid.LATE_START) {
            throw new IllegalArgumentException("epochStart is " + epochStart + ", but must be 0 or " + Zxid.LATE_START);
        }
        if (epochTxnsMax < 1 || epochTxnsMax > Zxid.COUNTER_MAX - epochStart) {
            throw new IllegalArgumentException("epochTxnsMax is " + epochTxnsMax + ", but must be between 1 and "
                    + (Zxid.COUNTER_MAX - epochStart));
        }
    }

    /** Returns defaults for ticks of about 20 ms on a local network. */
    public static ZabConfig of(int self, QuorumConfig quorum) {
        return new ZabConfig(self, quorum, 3, 50, 500, 75, HISTORY_KEEP, DIFF_BYTES_MAX, Zxid.COUNTER_MAX, 0);
    }

    private static void atLeast(long min, long value, String name) {
        if (value < min) {
            throw new IllegalArgumentException(name + " is " + value + ", but must be at least " + min);
        }
    }
}
