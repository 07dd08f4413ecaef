package io.latchkey.zab.runtime.snapshots;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Limits the throughput of a background thread to preserve disk, network and CPU capacity for client traffic. A thread
 * that fell behind on a busy machine may catch up with a short burst. Not thread-safe.
 */
public final class RateLimit {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long CATCH_UP_NANOS = 20_000_000;

    private final double nanosPerByte;
    private final LongSupplier nanoClock;
    private long due = Long.MIN_VALUE;

    /** @param bytesPerSecond at least 1 */
    public RateLimit(long bytesPerSecond, LongSupplier nanoClock) {
        nanosPerByte = NANOS_PER_SECOND / bytesPerSecond;
        this.nanoClock = nanoClock;
    }

    /** Accounts for {@code bytes} just processed and blocks until the rate allows more. */
    public void throttle(int bytes) {
        LockSupport.parkNanos(pauseNanos(bytes));
    }

    /** Returns the required pause, which is zero or negative if none is needed. */
    long pauseNanos(int bytes) {
        long now = nanoClock.getAsLong();
        long from = due == Long.MIN_VALUE ? now : Math.max(due, now - CATCH_UP_NANOS);
        due = from + (long) (bytes * nanosPerByte);
        return due - now;
    }
}
