package io.latchkey.server.delivery;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.peer.PeerGossip;
import io.latchkey.server.peer.PeerStatus;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Id;
import io.vertx.core.buffer.Buffer;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gossips this server's subscribers and their delivery acknowledgments to the other servers. Called on the event loop
 * of the peer links.
 */
public final class DeliveryGossip implements PeerGossip {
    private final DeliveryTable table;
    private final Map<Integer, PeerCursor> cursors = new HashMap<>();
    private final Map<Integer, SentCounts> sentCounts = new HashMap<>();

    /** By peer: the identities of the subscribers that its next pieces announce. */
    private final Map<Integer, Map<ConfigSubscriber.Id, SubscriberIdentity>> announced = new HashMap<>();

    /** By peer: the entries that do not fit in its next acknowledgment. */
    private final Map<Integer, List<DeliveryRemark>> overflow = new HashMap<>();

    private record SentCounts(long link, long revision, Map<String, Integer> counts) {}

    /** @param change the table change up to which the peer is current */
    private record PeerCursor(long link, long change) {}

    public DeliveryGossip(DeliveryTable table) {
        this.table = table;
    }

    @Override
    public List<byte[]> pendingMessages(int peer, long link) {
        List<Buffer> entries = new ArrayList<>();
        addInstances(peer, link, entries);
        addCounts(peer, link, entries);
        List<Buffer> pieces = new ArrayList<>();
        for (Buffer entry : entries) {
            if (pieces.isEmpty() || pieces.getLast().length() + entry.length() > PeerStatus.BYTES_MAX) {
                pieces.add(entry);
            } else {
                pieces.getLast().appendBuffer(entry);
            }
        }
        return pieces.stream().map(Buffer::getBytes).toList();
    }

    private void addCounts(int peer, long link, List<Buffer> entries) {
        SentCounts sent = sentCounts.get(peer);
        long revision = table.anonymous().revision();
        if (sent != null && sent.link() == link && sent.revision() == revision) {
            return;
        }
        Map<String, Integer> before = sent == null || sent.link() != link ? Map.of() : sent.counts();
        Map<String, Integer> now = table.anonymous().localCounts();
        sentCounts.put(peer, new SentCounts(link, revision, now));
        Stream.concat(before.keySet().stream(), now.keySet().stream())
                .distinct()
                .forEach(namespace -> {
                    int count = now.getOrDefault(namespace, 0);
                    if (count != before.getOrDefault(namespace, 0)) {
                        entries.add(DeliveryGossipCodec.anonymous(namespace, count));
                    }
                });
    }

    private void addInstances(int peer, long link, List<Buffer> entries) {
        PeerCursor before = cursors.get(peer);
        boolean fresh = before == null || before.link() != link;
        long from = fresh || before == null ? 0 : before.change();
        if (!fresh && !table.hasChangedSince(from)) {
            return;
        }
        // While another thread is changing the table, the cursor stays, so the visible changes are sent again later.
        long now = table.changes(from);
        if (fresh) {
            entries.add(Buffer.buffer().appendByte(DeliveryGossipCodec.RESET));
        }
        for (DeliveryTable.LocalSubscriber each : table.localChangedSince(from)) {
            boolean isNew = each.joined() > from;
            // The identity comes first, so that no subscriber is ever listed without its own.
            if (isNew && each.subscriber().identity().principal() != null) {
                entries.add(DeliveryGossipCodec.identity(each.subscriber()));
            }
            Buffer entry = isNew
                    ? DeliveryGossipCodec.whole(each.subscriber(), each.receipt(), entries)
                    : DeliveryGossipCodec.receipt(each.subscriber().id(), each.receipt(), entries);
            entries.add(entry);
        }
        cursors.put(peer, new PeerCursor(link, now));
    }

    @Override
    public void onMessage(int peer, byte[] piece) {
        DeliveryGossipCodec.read(
                peer,
                piece,
                table,
                announced.computeIfAbsent(peer, any -> new HashMap<>()),
                overflow.computeIfAbsent(peer, any -> new ArrayList<>()));
    }

    @Override
    public void onPeerLost(int peer) {
        cursors.remove(peer);
        sentCounts.remove(peer);
        announced.remove(peer);
        overflow.remove(peer);
        table.lostPeer(peer);
    }

    /** The wire format of subscriber gossip. */
    record DeliveryGossipCodec(ByteBuffer in, List<DeliveryRemark> overflow) {
        /** Resets the sender's state, discarding everything it sent before. */
        static final byte RESET = 1;

