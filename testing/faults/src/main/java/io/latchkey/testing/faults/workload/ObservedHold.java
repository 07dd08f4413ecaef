package io.latchkey.testing.faults.workload;

import io.latchkey.client.LockLease;
import io.latchkey.testing.faults.history.History;
import io.latchkey.testing.faults.history.LockHold;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the deadline until which a holder may rely on its lock. The history records that deadline, not the time at
 * which the holder noticed a loss, so that an early expiry is a violation even if the holder learns of it immediately.
 */
final class ObservedHold {
    private static final int POLL_MS = 50;

    private final History history;
    private final String client;
    private final String lock;
    private final long token;
    private final long start;
    private long deadline;

    /** Must be called after the grant was received. */
    ObservedHold(History history, String client, String lock, long token) {
        this.history = history;
        this.client = client;
        this.lock = lock;
        this.token = token;
        start = history.now();
    }

    /** Returns the nanoseconds since the grant. */
    long age() {
        return history.now() - start;
    }

    long token() {
        return token;
    }

    long deadline() {
        return deadline;
    }

    void extendTo(long time) {
        deadline = Math.max(deadline, time);
    }

    /** Updates the deadline from a lease of the Java client, and returns whether the lease is valid. */
    boolean update(LockLease lease) {
        long now = history.now(); // Read first, so that a pause of this thread cannot postpone the deadline.
        Duration remaining = lease.remaining();
        if (remaining.isZero()) {
            return false;
        }
        extendTo(now + remaining.toNanos());
        return true;
    }

    /** Like {@link #update}, after a short pause. */
    boolean poll(LockLease lease) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(POLL_MS);
        return update(lease);
    }

    /**
     * Adds the hold to the history, unless its deadline had passed when the grant arrived. Must be called before the
     * lock is released.
     */
    void finish(boolean lost) {
        if (deadline > start) {
            long end = lost ? deadline : Math.min(deadline, history.now());
            history.add(new LockHold(client, lock, token, start, end, lost));
        }
    }
}
