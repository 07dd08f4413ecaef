package io.latchkey.client;

import java.util.concurrent.CompletionStage;

/**
 * A distributed 64-bit counter, shared by all clients that use the same name. Its initial value is 0. The value is
 * stored as 8 big-endian bytes, like Curator's {@code DistributedAtomicLong}, and persists until {@link #delete}.
 * Thread-safe.
 *
 * <p>Each update is applied exactly once, even if the connection is lost before the response. If the session also
 * expires and later writes make the result impossible to determine, the update fails with {@link
 * OutcomeUnknownException}. Concurrent updates through one instance are batched, so reuse the instance.
 */
public interface DCounter {

    /** Returns the name of the counter. */
    String name();

    /** Reads the value with a linearizable read. */
    CompletionStage<Long> getAsync();

    /**
     * Adds to the counter.
     *
     * @param delta the amount, which may be negative
     * @return a {@code CompletionStage} that completes with the new value. On overflow, it fails with {@link
     *     ArithmeticException} and the counter is unchanged.
     */
    CompletionStage<Long> addAsync(long delta);

    /** Sets the value if it equals {@code expected}, and completes with whether it was set. */
    CompletionStage<Boolean> compareAndSetAsync(long expected, long value);

    /** Deletes the counter's znode, which resets the value to 0. Concurrent updates may be lost. */
    CompletionStage<Void> deleteAsync();

    /**
     * Blocking form of {@link #getAsync}.
     *
     * @throws ServiceUnavailableException if no server responds in time
     * @throws LatchkeyException if the znode does not contain a counter value
     */
    long get() throws InterruptedException;

    /**
     * Blocking form of {@link #addAsync}. If the thread is interrupted, the update may still be applied.
     *
     * @throws ServiceUnavailableException if no server responds in time; the counter is unchanged
     * @throws OutcomeUnknownException if the session expired before the response arrived
     */
    long add(long delta) throws InterruptedException;

    /** Adds 1, like {@link #add}. */
    default long increment() throws InterruptedException {
        return add(1);
    }

    /** Blocking form of {@link #compareAndSetAsync}. Throws the same exceptions as {@link #add}. */
    boolean compareAndSet(long expected, long value) throws InterruptedException;

    /** Blocking form of {@link #deleteAsync}. */
    void delete() throws InterruptedException;
}
