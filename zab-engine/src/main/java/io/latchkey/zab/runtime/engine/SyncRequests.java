package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.leader.SyncConfirmations;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.runtime.peers.PeerLinks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Brings a sync from a client of this server to the leader, which asks a quorum, and back. Engine's turn. */
final class SyncRequests {
    private final int self;
    private final long pendingMax;
    private final PeerLinks links;
    private final SubmissionRouter submissions;
    private final BatchPublisher publisher;
    private final SyncQueue queue = new SyncQueue();
    private final SyncConfirmations confirmations;

    /** @param pendingMax syncs of all servers that may wait; a server that asks for more loses its link */
    SyncRequests(
            EngineComponents parts,
            PeerLinks links,
            SubmissionRouter submissions,
            BatchPublisher publisher,
            long pendingMax) {
        self = parts.config().zab().self();
        this.pendingMax = pendingMax;
        this.links = links;
        this.submissions = submissions;
        this.publisher = publisher;
        confirmations = new SyncConfirmations(parts.zab());
    }

    /** Those that clients of this server have asked for. */
    void take(List<ReplyTo> syncs) {
        if (syncs.isEmpty()) {
            return;
        }
        if (publisher.state().serving()) {
            queue.add(syncs);
        } else {
            submissions.free(syncs.size());
        }
    }

    /**
     * Asks the leader for those that wait, if there is one. Not to be called during a step of the core, since this is a
     * step too, on the leader.
     */
    void ask() {
        ServerState state = publisher.state();
        if (state.leading()) {
            if (queue.hasNext()) {
                queue.ask(number -> confirmations.ask(self, number));
            }
            confirmations.begin();
        } else if (state.inBroadcast() && queue.hasNext()) {
            queue.ask(number -> links.askSync(state.leader(), state.epoch(), number));
        }
    }

    /** On the leader. */
    void asked(int from, PeerFrame.SyncAsked asked) {
        ServerState state = publisher.state();
        if (confirmations.pending() >= pendingMax) {
            links.reset(from, "the peer exceeded the limit of pending sync requests");
        } else if (state.leading() && asked.epoch() == state.epoch()) { // otherwise its sender asks the next leader
            confirmations.ask(from, asked.number());
        }
    }

    /** On the leader: a quorum has said that it leads. */
    void confirmed(long round) {
        confirmations.confirmed(round);
    }

    private void answer(int server, long number, long zxid) {
        if (server == self) {
            queue.answered(number, zxid);
        } else {
            links.answerSync(server, number, zxid);
        }
    }

    void answered(PeerFrame.SyncAnswered answered) {
        queue.answered(answered.number(), answered.zxid());
    }

    /** Publishes the syncs that this tree satisfies, and answers those of others that may be answered. */
    void release(long treeZxid) {
        if (confirmations.pending() > 0) {
            confirmations.answer(this::answer);
        }
        if (queue.isAsking()) {
            queue.release(treeZxid, pending -> {
                submissions.free(1);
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
            submissions.free(queue.clear());
        }
    }

    /**
     * Syncs of this server's clients: each wants to see everything that was committed anywhere before it asked. All
     * that came together are one question to the leader. They are answered when this server has delivered up to the
     * zxid that the leader names. While there is no leader they wait, and the next leader is asked again. Engine's
     * turn.
     */
    private static final class SyncQueue {
        private static final long UNKNOWN = -1;

        /** Asks the leader, which may be this server. */
        interface Question {
            void ask(long number);
        }

        /** Syncs for which the leader was asked together. */
        private static final class Group {
            final long number;
            final List<ReplyTo> members;
            long zxid = UNKNOWN;

            Group(long number, List<ReplyTo> members) {
                this.number = number;
                this.members = members;
            }
        }

        private final ArrayDeque<Group> asked = new ArrayDeque<>();
        private List<ReplyTo> next = new ArrayList<>();
        private long lastNumber;

        void add(List<ReplyTo> syncs) {
            next.addAll(syncs);
        }

        boolean hasNext() {
            return !next.isEmpty();
        }

        boolean isAsking() {
            return !asked.isEmpty();
        }

        /** Asks for those that wait; to be called when there are any, and a leader. */
        void ask(Question question) {
            asked.add(new Group(++lastNumber, next));
            next = new ArrayList<>();
            question.ask(lastNumber);
        }

        /** The leader is lost. Syncs that it has not answered will ask the next leader. */
        void leaderLost() {
            List<ReplyTo> again = new ArrayList<>();
            asked.removeIf(group -> {
                if (group.zxid == UNKNOWN) {
                    again.addAll(group.members);
                }
                return group.zxid == UNKNOWN;
            });
            again.addAll(next);
            next = again;
        }

        /** The leader has answered; ignored if that question is not open any more. */
        void answered(long number, long zxid) {
            for (Group group : asked) {
                if (group.number == number) {
                    group.zxid = zxid;
                }
            }
        }

        /** Hands over those who are to see what is committed up to {@code zxid}, in their order. */
        void release(long zxid, Consumer<ReplyTo> done) {
            Group first = asked.peek();
            while (first != null && first.zxid != UNKNOWN && first.zxid <= zxid) {
                first.members.forEach(done);
                asked.remove();
                first = asked.peek();
            }
        }

        /** Drops all syncs, since none will be answered. Returns their number. */
        int clear() {
            int count = next.size();
            for (Group group : asked) {
                count += group.members.size();
            }
            asked.clear();
            next.clear();
            return count;
        }
    }
}
