package io.latchkey.client;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A membership in a {@link DGroup}. Thread-safe. */
public interface Membership extends AutoCloseable {

    /** The state of a membership. */
    enum State {
        /** The member is in the group, as far as the client can determine. */
        JOINED,
        /** The session has expired, and the member is rejoining with the same ID. */
        REJOINING,
        /** The member has left, or was lost and does not rejoin. */
        LEFT
    }

    /** Returns the member's unique, random ID. */
    String id();

    /** Returns the current state. */
    State state();

    /**
     * Replaces the member's data. The new data is also used when the member rejoins.
     *
     * @param data at most 1,000,000 bytes
     * @return a {@code CompletionStage} that completes when the data is stored, or fails with {@link
     *     ServiceUnavailableException}
     */
    CompletionStage<Void> setData(byte[] data);

    /** Registers a callback that receives each state change in order, one call at a time. */
    void onState(Consumer<State> callback, Executor executor);

    /** Leaves the group. Completes when a server confirms or the session ends. Idempotent. */
    CompletionStage<Void> leave();

    /** Calls {@link #leave} without waiting for the result. */
    @Override
    void close();
}
