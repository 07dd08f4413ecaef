package io.latchkey.server.peer;

import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.zab.runtime.PeerTransport.Listener;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The established links, at most one per peer. The listener and all methods except {@link #send} and {@link #isUp} run on
 * the event loop of the links.
 */
final class PeerLinkRegistry {
    private static final Logger log = LoggerFactory.getLogger(VertxPeerTransport.class);

    /**
     * The first byte of a message that announces a member and its address. No status or other gossip starts with it.
     */
    private static final byte INTRODUCTION = 32;

    private final PeerConfig config;
    private final Context loop;
    private final RateLimitedLogger quietLog;
    private final PeerDialers dialers;
    private final DuplicateServerIdDetector duplicateIds;
    private final AtomicReferenceArray<@Nullable PeerLink> links =
            new AtomicReferenceArray<>(EnsembleConfig.SERVERS_MAX + 1);
    private final GossipBarrier barrier;
    private PeerStatus status = PeerStatus.NONE;
    private PeerGossip gossip = PeerGossip.NONE;
    private @Nullable Listener listener;
    private long lastNumber;

    PeerLinkRegistry(
            PeerConfig config,
            Context loop,
            RateLimitedLogger quietLog,
            PeerDialers dialers,
            DuplicateServerIdDetector duplicateIds) {
        this.config = config;
        this.loop = loop;
        this.quietLog = quietLog;
        this.dialers = dialers;
        this.duplicateIds = duplicateIds;
        this.barrier = new GossipBarrier(config.self(), () -> status, dialers::isMember);
    }

    void startStatusExchange(PeerStatus status) {
        this.status = status;
    }

    /** Sends this server's status to all peers. */
    void sendStatus() {
        status.onInterval();
        byte[] own = status.localStatus();
        for (int peer = 0; peer < links.length(); peer++) {
            PeerLink link = links.get(peer);
            if (link != null) {
                link.sendStatus(own);
                introduceMembersTo(link);
            }
        }
    }

    /** A joining server may know only some members, and not the leader. */
    private void introduceMembersTo(PeerLink link) {
        if (status.isServing()) {
            dialers.membersToIntroduce(link.peer)
                    .forEach((id, address) -> link.sendStatus(Buffer.buffer()
                            .appendByte(INTRODUCTION)
                            .appendByte((byte) (int) id)
                            .appendString(address.toString())
                            .getBytes()));
        }
    }

    private void onIntroduction(byte[] introduction) throws ProtocolException {
        try {
            Buffer notified = Buffer.buffer(introduction);
            dialers.onIntroduction(
                    notified.getUnsignedByte(1),
                    PeerAddress.parse(notified.getString(2, notified.length())),
                    this::isUp);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new ProtocolException("the peer announced a member without an address: " + e.getMessage());
        }
    }

    void startGossip(PeerGossip gossip) {
        this.gossip = gossip;
    }

    /** Sends each peer its pending gossip. */
    void sendGossip() {
        for (int peer = 0; peer < links.length(); peer++) {
            PeerLink link = links.get(peer);
            if (link != null && link.hasCapacity()) {
                sendGossip(link);
            }
        }
        barrier.tick();
    }

    private void sendGossip(PeerLink link) {
        gossip.pendingMessages(link.peer, link.number).forEach(link::sendReliably);
    }

    CompletionStage<Void> syncGossip() {
        return barrier.await();
    }

    void listen(Listener listener) {
        this.listener = listener;
    }

    /** Thread-safe. */
    boolean isUp(int peer) {
        return links.get(peer) != null;
    }

    /** Thread-safe. The frames are dropped if the link has since been replaced. */
    void send(int peer, long number, List<byte[]> frames) {
        PeerLink current = links.get(peer);
        if (current != null && current.number == number) {
            current.send(frames);
        }
    }

    /**
     * Adds a link. If one exists, either both servers dialed or the peer lost its end of the old link. The connection
     * dialed by the higher ID wins. If the peer has the higher ID, the new connection replaces the old one. Otherwise
     * the old one stays: either this server dialed it, or it will soon be detected as dead.
     */
    void add(int peer, FrameSocket socket, PeerHandshake.LinkParameters terms) {
        Listener listener = this.listener;
        if (listener == null) {
            socket.destroy();
            return;
        }
        PeerLink before = links.get(peer);
        if (before != null && peer < config.self()) {
            socket.destroy();
            return;
        }
        if (before != null) {
            quietLog.warn(
                    "twice " + peer,
                    "server " + peer + " connected from " + socket.remote + " while its connection from "
                            + before.socket.remote
                            + " was open; closing the old connection. If this repeats, two servers have ID " + peer);
            duplicateIds.recordConflict(peer, socket.remote, before.socket.remote);
            remove(before, "replaced by a new connection");
        }
        long number = ++lastNumber;
        PeerLink link = new PeerLink(peer, number, socket, terms.out());
        links.set(peer, link);
        GossipBarrier.Link barrierLink = barrier.linkUp(peer, () -> sendGossip(link), link::sendReliably);
        dialers.linkUp(peer);
        duplicateIds.linkedTo(peer);
        socket.listen(
                new FrameSocket.Listener() {
                    @Override
                    public void onFrame(byte[] frame, boolean isStatus) throws ProtocolException {
                        barrierLink.onFrame();
                        if (!isStatus) {
                            listener.onFrame(peer, number, frame);
                            return;
                        }
                        duplicateIds.alive(peer, link.socket.remote);
                        if (frame.length > 0 && frame[0] == INTRODUCTION) {
                            onIntroduction(frame);
                        } else if (frame.length > 0
                                && (frame[0] == GossipBarrier.REQUEST || frame[0] == GossipBarrier.RESPONSE)) {
                            barrierLink.onMessage(frame);
                        } else if (frame.length > 0 && frame[0] != '{') {
                            gossip.onMessage(peer, frame);
                        } else {
                            status.onStatus(peer, frame);
                        }
                    }

                    @Override
                    public void onLost(Throwable cause) {
                        remove(link, FrameSocket.reason(cause));
                    }
                },
                config.frameBytesMax(),
                PeerStatus.BYTES_MAX,
                terms.in());
        log.info("connected to server {} ({})", peer, socket.remote);
        listener.onLinkUp(peer, number);
        link.sendStatus(status.localStatus());
        introduceMembersTo(link);
    }

    void reset(int peer, long number, String reason) {
        PeerLink current = links.get(peer);
        if (current != null && current.number == number) {
            remove(current, reason);
        }
    }

    /** Returns the number of the link to {@code peer}, or 0 if there is none. */
    long numberOf(int peer) {
        PeerLink current = links.get(peer);
        return current == null ? 0 : current.number;
    }

    /** Removes a link unless it has been replaced. */
    private void remove(PeerLink link, String reason) {
        int peer = link.peer;
        if (!links.compareAndSet(peer, link, null)) {
            return;
        }
        link.destroy();
        status.onLinkDown(peer);
        gossip.onPeerLost(peer);
        barrier.linkDown(peer);
        duplicateIds.lost(peer);
        log.info("disconnected from server {}: {}", peer, reason);
        if (listener != null) {
            listener.onLinkDown(peer, link.number);
        }
        long upMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - link.upSinceNanos);
        dialers.linkDown(peer, upMs > config.timing().retryMax());
    }

    /** Closes all links. The listener is not called again. */
    void close() {
        listener = null;
        for (int peer = 0; peer < links.length(); peer++) {
            PeerLink link = links.getAndSet(peer, null);
            if (link != null) {
                link.destroy();
            }
        }
    }

    /** An established link. {@link #send} writes frames in order, as long as the peer keeps reading. */
    private final class PeerLink {
        /** The approximate size of one socket write when more data is queued. */
        private static final int WRITE_BYTES = 64 << 10;

        private final int peer;
        private final long number;
        private final FrameSocket socket;
        private final FrameEncoder encoder;
        private final long upSinceNanos = System.nanoTime();

        /** The frames that the event loop has not written to the socket yet. */
        private final Queue<byte[]> waiting = new ConcurrentLinkedQueue<>();

        private final AtomicLong waitingBytes = new AtomicLong();

        private final AtomicBoolean woken = new AtomicBoolean();
        private volatile boolean broken;

        /** @param number the link's number, higher than any previous one */
        PeerLink(int peer, long number, FrameSocket socket, FrameMac seal) {
            this.peer = peer;
            this.number = number;
            this.socket = socket;
            this.encoder = new FrameEncoder(seal);
        }

        /** Thread-safe. Closes the link if too much is unread, so that a hung peer costs bounded memory. */
        void send(List<byte[]> frames) {
            if (broken) {
                return;
            }
            long bytes = 0;
            for (int i = 0; i < frames.size(); i++) { // Avoid an iterator, because this runs for every engine turn.
                byte[] frame = frames.get(i);
                if (frame.length > config.frameBytesMax()) {
                    abort("a frame of " + frame.length + " bytes exceeds peers.frameBytesMax (" + config.frameBytesMax()
                            + ")");
                    return;
                }
                bytes += encoder.bytesMax(frame);
            }
            if (waitingBytes.addAndGet(bytes) + socket.pendingBytes() > config.unsentBytesMax()) {
                abort("the peer is not reading: more than " + config.unsentBytesMax() + " bytes are unsent");
                return;
            }
            for (int i = 0; i < frames.size(); i++) {
                waiting.add(frames.get(i));
            }
            if (((ContextInternal) loop).inThread()) {
                flushQueued();
            } else if (woken.compareAndSet(false, true)) {
                loop.runOnContext(ignored -> {
                    woken.set(false);
                    flushQueued();
                });
            }
        }

        /** Returns whether a status or gossip would be sent now. Confined to the event loop. */
        boolean hasCapacity() {
            return !broken && socket.isOpen() && waitingBytes.get() + socket.pendingBytes() < config.frameBytesMax();
        }

        /** Sends a status, unless the link is congested. Confined to the event loop. */
        void sendStatus(byte[] status) {
            if (status.length > 0 && hasCapacity()) {
                sendReliably(status);
            }
        }

        /**
         * Sends gossip even if the link is congested, because it would not be resent on this link. Confined to the
         * event loop.
         */
        void sendReliably(byte[] payload) {
            ByteBuf bytes = socket.buffer(encoder.bytesMax(payload));
            encoder.append(bytes, payload, true);
            encoder.finish(bytes);
            socket.write(bytes);
        }

        /** Discards all later frames too, because the peer would miss the ones in between. */
        private void abort(String reason) {
            broken = true;
            loop.runOnContext(ignored -> reset(peer, number, reason));
        }

        /** Writes the queued frames in batches, in order regardless of the sending thread. */
        private void flushQueued() {
            byte[] frame = waiting.poll();
            while (frame != null && !broken && socket.isOpen()) {
                int first = encoder.bytesMax(frame);
                ByteBuf bytes = socket.buffer(Math.max(first, (int) Math.min(waitingBytes.get(), WRITE_BYTES)));
                int taken = 0;
                while (frame != null && taken < WRITE_BYTES) {
                    encoder.append(bytes, frame, false);
                    taken += encoder.bytesMax(frame);
                    frame = waiting.poll();
                }
                encoder.finish(bytes);
                waitingBytes.addAndGet(-taken);
                socket.write(bytes);
            }
        }

        /** Confined to the event loop. */
        void destroy() {
            broken = true;
            socket.destroy();
        }
    }
}
