package io.latchkey.testing.faults.history;

/**
 * A read of a register.
 *
 * @param synced whether a successful {@code sync} preceded the read, between the same start and end
 * @param zxid the zxid of the write that the read returned
 */
public record Read(
        String session,
        int register,
        boolean synced,
        long start,
        long end,
        Outcome outcome,
        String error,
        long value,
        int version,
        long zxid)
        implements Operation {
    @Override
    public String toString() {
        return (synced ? "synced read" : "read") + " of register " + register + " by " + session;
    }
}
