package io.latchkey.server.monitoring;

import io.latchkey.server.monitoring.RemotePresenceTable.Present;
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
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A peer that has missed more changes receives the full state. */
    private static final int CHANGES_MAX = 10_000;

    private final PeerGossip rest;
    private final Kind kind;
    private final RemotePresenceTable elsewhere;
    private final Supplier<Map<Long, Present>> here;
    private final LongSupplier nanos;
    private final Map<Integer, Told> told = new HashMap<>();
    private Map<Long, Present> seen = Map.of();
    /** The recent changes that some peer has not received yet. */
    private final ArrayDeque<Change> changes = new ArrayDeque<>();

    private long count; // The total number of changes.
    private long lookedNanos;

    /** The type of presence. A message starts with its code, or with the code plus one to reset the sender's state. */
    public enum Kind {
        /** Clients, by session. */
        SESSIONS(16),
        /** Users editing a key, by window. */
        EDITORS(18);

        private final byte told;
        private final byte afresh;

        Kind(int code) {
            this.told = (byte) code;
            this.afresh = (byte) (code + 1);
        }
    }

    /** @param present null for a departure */
    private record Change(long id, @Nullable Present present) {}

    /** @param count the number of changes that the peer has received */
    private record Told(long link, long count) {}

    /**
     * @param rest the handler of all other gossip
     * @param elsewhere receives the peers' entries
     * @param here supplies this server's entries; if there can be many, it must return the same map while nothing
     *     changes
     * @param nanos a clock like {@link System#nanoTime}
     */
    public PresenceGossip(
            PeerGossip rest,
            Kind kind,
            RemotePresenceTable elsewhere,
            Supplier<Map<Long, Present>> here,
            LongSupplier nanos) {
        this.rest = rest;
        this.kind = kind;
        this.elsewhere = elsewhere;
        this.here = here;
        this.nanos = nanos;
        this.lookedNanos = nanos.getAsLong() - LOOK_NANOS;
    }

    private void look() {
        long nowNanos = nanos.getAsLong();
        if (nowNanos - lookedNanos < LOOK_NANOS) {
            return;
        }
        lookedNanos = nowNanos;
        Map<Long, Present> now = here.get();
        if (now == seen) {
            return;
        }
        now.forEach((id, present) -> {
            if (!present.equals(seen.get(id))) {
                note(new Change(id, present));
            }
        });
        seen.keySet().stream().filter(id -> !now.containsKey(id)).forEach(id -> note(new Change(id, null)));
        seen = now;
    }

    private void note(Change change) {
        changes.add(change);
        count++;
        if (changes.size() > CHANGES_MAX) {
            changes.remove();
        }
    }

    @Override
    public List<byte[]> since(int peer, long link) {
        look();
        Told before = told.get(peer);
        if (before != null && before.link() == link && before.count() == count) {
            return rest.since(peer, link); // The common case; this is called very often.
        }
        List<byte[]> pieces = new ArrayList<>(rest.since(peer, link));
        told.put(peer, new Told(link, count));
        if (before == null || before.link() != link || count - before.count() > changes.size()) {
            pieces.add(new byte[] {kind.afresh});
            tell(pieces, seen.entrySet().stream().map(one -> new Change(one.getKey(), one.getValue())));
        } else {
            tell(pieces, changes.stream().skip(changes.size() - (count - before.count())));
        }
        long known = told.values().stream().mapToLong(Told::count).min().orElse(count);
        while (changes.size() > count - known) {
            changes.remove();
        }
        return pieces;
    }

    private void tell(List<byte[]> pieces, Stream<Change> some) {
        Buffer[] piece = {Buffer.buffer()};
        some.map(PresenceGossip::encoded).forEach(one -> {
            if (piece[0].length() + one.length() >= PeerStatus.BYTES_MAX) {
                pieces.add(piece[0].getBytes());
                piece[0] = Buffer.buffer();
            }
            if (piece[0].length() == 0) {
                piece[0].appendByte(kind.told);
            }
            piece[0].appendBuffer(one);
        });
        if (piece[0].length() > 0) {
            pieces.add(piece[0].getBytes());
        }
    }

    private static Buffer encoded(Change change) {
        Present present = change.present();
        Buffer out = Buffer.buffer().appendLong(change.id()).appendByte((byte) (present == null ? 0 : 1));
        for (String text : present == null ? List.of("", "") : List.of(present.where(), present.who())) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            out.appendShort((short) bytes.length).appendBytes(bytes);
        }
        return out;
    }

    @Override
    public void heardNews(int peer, byte[] piece) {
        if (piece.length > 0 && piece[0] == kind.afresh) {
            elsewhere.forget(peer);
        } else if (piece.length > 0 && piece[0] == kind.told) {
            read(peer, Buffer.buffer(piece));
        } else {
            rest.heardNews(peer, piece);
        }
    }

    /** Applies the complete entries of a message, even if it is truncated. */
    private void read(int peer, Buffer piece) {
        int at = 1;
        while (at + Long.BYTES + 1 + Short.BYTES <= piece.length()) {
            long id = piece.getLong(at);
            boolean here = piece.getByte(at + Long.BYTES) == 1;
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
            if (here) {
                elsewhere.put(peer, id, new Present(texts.get(0), texts.get(1)));
            } else {
                elsewhere.remove(peer, id);
            }
        }
    }

    @Override
    public void lostPeer(int peer) {
        rest.lostPeer(peer);
        told.remove(peer);
        elsewhere.forget(peer);
    }
}
