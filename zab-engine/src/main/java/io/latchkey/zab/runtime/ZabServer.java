package io.latchkey.zab.runtime;

import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The embedding API of one server: submits client requests and publishes committed transactions.
 *
 * <p>All methods are thread-safe, and only {@link #start} and {@link #close} block.
 */
public interface ZabServer extends AutoCloseable {
    /**
     * Recovers from disk and starts the threads. Returns once the tree is recovered, or as soon as the server starts
     * fetching lost data from its peers, which {@link EngineStatus#waitsFor} reports.
     */
    void start();

    /** Subscribes to all future batches. The first one carries the current state. */
    void subscribe(Subscriber subscriber);

    void unsubscribe(Subscriber subscriber);

    /**
     * Submits a request. When its transaction commits, {@code replyTo} is returned in its {@link Committed}. If the
     * server stops serving first, {@code replyTo} is never returned and the outcome is unknown.
     *
     * @return false if the request was rejected because the server is not serving or too much is pending
     */
    boolean submit(Submission submission, ReplyTo replyTo);

    /**
     * Requests a view of everything committed on any server so far. {@code replyTo} is returned in {@link Batch#synced}
     * of a batch whose tree includes it, or never if the server stops serving first.
     *
     * @return false if the request was rejected because the server is not serving or too much is pending
     */
    boolean sync(ReplyTo replyTo);

    /**
     * Renews a session without a transaction, and completes like {@link #sync}. If the batch's tree contains the session,
     * no leader expires it until its timeout has elapsed since this call.
     *
     * @return false if the request was rejected because the server is not serving or too much is pending
     */
    boolean renew(long sessionId, ReplyTo replyTo);

    /**
     * Reports session activity, so that the leader restarts the timeouts. The report can be lost or come too late, even
     * if a later sync succeeds, so a client must never extend a lease because of it. See {@link #renew}.
     */
    void touch(long[] sessionIds);

    /** Returns the status for monitoring, at most one batch old. */
    EngineStatus status();

    /** Returns whether the server is serving and all subscribers have been notified, which {@link #status} precedes. */
    default boolean isServing() {
        return status().state().serving();
    }

    /** Returns whether client writes that add data must be rejected for lack of disk space. */
    default boolean isOutOfDiskSpace() {
        return status().disk().low();
    }

    /** Describes the connected peers whose data conflicts with this server's, or returns null if there are none. */
    default @Nullable String dataConflict() {
        return null;
    }

    /** Returns whether so many voters have lost their disks that no election can succeed. */
    default boolean isQuorumLost() {
        return false;
    }

    /** Returns the local data, even without a leader. Never completes if the engine stops first. */
    default CompletionStage<AcceptedState> acceptedState() {
        return CompletableFuture.completedStage(new AcceptedState(DataTree.empty(), List.of()));
    }

    /** Requests a snapshot, so that a restart finds the current tree before there is a leader. */
    default void requestSnapshot() {}

    @Override
    void close();

    /**
     * Published after each turn that changed something. All subscribers receive the same instance.
     *
     * @param tree the committed tree after {@code committed}; in the first batch, the current tree
     * @param committed the transactions, in zxid order
     * @param synced the completed syncs; {@code tree} contains everything that was committed when they were requested
     * @param bytes the approximate size of the transactions
     * @param state the serving state; if the server is not serving, no pending request will complete
     */
    record Batch(DataTree tree, List<Committed> committed, long bytes, List<ReplyTo> synced, ServerState state) {
        /** Creates a batch of small transactions. */
        public Batch(DataTree tree, List<Committed> committed, List<ReplyTo> synced, ServerState state) {
            this(tree, committed, 0, synced, state);
        }

        /** Creates a batch without syncs. */
        public Batch(DataTree tree, List<Committed> committed, ServerState state) {
            this(tree, committed, List.of(), state);
        }
    }

    /**
     * A committed transaction.
     *
     * @param tree the tree immediately after the transaction
     * @param replyTo the waiting requester on the server that accepted the submission, otherwise null
     */
    record Committed(
            long zxid,
            TxnRecord txn,
            DataTree tree,
            Result result,
            List<Change> changes,
            @Nullable ReplyTo replyTo) {}

    /**
     * Identifies the requester to respond to when a submission commits.
     *
     * @param owner the submitting subscriber; other subscribers also see it in the batch and ignore it
     * @param handle an opaque value with which the owner finds the requester
     */
    record ReplyTo(Subscriber owner, Object handle) {}

    /**
     * A thread that submits work to the engine and can run the next turn itself, which avoids waking the engine thread.
     * See the {@code turns} package.
     */
    interface TurnRunner {
        /**
         * Schedules {@code turn} on the calling thread, after its current task. Called on the submitting thread while a
         * lock is held. A turn usually takes microseconds, and never blocks or throws.
         *
         * @return false if this thread does not run turns, in which case the engine thread is woken
         */
        default boolean defer(Runnable turn) {
            return false;
        }
    }

    /** A consumer of the published state, usually an event loop. */
    interface Subscriber extends TurnRunner {
        /**
         * Called in order for each batch, during the engine's turn. Implementations must hand off to their own thread
         * and return immediately.
         */
        void onBatch(Batch batch);

        /**
         * Like {@link #onBatch}, but the subscriber may leave its thread asleep until {@link #signal}. All subscribers are
         * offered a batch before any is signaled. Otherwise, a client could receive a response from one event loop and
         * then read an older tree from another.
         */
        default void offer(Batch batch) {
            onBatch(batch);
        }

        /** Follows each {@link #offer}, in the same turn. */
        default void signal() {}

        /**
         * Returns whether this subscriber is waiting for commits. If none on the server is, the leader may delay commit
         * notifications by a few milliseconds. Thread-safe.
         */
        default boolean isAwaited() {
            return true;
        }
    }

    /**
     * This server's role in the cluster, and whether it serves clients.
     *
     * @param epoch the last accepted epoch
     * @param leader the leader's id, or -1
     * @param electionGrace whether the server recently lost its leader and is still serving: writes are queued, and
     *     reads see the last tree
     */
    record ServerState(int serverId, Role role, Phase phase, long epoch, int leader, boolean electionGrace) {
        /** Creates a state outside of an election grace period. */
        public ServerState(int serverId, Role role, Phase phase, long epoch, int leader) {
            this(serverId, role, phase, epoch, leader, false);
        }

        /** Returns the state of a server that does not participate in the cluster. */
        public static ServerState isolated(int serverId, long epoch) {
            return new ServerState(serverId, Role.LOOKING, Phase.ELECTION, epoch, -1);
        }

        /**
         * Returns whether clients are served, which is the case in broadcast and during the election grace period.
         * Otherwise they should try another server.
         */
        public boolean serving() {
            return inBroadcast() || electionGrace;
        }

        /** Returns whether the server has a leader, possibly itself, and applies its commits. */
        public boolean inBroadcast() {
            return phase == Phase.BROADCAST;
        }

        public boolean leading() {
            return inBroadcast() && role == Role.LEADING;
        }

        public ServerState withElectionGrace(boolean lasts) {
            return new ServerState(serverId, role, phase, epoch, leader, lasts);
        }
    }
}
