package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.codec.QuorumNode;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Proposal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decodes the frames of one link, in order, into handler calls. Confined to the engine's turn. */
public final class LinkReader implements PeerFrame.Receiver {
    private static final long NO_SESSION = Long.MIN_VALUE;

    /** Receives everything from the peer except snapshot transfer frames. */
    public interface Handler {
        void onMessage(int from, Message message);

        /** Receives a snapshot whose image is a {@link ReceivedSnapshot}, which is discarded unless it is kept now. */
        void onSnapshot(int from, Message.Snap snap);

        void onForwarded(int from, PeerFrame.Forwarded forwarded);

        void onSyncRequest(int from, PeerFrame.SyncRequest requested);

        void onSyncResponse(PeerFrame.SyncResponse answered);

        void onFetchProposalsRequest(int from, PeerFrame.FetchProposalsRequest requested);

        void onTouched(int from, long[] sessionIds);

        void onIdle(int from, boolean idle);
    }

    /** Handles the frames of inbound and outbound snapshot transfers. */
    interface SnapshotHandler {
        void onStart(int peer, PeerFrame.SnapshotStart start);

        /** @throws FormatException if no download is in progress */
        SnapshotDownload current();

        ReceivedSnapshot onEnd(long followerSession);

        void onResumeFrom(int peer, long followerSession, long chunks);

        void onCredit(int peer, int chunks);

        void onAck(int peer, long followerSession);
    }

    private final int peer;
    private final Handler handler;
    private final SnapshotHandler snapshots;
    private PeerFrame.@Nullable SnapshotStart snapshot;
    private long followerSession = NO_SESSION;

    LinkReader(int peer, Handler handler, SnapshotHandler snapshots) {
        this.peer = peer;
        this.handler = handler;
        this.snapshots = snapshots;
    }

    /** @throws FormatException if the frame is malformed or unexpected, which makes the link unusable */
    void read(byte[] frame) {
        PeerCodec.decode(frame).deliverTo(this);
    }

    @Override
    public void onCoreMessage(Message message) {
        handler.onMessage(peer, message);
    }

    @Override
    public void onFollowerSession(long newSession) {
        followerSession = newSession;
    }

    @Override
    public void onProposed(Proposal proposal) {
        if (followerSession == NO_SESSION) {
            throw new FormatException("proposal outside a follower session");
        }
        handler.onMessage(peer, new Message.Propose(followerSession, proposal));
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

    /** Treats a snapshot frame as a heartbeat, because a transfer may take longer than the peer timeout. */
    private void countAsPing(PeerFrame.SnapshotStart start) {
        handler.onMessage(peer, new Message.Ping(start.followerSession(), 0));
    }

    @Override
    public void onSnapshotEnd(long followerSession) {
        currentSnapshot();
        ReceivedSnapshot whole = snapshots.onEnd(followerSession);
        snapshot = null;
        handler.onSnapshot(
                peer, new Message.Snap(followerSession, whole.tree().zxid(), whole, QuorumNode.of(whole.tree())));
    }

    @Override
    public void onSnapshotResume(long followerSession, long chunks) {
        snapshots.onResumeFrom(peer, followerSession, chunks);
    }

    @Override
    public void onSnapshotCredit(int count) {
        snapshots.onCredit(peer, count);
    }

    @Override
    public void onSnapshotAck(long followerSession) {
        snapshots.onAck(peer, followerSession);
    }

    @Override
    public void onForwarded(PeerFrame.Forwarded forwarded) {
        handler.onForwarded(peer, forwarded);
    }

    @Override
    public void onSyncAsked(PeerFrame.SyncRequest requested) {
        handler.onSyncRequest(peer, requested);
    }

    @Override
    public void onSyncAnswered(PeerFrame.SyncResponse answered) {
        handler.onSyncResponse(answered);
    }

    @Override
    public void onProposalsAsked(PeerFrame.FetchProposalsRequest requested) {
        handler.onFetchProposalsRequest(peer, requested);
    }

    @Override
    public void onFetchProposalsResponse(PeerFrame.FetchProposalsResponse answered) {
        throw new FormatException("unsolicited proposals"); // This server requests proposals only on earlier links.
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
