package io.latchkey.zab.core;

/**
 * Operations on zxids, which are longs with the epoch in the high 32 bits and the counter in the low 32. Only this
 * class depends on the layout.
 */
public final class Zxid {
    /** Precedes every transaction. */
    public static final long NONE = 0;

    /** The last counter of an epoch. */
    public static final long COUNTER_MAX = 0xffff_ffffL;

    /** An alternative initial counter that exhausts an epoch after 255 transactions, for testing rollover. */
    public static final long LATE_START = 0xffff_ff00L;

    private Zxid() {}

    public static long of(long epoch, long counter) {
        return (epoch << 32) | counter;
    }

    public static long epoch(long zxid) {
        return zxid >>> 32;
    }

    public static long counter(long zxid) {
        return zxid & COUNTER_MAX;
    }

    /**
     * Returns whether {@code zxid} may directly follow {@code last}: it is the next in the same epoch, or the first of
     * a later one.
     */
    public static boolean follows(long zxid, long last) {
        boolean next = zxid == last + 1 && counter(zxid) > 0;
        boolean first = counter(zxid) == 1 || counter(zxid) == LATE_START + 1;
        return next || (first && epoch(zxid) > epoch(last));
    }

    /** Formats a zxid as {@code epoch:counter}, in decimal. */
    public static String toString(long zxid) {
        return epoch(zxid) + ":" + counter(zxid);
    }
}
