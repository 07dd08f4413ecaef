package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.codec.Encoder;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.dispatch.TurnInput;
import io.latchkey.zab.runtime.leader.Primary;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.runtime.peers.PeerLinks;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Routes the submissions of this server's clients to the leader, and holds them while there is none.
 *
 * <p>By the time there is a new leader, this server has delivered everything that will ever be delivered from earlier
 * epochs: only then does a follower receive UPTODATE, or a leader enter its epoch. Anything still pending was therefore
 * lost with the old leader, and is resubmitted in its original order. The exception is a follower that only lost its
 * link and rejoins the same leader in the same epoch. That leader ignores the duplicates ({@code DuplicateFilter}).
 * Confined to the engine's turn.
 */
final class SubmissionRouter implements TxnFormat.PendingRequestData {
    private final int self;
    private final Inbox inbox;
    private final PendingSubmissions pendingSubmissions;
    private final PeerLinks links;
    private final Primary primary;
    private final Encoder encoder = new Encoder();
    /** Sessions that sent heartbeats while there was no leader. */
    private final Set<Long> unreportedSessions = new LinkedHashSet<>();

    private boolean mustResend;

    SubmissionRouter(int self, Inbox inbox, PendingSubmissions pendingSubmissions, Primary primary, PeerLinks links) {
        this.self = self;
        this.inbox = inbox;
        this.pendingSubmissions = pendingSubmissions;
        this.primary = primary;
        this.links = links;
    }

    void submit(TurnInput.QueuedSubmission submitted, ServerState state) {
        if (!state.serving()) {
            pendingSubmissions.markCompleted(submitted.bytes());
            return;
        }
        long number = pendingSubmissions.add(submitted);
        if (state.inBroadcast()) {
            send(number, submitted.submission(), state);
        }
    }

    /**
     * Sends a submission to the leader. If it is rejected or lost in transit, this leader's epoch is over for this
     * server, and it is resent to the next leader.
     */
    private void send(long number, Submission submission, ServerState state) {
        if (state.leading()) {
            primary.submit(self, number, submission);
        } else {
            byte[] frame = encoder.encode(PeerCodec.FORWARDED_HEADER_BYTES, submission);
            links.forward(
                    state.leader(), new PeerFrame.Forwarded(state.epoch(), pendingSubmissions.startId, number, frame));
        }
    }

    /** Returns whether any local submission is pending. */
    boolean isWaiting() {
        return !pendingSubmissions.isEmpty();
    }

    /** Returns the requester of a committed transaction if it was submitted on this server. */
    @Nullable
    ReplyTo takeCommitted(TxnRecord txn) {
        return txn.originServer() == self ? pendingSubmissions.remove(txn.originNumber()) : null;
    }

    @Override
    public byte @Nullable [] data(int server, long number) {
        return server == self ? pendingSubmissions.data(number) : null;
    }

    /**
     * Handles a state change. In broadcast, submissions are accepted, and those that outlived a leader are sent by
     * {@link #resend}.
     */
    void stateChanged(ServerState now) {
        mustResend = now.inBroadcast();
        if (now.inBroadcast()) {
            inbox.acceptSubmissions();
        } else if (!now.serving()) {
            inbox.rejectSubmissions();
            pendingSubmissions.clear();
            unreportedSessions.clear();
        }
    }

    /** Steps the core, so it must not be called during a step. */
    void resend(ServerState state) {
        if (!mustResend) {
            return;
        }
        mustResend = false;
        pendingSubmissions.forEach((number, submission) -> send(number, submission, state));
        if (!unreportedSessions.isEmpty()) {
            touch(unreportedSessions.stream().mapToLong(Long::longValue).toArray(), state);
            unreportedSessions.clear();
        }
    }

    /** Records completed syncs, which the inbox counts as submissions. */
    void markCompleted(int syncs) {
        for (int i = 0; i < syncs; i++) {
            pendingSubmissions.markCompleted(0);
        }
    }

    /** Reports session heartbeats. They are lost if the link to the leader fails. */
    void touch(long[] sessionIds, ServerState state) {
        if (sessionIds.length == 0) {
            return;
        }
        if (state.leading()) {
            primary.touch(sessionIds);
        } else if (state.inBroadcast()) {
            links.touch(state.leader(), sessionIds);
        } else if (state.serving()) {
            // A new leader resets all timeouts, but the old one may resume leading.
            for (long id : sessionIds) {
                unreportedSessions.add(id);
            }
        }
    }

    /** Releases inbox capacity for completed and abandoned submissions. */
    void releaseCapacity() {
        pendingSubmissions.releaseCapacity();
    }

    void end() {
        pendingSubmissions.clear();
    }
}
