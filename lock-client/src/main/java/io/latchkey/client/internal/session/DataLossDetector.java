package io.latchkey.client.internal.session;

/**
 * Detects that the cluster has permanently lost changes that this client has seen. A briefly lagging server reports the
 * same condition, so servers must report it repeatedly until a time limit is reached. Each interval between reports
 * counts for at most a quarter of the limit.
 */
final class DataLossDetector {
    private static final int PAUSES_MIN = 4;

    private final long limitNanos;
    private boolean reported;
    private long lastReportNanos;
    private long accumulatedNanos;

    /** @param limitNanos how long servers must keep reporting missing changes */
    DataLossDetector(long limitNanos) {
        this.limitNanos = limitNanos;
    }

    /** Records that a server lacks changes that the client has seen. */
    void serverIsBehind(long nowNanos) {
        if (reported) {
            accumulatedNanos += Math.min(nowNanos - lastReportNanos, limitNanos / PAUSES_MIN);
        }
        reported = true;
        lastReportNanos = nowNanos;
    }

    boolean isCertain() {
        return accumulatedNanos >= limitNanos;
    }

    /** Resets the detector because a server has all changes, or the client has given up on them. */
    void reset() {
        reported = false;
        accumulatedNanos = 0;
    }
}
