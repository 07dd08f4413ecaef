package io.latchkey.server.backup;

import io.latchkey.zab.tree.RestoreMarker;
import java.io.IOException;
import java.time.Instant;

/**
 * Chooses the epoch after every kind of restore or import, and with it the fencing tokens. Empty disks have no record of
 * the clusters that ran since the backup, so only the clock can order them. It adds one epoch per second, which outpaces
 * any cluster that averages less than one election per second.
 */
public final class RestoreEpoch {
    /** Clients read a zxid as a signed number, so an epoch has 31 bits. The restored cluster needs some headroom. */
    public static final long MAX = Integer.MAX_VALUE - RestoreMarker.EPOCHS_AHEAD;

    /**
     * The seconds since this time fit in an epoch until 2092. Earlier releases counted from 2025, and each of their
     * offline restores added up to 28 hours, so this stays ahead of their clusters.
     */
    private static final Instant ORIGIN = Instant.parse("2024-01-01T00:00:00Z");

    /** How far the elections right after a restore can be ahead of a correct clock. */
    private static final long LEAD_MAX = 60;

    private RestoreEpoch() {}

    /**
     * Returns the epoch for a restore at this time.
     *
     * @param known the highest epoch that clients are known to have seen
     * @throws IOException if the clock is wrong, so that clients may have seen a higher epoch than it yields
     */
    public static long after(long known, long nowMs) throws IOException {
        long epoch = Math.max(ofClock(nowMs), known + 1);
        if (epoch > ofClock(nowMs) + LEAD_MAX || epoch > MAX) {
            throw new IOException("for fencing tokens to increase, this host's clock must be between "
                    + ORIGIN.plusSeconds(known + 1) + " and " + ORIGIN.plusSeconds(MAX) + ", but is "
                    + Instant.ofEpochMilli(nowMs) + "; correct the clock. If it is correct, restore every server with"
                    + " 'latchkey restore --epoch N', where N exceeds " + known + " and every later epoch");
        }
        return epoch;
    }

    /**
     * Like {@link #after}, but trusts an operator's epoch instead of rejecting the clock. A clock that is ahead of it
     * still takes precedence.
     */
    static long atLeast(long wanted, long known, long nowMs) throws IOException {
        if (wanted > MAX) {
            throw new IOException("epoch " + wanted + " is too large; it must be at most " + MAX);
        }
        return wanted <= known ? after(known, nowMs) : Math.max(wanted, ofClock(nowMs) > MAX ? 0 : ofClock(nowMs));
    }

    private static long ofClock(long nowMs) {
        return Math.floorDiv(nowMs, 1_000) - ORIGIN.getEpochSecond();
    }
}
