package io.latchkey.zab.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages exchanged between servers. Names from the ZAB paper are in brackets.
 *
 * <p>All but the first belong to a follower session: one period in which a server follows one leader. The follower
 * numbers its sessions from 1. A message with any other number than the current one is stale and is ignored.
 */
public sealed interface Message {
    /** Dispatches to the receiver. Double dispatch forces every receiver to handle every message type. */
    void deliverTo(Receiver receiver, int from);

    /**
     * Phase 0: the vote of a looking server, or the leader of a server that has one.
     *
     * @param vote for a server that has a leader, only {@code currentEpoch} and {@code server} (the leader) are
     *     meaningful
     * @param disk the sender's disk label, since a vote belongs to a disk
     * @param acceptedEpoch the sender's accepted epoch; 0 indicates to a fresh server that the cluster is new
     */
    record Notification(long round, Vote vote, Role role, long disk, long acceptedEpoch) implements Message {
        @Override
        public void deliverTo(Receiver r, int from) {
            r.onNotification(from, this);
        }
    }

    /**
     * Phase 1, follower to leader [CEPOCH]. Resent until the leader responds.
     *
     * @param disk the label of the disk to which the follower's promises and acks belong
     */
    record FollowerInfo(long followerSession, long acceptedEpoch, long disk) implements Message {
        @Override
        public void deliverTo(Receiver r, int from) {
            r.onFollowerInfo(from, this);
        }
    }

    /** Phase 1, leader to follower [NEWEPOCH]. */
    record LeaderInfo(long followerSession, long newEpoch) implements Message {
        @Override
        public void deliverTo(Receiver r, int from) {
            r.onLeaderInfo(from, this);
        }
    }

    /**
     * Phase 1, follower to leader [ACK-E].
     *
     * @param epochEnds the last zxid of each epoch in the follower's history above {@code committed}, in descending
     *     order; lets the leader find where the histories diverge
     * @param committed the highest zxid that the follower knows to be committed
     * @param promised true for a new promise, false if the follower had already promised this epoch
     */
    record AckEpoch(long followerSession, long currentEpoch, List<Long> epochEnds, long committed, boolean promised)
            implements Message {
        /** Returns the last zxid of the follower's history. */
        public long lastZxid() {
            return epochEnds.isEmpty() ? committed : epochEnds.get(0);
        }

        @Override
        public void deliverTo(Receiver r, int from) {
            r.onAckEpoch(from, this);
        }
    }

    /** Phase 2: truncates the history after {@code keepTo}. */
    record Trunc(long followerSession, long keepTo) implements Message {
        @Override
        public void deliverTo(Receiver r, int from) {
            r.onTrunc(from, this);
        }
    }

    /**
     * Phase 2: replaces the history with {@code image}, the tree at {@code zxid}.
     *
     * @param config the configuration as of that zxid, or null if it never changed
     */
    record Snap(
            long followerSession,
            long zxid,
            SnapshotHandle image,
            @Nullable QuorumConfig config) implements Message {
        @Override
        public void deliverTo(Receiver r, int from) {
            r.onSnap(from, this);
        }
    }

    /** End of phase 2: the history sent so far is the initial history of {@code epoch} [NEWLEADER]. */
    record NewLeader(long followerSession, long epoch) implements Message {
        @Override
        public void deliverTo(Receiver r, int from) {
            r.onNewLeader(from, this);
        }
    }

    /** Starts phase 3 on the follower. Everything up to {@code committed} is committed [COMMIT-LD]. */
    record UpToDate(long followerSession, long committed) implements Message {
        @Override
        public void deliverTo(Receiver r, int from) {
            r.onUpToDate(from, this);
        }
    }

    /** Phases 2 and 3 [PROPOSE]. */
    record Propose(long followerSession, Proposal proposal) implements Message {
        @Override
        public void deliverTo(Receiver r, int from) {
            r.onPropose(from, this);
        }
    }

    /**
     * Cumulative: everything up to {@code zxid} is durable on the sender. (e,0) acknowledges NEWLEADER(e) [ACK,
     * ACK-LD].
     */
    record Ack(long followerSession, long zxid) implements Message {
        @Override
        public void deliverTo(Receiver r, int from) {
            r.onAck(from, this);
        }
    }

    /** Cumulative: everything up to {@code zxid} is committed [COMMIT]. */
    record Commit(long followerSession, long zxid) implements Message {
        @Override
        public void deliverTo(Receiver r, int from) {
            r.onCommit(from, this);
        }
    }

    /**
     * Leader to follower, cumulative: everything up to {@code zxid} is durable on the leader. The two form a quorum, so
     * whatever part of it is also durable on the follower is committed.
     */
    record CommitIfDurable(long followerSession, long zxid) implements Message {
        @Override
        public void deliverTo(Receiver r, int from) {
            r.onCommitIfDurable(from, this);
        }
    }

    /**
     * The sender does not lead the receiver, or no longer does. The receiver enters phase 1 with the successor, or
     * starts an election if there is none.
     *
     * @param successor the next leader, or {@link #NO_SUCCESSOR}; only advisory, like an election result
     */
    record Abdicate(long followerSession, int successor) implements Message {
        public static final int NO_SUCCESSOR = 0;

        public Abdicate(long followerSession) {
            this(followerSession, NO_SUCCESSOR);
        }

        @Override
        public void deliverTo(Receiver r, int from) {
            r.onAbdicate(from, this);
        }
    }

    /**
     * A heartbeat from the leader, echoed by the follower.
     *
     * @param round the leader's confirmation round, which the follower echoes
     */
    record Ping(long followerSession, long round) implements Message {
        @Override
        public void deliverTo(Receiver r, int from) {
            r.onPing(from, this);
        }
    }

    /** Handles each message type. There are no default methods, so a message can only be ignored explicitly. */
    interface Receiver {
        void onNotification(int from, Notification m);

        void onFollowerInfo(int from, FollowerInfo m);

        void onLeaderInfo(int from, LeaderInfo m);

        void onAckEpoch(int from, AckEpoch m);

        void onTrunc(int from, Trunc m);

        void onSnap(int from, Snap m);

        void onNewLeader(int from, NewLeader m);

        void onUpToDate(int from, UpToDate m);

        void onPropose(int from, Propose m);

        void onAck(int from, Ack m);

        void onCommit(int from, Commit m);

        void onCommitIfDurable(int from, CommitIfDurable m);

        void onAbdicate(int from, Abdicate m);

        void onPing(int from, Ping m);
    }
}
