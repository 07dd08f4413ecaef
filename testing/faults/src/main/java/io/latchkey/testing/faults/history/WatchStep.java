package io.latchkey.testing.faults.history;

/**
 * One callback of a watching client. A session's steps are recorded in the order of delivery.
 *
 * @param register the register, except for {@link Kind#CONNECTED}
 * @param zxid for a read, the zxid of the write that it returned
 */
public record WatchStep(String session, long time, Kind kind, int register, long zxid) implements Entry {
    public enum Kind {
        /** The client connected or reconnected. */
        CONNECTED,
        READ,
        /** A read that also set a one-shot watch. */
        READ_AND_WATCH,
        EVENT
    }
}
