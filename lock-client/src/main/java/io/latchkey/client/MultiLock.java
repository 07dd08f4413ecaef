package io.latchkey.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Several locks that are acquired atomically. Each is the ordinary fair {@link LockClient#lock} of that name.
 * Thread-safe.
 *
 * <p>A request joins all queues in one transaction, so two requests have the same order in <em>every</em> queue that
 * they share. Multi-locks therefore cannot deadlock with each other, regardless of the order of their names. A client
 * that acquires the same locks one at a time can still deadlock with them.
 *
 * <p>While a request waits for one lock, the locks that it has already been granted stay reserved.
 */
public interface MultiLock {

    /** Returns the lock names in the order in which they were given. */
    List<String> names();

    /**
     * Acquires all locks, blocking until they are granted. A waiter keeps its positions while its session is alive.
     *
     * @throws LockUnavailableException if the locks cannot be acquired for a reason other than contention, for example
     *     because no server is reachable within {@link ClientOptions#requestTimeout}
     * @throws InterruptedException if the thread is interrupted; the request leaves all queues
     */
    MultiLease acquire() throws InterruptedException;

    /**
     * Acquires all locks if all are free, without joining any queue.
     *
     * @return the lease, or empty if any lock is held
     * @throws LockUnavailableException if no server responds in time
     * @throws InterruptedException if the thread is interrupted; nothing is held
     */
    Optional<MultiLease> tryAcquire() throws InterruptedException;

    /**
     * Acquires all locks, waiting at most {@code wait} in total. The timeout works as in {@link
     * DLock#tryAcquire(Duration)}.
     *
     * @return the lease, or empty if not all locks were granted in time; none is held in that case
     * @throws LockUnavailableException if the client is disconnected when the wait elapses, or the session expires
     * @throws InterruptedException if the thread is interrupted; the request leaves all queues
     */
    Optional<MultiLease> tryAcquire(Duration wait) throws InterruptedException;

    /**
     * Acquires all locks without blocking, like {@link DLock#acquireAsync}.
     *
     * @param options the options for each lock, which must not be {@link AcquireOptions#withRevocable revocable} or
     *     have a {@link AcquireOptions#withMinHold minimum hold}
     * @return a {@code CompletionStage} that completes on the client's executor. It fails with {@link
     *     LockUnavailableException}, or with {@link java.util.concurrent.TimeoutException} if the wait elapses.
     */
    CompletionStage<MultiLease> acquireAsync(AcquireOptions options);

    /**
     * Returns the same locks with acquisition methods that retry through outages, like {@link DLock#throughOutages}.
     */
    MultiLock throughOutages();
}
