package io.latchkey.zab.core;

/**
 * The actions that the core requests from its driver. Called only from {@code Outbox.drainTo}, on the caller's
 * thread, in the order requested and never during a step.
 *
 * <p>Tickets number durable writes consecutively from 1. The driver makes writes durable in ticket order and
 * reports this with {@code Zab.onDurable(ticket)}, which covers all smaller tickets.
 */
public interface Effects {
    void send(int to, Message message);

    void append(long ticket, Proposal proposal);

    void truncate(long ticket, long keepTo);

    /** Persists {@code image} as the history up to {@code zxid}, invalidating the previous journal contents. */
    void install(long ticket, long zxid, SnapshotHandle image);

    /** @param disk the disk label to store */
    void storeEpochs(long ticket, long acceptedEpoch, long currentEpoch, long disk);

    /** Applies a committed proposal. */
    void deliver(Proposal committed);

    /** Replaces the committed tree with {@code image}, at {@code zxid}. */
    void restore(long zxid, SnapshotHandle image);

    /** Sends the current tree, which reflects exactly the delivered proposals, to {@code to} as a Snap. */
    void sendSnapshot(int to, long followerSession);

    /** Reports the latest configuration in the history, committed or not. */
    void reconfigured(QuorumConfig config);

    /** Reports that a quorum confirmed this server's leadership after {@code Zab.confirm} returned this round. */
    void confirmed(long round);

    /**
     * Reports that this server abandoned a leader whose history lacks the committed {@code zxid}. That requires a disk
     * that was replaced or rolled back. The driver must take the link down, or the same leader may be elected again.
     */
    void leaderRejected(int leader, long zxid);

    void roleChanged(Role role, Phase phase, long epoch, int leader);
}
