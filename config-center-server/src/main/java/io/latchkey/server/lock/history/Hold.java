package io.latchkey.server.lock.history;

/**
 * One hold of a lock, or one term of an election. Times are epoch milliseconds on the leader's clock.
 *
 * @param path the parent znode of the queue
 * @param token the fencing token
 * @param owner the client's self-description, which is untrusted text
 * @param startMs the time of the grant, or {@link #UNOBSERVED}
 * @param endMs {@link Long#MAX_VALUE} while the lock is held, and an upper bound if the outcome is unknown
 */
public record Hold(
        String path,
        long token,
        long session,
        String owner,
        Mode mode,
        long requestedMs,
        long startMs,
        long endMs,
        Outcome outcome) {
    /** The start of a hold whose grant this server did not observe. */
    public static final long UNOBSERVED = -1;
    /** Holds of longer paths are not recorded, which bounds the size of records and responses. */
    public static final int PATH_LENGTH_MAX = 1_000;

    /** Whether the lock is shared. */
    public enum Mode {
        MUTEX,
        READER,
        WRITER
    }

    /** How a hold ended. */
    public enum Outcome {
        /** The hold has not ended. */
        HELD,
        RELEASED,
        SESSION_CLOSED,
        SESSION_EXPIRED,
        MAX_HOLD,
        FORCED,
        /** Another session deleted or displaced the entry. */
        REMOVED,
        /** The hold ended during a {@link HistoryGap}. */
        UNKNOWN;

        /** Returns whether the hold ended while the holder may still have needed the lock. */
        public boolean isLoss() {
            return this == SESSION_EXPIRED || this == MAX_HOLD || this == FORCED || this == REMOVED;
        }
    }

    public Hold ended(long timeMs, Outcome how) {
        return new Hold(path, token, session, owner, mode, requestedMs, startMs, timeMs, how);
    }

    /** Returns a lower bound of the hold's interval, even if a new leader's clock is behind. */
    long fromMs() {
        return Math.min(endMs, startMs == UNOBSERVED ? requestedMs : startMs);
    }

    boolean mayBeLost() {
        return outcome.isLoss() || outcome == Outcome.UNKNOWN;
    }
}
