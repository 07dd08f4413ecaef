package io.latchkey.client;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A held lock. The lease owns the lock, not a thread: it can be passed to another thread and released there.
 * Thread-safe.
 *
 * <p>A lease lasts as long as the client's session. Validity is computed conservatively from the local monotonic
 * clock, so a lease becomes invalid <em>before</em> the servers can grant the lock to another client. No check protects
 * against a process pause between the check and the work that follows it; for that, send the {@link #token() fencing
 * token} with every request to the protected resource.
 */
public interface LockLease extends AutoCloseable {

    /** Returns the fencing token, which is constant for the whole hold. */
    FencingToken token();

    /** Returns a precondition for writes to Latchkey, which are rejected if the lock is no longer held. */
    LockGuard guard();

    /** Returns whether the lock is known to be held. Does not contact a server. Once false, it stays false. */
    boolean isValid();

    /** Returns how long the lease stays valid without another server response, or zero if it is invalid. */
    Duration remaining();

    /**
     * Checks that the lease {@link #isValid is valid}.
     *
     * @throws LeaseLostException if it is not
     */
    void ensureValid();

    /**
     * Checks with a linearizable read that the lock is still held.
     *
     * @return a {@code CompletionStage} that fails with {@link LeaseLostException} if the lock is not held, or with
     *     {@link ServiceUnavailableException} if no server responds
     */
    CompletionStage<Void> verify();

    /** Returns a future that completes on the client's executor if the lease is lost. A release does not complete it. */
    CompletionStage<LossReason> lost();

    /**
     * Registers a callback that runs once if the lease is lost, immediately if it is already lost. A release does not
     * invoke it.
     *
     * @param callback receives the reason
     * @param executor runs the callback
     */
    void onLost(Consumer<LossReason> callback, Executor executor);

    /**
     * Registers a callback that runs once if another client requests a release while the lock is held, immediately if
     * that has already happened. The holder decides whether to {@link #close} the lease.
     *
     * @param callback runs at most once
     * @param executor runs the callback
     * @throws IllegalStateException if the lock was not acquired as {@link AcquireOptions#withRevocable revocable}
     */
    void onRevoke(Runnable callback, Executor executor);

    /**
     * Shares the hold. The lock is released when this lease and every lease shared from it are closed.
     *
     * @return another lease with the same fencing token
     * @throws LeaseLostException if this lease is invalid
     */
    LockLease reenter();

    /**
     * Replaces the limits of a lock that was acquired with a {@link AcquireOptions#withMinHold minimum hold}. Both are
     * measured from the grant. The minimum hold can be changed for as long as it blocks the lock, even after this lease
     * is released or lost. The client retries through outages and session expiry, until it is closed.
     *
     * @param minHold the minimum hold, or zero to end it
     * @param maxHold the {@link AcquireOptions#withMaxHold maximum hold time}, which applies if the lease is still valid
     * @return a {@code CompletionStage} that completes with false if this hold no longer blocks the lock. It fails with
     *     {@link ServiceUnavailableException} if the servers reject the change or the client is closed.
     * @throws IllegalStateException if the lock was acquired without a minimum hold
     */
    CompletionStage<Boolean> changeHoldAsync(Duration minHold, Duration maxHold);

    /**
     * Releases the lock without blocking. The lease is invalid immediately, and the client retries until a server
     * confirms the release or the session ends. Repeated calls return the result of the first.
     *
     * @return a {@code CompletionStage} that completes on confirmation: with true if the lock was held until now, with false if it had
     *     been lost. It fails with {@link ServiceUnavailableException} if the servers reject the release, for example
     *     because a permission is missing; the lock then stays unavailable to other clients while the client retries.
     */
    CompletionStage<Boolean> releaseAsync();

    /**
     * Releases the lock and waits for a server to confirm, at most {@link ClientOptions#requestTimeout} (default 10
     * seconds). When this method returns, another client can acquire the lock, unless the hold is still
     * {@link #reenter shared}. The wait is not interruptible and preserves the interrupt flag. Idempotent.
     *
     * @return true if the lock was held until now, false if it had been lost
     * @throws ServiceUnavailableException if the release is rejected or not confirmed in time; the lease is invalid
     *     anyway, and the client keeps retrying in the background
     * @throws IllegalStateException if called on the client's event loop
     */
    boolean release();

    /** Releases the lock without waiting for confirmation. Non-blocking and idempotent; never throws. */
    @Override
    void close();
}
