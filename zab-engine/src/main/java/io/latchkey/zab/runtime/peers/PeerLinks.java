package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.dispatch.PeerFrameQueue;
import io.latchkey.zab.runtime.dispatch.TurnBudget;
import io.latchkey.zab.tree.DataTree;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The engine's view of the peer links, with the outbound frames of each. */
public final class PeerLinks implements LinkReader.SnapshotHandler {
    private static final Logger log = LoggerFactory.getLogger(PeerLinks.class);

    /** Keeps a frame of session ids well below the size limit. */
    private static final int TOUCHES_PER_FRAME = 1 << 16;

    /** A link that is up. */
    private static final class Link {
        final int peer;
        final long linkNumber;
        final LinkWriter writer;
        final LinkReader reader;
        boolean broken;
        boolean idle;

        @Nullable
        SnapshotSender snapshot; // While a snapshot is being sent, all other frames are held back.

        Link(int peer, long linkNumber, LinkWriter writer, LinkReader reader) {
            this.peer = peer;
            this.linkNumber = linkNumber;
            this.writer = writer;
            this.reader = reader;
        }
    }

    private final PeerTransport transport;
    private final KeepAlive keepAlive;
    private final LinkReader.Handler handler;
    private final long heldBytesMax;

    private final SnapshotOffers offers;
    private final SnapshotDownloads downloads;
    private final LinkWriter.ProposalFrameCache proposals = new LinkWriter.ProposalFrameCache();
    private final @Nullable Link[] links = new Link[256]; // By server id.
    private Link[] linked = {}; // The same links without gaps, because every transaction iterates over them.
    private boolean commitsAreDue;

    /** @param heldBytesMax the bytes that may be held back behind a snapshot before the link is closed */
    public PeerLinks(
            PeerTransport transport,
            SnapshotOffers offers,
            SnapshotDownloads downloads,
            LinkReader.Handler handler,
            KeepAlive keepAlive,
            long heldBytesMax) {
        this.transport = transport;
        this.offers = offers;
        this.downloads = downloads;
        this.handler = handler;
        this.keepAlive = keepAlive;
        this.heldBytesMax = heldBytesMax;
    }

    /** Returns the peer's link number, or {@link PeerFrameQueue#NO_LINK}. */
    public long linkNumber(int peer) {
        Link link = links[peer];
        return link == null ? PeerFrameQueue.NO_LINK : link.linkNumber;
    }

    public void onLinkUp(int peer, long linkNumber) {
        set(peer, new Link(peer, linkNumber, new LinkWriter(proposals), new LinkReader(peer, handler, this)));
    }

    private void set(int peer, @Nullable Link changed) {
        links[peer] = changed;
        linked = Arrays.stream(links).filter(Objects::nonNull).toArray(Link[]::new);
    }

    public void onLinkDown(int peer) {
        Link link = links[peer];
        if (link != null && link.snapshot != null) {
            link.snapshot.cancel();
            offers.onInterrupted(peer, link.snapshot.offer);
        }
        keepAlive.onLinkDown(peer);
        set(peer, null);
    }

    /**
     * Processes the peer's frames in order, stopping at the first malformed one.
     *
     * @param budget when it runs out, the last frame read is unprocessed and stays queued with all later ones
     */
    public void read(int peer, Queue<byte[]> frames, TurnBudget budget) {
        Link link = links[peer];
        while (link != null && !link.broken && !frames.isEmpty() && !budget.isSpent()) {
            try {
                link.reader.read(frames.element());
            } catch (FormatException e) {
                reset(peer, "malformed frame: " + e.getMessage());
            }
            if (!budget.isSpent()) {
                frames.remove();
            }
        }
    }

    /** Closes the link to the peer. It may be re-established. */
    public void reset(int peer, String reason) {
        Link link = links[peer];
        if (link != null && !link.broken) {
            log.warn("resetting the link to server {}: {}", peer, reason);
            link.broken = true;
            transport.reset(peer, link.linkNumber);
        }
    }

    /** Updates the set of servers to connect to. */
    public void reconfigured(QuorumConfig config) {
        Map<Integer, String> addresses = new TreeMap<>();
        config.outgoing().forEach(m -> addresses.put(m.id(), m.address()));
        config.members().forEach(m -> addresses.put(m.id(), m.address()));
        transport.peersChanged(addresses);
    }

    public void send(int peer, Message message) {
        Link link = links[peer];
        if (link != null) {
            link.writer.write(message);
            keepAlive.onSessionEstablished(peer, link.linkNumber, link.writer.establishedSession());
        }
    }

    /** Offers the tree, and holds back later messages until the peer acknowledges it. */
    public void sendSnapshot(int peer, long followerSession, DataTree tree) {
        Link link = links[peer];
        if (link == null) {
            return;
        }
        if (link.snapshot != null) {
            reset(peer, "the peer needs a new snapshot before it has received the previous one");
            return;
        }
        SnapshotOffer offer = offers.offer(peer, followerSession, tree);
        link.writer.add(offer.startFrame());
        flush(link);
        link.snapshot = offers.sender(peer, link.linkNumber, offer);
    }

