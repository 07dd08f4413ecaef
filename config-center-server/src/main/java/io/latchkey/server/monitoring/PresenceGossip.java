package io.latchkey.server.monitoring;

import io.latchkey.server.peer.PeerGossip;
import io.latchkey.server.peer.PeerStatus;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gossips who is present on this server, so that any server can list them. Delegates other gossip. Called on the event
 * loop of the peer links.
 */
public final class PresenceGossip implements PeerGossip {
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A peer that has missed more changes receives the full state. */
    private static final int CHANGES_MAX = 10_000;

    private final PeerGossip delegate;
    private final PresenceType kind;
    private final RemotePresenceTable remote;
    private final Supplier<Map<Long, PresenceEntry>> local;
    private final LongSupplier nanos;
    private final Map<Integer, PeerCursor> cursors = new HashMap<>();
    private Map<Long, PresenceEntry> lastSnapshot = Map.of();
    /** The recent changes that some peer has not received yet. */
    private final ArrayDeque<Change> changes = new ArrayDeque<>();

    private long count; // The total number of changes.
    private long lastCheckNanos;

    /** @param present null for a departure */
    private record Change(long id, @Nullable PresenceEntry present) {}

    /** @param count the number of changes that the peer has received */
    private record PeerCursor(long link, long count) {}

    /**
     * @param delegate the handler of all other gossip
     * @param remote receives the peers' entries
     * @param local supplies this server's entries; if there can be many, it must return the same map while nothing
     *     changes
     * @param nanos a clock like {@link System#nanoTime}
     */
    public PresenceGossip(
            PeerGossip delegate,
            PresenceType kind,
            RemotePresenceTable remote,
            Supplier<Map<Long, PresenceEntry>> local,
            LongSupplier nanos) {
        this.delegate = delegate;
        this.kind = kind;
        this.remote = remote;
        this.local = local;
        this.nanos = nanos;
        this.lastCheckNanos = nanos.getAsLong() - CHECK_INTERVAL_NANOS;
    }

    @SuppressWarnings("ReferenceEquality")
    private void detectChanges() {
        long nowNanos = nanos.getAsLong();
        if (nowNanos - lastCheckNanos < CHECK_INTERVAL_NANOS) {
            return;
        }
        lastCheckNanos = nowNanos;
        Map<Long, PresenceEntry> now = local.get();
        if (now == lastSnapshot) {
            return;
        }
        now.forEach((id, present) -> {
            if (!present.equals(lastSnapshot.get(id))) {
                addChange(new Change(id, present));
            }
        });
        lastSnapshot.keySet().stream()
                .filter(id -> !now.containsKey(id))
                .forEach(id -> addChange(new Change(id, null)));
        lastSnapshot = now;
    }

    private void addChange(Change change) {
        changes.add(change);
        count++;
        if (changes.size() > CHANGES_MAX) {
            changes.remove();
        }
    }

    @Override
    public List<byte[]> pendingMessages(int peer, long link) {
        detectChanges();
        PeerCursor before = cursors.get(peer);
        if (before != null && before.link() == link && before.count() == count) {
            return delegate.pendingMessages(peer, link); // The common case; this is called very often.
        }
        List<byte[]> pieces = new ArrayList<>(delegate.pendingMessages(peer, link));
        cursors.put(peer, new PeerCursor(link, count));
        if (before == null || before.link() != link || count - before.count() > changes.size()) {
            pieces.add(new byte[] {kind.resetCode});
            encodeUpdates(
                    pieces, lastSnapshot.entrySet().stream().map(one -> new Change(one.getKey(), one.getValue())));
        } else {
            encodeUpdates(pieces, changes.stream().skip(changes.size() - (count - before.count())));
        }
        long known =
                cursors.values().stream().mapToLong(PeerCursor::count).min().orElse(count);
        while (changes.size() > count - known) {
            changes.remove();
        }
        return pieces;
    }

    private void encodeUpdates(List<byte[]> pieces, Stream<Change> some) {
        Buffer[] piece = {Buffer.buffer()};
        some.map(PresenceGossip::encoded).forEach(one -> {
            if (piece[0].length() + one.length() >= PeerStatus.BYTES_MAX) {
                pieces.add(piece[0].getBytes());
                piece[0] = Buffer.buffer();
            }
            if (piece[0].length() == 0) {
                piece[0].appendByte(kind.cursors);
            }
            piece[0].appendBuffer(one);
        });
        if (piece[0].length() > 0) {
            pieces.add(piece[0].getBytes());
        }
    }

    private static Buffer encoded(Change change) {
        PresenceEntry present = change.present();
        Buffer out = Buffer.buffer().appendLong(change.id()).appendByte((byte) (present == null ? 0 : 1));
        for (String text : present == null ? List.of("", "") : List.of(present.where(), present.editor())) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            out.appendShort((short) bytes.length).appendBytes(bytes);
        }
        return out;
    }

    @Override
    public void onMessage(int peer, byte[] piece) {
        if (piece.length > 0 && piece[0] == kind.resetCode) {
            remote.removeServer(peer);
        } else if (piece.length > 0 && piece[0] == kind.cursors) {
            read(peer, Buffer.buffer(piece));
        } else {
            delegate.onMessage(peer, piece);
        }
    }

    /** Applies the complete entries of a message, even if it is truncated. */
    private void read(int peer, Buffer piece) {
        int at = 1;
        while (at + Long.BYTES + 1 + Short.BYTES <= piece.length()) {
            long id = piece.getLong(at);
            boolean local = piece.getByte(at + Long.BYTES) == 1;
            at += Long.BYTES + 1;
            List<String> texts = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                int length = at + Short.BYTES <= piece.length() ? piece.getUnsignedShort(at) : Integer.MAX_VALUE;
                if (length > piece.length() - at - Short.BYTES) {
                    return;
                }
                texts.add(length == 0 ? "" : piece.getString(at + Short.BYTES, at + Short.BYTES + length));
                at += Short.BYTES + length;
            }
            if (local) {
                remote.put(peer, id, new PresenceEntry(texts.get(0), texts.get(1)));
            } else {
                remote.remove(peer, id);
            }
        }
    }

    @Override
    public void onPeerLost(int peer) {
        delegate.onPeerLost(peer);
        cursors.remove(peer);
        remote.removeServer(peer);
    }
}