        private static final Logger log = LoggerFactory.getLogger(DeliveryGossipCodec.class);
        private static final byte WHOLE = 2;
        private static final byte RECEIPT = 3;
        private static final byte ANONYMOUS = 4;
        private static final byte IDENTITY = 5;
        /** An entry of the next acknowledgment. It comes first, so that no acknowledgment is visible without it. */
        private static final byte OVERFLOW = 6;

        private static final byte OVER_HTTP = 0;
        private static final byte ON_CLIENT_PORT = 1;
        private static final byte TRUSTED = 2;
        /** Ensures that a client and its acknowledgment always fit in one message. */
        private static final int REFUSED_BYTES_MAX = 1_500;

        private static final int REASON_CHARACTERS_MAX = 200;

        /** Enough for the prefix that determines the status. */
        private static final int OVERFLOW_REASON_CHARACTERS_MAX = 40;

        private static final int OVERFLOW_BYTES_MAX = 20_000;

        static Buffer whole(ConfigSubscriber subscriber, DeliveryAck receipt, List<Buffer> more) {
            Buffer out = Buffer.buffer().appendByte(WHOLE);
            id(out, subscriber.id());
            text(out, subscriber.namespace());
            text(out, subscriber.prefix());
            text(out, subscriber.application());
            text(out, subscriber.instance());
            text(out, subscriber.address());
            out.appendByte((byte) subscriber.labels().size());
            subscriber.labels().forEach((name, value) -> {
                text(out, name);
                text(out, value);
            });
            return body(out, receipt, more);
        }

        static Buffer receipt(ConfigSubscriber.Id id, DeliveryAck receipt, List<Buffer> more) {
            Buffer out = Buffer.buffer().appendByte(RECEIPT);
            id(out, id);
            return body(out, receipt, more);
        }

        /** Omits the ACL IDs that do not fit in one message, so the subscriber may count for fewer keys than it reads. */
        static Buffer identity(ConfigSubscriber subscriber) {
            Identity identity = Objects.requireNonNull(subscriber.identity().principal());
            Caller caller = subscriber.identity().clientPortCaller();
            Buffer out = Buffer.buffer().appendByte(IDENTITY);
            id(out, subscriber.id());
            text(out, identity.kind().name());
            text(out, identity.name());
            out.appendByte(caller == null ? OVER_HTTP : caller.trusted() ? TRUSTED : ON_CLIENT_PORT);
            for (Id id : caller == null ? List.<Id>of() : caller.ids()) {
                Buffer one = Buffer.buffer();
                text(one, id.scheme());
                text(one, id.id());
                if (out.length() + one.length() + Short.BYTES <= PeerStatus.BYTES_MAX) {
                    out.appendBuffer(one);
                }
            }
            text(out, "");
            return out;
        }

        private SubscriberIdentity identity() {
            Identity identity = new Identity(Identity.IdentityType.valueOf(text()), text());
            byte port = in.get();
            List<Id> ids = new ArrayList<>();
            for (String scheme = text(); !scheme.isEmpty(); scheme = text()) {
                ids.add(new Id(scheme, text()));
            }
            return new SubscriberIdentity(
                    identity, port == OVER_HTTP ? null : new Caller(List.copyOf(ids), port == TRUSTED));
        }

        static Buffer anonymous(String namespace, int count) {
            Buffer out = Buffer.buffer().appendByte(ANONYMOUS);
            text(out, namespace);
            return out.appendInt(count);
        }

        private static void id(Buffer out, ConfigSubscriber.Id id) {
            out.appendLong(id.client()).appendInt(id.feed());
        }

