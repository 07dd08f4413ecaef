package io.latchkey.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A distributed barrier that members enter together and leave together. Compatible with Curator's {@code
 * DistributedDoubleBarrier} on the same path. Each call to {@link #enter} is a separate member. Thread-safe.
 *
 * <p>A member enters only if, at one point in the order of transactions, at least {@link #members} members including
 * itself were present and none of them was withdrawing or leaving. Additional members can enter while that many are
 * inside.
 */
public interface DDoubleBarrier {

    /** Returns the name of the barrier. */
    String name();

    /** Returns the number of members required to enter. */
    int members();

    /**
     * Joins the barrier and waits until enough members are present. Cancelling the returned future withdraws this
     * member.
     *
     * @param wait the timeout; with zero, the member enters only if enough members are already present
     * @return a {@code CompletionStage} that completes with empty on timeout, after which this member is no longer
     *     counted. It fails with {@link ServiceUnavailableException} if the session expires, or if no server responds
     *     when the wait elapses. Other members may then have counted this member, and see it leave when the client
     *     reconnects or its session expires.
     */
    CompletionStage<Optional<Attendance>> enterAsync(Duration wait);

    /** Blocking form of {@link #enterAsync}. */
    Optional<Attendance> enter(Duration wait) throws InterruptedException;
}
