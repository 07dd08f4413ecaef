package io.latchkey.server.monitoring;

import io.latchkey.server.peer.PeerGossip;
import io.latchkey.server.peer.PeerStatus;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gossips cluster events, including those received from other servers, so that a restarted server learns what it
 * missed. Delegates other gossip. Called on the event loop of the peer links.
 */
public final class ClusterEventGossip implements PeerGossip {
    /** The first byte of a message. {@link PresenceGossip} uses the lower codes. */
    private static final byte CODE = 20;

    private static final int BYTES = Long.BYTES + 3;

    private final PeerGossip delegate;
    private final ClusterEvents events;
    /** In the order of arrival. */
    private final Set<ClusterEvent> known = new LinkedHashSet<>();
    /** The same events in an order on which all servers agree, so that they retain the same ones. */
    private final NavigableSet<ClusterEvent> byAge = new TreeSet<>(Comparator.comparingLong(ClusterEvent::timeMs)
            .thenComparing(ClusterEvent::kind)
            .thenComparingInt(ClusterEvent::server)
            .thenComparingInt(ClusterEvent::by));

    private List<ClusterEvent> addedLocalEvents = List.of();
    /** Includes events that have since been evicted. */
    private long count;

    private final Map<Integer, PeerCursor> cursors = new HashMap<>();

    private record PeerCursor(long link, long count) {}

    /** @param delegate the handler of all other gossip */
    public ClusterEventGossip(PeerGossip delegate, ClusterEvents events) {
        this.delegate = delegate;
        this.events = events;
    }

    /** An event that is older than all retained ones is not new. Servers would otherwise pass it around indefinitely. */
    private boolean addEvent(ClusterEvent event) {
        boolean full = known.size() == ClusterEvents.RETAINED_MAX;
        if ((full && byAge.lower(event) == null) || !known.add(event)) {
            return false;
        }
        byAge.add(event);
        count++;
        if (full) {
            known.remove(byAge.pollFirst());
        }
        return true;
    }

    @Override
    public List<byte[]> pendingMessages(int peer, long link) {
        List<ClusterEvent> own = events.localEvents();
        if (!own.equals(addedLocalEvents)) {
            addedLocalEvents = own;
            for (int i = own.size() - 1; i >= 0; i--) {
                addEvent(own.get(i));
            }
        }
        PeerCursor before = cursors.get(peer);
        if (before != null && before.link() == link && before.count() == count) {
            return delegate.pendingMessages(peer, link); // The common case; this is called very often.
        }
        List<byte[]> pieces = new ArrayList<>(delegate.pendingMessages(peer, link));
        cursors.put(peer, new PeerCursor(link, count));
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
    public void onMessage(int peer, byte[] piece) {
        if (piece.length == 0 || piece[0] != CODE) {
            delegate.onMessage(peer, piece);
            return;
        }
        Buffer read = Buffer.buffer(piece);
        boolean isNew = false;
        for (int at = 1; at + BYTES <= read.length(); at += BYTES) {
            ClusterEvent.ClusterEventType kind = ClusterEvent.ClusterEventType.of(read.getByte(at + Long.BYTES));
            if (kind != null) {
                isNew |= addEvent(new ClusterEvent(
                        read.getLong(at),
                        kind,
                        read.getUnsignedByte(at + Long.BYTES + 1),
                        read.getUnsignedByte(at + Long.BYTES + 2)));
            }
        }
        if (isNew) {
            Set<ClusterEvent> own = Set.copyOf(events.localEvents());
            events.merge(known.stream().filter(event -> !own.contains(event)).toList());
        }
    }

    @Override
    public void onPeerLost(int peer) {
        delegate.onPeerLost(peer);
        cursors.remove(peer);
    }
}