        /**
         * Omits only warnings. If any other entry exceeds the limits, the client is reported as pending.
         *
         * @param more receives the {@link #OVERFLOW} entries
         */
        private static Buffer body(Buffer out, DeliveryAck receipt, List<Buffer> more) {
            int capacity = Math.min(REFUSED_BYTES_MAX, PeerStatus.BYTES_MAX - out.length() - 2 - 3 * Long.BYTES);
            Buffer refused = Buffer.buffer();
            int count = 0;
            int overflowBytes = 0;
            boolean complete = true;
            for (DeliveryRemark each : receipt.refused().stream()
                    .sorted(Comparator.comparingInt(DeliveryGossipCodec::rank))
                    .toList()) {
                Buffer one = entry(Buffer.buffer(), each, REASON_CHARACTERS_MAX);
                if (refused.length() + one.length() <= capacity) {
                    refused.appendBuffer(one);
                    count++;
                } else if (!each.isWarning()) {
                    Buffer brief = entry(Buffer.buffer().appendByte(OVERFLOW), each, OVERFLOW_REASON_CHARACTERS_MAX);
                    overflowBytes += brief.length();
                    complete &= brief.length() <= PeerStatus.BYTES_MAX && overflowBytes <= OVERFLOW_BYTES_MAX;
                    if (complete) {
                        more.add(brief);
                    }
                }
            }
            return out.appendByte((byte) receipt.presence().code)
                    .appendLong(receipt.sinceMs())
                    .appendLong(complete ? receipt.zxid() : 0)
                    .appendLong(receipt.tookMicros())
                    .appendByte((byte) count)
                    .appendBuffer(refused);
        }

        private static Buffer entry(Buffer out, DeliveryRemark entry, int reasonCharactersMax) {
            text(out, entry.key());
            out.appendInt(entry.encodedVersion());
            String reason = entry.encodedReason();
            text(out, reason.substring(0, Math.min(reasonCharactersMax, reason.length())));
            return out;
        }

        private DeliveryRemark entry() {
            return DeliveryRemark.decode(text(), in.getInt(), text());
        }

        /** The overflow has shorter reasons, so the entries that stop a rollout or fail a wait come first. */
        private static int rank(DeliveryRemark entry) {
            return switch (entry.kind()) {
                case REFUSED -> entry.isGray() ? 0 : 2;
                case RESTART, OVERRIDDEN, UNCONFIRMED -> entry.isGray() ? 1 : 3;
                case RECYCLED, LOST -> 1;
                case UNREAD -> 4;
            };
        }

        private static void text(Buffer out, String text) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            out.appendShort((short) bytes.length).appendBytes(bytes);
        }

        /** Applies a message from a peer, skipping unreadable content. */
        static void read(
                int peer,
                byte[] piece,
                DeliveryTable table,
                Map<ConfigSubscriber.Id, SubscriberIdentity> announced,
                List<DeliveryRemark> overflow) {
            try {
                new DeliveryGossipCodec(ByteBuffer.wrap(piece), overflow).read(peer, table, announced);
            } catch (BufferUnderflowException | IllegalArgumentException e) {
                log.debug("server {} sent a delivery report in an unsupported format: {}", peer, e.toString());
            }
        }

        private void read(int peer, DeliveryTable table, Map<ConfigSubscriber.Id, SubscriberIdentity> announced) {
            while (in.hasRemaining()) {
                byte kind = in.get();
                switch (kind) {
                    case RESET -> {
                        table.forgetPeer(peer);
                        announced.clear();
                        overflow.clear();
                    }
                    case OVERFLOW -> overflow.add(entry());
                    case IDENTITY -> announced.put(new ConfigSubscriber.Id(in.getLong(), in.getInt()), identity());
                    case WHOLE -> {
                        ConfigSubscriber subscriber = new ConfigSubscriber(
                                in.getLong(), in.getInt(), text(), text(), text(), text(), text(), labels());
                        SubscriberIdentity identity = Objects.requireNonNullElse(
                                announced.remove(subscriber.id()), SubscriberIdentity.UNKNOWN);
                        table.peerUpdate(
                                peer, subscriber.with(subscriber.client(), identity, subscriber.readable()), receipt());
                    }
                    case ANONYMOUS -> table.anonymous().setPeerCount(peer, text(), in.getInt());
                    case RECEIPT ->
                        table.peerUpdate(peer, new ConfigSubscriber.Id(in.getLong(), in.getInt()), receipt());
                    default -> throw new IllegalArgumentException("kind " + kind);
                }
            }
        }

        private Map<String, String> labels() {
            Map<String, String> labels = new HashMap<>();
            for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
                labels.put(text(), text());
            }
            return labels;
        }

        private DeliveryAck receipt() {
            SubscriberPresence presence = SubscriberPresence.of(in.get());
            long since = in.getLong();
            long zxid = in.getLong();
            long took = in.getLong();
            List<DeliveryRemark> refused = new ArrayList<>();
            for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
                refused.add(entry());
            }
            refused.addAll(overflow);
            overflow.clear();
            return new DeliveryAck(presence, since, zxid, took, refused);
        }

        private String text() {
            byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
            in.get(bytes);
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }
}
