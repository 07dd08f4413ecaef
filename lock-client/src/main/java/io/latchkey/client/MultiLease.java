package io.latchkey.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Several locks that are held together. The lease is valid while all of them are held; if one is lost, the others are
 * released. The lease owns the locks, not a thread. Thread-safe. See {@link LockLease} for how validity is computed.
 */
public interface MultiLease extends AutoCloseable {

    /**
     * Returns the fencing token of one of the locks.
     *
     * @throws IllegalArgumentException if the lock is not part of this lease
     */
    FencingToken token(String lock);

    /** Returns the fencing tokens of all locks, in the order of their names in the request. */
    List<FencingToken> tokens();

    /**
     * Returns a precondition for writes to Latchkey, which are rejected if the given lock is no longer held.
     *
     * @throws IllegalArgumentException if the lock is not part of this lease
     */
    LockGuard guard(String lock);

    /** Returns whether all locks are known to be held. Does not contact a server. Once false, it stays false. */
    boolean isValid();

    /** Returns how long the lease stays valid without another server response, or zero if it is invalid. */
    Duration remaining();

    /**
     * Checks that the lease {@link #isValid is valid}.
     *
     * @throws LeaseLostException if it is not
     */
    void ensureValid();

    /** Checks with a linearizable read that all locks are still held. Fails like {@link LockLease#verify}. */
    CompletionStage<Void> verify();

    /** Returns a future that completes on the client's executor if any lock is lost. A release does not complete it. */
    CompletionStage<LossReason> lost();

    /**
     * Registers a callback that runs once if any lock is lost, immediately if one is already lost. A release does not
     * invoke it.
     *
     * @param callback receives the reason
     * @param executor runs the callback
     */
    void onLost(Consumer<LossReason> callback, Executor executor);

    /**
     * Releases all locks in one transaction, without blocking. Otherwise behaves like {@link LockLease#releaseAsync}.
     *
     * @return a {@code CompletionStage} that completes on confirmation, with true if all locks were held until now
     */
    CompletionStage<Boolean> releaseAsync();

    /**
     * Releases all locks and waits for a server to confirm. Blocks and fails like {@link LockLease#release}.
     *
     * @return true if all locks were held until now
     */
    boolean release();

    /** Releases all locks without waiting for confirmation. Non-blocking and idempotent; never throws. */
    @Override
    void close();
}
