package io.latchkey.client;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** One term as the leader of an election. Thread-safe. */
public interface Leadership extends AutoCloseable {

    /** Returns the fencing token of this term. Every later term in the same election has a greater one. */
    FencingToken epoch();

    /** Returns a precondition for writes to Latchkey, which are rejected once leadership is lost or given up. */
    LockGuard guard();

    /**
     * Returns whether the leader should continue its work: false once the term is lost or the leader starts to step
     * down. Does not contact a server. Once false, it stays false.
     */
    boolean isValid();

    /**
     * Registers a callback that runs once if the term ends other than through {@link #resign} or {@link #close},
     * immediately if that has already happened. When the election or the client is closed, the candidate waits for the
     * callback before it gives up leadership.
     *
     * @param callback receives the reason
     * @param executor runs the callback
     */
    void onLost(Consumer<LossReason> callback, Executor executor);

    /**
     * Publishes a value for this term, such as the leader's address; see {@link LeaderElection#current}. The value
     * replaces the previous one and disappears when the term ends.
     *
     * @param value at most 1,000,000 bytes
     * @return a {@code CompletionStage} that completes when the value is stored. It fails with {@link LeaseLostException} if the term
     *     has ended, or with {@link ServiceUnavailableException}.
     */
    CompletionStage<Void> proclaim(byte[] value);

    /**
     * Ends the term without blocking. After {@link LeaderElection#join}, the listener is stopped first, as described
     * in {@link LeaderElection}. Idempotent.
     *
     * <p>A listener that resigns on its own thread is not interrupted before the stop timeout, and leadership passes
     * on when it returns. If it blocks on the result instead, leadership passes on immediately.
     *
     * @return a {@code CompletionStage} that completes like {@link LockLease#releaseAsync}
     */
    CompletionStage<Boolean> resign();

    /** Calls {@link #resign} and ignores the result. */
    @Override
    void close();
}
