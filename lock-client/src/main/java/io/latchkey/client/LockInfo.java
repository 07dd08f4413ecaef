package io.latchkey.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of the holders and waiters of a lock.
 *
 * @param lock the name of the lock
 * @param queue the first 1,000 entries in grant order. The first entry holds the lock; if it is a reader, the readers
 *     directly after it also hold the lock.
 * @param size the total length of the queue
 */
public record LockInfo(String lock, List<Entry> queue, int size) {

    /**
     * An entry in the queue.
     *
     * @param owner the owner description reported by the client
     * @param token the fencing token that the entry holds or will hold
     * @param since the time at which it joined the queue, from the leader's wall clock
     * @param sessionId the session ID, or 0 during the {@link AcquireOptions#withLockDelay lock-delay} of an expired
     *     holder
     */
    public record Entry(String owner, FencingToken token, Instant since, long sessionId) {}

    public LockInfo {
        queue = List.copyOf(queue);
    }

    /** Returns the first holder, or empty if the lock is free. */
    public Optional<Entry> holder() {
        return queue.stream().findFirst();
    }
}
