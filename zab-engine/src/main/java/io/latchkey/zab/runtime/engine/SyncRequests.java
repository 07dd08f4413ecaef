package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.core.Zab;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.leader.SyncConfirmations;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.runtime.peers.PeerLinks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Forwards client syncs to the leader, which confirms them with a quorum, and completes them. Confined to the engine's
 * turn.
 */
final class SyncRequests {
    private final int self;
    private final long pendingMax;
    private final PeerLinks links;
    private final SubmissionRouter submissions;
    private final BatchPublisher publisher;
    private final SyncQueue queue = new SyncQueue();
    private final SyncConfirmations confirmations;

    /**
     * @param pendingMax the maximum number of pending syncs from all servers; a server that exceeds it is disconnected
     */
    SyncRequests(
            int self,
            Zab zab,
            PeerLinks links,
            SubmissionRouter submissions,
            BatchPublisher publisher,
            long pendingMax) {
        this.self = self;
        this.pendingMax = pendingMax;
        this.links = links;
        this.submissions = submissions;
        this.publisher = publisher;
        confirmations = new SyncConfirmations(zab);
    }

    /** Queues the syncs of local clients. */
    void enqueue(List<ReplyTo> syncs) {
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
        if (state.leading()) {
            if (queue.hasNext()) {
                queue.sendRequest(number -> confirmations.addRequest(self, number));
            }
            confirmations.startRound();
        } else if (state.inBroadcast() && queue.hasNext()) {
            queue.sendRequest(number -> links.sendSyncRequest(state.leader(), state.epoch(), number));
        }
    }

    /** Handles a follower's sync request on the leader. */
    void onRequest(int from, PeerFrame.SyncRequest request) {
        ServerState state = publisher.state();
        if (confirmations.pending() >= pendingMax) {
            links.reset(from, "the peer exceeded the limit of pending sync requests");
        } else if (state.leading()
                && request.epoch() == state.epoch()) { // Otherwise the sender retries with the next leader.
            confirmations.addRequest(from, request.number());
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
            void sendRequest(long number);
        }

        /** Syncs that share one request. */
        private static final class SyncGroup {
            final long number;
            final List<ReplyTo> members;
            long zxid = UNKNOWN;

            SyncGroup(long number, List<ReplyTo> members) {
                this.number = number;
                this.members = members;
            }
        }

        private final ArrayDeque<SyncGroup> inFlight = new ArrayDeque<>();
        private List<ReplyTo> next = new ArrayList<>();
        private long lastNumber;

        void add(List<ReplyTo> syncs) {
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
            inFlight.add(new SyncGroup(++lastNumber, next));
            next = new ArrayList<>();
            question.sendRequest(lastNumber);
        }

        /** Requeues the unanswered syncs for the next leader. */
        void leaderLost() {
            List<ReplyTo> again = new ArrayList<>();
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
                first.members.forEach(done);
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
