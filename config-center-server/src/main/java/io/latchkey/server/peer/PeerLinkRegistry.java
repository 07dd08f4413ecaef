package io.latchkey.server.peer;

import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.zab.runtime.PeerTransport.Listener;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The links that are up, at most one for each peer. All methods except {@link #send} and {@link #up} are called on the
 * loop of the links, and so is the listener.
 */
final class PeerLinkRegistry {
    private static final Logger log = LoggerFactory.getLogger(VertxPeerTransport.class);

    /** Begins a piece that names a member and its address; neither a status nor other news begin so. */
    private static final byte INTRODUCTION = 32;

    private final PeerConfig config;
    private final Context loop;
    private final RateLimitedLogger quietLog;
    private final PeerDialers dialers;
    private final DuplicateServerIdDetector namesakes;
    private final AtomicReferenceArray<@Nullable PeerLink> links =
            new AtomicReferenceArray<>(EnsembleConfig.SERVERS_MAX + 1);
    private PeerStatus status = PeerStatus.NONE;
    private PeerGossip news = PeerGossip.NONE;
    private @Nullable Listener listener;
    private long lastNumber;

    PeerLinkRegistry(
            PeerConfig config,
            Context loop,
            RateLimitedLogger quietLog,
            PeerDialers dialers,
            DuplicateServerIdDetector namesakes) {
        this.config = config;
        this.loop = loop;
        this.quietLog = quietLog;
        this.dialers = dialers;
        this.namesakes = namesakes;
    }

    void exchange(PeerStatus status) {
        this.status = status;
    }

    /** Sends the status of this server to all peers. */
    void tell() {
        byte[] own = status.own();
        for (int peer = 0; peer < links.length(); peer++) {
            PeerLink link = links.get(peer);
            if (link != null) {
                link.tell(own);
                introduceMembersTo(link);
            }
        }
    }

    /** A server that is about to join may have some of them in its own list, and not the one that leads. */
    private void introduceMembersTo(PeerLink link) {
        if (status.serves() && link.version >= ProtocolVersions.INTRODUCTION_VERSION) {
            dialers.membersFor(link.peer)
                    .forEach((id, address) -> link.tell(Buffer.buffer()
                            .appendByte(INTRODUCTION)
                            .appendByte((byte) (int) id)
                            .appendString(address.toString())
                            .getBytes()));
        }
    }

    private void meet(byte[] introduction) throws ProtocolException {
        try {
            Buffer told = Buffer.buffer(introduction);
            dialers.meet(told.getUnsignedByte(1), PeerAddress.parse(told.getString(2, told.length())), this::up);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new ProtocolException("the peer announced a member without an address: " + e.getMessage());
        }
    }

    void share(PeerGossip news) {
        this.news = news;
    }

    /** Sends each peer what is new for it. */
    void tellNews() {
        for (int peer = 0; peer < links.length(); peer++) {
            PeerLink link = links.get(peer);
            if (link != null && link.hasRoom()) {
                news.since(peer, link.number).forEach(link::tellSurely);
            }
        }
    }

    void listen(Listener listener) {
        this.listener = listener;
    }

    /** Any thread. */
    boolean up(int peer) {
        return links.get(peer) != null;
    }

    /** Any thread. Frames are dropped if the peer has another link by now. */
    void send(int peer, long number, List<byte[]> frames) {
        PeerLink current = links.get(peer);
        if (current != null && current.number == number) {
            current.send(frames);
        }
    }

    /**
     * Adds a link. If there is one already, both servers have dialed, or the peer has lost its end of the old link. The
     * connection that the higher id has dialed stays. If the peer has the higher id, the new connection replaces the
     * old one. If this server has it, the old connection stays: it is the one that this server has dialed, or it will
     * soon be found to be dead.
     */
    void add(int peer, FrameSocket socket, PeerHandshake.Terms terms) {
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
            namesakes.meet(peer, socket.remote, before.socket.remote);
            down(before, "replaced by a new connection");
        }
        long number = ++lastNumber;
        PeerLink link = new PeerLink(peer, number, terms.version(), socket, terms.out());
        links.set(peer, link);
        dialers.linkUp(peer);
        namesakes.linkedTo(peer);
        socket.listen(
                new FrameSocket.Listener() {
                    @Override
                    public void onFrame(byte[] frame, boolean isStatus) throws ProtocolException {
                        if (!isStatus) {
                            listener.onFrame(peer, number, frame);
                            return;
                        }
                        namesakes.alive(peer, link.socket.remote);
                        if (frame.length > 0 && frame[0] == INTRODUCTION) {
                            meet(frame);
                        } else if (frame.length > 0 && frame[0] != '{') {
                            news.heardNews(peer, frame);
                        } else {
                            status.heard(peer, frame);
                        }
                    }

                    @Override
                    public void onLost(String why) {
                        down(link, why);
                    }
                },
                config.frameBytesMax(),
                PeerStatus.BYTES_MAX,
                terms.in());
        log.info("connected to server {} ({})", peer, socket.remote);
        listener.onLinkUp(peer, number, terms.version());
        link.tell(status.own());
        introduceMembersTo(link);
    }

    void reset(int peer, long number, String why) {
        PeerLink current = links.get(peer);
        if (current != null && current.number == number) {
            down(current, why);
        }
    }

    /** The number of the link to {@code peer}; 0 if there is none. */
    long numberOf(int peer) {
        PeerLink current = links.get(peer);
        return current == null ? 0 : current.number;
    }

    /** Takes down a link, unless another one has replaced it. */
    private void down(PeerLink link, String why) {
        int peer = link.peer;
        if (!links.compareAndSet(peer, link, null)) {
            return;
        }
        link.destroy();
        status.lost(peer);
        news.lostPeer(peer);
        namesakes.lost(peer);
        log.info("disconnected from server {}: {}", peer, why);
        if (listener != null) {
            listener.onLinkDown(peer, link.number);
        }
        long upMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - link.upSinceNanos);
        dialers.linkDown(peer, upMs > config.timing().retryMax());
    }

    /** Closes all links; the listener is not called any more. */
    void close() {
        listener = null;
        for (int peer = 0; peer < links.length(); peer++) {
            PeerLink link = links.getAndSet(peer, null);
            if (link != null) {
                link.destroy();
            }
        }
    }

    /** A link that is up. {@link #send} writes frames in the order in which they come, as long as the peer reads. */
    private final class PeerLink {
        /** A write to the socket has this much, about, if there is more. */
        private static final int WRITE_BYTES = 64 << 10;

        private final int peer;
        private final long number;
        private final int version;
        private final FrameSocket socket;
        private final FrameMac seal;
        private final long upSinceNanos = System.nanoTime();

        /** Frames that the loop has not given to the socket yet. */
        private final Queue<byte[]> waiting = new ConcurrentLinkedQueue<>();

        private final AtomicLong waitingBytes = new AtomicLong();

        private final AtomicBoolean woken = new AtomicBoolean();
        private volatile boolean broken;

        /**
         * @param number of this link, higher than that of any before
         * @param version of the peer protocol
         */
        PeerLink(int peer, long number, int version, FrameSocket socket, FrameMac seal) {
            this.peer = peer;
            this.number = number;
            this.version = version;
            this.socket = socket;
            this.seal = seal;
        }

        /**
         * Any thread. If too much is unread, the link is closed, so that a peer that hangs costs a bounded amount of
         * memory.
         */
        void send(List<byte[]> frames) {
            if (broken) {
                return;
            }
            long bytes = 0;
            for (int i = 0; i < frames.size(); i++) { // without an iterator, since each turn of the engine passes here
                byte[] frame = frames.get(i);
                if (frame.length > config.frameBytesMax()) {
                    breakOff("a frame of " + frame.length + " bytes exceeds peers.frameBytesMax ("
                            + config.frameBytesMax() + ")");
                    return;
                }
                bytes += FrameDecoder.HEADER_BYTES + frame.length + seal.bytes();
            }
            if (waitingBytes.addAndGet(bytes) + socket.unwritten() > config.unsentBytesMax()) {
                breakOff("the peer is not reading: more than " + config.unsentBytesMax() + " bytes are unsent");
                return;
            }
            for (int i = 0; i < frames.size(); i++) {
                waiting.add(frames.get(i));
            }
            if (((ContextInternal) loop).inThread()) {
                writeWaiting();
            } else if (woken.compareAndSet(false, true)) {
                loop.runOnContext(ignored -> {
                    woken.set(false);
                    writeWaiting();
                });
            }
        }

        /** On the loop. Whether a status, or news, would be sent now. */
        boolean hasRoom() {
            return !broken && socket.open() && waitingBytes.get() + socket.unwritten() < config.frameBytesMax();
        }

        /** On the loop. If the link has much to send, the status is left out: it is not worth waiting for. */
        void tell(byte[] status) {
            if (status.length > 0 && hasRoom()) {
                tellSurely(status);
            }
        }

        /** On the loop. For what the peer would never hear of otherwise, unless there is another link. */
        void tellSurely(byte[] news) {
            ByteBuf bytes = socket.buffer(FrameDecoder.HEADER_BYTES + news.length + seal.bytes())
                    .writeInt(news.length + seal.bytes() | FrameDecoder.STATUS_BIT)
                    .writeBytes(news)
                    .writeBytes(seal.seal(news, true));
            socket.write(bytes);
        }

        /** Frames that were given later must not be sent any more, since the peer would miss those in between. */
        private void breakOff(String why) {
            broken = true;
            loop.runOnContext(ignored -> reset(peer, number, why));
        }

        /** In their order, whichever thread has sent each, and many at once. */
        private void writeWaiting() {
            byte[] frame = waiting.poll();
            while (frame != null && !broken && socket.open()) {
                int first = FrameDecoder.HEADER_BYTES + frame.length + seal.bytes();
                ByteBuf bytes = socket.buffer(Math.max(first, (int) Math.min(waitingBytes.get(), WRITE_BYTES)));
                while (frame != null && bytes.readableBytes() < WRITE_BYTES) {
                    bytes.writeInt(frame.length + seal.bytes())
                            .writeBytes(frame)
                            .writeBytes(seal.seal(frame, false));
                    frame = waiting.poll();
                }
                waitingBytes.addAndGet(-bytes.readableBytes());
                socket.write(bytes);
            }
        }

        /** On the loop. */
        void destroy() {
            broken = true;
            socket.destroy();
        }
    }
}
