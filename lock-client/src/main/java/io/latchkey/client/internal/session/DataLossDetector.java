package io.latchkey.client.internal.session;

/**
 * Decides when the servers have lost for good changes that a client has seen. Every server that lacks such changes says
 * so, also a server that only lags behind for a moment. So one answer proves nothing: servers have to say it again and
 * again until the limit is reached. The time between two such answers counts, but at most a quarter of the limit.
 */
final class DataLossDetector {
    private static final int PAUSES_MIN = 4;

    private final long limitNanos;
    private boolean heard;
    private long heardAtNanos;
    private long heardForNanos;

    /** @param limitNanos for how long servers have to say that they lack changes */
    DataLossDetector(long limitNanos) {
        this.limitNanos = limitNanos;
    }

    /** A server says that it lacks changes that the client has seen. */
    void serverIsBehind(long nowNanos) {
        if (heard) {
            heardForNanos += Math.min(nowNanos - heardAtNanos, limitNanos / PAUSES_MIN);
        }
        heard = true;
        heardAtNanos = nowNanos;
    }

    boolean isCertain() {
        return heardForNanos >= limitNanos;
    }

    /** A server has all changes that the client has seen, or the client has given them up. */
    void forget() {
        heard = false;
        heardForNanos = 0;
    }
}
