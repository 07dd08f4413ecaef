package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Proposal;
import java.util.List;

/** The content of one peer frame. {@link LinkReader} interprets sequences of frames. */
public sealed interface PeerFrame {
    void deliverTo(Receiver receiver);

    /** A core message that fits in one frame and carries its own follower session number. */
    record CoreMessage(Message message) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onCoreMessage(message);
        }
    }

    /** Sets the follower session of the subsequent proposals. */
    record FollowerSession(long followerSession) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onFollowerSession(followerSession);
        }
    }

    /** A proposal in the current follower session. The frame is identical for all learners. */
    record Proposed(Proposal proposal) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onProposed(proposal);
        }
    }

    /**
     * Offers a snapshot: a base tree, and the transactions that lead from it to the target tree.
     *
     * @param zxid the zxid of the target tree
     * @param base the zxid of the base tree, which is sent in chunks
     * @param tailCount the number of transactions that follow
     */
    record SnapshotStart(long followerSession, long zxid, long base, long baseDigest, long tailCount)
            implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onSnapshotStart(this);
        }
    }

    /** Accepts an offer, stating how many chunks the receiver already has from an interrupted transfer. */
    record SnapshotResume(long followerSession, long chunks) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onSnapshotResume(followerSession, chunks);
        }
    }

    /** Transactions that follow the chunks. */
    record SnapshotTail(List<Proposal> proposals) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onSnapshotTail(proposals);
        }
    }

    /** Acknowledges that the whole snapshot is durable on the receiver. */
    record SnapshotAck(long followerSession) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onSnapshotAck(followerSession);
        }
    }

    record SnapshotChunk(byte[] chunk) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onSnapshotChunk(chunk);
        }
    }

    /** Confirms the acknowledgment. Subsequent messages apply to the transferred tree. */
    record SnapshotEnd(long followerSession) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onSnapshotEnd(followerSession);
        }
    }

    /** Flow control: the receiver has consumed this many chunks, so as many more may be sent. */
    record SnapshotCredit(int chunks) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onSnapshotCredit(chunks);
        }
    }

    /**
     * A client request that a follower forwards to the leader.
     *
     * @param epoch the follower's epoch
     * @param startId identifies the follower's process
     * @param number the follower's request number. Numbers increase, but a new follower session restarts at the first
     *     pending request
     * @param frame contains the submission after {@link PeerCodec#FORWARDED_HEADER_BYTES}
     */
    record Forwarded(long epoch, long startId, long number, byte[] frame) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onForwarded(this);
        }
    }

    /**
     * A follower's request for the zxid that a sync must observe.
     *
     * @param epoch the follower's epoch
     * @param number the correlation id
     */
    record SyncRequest(long epoch, long number) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onSyncAsked(this);
        }
    }

    /** The leader's response: everything committed at the time of the request is at or below {@code zxid}. */
    record SyncResponse(long number, long zxid) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onSyncAnswered(this);
        }
    }

    /** Requests proposals that the sender's journal has lost, before the sender joins the cluster. */
    record FetchProposalsRequest(long from, long to) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onProposalsAsked(this);
        }
    }

    /**
     * The requested proposals that the sender has, committed or not.
     *
     * @param to the end of the range covered; the remainder can be requested next
     * @param serves whether the sender has a leader, so that the cluster is not waiting for the requester
     */
    record FetchProposalsResponse(long to, boolean serves, List<Proposal> proposals) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onFetchProposalsResponse(this);
        }
    }

    /** Session heartbeats received by a follower. */
    record Touched(long[] sessionIds) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onTouched(sessionIds);
        }
    }

    /**
     * Reports whether a follower is idle. No client of an idle follower is waiting for commits, so they may be delayed
     * and piggybacked.
     */
    record Idle(boolean idle) implements PeerFrame {
        @Override
        public void deliverTo(Receiver r) {
            r.onIdle(idle);
        }
    }

    /** Handles each frame type. */
    interface Receiver {
        void onCoreMessage(Message message);

        void onFollowerSession(long followerSession);

        void onProposed(Proposal proposal);

        void onSnapshotStart(SnapshotStart start);

        void onSnapshotResume(long followerSession, long chunks);

        void onSnapshotTail(List<Proposal> proposals);

        void onSnapshotAck(long followerSession);

        void onSnapshotChunk(byte[] chunk);

        void onSnapshotEnd(long followerSession);

        void onSnapshotCredit(int chunks);

        void onForwarded(Forwarded forwarded);

        void onSyncAsked(SyncRequest requested);

        void onSyncAnswered(SyncResponse answered);

        void onProposalsAsked(FetchProposalsRequest requested);

        void onFetchProposalsResponse(FetchProposalsResponse answered);

        void onTouched(long[] sessionIds);

        void onIdle(boolean idle);
    }
}
