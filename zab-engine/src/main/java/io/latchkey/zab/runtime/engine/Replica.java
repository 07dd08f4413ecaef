package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.codec.SubmissionFormat;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.StateDivergenceException;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.dispatch.TurnBudget;
import io.latchkey.zab.runtime.dispatch.TurnInput;
import io.latchkey.zab.runtime.leader.Primary;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.runtime.peers.PeerLinks;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.DataTree.Applied;
import io.latchkey.zab.tree.InconsistentStateException;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.List;

/**
 * The replicated state machine on top of the consensus core: the committed tree, and the path of each submission and
 * sync from the inbox to the leader and back to the subscribers. It has no thread, clock or disk, so {@code EngineLoop}
 * and the simulator run the same code. Confined to the engine's turn.
 */
public final class Replica {
    /** Observes state changes before the subscribers do. */
    public interface StateListener {
        void onStateChange(ServerState was, ServerState now);
    }

    private final int self;
    private final long inFlightMax;
    private final Primary primary;
    private final PeerLinks links;
    private final StateListener listener;
    private final SubmissionRouter submissions;
    private final SyncRequests syncs;
    private final ElectionGrace electionGrace;
    private final IdleReporter idleReporter;
    final PendingSubmissions pendingSubmissions;
    final BatchPublisher publisher;
    private DataTree tree;

    /**
     * @param tree the recovered tree
     * @param startId a random, non-negative value that is unique to this run of the server. Submissions are numbered
     *     consecutively from the next value
     */
    public Replica(
            EngineConfig config,
            Zab zab,
            DataTree tree,
            Primary primary,
            Inbox inbox,
            PeerLinks links,
            long startId,
            StateListener listener) {
        self = config.zab().self();
        inFlightMax = 2L * config.pendingMax() * config.zab().quorum().ids().size();
        this.tree = tree;
        this.primary = primary;
        this.links = links;
        this.listener = listener;
        pendingSubmissions = new PendingSubmissions(inbox, startId);
        publisher = new BatchPublisher(tree, ServerState.isolated(self, zab.acceptedEpoch()));
        submissions = new SubmissionRouter(self, inbox, pendingSubmissions, primary, links);
        syncs = new SyncRequests(self, zab, primary, links, submissions, publisher, inFlightMax, startId);
        electionGrace = new ElectionGrace(config.electionGraceTicks());
        idleReporter = new IdleReporter(links, submissions, publisher);
    }

    /** Returns the committed tree. */
    public DataTree tree() {
        return tree;
    }

    /** Returns the state that clients see. */
    public ServerState state() {
        return publisher.state();
    }

    // Local input.

    /** Adds and removes the subscribers of a turn. */
    public void updateSubscribers(TurnInput input) {
        if (!input.subscribers.isEmpty() || !input.unsubscribers.isEmpty()) {
            input.subscribers.forEach(publisher::add);
            // After the additions, since a subscriber may have been added and removed in the same turn.
            input.unsubscribers.forEach(publisher::remove);
        }
    }

    /**
     * Routes the submissions, heartbeats and syncs of a turn. Routed submissions are removed from the input.
     *
     * @return false if the budget ran out, in which case the same input must be passed again
     */
    public boolean route(TurnInput input, TurnBudget budget) {
        submit(input.submissions, budget);
        if (budget.isSpent() || (input.tick && primary.hasDueWork() && !budget.tryChargeUnbounded())) {
            return false;
        }
        submissions.touch(input.touches, state());
        syncs.enqueue(input.syncs);
        return true;
    }

    private void submit(List<TurnInput.QueuedSubmission> waiting, TurnBudget budget) {
        int done = 0;
        while (done < waiting.size()
                && budget.tryCharge(
                        waiting.get(done).submission(), waiting.get(done).bytes(), tree)) {
            submissions.submit(waiting.get(done++), state());
        }
        if (done > 0) {
            waiting.subList(0, done).clear();
        }
    }

    /** Handles a tick, after the core has handled it. */
    public void onTick() {
        primary.onTick();
        primary.reconfigureIfDue();
        if (electionGrace.onTick()) {
            changeState(state().withElectionGrace(false));
        }
        idleReporter.onTick();
    }

