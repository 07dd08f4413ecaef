package io.latchkey.testing.faults.history;

/**
 * A write of a unique value. The same transaction creates a {@link Layout#marker marker} znode, which reveals after the
 * run whether and where in the total order the write was committed.
 *
 * @param expectedVersion the condition, or {@link #ANY_VERSION}
 * @param version the register's new version, if the write was acknowledged
 * @param zxid the write's zxid, if it was acknowledged
 */
public record Write(
        String session,
        int register,
        long value,
        int expectedVersion,
        long start,
        long end,
        Outcome outcome,
        String error,
        int version,
        long zxid)
        implements Operation {
    public static final int ANY_VERSION = -1;

    @Override
    public String toString() {
        return "write of " + value + " to register " + register + " by " + session;
    }
}
