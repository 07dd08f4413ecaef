package io.latchkey.protocol;

import java.nio.charset.StandardCharsets;

/**
 * The queue entry with which a restored cluster stands in for a holder that it may not know. It precedes the clients'
 * entries until every lease from before the restore has expired.
 */
public final class PauseEntry {
    /** The start of its name, which ends like the names of the entries that wait for it. */
    public static final String PREFIX = "_c_00000000-0000-8000-8000-000000000000-restore-";

    /** The explanation for operators and waiting clients. */
    public static final String REASON =
            "the cluster was restored, and grants no locks until all leases from before the restore have expired";

    /** Below the epoch of every restored cluster, which comes from the clock, and above any number of elections. */
    private static final long RESTORED_EPOCH_MIN = 1 << 24;

    private PauseEntry() {}

    /** Returns the entry's data, which tools show as the owner of the lock. */
    public static byte[] data() {
        return ("no client (" + REASON + ")").getBytes(StandardCharsets.UTF_8);
    }

    public static boolean hasName(String name) {
        return name.startsWith(PREFIX);
    }

    /** Returns whether an entry that this transaction created can have a pause entry ahead of it. */
    public static boolean mayPrecede(long czxid) {
        return czxid >>> Integer.SIZE >= RESTORED_EPOCH_MIN;
    }
}
