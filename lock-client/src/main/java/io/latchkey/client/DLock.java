package io.latchkey.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.Lock;

/**
 * A distributed lock that is shared by all clients that use the same name and is granted in FIFO order. Thread-safe.
 * Holding or waiting for a lock occupies no library thread.
 *
 * <p>The lock is not reentrant: a second request waits for the first lease, even on the same thread. Use
 * {@link #asLock} or {@link LockLease#reenter} for reentrancy.
 *
 * <p>Blocking methods must not be called on the client's event loop.
 */
public interface DLock {

    /** Returns the name of the lock. */
    String name();

    /**
     * Acquires the lock, blocking until it is granted. A waiter keeps its position while its session is alive.
     *
     * @return the lease, which carries the fencing token; close it to release the lock
     * @throws LockUnavailableException if the lock cannot be acquired for a reason other than contention: no server is
     *     reachable within {@link ClientOptions#requestTimeout}, the session expires, or a self-deadlock is detected.
     *     A self-deadlock is reported after 10 seconds if the thread is still in the method that acquired this lock and
     *     no other thread has used that lease.
     * @throws InterruptedException if the thread is interrupted; the request leaves the queue
     */
    LockLease acquire() throws InterruptedException;

    /**
     * Acquires the lock if it is free, without joining the queue. Waits for the server's response while the client is
     * connected, and about one second for a connection, or up to five if the servers are distant.
     *
     * @return the lease, or empty if the lock is held
     * @throws LockUnavailableException if no server responds
     * @throws InterruptedException if the thread is interrupted; nothing is held
     */
    Optional<LockLease> tryAcquire() throws InterruptedException;

    /**
     * Acquires the lock, waiting at most {@code wait} for other holders. A free lock is acquired however short
     * the wait is: the server's first response is awaited for at least five seconds, and a connection for at least one.
     *
     * @return the lease, or empty if the lock was not granted in time
     * @throws LockUnavailableException if the client is disconnected when the wait elapses, or the session expires
     * @throws InterruptedException if the thread is interrupted; the request leaves the queue
     */
    Optional<LockLease> tryAcquire(Duration wait) throws InterruptedException;

    /**
     * Acquires the lock with the given options.
     *
     * @return the lease, or empty if the options limit the wait and it elapsed
     * @throws LockUnavailableException as for {@link #acquire} and {@link #tryAcquire(Duration)}
     * @throws InterruptedException if the thread is interrupted; the request leaves the queue
     */
    Optional<LockLease> tryAcquire(AcquireOptions options) throws InterruptedException;

    /** Same as {@link #tryAcquire(AcquireOptions)}. */
    default Optional<LockLease> tryAcquire(LockOptions options) throws InterruptedException {
        return tryAcquire((AcquireOptions) options);
    }

    /**
     * Acquires the lock without blocking. Limit the wait with the options, and close the lease when the work ends:
     *
     * <pre>{@code
     * client.lock("orders/42")
     *         .acquireAsync(AcquireOptions.within(Duration.ofSeconds(5)))
     *         .thenCompose(held -> CompletableFuture.completedFuture(held.token())
     *                 .thenCompose(token -> shipAsync(token)) // Also captures an exception that it throws.
     *                 .whenComplete((result, failure) -> held.close()));
     * }</pre>
     *
     * <p>Cancelling or failing the returned future itself removes the request from the queue and releases a lock that
     * was granted concurrently. <b>Do not call {@code orTimeout} or {@code cancel} on a dependent stage</b>, such as the
     * result of {@code thenCompose}: the request stays queued, and the function that would close its lease never runs.
     *
     * @return a {@code CompletionStage} that completes on the client's executor. It fails with {@link LockUnavailableException}, or with
     *     {@link java.util.concurrent.TimeoutException} if the wait elapses.
     */
    CompletionStage<LockLease> acquireAsync(AcquireOptions options);

    /** Reads the holders and waiters from the connected server. The result can be stale. */
    CompletionStage<LockInfo> inspectAsync();

    /**
     * Blocking form of {@link #inspectAsync}.
     *
     * @throws ServiceUnavailableException if no server responds in time
     */
    LockInfo inspect() throws InterruptedException;

    /**
     * Returns the first holder, or empty if the lock is free. Like {@link #inspectAsync}, but does not read the entries
     * of the waiters.
     */
    CompletionStage<Optional<LockInfo.Entry>> holderAsync();

    /**
     * Requests that the holder release the lock; see {@link AcquireOptions#withRevocable}. The holder decides whether
     * to comply. A Curator holder notices the request only if it called {@code makeRevocable}.
     *
     * @return a {@code CompletionStage} that completes with true if a holder was notified, or with false if the lock is free or its
     *     holder uses this library and is not revocable. It fails with {@link ServiceUnavailableException}.
     */
    CompletionStage<Boolean> requestReleaseAsync();

    /**
     * Blocking form of {@link #requestReleaseAsync}.
     *
     * @throws ServiceUnavailableException if no server responds in time
     */
    boolean requestRelease() throws InterruptedException;

    /**
     * Returns a reentrant {@link Lock} view that is owned by the locking thread. All views of one lock from one client
     * share the thread's hold count, so the view need not be kept. Conditions are not supported.
     *
     * <p>The last {@link Lock#unlock} waits for the server's confirmation like {@link LockLease#release}, but logs a
     * warning instead of throwing if none arrives. Unlocking on a thread that does not hold the lock throws
     * {@link IllegalMonitorStateException}. If the lock was lost, reentering and unlocking throw
     * {@link LeaseLostException}.
     */
    Lock asLock();

    /**
     * Returns whether the current thread holds this lock through {@link #asLock} or an
     * {@link #attachToCurrentThread attached} lease. Other leases belong to no thread. Does not contact a server.
     *
     * <p>Returns false once the lock is lost. The thread can then skip {@code unlock()}: its next {@code lock()}
     * acquires the lock again.
     */
    boolean isHeldByCurrentThread();

    /**
     * Shares the current thread's hold if it {@link #isHeldByCurrentThread has one}. Does not contact a server.
     *
     * @return another lease on the same hold, or empty if the thread must acquire the lock
     * @throws LeaseLostException if the thread's hold was lost
     */
    Optional<LockLease> reenterIfHeldByCurrentThread();

    /**
     * Declares that the current thread holds this lock through the lease, so that {@link #asLock} reenters it instead of
     * waiting for it. Intended for frameworks that run application code under a lease.
     *
     * @return detaches the lease without releasing it; any thread can close it
     * @throws IllegalArgumentException if the lease belongs to another lock or client
     */
    Registration attachToCurrentThread(LockLease lease);

    /**
     * Returns the same lock with acquisition methods that retry, at the end of the queue, when no server responds or
     * the session expires. Retries continue until the wait elapses, or for {@link ClientOptions#requestTimeout} if
     * that is longer. Authentication failures, missing permissions and a closed client are not retried.
     */
    DLock throughOutages();
}
