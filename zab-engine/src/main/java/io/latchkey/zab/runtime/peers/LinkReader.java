package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.codec.QuorumNode;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Proposal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the frames of one link, one after the other, into calls. Engine's turn. */
public final class LinkReader implements PeerFrame.Receiver {
    private static final long NO_BOND = Long.MIN_VALUE;

    /** Gets everything that the peer has sent, except parts of snapshots. */
    public interface Handler {
        void onMessage(int from, Message message);

        /** Its image is a {@link ReceivedSnapshot}, dropped unless it is kept now. */
        void onSnapshot(int from, Message.Snap snap);

        void onForwarded(int from, PeerFrame.Forwarded forwarded);

        void onSyncAsked(int from, PeerFrame.SyncAsked asked);

        void onSyncAnswered(PeerFrame.SyncAnswered answered);

        void onProposalsAsked(int from, PeerFrame.ProposalsAsked asked);

        void onTouched(int from, long[] sessionIds);

        void onIdle(int from, boolean idle);
    }

    /** Handles the frames of snapshots that are under way, in both directions. */
    interface SnapshotHandler {
        void onStart(int peer, PeerFrame.SnapshotStart start);

        /** @throws FormatException if there is none */
        SnapshotDownload current();

        ReceivedSnapshot onEnd(long bond);

        void onResumeFrom(int peer, long bond, long chunks);

        void onCredit(int peer, int chunks);

        void onTaken(int peer, long bond);
    }

    private final int peer;
    private final Handler handler;
    private final SnapshotHandler snapshots;
    private PeerFrame.@Nullable SnapshotStart snapshot;
    private long bond = NO_BOND;

    LinkReader(int peer, Handler handler, SnapshotHandler snapshots) {
        this.peer = peer;
        this.handler = handler;
        this.snapshots = snapshots;
    }

    /** @throws FormatException if the frame is malformed or does not belong here: the link is of no more use */
    void read(byte[] frame) {
        PeerCodec.decode(frame).deliverTo(this);
    }

    @Override
    public void onCoreMessage(Message message) {
        handler.onMessage(peer, message);
    }

    @Override
    public void onBond(long newBond) {
        bond = newBond;
    }

    @Override
    public void onProposed(Proposal proposal) {
        if (bond == NO_BOND) {
            throw new FormatException("proposal outside a follower session");
        }
        handler.onMessage(peer, new Message.Propose(bond, proposal));
    }

    @Override
    public void onSnapshotStart(PeerFrame.SnapshotStart start) {
        snapshots.onStart(peer, start);
        snapshot = start;
    }

    @Override
    public void onSnapshotChunk(byte[] chunk) {
        PeerFrame.SnapshotStart start = currentSnapshot();
        snapshots.current().chunk(chunk);
        countAsPing(start);
    }

    @Override
    public void onSnapshotTail(List<Proposal> proposals) {
        PeerFrame.SnapshotStart start = currentSnapshot();
        snapshots.current().tail(proposals);
        countAsPing(start);
    }

    private PeerFrame.SnapshotStart currentSnapshot() {
        if (snapshot == null) {
            throw new FormatException("snapshot chunk without a snapshot");
        }
        return snapshot;
    }

    /** Counts as a ping: a snapshot may take longer than leader and follower wait for each other. */
    private void countAsPing(PeerFrame.SnapshotStart start) {
        handler.onMessage(peer, new Message.Ping(start.bond(), 0));
    }

    @Override
    public void onSnapshotEnd(long bond) {
        currentSnapshot();
        ReceivedSnapshot whole = snapshots.onEnd(bond);
        snapshot = null;
        handler.onSnapshot(peer, new Message.Snap(bond, whole.tree().zxid(), whole, QuorumNode.of(whole.tree())));
    }

    @Override
    public void onSnapshotFrom(long bond, long chunks) {
        snapshots.onResumeFrom(peer, bond, chunks);
    }

    @Override
    public void onSnapshotCredit(int count) {
        snapshots.onCredit(peer, count);
    }

    @Override
    public void onSnapshotTaken(long bond) {
        snapshots.onTaken(peer, bond);
    }

    @Override
    public void onForwarded(PeerFrame.Forwarded forwarded) {
        handler.onForwarded(peer, forwarded);
    }

    @Override
    public void onSyncAsked(PeerFrame.SyncAsked asked) {
        handler.onSyncAsked(peer, asked);
    }

    @Override
    public void onSyncAnswered(PeerFrame.SyncAnswered answered) {
        handler.onSyncAnswered(answered);
    }

    @Override
    public void onProposalsAsked(PeerFrame.ProposalsAsked asked) {
        handler.onProposalsAsked(peer, asked);
    }

    @Override
    public void onProposalsAnswered(PeerFrame.ProposalsAnswered answered) {
        throw new FormatException("unsolicited proposals"); // it did so on earlier links only
    }

    @Override
    public void onTouched(long[] sessionIds) {
        handler.onTouched(peer, sessionIds);
    }

    @Override
    public void onIdle(boolean idle) {
        handler.onIdle(peer, idle);
    }
}
