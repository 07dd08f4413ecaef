package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.core.Invariants;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Proposal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes the messages for one link into frames. Confined to the engine's turn. */
final class LinkWriter implements Message.Receiver {
    static final long NO_SESSION = Long.MIN_VALUE;

    /** Caches the last proposal frame, since each proposal is sent to all learners in succession. */
    static final class ProposalFrameCache {
        private static final byte[] NONE = {};

        private @Nullable Proposal last;
        private byte[] frame = NONE;

        byte[] of(Proposal proposal) {
            if (!proposal.equals(last)) {
                frame = PeerCodec.proposed(proposal);
                last = proposal;
            }
            return frame;
        }

        void forget() {
            last = null;
            frame = NONE;
        }
    }

    private final ProposalFrameCache proposals;
    private final List<byte[]> frames = new ArrayList<>();
    /**
     * The latest commit, which subsumes earlier ones. It is sent after the proposals, so that the receiver writes those
     * to disk while it applies the commit.
     */
    private Message.@Nullable Commit commit;

    private Message.@Nullable CommitIfDurable ifDurable; // Sent with the commit, unless the commit subsumes it.

    private long followerSession = NO_SESSION; // The session of the last proposal.
    private long establishedSession = NO_SESSION;
    private long bytes;

    LinkWriter(ProposalFrameCache proposals) {
        this.proposals = proposals;
    }

    void write(Message message) {
        message.deliverTo(this, 0);
    }

    void add(byte[] frame) {
        addCommit();
        put(frame);
    }

    private void put(byte[] frame) {
        frames.add(frame);
        bytes += frame.length;
    }

    private void addCommit() {
        Message.Commit last = commit;
        if (last != null) {
            commit = null;
            put(PeerCodec.numbers(PeerCodec.COMMIT, last.followerSession(), last.zxid()));
        }
        Message.CommitIfDurable more = ifDurable;
        if (more != null) {
            ifDurable = null;
            if (last == null || last.zxid() < more.zxid()) {
                put(PeerCodec.numbers(PeerCodec.COMMIT_IF_DURABLE, more.followerSession(), more.zxid()));
            }
        }
    }

    /** Returns whether anything other than commits was written since the last {@link #drain}. */
    boolean hasFrames() {
        return !frames.isEmpty();
    }

    /**
     * Returns the follower session on this link once the follower has the leader's history, otherwise {@link #NO_SESSION}.
     */
    long establishedSession() {
        return establishedSession;
    }

    /** Returns the bytes written since the last {@link #drain}. */
    long bytes() {
        return bytes;
    }

    /** Removes and returns the frames written since the last call, in order. */
    List<byte[]> drain() {
        addCommit();
        if (frames.isEmpty()) {
            return List.of();
        }
        List<byte[]> taken = List.copyOf(frames);
        frames.clear();
        bytes = 0;
        return taken;
    }

    @Override
    public void onPropose(int from, Message.Propose m) {
        if (m.proposal().config() != null) {
            addCommit(); // It may commit the previous configuration.
        }
        if (m.followerSession() != followerSession) {
            followerSession = m.followerSession();
            put(PeerCodec.numbers(PeerCodec.FOLLOWER_SESSION, followerSession));
        }
        put(proposals.of(m.proposal()));
    }

    @Override
    public void onSnap(int from, Message.Snap m) {
        Invariants.that(false, "snapshot chunks are sent only when the peer has capacity");
    }

    @Override
    public void onNotification(int from, Message.Notification m) {
        add(PeerCodec.notificationFrame(m));
    }

    @Override
    public void onFollowerInfo(int from, Message.FollowerInfo m) {
        add(PeerCodec.numbers(PeerCodec.FOLLOWER_INFO, m.followerSession(), m.acceptedEpoch(), m.disk()));
    }

    @Override
    public void onLeaderInfo(int from, Message.LeaderInfo m) {
        add(PeerCodec.numbers(PeerCodec.LEADER_INFO, m.followerSession(), m.newEpoch()));
    }

    @Override
    public void onAckEpoch(int from, Message.AckEpoch m) {
        add(PeerCodec.frame(PeerCodec.ACK_EPOCH, PeerCodec.write(m)));
    }

    @Override
    public void onTrunc(int from, Message.Trunc m) {
        add(PeerCodec.numbers(PeerCodec.TRUNC, m.followerSession(), m.keepTo()));
    }

    @Override
    public void onNewLeader(int from, Message.NewLeader m) {
        add(PeerCodec.numbers(PeerCodec.NEW_LEADER, m.followerSession(), m.epoch()));
    }

    @Override
    public void onUpToDate(int from, Message.UpToDate m) {
        establishedSession = m.followerSession();
        add(PeerCodec.numbers(PeerCodec.UP_TO_DATE, m.followerSession(), m.committed()));
    }

    @Override
    public void onAck(int from, Message.Ack m) {
        establishedSession = m.followerSession();
        add(PeerCodec.numbers(PeerCodec.ACK, m.followerSession(), m.zxid()));
    }

    @Override
    public void onCommit(int from, Message.Commit m) {
        commit = m;
    }

    @Override
    public void onCommitIfDurable(int from, Message.CommitIfDurable m) {
        ifDurable = m;
    }

    @Override
    public void onAbdicate(int from, Message.Abdicate m) {
        add(PeerCodec.numbers(PeerCodec.ABDICATE, m.followerSession(), m.successor()));
    }

    @Override
    public void onPing(int from, Message.Ping m) {
        establishedSession = m.followerSession();
        add(PeerCodec.numbers(PeerCodec.PING, m.followerSession(), m.round()));
    }
}
