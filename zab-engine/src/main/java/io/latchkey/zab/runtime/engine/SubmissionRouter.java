package io.latchkey.zab.runtime.engine;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.codec.Encoder;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.dispatch.TurnInput;
import io.latchkey.zab.runtime.leader.Primary;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.runtime.peers.PeerLinks;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Brings the submissions of this server's clients to the leader. While there is no leader, they wait.
 *
 * <p>When there is a leader again, this server has already delivered everything from earlier epochs that will ever be
 * delivered: a follower gets UPTODATE only after that, and so does a leader enter its epoch. So what still waits was
 * lost with the old leader, and is submitted again in its old order. There is one exception: the follower may have lost
 * only the link, and found the same leader in the same epoch. Then that leader ignores what it has already
 * ({@code DuplicateFilter}). Engine's turn.
 */
final class SubmissionRouter implements TxnFormat.Origins {
    private final int self;
    private final Inbox inbox;
    private final PendingSubmissions openSubmissions;
    private final PeerLinks links;
    private final Primary primary;
    private final Encoder encoder = new Encoder();
    /** Sessions that were heard of while there was no leader to tell. */
    private final Set<Long> untoldSessions = new LinkedHashSet<>();

    private boolean mustResend;

    SubmissionRouter(EngineComponents parts, PeerLinks links) {
        self = parts.config().zab().self();
        inbox = parts.inbox();
        openSubmissions = parts.openSubmissions();
        primary = parts.primary();
        this.links = links;
    }

    void submit(TurnInput.QueuedSubmission submitted, ServerState state) {
        if (!state.serving()) {
            openSubmissions.free(submitted.bytes());
            return;
        }
        long number = openSubmissions.add(submitted);
        if (state.inBroadcast()) {
            send(number, submitted.submission(), state);
        }
    }

    /**
     * If the leader refuses it, or it is lost on the way, this leader's epoch is over for this server. It is sent again
     * to the next leader.
     */
    private void send(long number, Submission submission, ServerState state) {
        if (state.leading()) {
            primary.submit(self, number, submission);
        } else {
            byte[] frame = encoder.encode(PeerCodec.FORWARDED_HEAD_BYTES, forVersionOf(submission, state.leader()));
            links.forward(
                    state.leader(), new PeerFrame.Forwarded(state.epoch(), openSubmissions.startId, number, frame));
        }
    }

    /**
     * A leader of an earlier version can't read requests for locks. It gets another request instead, which it refuses.
     * Then the client takes the lock by ZooKeeper's own requests.
     */
    private Submission forVersionOf(Submission s, int leader) {
        boolean locks = s.request() instanceof Request.Acquire || s.request() instanceof Request.TakePermits;
        return locks && links.version(leader) < PeerTransport.ACQUIRE_VERSION
                ? new Submission(
                        s.sessionId(),
                        s.attachment(),
                        s.caller(),
                        s.note(),
                        new Request.Refused(ErrorCode.UNIMPLEMENTED))
                : s;
    }

    /** Whether something that was submitted here is not answered yet. */
    boolean isWaiting() {
        return !openSubmissions.isEmpty();
    }

    /** Whose submission a committed transaction is, if it is one of this server's. */
    @Nullable
    ReplyTo takeCommitted(TxnRecord txn) {
        return txn.originServer() == self ? openSubmissions.remove(txn.originNumber()) : null;
    }

    @Override
    public byte @Nullable [] data(int server, long number) {
        return server == self ? openSubmissions.data(number) : null;
    }

    /** In broadcast, submissions are taken, and those that have outlived a leader go on in {@link #resend}. */
    void stateChanged(ServerState now) {
        mustResend = now.inBroadcast();
        if (now.inBroadcast()) {
            inbox.acceptSubmissions();
        } else if (!now.serving()) {
            inbox.refuseSubmissions();
            openSubmissions.clear();
            untoldSessions.clear();
        }
    }

    /** Not to be called during a step of the core, since this is a step too. */
    void resend(ServerState state) {
        if (!mustResend) {
            return;
        }
        mustResend = false;
        openSubmissions.forEach((number, submission) -> send(number, submission, state));
        if (!untoldSessions.isEmpty()) {
            touch(untoldSessions.stream().mapToLong(Long::longValue).toArray(), state);
            untoldSessions.clear();
        }
    }

    /** A sync is done with, which the inbox counts as one of them. */
    void free(int syncs) {
        for (int i = 0; i < syncs; i++) {
            openSubmissions.free(0);
        }
    }

    /**
     * To be called before the next sync asks the leader: then the answer to that sync proves that the leader has heard
     * of these sessions.
     */
    void touch(long[] sessionIds, ServerState state) {
        if (sessionIds.length == 0) {
            return;
        }
        if (state.leading()) {
            primary.touch(sessionIds);
        } else if (state.inBroadcast()) {
            links.touch(state.leader(), sessionIds);
        } else if (state.serving()) {
            // a new leader gives all sessions a full timeout, but the old one may lead again
            for (long id : sessionIds) {
                untoldSessions.add(id);
            }
        }
    }

    /** Makes room for as many as have been answered or given up. */
    void release() {
        openSubmissions.release();
    }

    void end() {
        openSubmissions.clear();
    }
}
