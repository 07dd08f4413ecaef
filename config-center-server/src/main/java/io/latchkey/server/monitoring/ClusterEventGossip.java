package io.latchkey.server.monitoring;

import io.latchkey.server.monitoring.ClusterEvents.ClusterEvent;
import io.latchkey.server.peer.PeerGossip;
import io.latchkey.server.peer.PeerStatus;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gossips cluster events, including those received from other servers, so that a restarted server learns what it
 * missed. Delegates other gossip. Called on the event loop of the peer links.
 */
public final class ClusterEventGossip implements PeerGossip {
    /** The first byte of a message. {@link PresenceGossip} uses the lower codes. */
    private static final byte CODE = 20;

    private static final int BYTES = Long.BYTES + 3;

    private final PeerGossip rest;
    private final ClusterEvents events;
    /** In the order of arrival. */
    private final Set<ClusterEvent> known = new LinkedHashSet<>();
    /** Includes events that have since been evicted. */
    private long count;

    private final Map<Integer, Told> told = new HashMap<>();

    private record Told(long link, long count) {}

    /** @param rest the handler of all other gossip */
    public ClusterEventGossip(PeerGossip rest, ClusterEvents events) {
        this.rest = rest;
        this.events = events;
    }

    private boolean note(ClusterEvent event) {
        if (!known.add(event)) {
            return false;
        }
        count++;
        if (known.size() > ClusterEvents.KEPT) {
            known.remove(known.iterator().next());
        }
        return true;
    }

    @Override
    public List<byte[]> since(int peer, long link) {
        List<ClusterEvent> own = events.own();
        for (int i = own.size() - 1; i >= 0; i--) {
            note(own.get(i));
        }
        Told before = told.get(peer);
        if (before != null && before.link() == link && before.count() == count) {
            return rest.since(peer, link); // The common case; this is called very often.
        }
        List<byte[]> pieces = new ArrayList<>(rest.since(peer, link));
        told.put(peer, new Told(link, count));
        long missing = before == null || before.link() != link ? known.size() : count - before.count();
        Buffer piece = Buffer.buffer();
        for (ClusterEvent event :
                known.stream().skip(Math.max(0, known.size() - missing)).toList()) {
            if (piece.length() + BYTES > PeerStatus.BYTES_MAX) {
                pieces.add(piece.getBytes());
                piece = Buffer.buffer();
            }
            if (piece.length() == 0) {
                piece.appendByte(CODE);
            }
            piece.appendLong(event.timeMs())
                    .appendByte(event.kind().code)
                    .appendByte((byte) event.server())
                    .appendByte((byte) event.by());
        }
        if (piece.length() > 0) {
            pieces.add(piece.getBytes());
        }
        return pieces;
    }

    @Override
    public void heardNews(int peer, byte[] piece) {
        if (piece.length == 0 || piece[0] != CODE) {
            rest.heardNews(peer, piece);
            return;
        }
        Buffer read = Buffer.buffer(piece);
        boolean news = false;
        for (int at = 1; at + BYTES <= read.length(); at += BYTES) {
            ClusterEvent.Kind kind = ClusterEvent.Kind.of(read.getByte(at + Long.BYTES));
            if (kind != null) {
                news |= note(new ClusterEvent(
                        read.getLong(at),
                        kind,
                        read.getUnsignedByte(at + Long.BYTES + 1),
                        read.getUnsignedByte(at + Long.BYTES + 2)));
            }
        }
        if (news) {
            Set<ClusterEvent> own = Set.copyOf(events.own());
            events.hear(known.stream().filter(event -> !own.contains(event)).toList());
        }
    }

    @Override
    public void lostPeer(int peer) {
        rest.lostPeer(peer);
        told.remove(peer);
    }
}