    // Peer input.

    /** Handles a follower's submission. If the budget runs out, the frame must be passed again. */
    public void onForwarded(int from, PeerFrame.Forwarded forwarded, TurnBudget budget) {
        Submission submission = SubmissionFormat.decode(forwarded.frame(), PeerCodec.FORWARDED_HEADER_BYTES);
        if (!budget.tryCharge(submission, forwarded.frame().length, tree)) {
            return;
        }
        if (primary.pending() >= inFlightMax) { // Only if a peer ignores its own limit.
            links.reset(from, "the peer exceeded the limit of pending forwarded requests");
        } else if (forwarded.epoch() == state().epoch()) { // Otherwise the sender has lost this leader.
            primary.submitForwarded(from, forwarded, submission);
        }
    }

    public void onSyncRequest(int from, PeerFrame.SyncRequest request) {
        syncs.onRequest(from, request);
    }

    public void onSyncResponse(PeerFrame.SyncResponse response) {
        syncs.onResponse(response);
    }

    /** Handles the session heartbeats that a follower reports. */
    public void onTouched(long[] sessionIds) {
        primary.touch(sessionIds);
    }

    // Effects of the core.

    /** Applies a committed transaction and queues it for the subscribers. */
    public void deliver(Proposal committed) {
        long zxid = committed.zxid();
        Preparer.Prepared own = primary.takeCommitted(zxid);
        TxnRecord txn = own == null ? TxnFormat.decode(committed.bytes(), committed.offset(), submissions) : own.txn();
        Applied applied = own == null ? apply(zxid, txn) : own.applied();
        tree = applied.tree();
        primary.onCommitted(txn.timeMs(), applied);
        ReplyTo replyTo = submissions.takeCommitted(txn);
        publisher.committed(
                new Committed(zxid, txn, tree, applied.result(), applied.changes(), replyTo), committed.txnBytes());
    }

    private Applied apply(long zxid, TxnRecord txn) {
        try {
            return tree.apply(zxid, txn);
        } catch (InconsistentStateException e) {
            throw StateDivergenceException.at(zxid, txn, tree, e);
        }
    }

    /** Replaces the tree with a snapshot from the leader. */
    public void restore(DataTree snapshot) {
        electionGrace.end(); // It is unknown which submissions the snapshot includes, and how watched nodes changed.
        changeState(state().withElectionGrace(false));
        tree = snapshot;
        publisher.restored(tree);
    }

    /** Handles a quorum's confirmation of this server's leadership. */
    public void confirmed(long round) {
        syncs.confirmed(round);
    }

    public void roleChanged(Role role, Phase phase, long epoch, int leader) {
        changeState(electionGrace.stateForClients(state(), new ServerState(self, role, phase, epoch, leader)));
    }

    private void changeState(ServerState now) {
        ServerState was = state();
        if (was.equals(now)) {
            return;
        }
        if (was.inBroadcast()) {
            primary.resign();
        }
        if (now.leading()) {
            primary.lead(tree, now.epoch());
        }
        submissions.stateChanged(now);
        syncs.stateChanged(was, now);
        idleReporter.stateChanged();
        listener.onStateChange(was, now);
        publisher.stateChanged(now);
    }

    // The end of a turn, in the order of the calls.

    /** Sends what has waited for a leader. This steps the core, so its outbox must be drained before and after. */
    public void sendWaiting() {
        submissions.resend(state());
        syncs.sendRequest();
    }

    /** Completes the satisfied syncs and queues the last frames of the turn. The links must be flushed afterwards. */
    public void endTurn() {
        syncs.completeUpTo(tree.zxid());
        idleReporter.onTurnEnd();
    }

    /** Publishes the turn's transactions and syncs to the subscribers. */
    public void publish() {
        // First, so that a client that receives its response has capacity for its next request.
        submissions.releaseCapacity();
        publisher.flush();
    }

    /** Abandons all submissions and publishes the final state. */
    void stop(ServerState isolated) {
        submissions.end();
        primary.resign();
        publisher.stateChanged(isolated);
    }
}
