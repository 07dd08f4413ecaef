package io.latchkey.server.peer;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits until this server has received the pending gossip of every server that may be serving clients. A peer responds
 * to a request after it has sent its gossip on the same link. The leader's response lists the servers to wait for,
 * because only the leader has a link to every serving server. Confined to the event loop of the links.
 */
final class GossipBarrier {
    /** The first byte of a request, which is followed by the round. */
    static final byte REQUEST = 33;

    /** The first byte of a response, which is followed by the round and one byte per server that may be serving. */
    static final byte RESPONSE = 34;

    /** Ten seconds, from the start of a round. */
    static final int TIMEOUT_TICKS = 200;

    /** Two seconds, in which a running peer sends its status twice. */
    static final int UNRESPONSIVE_TICKS = 40;

    private static final int HEADER_BYTES = 1 + Long.BYTES;

    private final int self;
    private final Supplier<PeerStatus> status;
    private final IntPredicate isMember;
    private final Map<Integer, Link> links = new TreeMap<>();
    private long ticks;
    private long lastRound;
    private @Nullable Round current;
    private long deadlineTicks;

    /** Shared by the callers that arrived after the requests of the current round were sent. */
    private @Nullable Round next;

    private record Round(long number, CompletableFuture<Void> done) {}

    /** The state of one link. */
    final class Link {
        private final Runnable sendGossip;
        private final Consumer<byte[]> send;
        private long lastFrameTicks = ticks;

        /** At most one request is in flight, so that a hung peer costs bounded memory. */
        private boolean requested;

        private long completedRound;
        private List<Integer> serving = List.of();

        private Link(Runnable sendGossip, Consumer<byte[]> send) {
            this.sendGossip = sendGossip;
            this.send = send;
        }

        /** Records that the peer is responsive. */
        void onFrame() {
            lastFrameTicks = ticks;
        }

        /** Handles a request or a response. */
        void onMessage(byte[] message) throws ProtocolException {
            if (message.length < HEADER_BYTES) {
                throw new ProtocolException("a gossip barrier message has only " + message.length + " bytes");
            }
            Buffer in = Buffer.buffer(message);
            if (message[0] == REQUEST) {
                sendGossip.run();
                Buffer response = Buffer.buffer().appendByte(RESPONSE).appendLong(in.getLong(1));
                servingPeers().forEach(peer -> response.appendByte(peer.byteValue()));
                send.accept(response.getBytes());
                return;
            }
            requested = false;
            completedRound = in.getLong(1);
            serving = new ArrayList<>();
            for (int at = HEADER_BYTES; at < message.length; at++) {
                serving.add(Byte.toUnsignedInt(message[at]));
            }
            advance();
        }

        private void request(Round round) {
            if (!requested) {
                requested = true;
                send.accept(Buffer.buffer()
                        .appendByte(REQUEST)
                        .appendLong(round.number())
                        .getBytes());
            }
        }

        private boolean hasCompleted(Round round) {
            return completedRound >= round.number();
        }
    }

    GossipBarrier(int self, Supplier<PeerStatus> status, IntPredicate isMember) {
        this.self = self;
        this.status = status;
        this.isMember = isMember;
    }

    /**
     * @param sendGossip sends the pending gossip on the link
     * @param send sends a message after that gossip
     */
    Link linkUp(int peer, Runnable sendGossip, Consumer<byte[]> send) {
        Link link = new Link(sendGossip, send);
        links.put(peer, link);
        return link;
    }

    void linkDown(int peer) {
        links.remove(peer);
    }

    /** Joins the next round. The stage fails with a {@link TimeoutException} if that round times out. */
    CompletionStage<Void> await() {
        Round round = next == null ? new Round(++lastRound, new CompletableFuture<>()) : next;
        next = round;
        advance();
        return round.done();
    }

    /** Called once per gossip interval. */
    void tick() {
        ticks++;
        advance();
        Link leader = current == null ? null : links.get(status.get().leader());
        if (current != null && leader != null) {
            leader.request(current); // A server that it listed may have failed since.
        }
    }

    private void advance() {
        while (true) {
            if (current == null) {
                current = next;
                next = null;
                deadlineTicks = ticks + TIMEOUT_TICKS;
            }
            Round round = current;
            if (round == null) {
                return;
            }
            String obstacle = obstacle(round);
            if (obstacle != null && ticks < deadlineTicks) {
                // Copied, because a failed write removes its link.
                List.copyOf(links.values()).stream()
                        .filter(link -> !link.hasCompleted(round))
                        .forEach(link -> link.request(round));
                return;
            }
            current = null;
            if (obstacle == null) {
                round.done().complete(null);
            } else {
                round.done().completeExceptionally(new TimeoutException(obstacle));
            }
        }
    }

    /** Returns why the round is incomplete, or null if it is complete. */
    private @Nullable String obstacle(Round round) {
        int leader = status.get().leader();
        if (leader < 0) {
            return "the cluster has no leader";
        }
        Link toLeader = links.get(leader);
        List<Integer> required = new ArrayList<>(List.of(leader));
        required.addAll(toLeader != null ? toLeader.serving : servingPeers());
        for (int peer : required) {
            Link link = links.get(peer);
            if (peer != self && (link == null || !link.hasCompleted(round))) {
                return "server " + peer + " has not responded to server " + self;
            }
        }
        return null;
    }

    /** Includes every responsive member, because the engine reports a new follower only at its next tick. */
    private List<Integer> servingPeers() {
        List<Integer> serving = new ArrayList<>();
        links.forEach((peer, link) -> {
            if (status.get().hasFollower(peer)
                    || (isMember.test(peer) && ticks - link.lastFrameTicks < UNRESPONSIVE_TICKS)) {
                serving.add(peer);
            }
        });
        return serving;
    }
}
