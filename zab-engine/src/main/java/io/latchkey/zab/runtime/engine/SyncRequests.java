package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.core.Zab;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.dispatch.TurnInput.QueuedSync;
import io.latchkey.zab.runtime.leader.Primary;
import io.latchkey.zab.runtime.leader.SyncConfirmations;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.runtime.peers.PeerLinks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Forwards client syncs and session renewals to the leader, which confirms them with a quorum, and completes them.
 * Confined to the engine's turn.
 *
 * <p>A client counts its lease from when it sent its last acknowledged request. That is safe if no leader expires the
 * session within one timeout of that moment. A renewal is a sync that establishes this in three steps:
 *
 * <ol>
 *   <li><b>The responding leader has received the heartbeat.</b> Every transmission of the sync request, including a
 *       repeated one, directly follows the heartbeat on the same ordered link. A leader responds only in the request's
 *       epoch, and request numbers differ between runs of this server.
 *   <li><b>That leader has restarted the timeout, or the session is gone.</b> It handles heartbeats and expiries in one
 *       order. If it has already proposed the expiry, the sync includes it ({@link Primary#renewalBarrier}), and the
 *       requester finds no session in the resulting tree.
 *   <li><b>No other leader expires the session sooner.</b> The quorum's confirmation proves that no later leader existed
 *       when the request arrived, and each new leader restarts all timeouts. An expiry from an earlier epoch is either
 *       in the tree or can never be committed.
 * </ol>
 *
 * <p>The only other acknowledgment is a committed transaction that opens, resumes or uses the session. {@link Primary}
 * restarts the timeout before it can propose an expiry, and rejects the request after one. Its commit is the quorum's
 * confirmation. A renewal writes nothing, and waits for an fsync only while some heartbeat is too late.
 */
final class SyncRequests {
    private final int self;
    private final long pendingMax;
    private final Primary primary;
    private final PeerLinks links;
    private final SubmissionRouter submissions;
    private final BatchPublisher publisher;
    private final SyncQueue queue;
    private final SyncConfirmations confirmations;

    /**
     * @param pendingMax the maximum number of pending syncs from all servers; a server that exceeds it is disconnected
     * @param startId a value that is unique to this run of the server, from which requests are numbered
     */
    SyncRequests(
            int self,
            Zab zab,
            Primary primary,
            PeerLinks links,
            SubmissionRouter submissions,
            BatchPublisher publisher,
            long pendingMax,
            long startId) {
        this.self = self;
        this.pendingMax = pendingMax;
        this.primary = primary;
        this.links = links;
        this.submissions = submissions;
        this.publisher = publisher;
        queue = new SyncQueue(startId);
        confirmations = new SyncConfirmations(zab);
    }

    /** Queues the syncs of local clients. */
    void enqueue(List<QueuedSync> syncs) {
        if (syncs.isEmpty()) {
            return;
        }
        if (publisher.state().serving()) {
            queue.add(syncs);
        } else {
            submissions.markCompleted(syncs.size());
        }
    }

    /**
     * Sends the queued syncs to the leader, if there is one. On the leader this steps the core, so it must not be
     * called during a step.
     */
    void sendRequest() {
        ServerState state = publisher.state();
        if (state.inBroadcast() && queue.hasNext()) {
            queue.sendRequest((number, renewed) -> send(number, renewed, state));
        }
        if (state.leading()) {
            confirmations.startRound();
        }
    }

    private void send(long number, long[] renewed, ServerState state) {
        submissions.touch(renewed, state);
        if (state.leading()) {
            accept(self, number);
        } else {
            links.sendSyncRequest(state.leader(), state.epoch(), number);
        }
    }

    private void accept(int server, long number) {
        confirmations.addRequest(server, number, primary.renewalBarrier());
    }

    /** Handles a follower's sync request on the leader. */
    void onRequest(int from, PeerFrame.SyncRequest request) {
        ServerState state = publisher.state();
        if (confirmations.pending() >= pendingMax) {
            links.reset(from, "the peer exceeded the limit of pending sync requests");
        } else if (state.leading()
                && request.epoch() == state.epoch()) { // Otherwise the sender retries with the next leader.
            accept(from, request.number());
        }
    }

    /** Handles a quorum's confirmation on the leader. */
    void confirmed(long round) {
        confirmations.confirmed(round);
    }

    private void respond(int server, long number, long zxid) {
        if (server == self) {
            queue.onResponse(number, zxid);
        } else {
            links.sendSyncResponse(server, number, zxid);
        }
    }

    void onResponse(PeerFrame.SyncResponse answered) {
        queue.onResponse(answered.number(), answered.zxid());
    }

    /** Publishes the local syncs that this tree satisfies, and responds to the remote ones that are ready. */
    void completeUpTo(long treeZxid) {
        if (confirmations.pending() > 0) {
            confirmations.respond(this::respond);
        }
        if (queue.hasOutstandingRequest()) {
            queue.completeUpTo(treeZxid, pending -> {
                submissions.markCompleted(1);
                publisher.synced(pending);
            });
        }
    }

    void stateChanged(ServerState was, ServerState now) {
        if (was.inBroadcast()) {
            confirmations.clear();
            queue.leaderLost();
        }
        if (!now.serving()) {
            submissions.markCompleted(queue.clear());
        }
    }

    /**
     * The syncs of local clients. Each must observe everything committed anywhere before it was issued. Syncs that
     * arrive together share one request to the leader, and complete once this server has delivered the zxid in the
     * response. Without a leader they wait, and are resent to the next one. Confined to the engine's turn.
     */
    private static final class SyncQueue {
        private static final long UNKNOWN = -1;

        /** Sends a sync request to the leader, which may be this server. */
        interface RequestSender {
            /** @param renewed the sessions that the syncs renew */
            void sendRequest(long number, long[] renewed);
        }

        /** Syncs that share one request. */
        private static final class SyncGroup {
            final long number;
            final List<QueuedSync> members;
            long zxid = UNKNOWN;

            SyncGroup(long number, List<QueuedSync> members) {
                this.number = number;
                this.members = members;
            }
        }

        private final ArrayDeque<SyncGroup> inFlight = new ArrayDeque<>();
        private List<QueuedSync> next = new ArrayList<>();
        private long lastNumber;

        SyncQueue(long startId) {
            lastNumber = startId;
        }

        void add(List<QueuedSync> syncs) {
            next.addAll(syncs);
        }

        boolean hasNext() {
            return !next.isEmpty();
        }

        boolean hasOutstandingRequest() {
            return !inFlight.isEmpty();
        }

        /** Sends a request for the queued syncs. Requires a leader and at least one queued sync. */
        void sendRequest(RequestSender question) {
            SyncGroup group = new SyncGroup(++lastNumber, next);
            inFlight.add(group);
            next = new ArrayList<>();
            question.sendRequest(group.number, renewedBy(group.members));
        }

        private static long[] renewedBy(List<QueuedSync> syncs) {
            long[] sessionIds = new long[syncs.size()];
            int count = 0;
            for (QueuedSync sync : syncs) {
                if (sync.sessionId() != 0) {
                    sessionIds[count++] = sync.sessionId();
                }
            }
            return Arrays.copyOf(sessionIds, count);
        }

        /** Requeues the unanswered syncs for the next leader. */
        void leaderLost() {
            List<QueuedSync> again = new ArrayList<>();
            inFlight.removeIf(group -> {
                if (group.zxid == UNKNOWN) {
                    again.addAll(group.members);
                }
                return group.zxid == UNKNOWN;
            });
            again.addAll(next);
            next = again;
        }

        /** Records the leader's response, unless the request is no longer outstanding. */
        void onResponse(long number, long zxid) {
            for (SyncGroup group : inFlight) {
                if (group.number == number) {
                    group.zxid = zxid;
                }
            }
        }

        /** Completes, in order, the syncs that are satisfied by {@code zxid}. */
        void completeUpTo(long zxid, Consumer<ReplyTo> done) {
            SyncGroup first = inFlight.peek();
            while (first != null && first.zxid != UNKNOWN && first.zxid <= zxid) {
                first.members.forEach(sync -> done.accept(sync.replyTo()));
                inFlight.remove();
                first = inFlight.peek();
            }
        }

        /** Abandons all syncs and returns their number. */
        int clear() {
            int count = next.size();
            for (SyncGroup group : inFlight) {
                count += group.members.size();
            }
            inFlight.clear();
            next.clear();
            return count;
        }
    }
}
