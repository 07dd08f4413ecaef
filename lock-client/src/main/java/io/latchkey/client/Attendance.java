package io.latchkey.client;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * One member's participation in a {@link DDoubleBarrier}. It lasts as long as the client's session and is not tied to a
 * thread. Thread-safe.
 */
public interface Attendance extends AutoCloseable {

    /**
     * Returns whether the member is known to be inside the barrier. Does not contact a server. Once false, it stays
     * false.
     */
    boolean isValid();

    /**
     * Returns a {@code CompletionStage} that completes if the membership is lost, which other members see as leaving.
     * It does not complete after {@link #leave}.
     */
    CompletionStage<LossReason> lost();

    /**
     * Registers a callback that runs once if the membership is lost, immediately if it is already lost. It is not
     * invoked after {@link #leave}.
     *
     * @param callback receives the reason
     * @param executor runs the callback
     */
    void onLost(Consumer<LossReason> callback, Executor executor);

    /**
     * Leaves the barrier and waits until all members that were inside at the time of the call have left. Cancelling the
     * returned future ends the wait, but the member still leaves. Repeated calls return the result of the first.
     *
     * @return a {@code CompletionStage} that completes with false on timeout. It fails with {@link LeaseLostException}
     *     if the membership was lost, or with {@link ServiceUnavailableException} if the client is disconnected when
     *     the wait elapses; the member then leaves when the client reconnects or its session expires.
     */
    CompletionStage<Boolean> leaveAsync(Duration wait);

    /** Blocking form of {@link #leaveAsync}. */
    boolean leave(Duration wait) throws InterruptedException;

    /** Leaves without waiting for other members. Non-blocking and idempotent; never throws. */
    @Override
    void close();
}
