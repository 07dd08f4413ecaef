package io.latchkey.client;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * A distributed barrier that is closed while its znode exists, like Curator's {@code DistributedBarrier}. {@link #set}
 * creates the znode, which persists until {@link #remove} even if all clients disconnect. Thread-safe.
 */
public interface DBarrier {

    /** Returns the name of the barrier. */
    String name();

    /** Closes the barrier. Idempotent. */
    CompletionStage<Void> setAsync();

    /** Opens the barrier and releases all waiting clients. Idempotent. */
    CompletionStage<Void> removeAsync();

    /**
     * Waits until the barrier is open. Cancelling the returned future ends the wait.
     *
     * @return a {@code CompletionStage} that completes with false on timeout, or fails with {@link
     *     ServiceUnavailableException} if the client is disconnected when the wait elapses
     */
    CompletionStage<Boolean> awaitAsync(Duration wait);

    /**
     * Blocking form of {@link #setAsync}.
     *
     * @throws ServiceUnavailableException if no server responds in time
     */
    void set() throws InterruptedException;

    /** Blocking form of {@link #removeAsync}. */
    void remove() throws InterruptedException;

    /** Blocking form of {@link #awaitAsync}. */
    boolean await(Duration wait) throws InterruptedException;
}