    public void snapshotSent(int peer) {
        Link link = links[peer];
        if (link != null) {
            link.snapshot = null;
            offers.onSent(peer);
        }
    }

    @Override
    public void onResumeFrom(int peer, long followerSession, long chunks) {
        SnapshotSender sender = sender(peer, followerSession);
        if (sender != null) {
            if (sender.isStarted() || chunks < 0) {
                throw new FormatException("duplicate snapshot request, or invalid start chunk " + chunks);
            }
            log.info("sending a snapshot to server {}{}", peer, chunks == 0 ? "" : ", resuming at chunk " + chunks);
            sender.start(chunks);
        }
    }

    @Override
    public void onCredit(int peer, int chunks) {
        Link link = links[peer];
        if (link != null && link.snapshot != null) {
            link.snapshot.credit(chunks);
        }
    }

    @Override
    public void onAck(int peer, long followerSession) {
        SnapshotSender sender = sender(peer, followerSession);
        if (sender != null) {
            sender.onAcknowledged();
        }
    }

    private @Nullable SnapshotSender sender(int peer, long followerSession) {
        Link link = links[peer];
        SnapshotSender sender = link == null ? null : link.snapshot;
        return sender != null && sender.offer.followerSession() == followerSession ? sender : null;
    }

    @Override
    public void onStart(int peer, PeerFrame.SnapshotStart start) {
        Link link = links[peer];
        if (link != null) {
            long chunks = downloads.start(peer, link.linkNumber, start);
            link.writer.add(PeerCodec.numbers(PeerCodec.SNAPSHOT_RESUME, start.followerSession(), chunks));
        }
    }

    @Override
    public SnapshotDownload current() {
        return downloads.current();
    }

    @Override
    public ReceivedSnapshot onEnd(long followerSession) {
        return downloads.end(followerSession);
    }

    /** Discards any received snapshot that was not kept. Called after all input has been processed. */
    public void discardUnclaimedSnapshot() {
        downloads.discardUnclaimed();
    }

    public void forward(int leader, PeerFrame.Forwarded f) {
        Link link = links[leader];
        if (link != null) {
            link.writer.add(PeerCodec.forwarded(f));
        }
    }

    public void sendSyncRequest(int leader, long epoch, long linkNumber) {
        Link link = links[leader];
        if (link != null) {
            link.writer.add(PeerCodec.numbers(PeerCodec.SYNC_REQUEST, epoch, linkNumber));
        }
    }

    public void sendSyncResponse(int peer, long linkNumber, long zxid) {
        Link link = links[peer];
        if (link != null) {
            link.writer.add(PeerCodec.numbers(PeerCodec.SYNC_RESPONSE, linkNumber, zxid));
        }
    }

    public void sendProposalsResponse(int peer, PeerFrame.FetchProposalsResponse response) {
        Link link = links[peer];
        if (link != null) {
            link.writer.add(PeerCodec.fetchProposalsResponse(response));
        }
    }

    /** Sends the response immediately if the peer's link still has that number. Thread-safe. */
    public void sendProposalsResponse(int peer, long link, PeerFrame.FetchProposalsResponse response) {
        transport.send(peer, link, List.of(PeerCodec.fetchProposalsResponse(response)));
    }

    public void touch(int leader, long[] sessionIds) {
        Link link = links[leader];
        for (int from = 0; link != null && from < sessionIds.length; from += TOUCHES_PER_FRAME) {
            int to = Math.min(from + TOUCHES_PER_FRAME, sessionIds.length);
            link.writer.add(PeerCodec.numbers(PeerCodec.TOUCHED, Arrays.copyOfRange(sessionIds, from, to)));
        }
    }

    /** Reports to the leader whether this server is idle. */
    public void sendIdle(int leader, boolean idle) {
        Link link = links[leader];
        if (link != null) {
            link.writer.add(PeerCodec.numbers(PeerCodec.IDLE, idle ? 1 : 0));
        }
    }

    /** Sets whether commits to this peer may be delayed and piggybacked. */
    public void setIdle(int peer, boolean idle) {
        Link link = links[peer];
        if (link != null) {
            link.idle = idle;
        }
    }

    /** Schedules the commits held back for idle followers for the next flush. */
    public void onTick() {
        commitsAreDue = true;
        offers.expire();
    }

    /** Sends the pending frames, as one list per peer. */
    public void flush() {
        for (Link link : linked) {
            flush(link);
        }
        commitsAreDue = false;
        proposals.forget();
    }

    private void flush(Link link) {
        if (link.idle && !commitsAreDue && !link.writer.hasFrames()) {
            return;
        }
        if (link.snapshot != null) {
            if (link.writer.bytes() > heldBytesMax) {
                reset(link.peer, "too many frames are queued behind a snapshot transfer");
            }
            return;
        }
        List<byte[]> frames = link.writer.drain();
        if (!frames.isEmpty() && !link.broken) {
            transport.send(link.peer, link.linkNumber, frames);
        }
    }

    /** Stops sending and waits for all link threads to exit. */
    public void close() {
        for (int peer = 0; peer < links.length; peer++) {
            Link link = links[peer];
            onLinkDown(peer);
            if (link != null && link.snapshot != null) {
                link.snapshot.join();
            }
        }
        downloads.close();
    }
}
