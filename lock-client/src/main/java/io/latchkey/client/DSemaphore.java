package io.latchkey.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A distributed semaphore that is shared by all clients that use the same name. Permits are granted in FIFO order: a
 * request for several permits waits at the head of the queue until enough are available, and later requests do not
 * overtake it. Thread-safe. Waiting occupies no library thread.
 *
 * <p>The servers store the number of permits, and any client can change it. Raising it grants the new permits
 * immediately; lowering it does not affect current holders. Curator's {@code InterProcessSemaphoreV2} shares the queue
 * on the same path if it is created with {@code new SharedCount(client, path + "/max", n)}.
 *
 * <p>A lease holds all requested permits, from 1 to 128, and releases them together. Its token is the transaction that
 * granted it. Do not use it for fencing: several leases are valid at the same time, so a resource that rejects lower
 * tokens would reject valid holders.
 *
 * <p>Blocking methods must not be called on the client's event loop.
 */
public interface DSemaphore {

    /** Returns the name of the semaphore. */
    String name();

    /**
     * Acquires one permit, blocking until it is granted. A waiter keeps its position while its session is alive.
     *
     * @throws LockUnavailableException if the permit cannot be acquired for a reason other than contention, for example
     *     because no server is reachable within {@link ClientOptions#requestTimeout}
     * @throws InterruptedException if the thread is interrupted; nothing is held
     */
    default LockLease acquire() throws InterruptedException {
        return acquire(1);
    }

    /** Acquires several permits, like {@link #acquire()}. */
    LockLease acquire(int permits) throws InterruptedException;

    /**
     * Acquires a permit if one is available and no request is waiting, without joining the queue.
     *
     * @return the lease, or empty if no permit is available
     * @throws LockUnavailableException if no server responds in time
     * @throws InterruptedException if the thread is interrupted; nothing is held
     */
    default Optional<LockLease> tryAcquire() throws InterruptedException {
        return tryAcquire(1);
    }

    /** Acquires several permits, like {@link #tryAcquire()}. */
    Optional<LockLease> tryAcquire(int permits) throws InterruptedException;

    /**
     * Acquires a permit, waiting at most {@code wait} for other holders. The timeout works as in {@link
     * DLock#tryAcquire(Duration)}.
     *
     * @return the lease, or empty if the permit was not granted in time
     * @throws LockUnavailableException if the client is disconnected when the wait elapses, or the session expires
     * @throws InterruptedException if the thread is interrupted; nothing is held
     */
    default Optional<LockLease> tryAcquire(Duration wait) throws InterruptedException {
        return tryAcquire(1, wait);
    }

    /** Acquires several permits, like {@link #tryAcquire(Duration)}. */
    Optional<LockLease> tryAcquire(int permits, Duration wait) throws InterruptedException;

    /**
     * Acquires permits without blocking. Cancelling the returned future removes the request from the queue and releases
     * permits that were granted concurrently.
     *
     * @param options the wait and hold options; lock-delay, minimum hold, revocation and failing on a deadlock are not
     *     supported
     * @return a {@code CompletionStage} that completes on the client's executor. It fails with {@link
     *     LockUnavailableException}, or with {@link java.util.concurrent.TimeoutException} if the wait elapses.
     * @throws IllegalArgumentException if an option is not supported by semaphores
     */
    CompletionStage<LockLease> acquireAsync(int permits, AcquireOptions options);

    /** Acquires one permit, like {@link #acquireAsync(int, AcquireOptions)}. */
    default CompletionStage<LockLease> acquireAsync(AcquireOptions options) {
        return acquireAsync(1, options);
    }

    /**
     * Reads the total number of permits from the connected server. If it has never been set, the result is the initial
     * number that this instance was created with.
     */
    CompletionStage<Integer> maxAsync();

    /**
     * Blocking form of {@link #maxAsync}.
     *
     * @throws ServiceUnavailableException if no server responds in time
     */
    int max() throws InterruptedException;

    /** Sets the total number of permits for all clients. The number must not be negative. */
    CompletionStage<Void> setMaxAsync(int max);

    /**
     * Blocking form of {@link #setMaxAsync}.
     *
     * @throws ServiceUnavailableException if no server responds in time; the change may have been applied
     */
    void setMax(int max) throws InterruptedException;

    /**
     * Reads the number of available permits from the connected server. The result is negative if the total was lowered
     * below the number held. A Curator client at the head of the queue is counted as a holder.
     */
    CompletionStage<Integer> availablePermitsAsync();

    /**
     * Blocking form of {@link #availablePermitsAsync}.
     *
     * @throws ServiceUnavailableException if no server responds in time
     */
    int availablePermits() throws InterruptedException;

    /**
     * Returns the same semaphore with acquisition methods that retry through outages, like {@link
     * DLock#throughOutages}.
     */
    DSemaphore throughOutages();
}
