package io.latchkey.client;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * A group whose members are visible to all clients. Each member is an ephemeral znode that is deleted when its session
 * ends. Thread-safe.
 */
public interface DGroup {

    /** Returns the name of the group. */
    String name();

    /**
     * Joins the group. After a session expiry, the member rejoins automatically until it leaves.
     *
     * @param data the member's data, at most 1,000,000 bytes
     * @return a {@code CompletionStage} that completes when the member has joined, or fails with {@link
     *     ServiceUnavailableException}
     */
    CompletionStage<Membership> joinAsync(byte[] data);

    /** Joins like {@link #joinAsync}, but the membership ends when the session expires. */
    CompletionStage<Membership> joinOnceAsync(byte[] data);

    /** Blocking form of {@link #joinAsync}. */
    Membership join(byte[] data) throws InterruptedException;

    /** Blocking form of {@link #joinOnceAsync}. */
    Membership joinOnce(byte[] data) throws InterruptedException;

    /** Opens a view that watches the members until it is closed. The caller does not have to be a member. */
    GroupView members();

    /**
     * Opens a view like {@link #members()} that also notifies a listener of each change.
     *
     * @param listener is invoked on the executor, one call at a time
     */
    GroupView members(GroupListener listener, Executor executor);
}
