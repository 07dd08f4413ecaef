package io.latchkey.client;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * A distributed count-down latch that opens when its count reaches 0 and can then be set again. It is open until it is
 * first set, and its znode persists until {@link #delete}. Thread-safe.
 *
 * <p>Each count-down is applied exactly once, as described for {@link DCounter}.
 */
public interface DLatch {

    /** Returns the name of the latch. */
    String name();

    /**
     * Sets the count if it is currently 0.
     *
     * @param count the new count, at least 1
     * @return a {@code CompletionStage} that completes with whether the count was set
     */
    CompletionStage<Boolean> trySetCountAsync(long count);

    /** Decrements the count unless it is 0, and completes with the remaining count. */
    CompletionStage<Long> countDownAsync();

    /** Reads the remaining count with a linearizable read. */
    CompletionStage<Long> getCountAsync();

    /**
     * Waits until the count reaches 0, even if it is set again immediately afterwards. Cancelling the returned future
     * ends the wait.
     *
     * @return a {@code CompletionStage} that completes with false on timeout, or fails with {@link
     *     ServiceUnavailableException} if the client is disconnected when the wait elapses
     */
    CompletionStage<Boolean> awaitAsync(Duration wait);

    /** Deletes the latch's znode, which opens the latch. */
    CompletionStage<Void> deleteAsync();

    /** Blocking form of {@link #trySetCountAsync}. Throws the same exceptions as {@link DCounter#add}. */
    boolean trySetCount(long count) throws InterruptedException;

    /** Blocking form of {@link #countDownAsync}. Throws the same exceptions as {@link DCounter#add}. */
    long countDown() throws InterruptedException;

    /** Blocking form of {@link #getCountAsync}. Throws the same exceptions as {@link DCounter#get}. */
    long getCount() throws InterruptedException;

    /** Blocking form of {@link #awaitAsync}. */
    boolean await(Duration wait) throws InterruptedException;

    /** Blocking form of {@link #deleteAsync}. */
    void delete() throws InterruptedException;
}
