package io.latchkey.server.zk;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.delivery.ChangeSet;
import io.latchkey.server.delivery.ChangeSubscription;
import io.latchkey.server.delivery.ChangeSubscription.FeedReader;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.DeliveryAck;
import io.latchkey.server.delivery.GrayOverlay;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.SubscriptionCharge;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.ReadScope;
import io.latchkey.server.security.authz.ReadScope.Sight;
import io.latchkey.zab.tree.AccessRules;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What one connection follows of the configuration. On its loop. */
final class SubscriptionHandler {
    /** How much one connection may follow. */
    static final int FEEDS_MAX = 1_000;

    private static final int EVENT_BYTES = 64;

    private final RequestProcessor processor;
    private final ReplyStream replies;
    private final ZkLoop loop;
    private final Map<Integer, KeyFollower> followers = new HashMap<>();

    SubscriptionHandler(RequestProcessor processor, ReplyStream replies, ZkLoop loop) {
        this.processor = processor;
        this.replies = replies;
        this.loop = loop;
    }

    void follow(int xid, ClientRequest.Follow r) {
        ConfigSubscriber who = subscriber(r);
        boolean seen = processor.sight().scope().of(r.path()) != Sight.NOTHING;
        loop.notedReads.note(loop.view().tree(), r.path(), seen, processor.caller());
        if (who == null || who.problem() != null) {
            answer(xid, ErrorCode.BAD_ARGUMENTS);
        } else if (!seen) {
            answer(xid, ErrorCode.NO_AUTH);
        } else if (followers.size() >= FEEDS_MAX && !followers.containsKey(r.id())) {
            answer(xid, ErrorCode.THROTTLED);
        } else {
            SubscriptionCharge charge = new SubscriptionCharge(loop.memory.ledger.watches, who);
            if (!charge.tryCharge(List.of())) {
                answer(xid, ErrorCode.THROTTLED);
                return;
            }
            KeyFollower follower = new KeyFollower(this, who, r.held(), charge);
            KeyFollower before = followers.put(r.id(), follower);
            if (before != null) {
                before.leave(false);
            }
            loop.server.deliveries.joined(who, processor.sessionId());
            answer(xid, ErrorCode.OK);
            follower.begin();
        }
    }

    void unfollow(int xid, ClientRequest.Unfollow r) {
        KeyFollower left = followers.remove(r.id());
        if (left != null) {
            left.leave(true);
        }
        answer(xid, ErrorCode.OK);
    }

    /** Null if no keys can be there. */
    private @Nullable ConfigSubscriber subscriber(ClientRequest.Follow r) {
        if (!r.path().startsWith(ConfigKey.ROOT + "/")) {
            return null;
        }
        ConfigKey key = ConfigKey.at(r.path());
        return new ConfigSubscriber(
                r.client(),
                r.id(),
                key == null ? r.path().substring(ConfigKey.ROOT.length() + 1) : key.namespace(),
                key == null ? "" : key.key(),
                r.application(),
                r.instance(),
                processor.connection.address,
                r.labels());
    }

    void taken(int xid, ClientRequest.Taken r) {
        KeyFollower follower = followers.get(r.id());
        if (follower != null && !follower.charge.tryCharge(r.refused())) {
            answer(xid, ErrorCode.THROTTLED);
            return;
        }
        if (follower != null) {
            follower.taken(r);
        }
        answer(xid, ErrorCode.OK);
    }

    private void answer(int xid, ErrorCode err) {
        replies.answer(xid, loop.view().tree().zxid(), err);
    }

    /** The connection can be written to again. */
    void onRoom() {
        if (!followers.isEmpty()) {
            List.copyOf(followers.values()).forEach(KeyFollower::onRoom);
        }
    }

    /** @param byItself whether the client has ended its session, so that nobody has to wait for it */
    void end(boolean byItself) {
        followers.values().forEach(follower -> follower.leave(byItself));
        followers.clear();
    }

    void taken(ConfigSubscriber who, long zxid, long tookMicros, List<DeliveryAck.Refusal> refused, boolean late) {
        loop.server.deliveries.taken(who, zxid, tookMicros, refused, late);
    }

    void owes(ConfigSubscriber who) {
        loop.server.deliveries.owes(who);
    }

    void left(ConfigSubscriber who, boolean byItself) {
        loop.server.deliveries.gone(who, byItself);
    }

    // ---- for its followers

    SubscriptionDispatcher hub() {
        return loop.feeds();
    }

    GrayReleaseStore grayReleases() {
        return loop.grayReleases;
    }

    boolean isFull() {
        if (!replies.isWritable()) {
            return true;
        }
        boolean full = loop.memory.ledger.responses.isFull() && loop.memory.ledger.sendBuffers.isFull();
        if (full) {
            loop.memory.await(processor.connection);
        }
        return full;
    }

    ReadScope scope() {
        return processor.sight().scope();
    }

    Caller caller() {
        return processor.caller();
    }

    void push(int id, boolean first, boolean last, long zxid, byte[] keys) {
        KeyFollower follower = followers.get(id);
        boolean replaced = first && follower != null && follower.isReplaced();
        int flags = (first ? ProtocolExtension.FIRST : 0)
                | (last ? ProtocolExtension.LAST : 0)
                | (replaced ? ProtocolExtension.REPLACED : 0);
        replies.event(zxid, EVENT_BYTES + keys.length, keys, out -> out.pushed(zxid, id, flags, keys));
        loop.later(processor.connection);
    }

    void flush() {
        processor.connection.endTurn();
    }

    /**
     * A connection that follows the keys below one path. It gets their values, then each change. When it needs all
     * values, they are read from one tree and sent part by part, as the client reads them. Loop only.
     */
    private static final class KeyFollower implements FeedReader {
        /** Values that are sent together. */
        private static final int PART_BYTES = 128 << 10;

        private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(1);

        /** Nodes that are looked at in one turn of the loop. */
        private static final int PART_NODES = 2_000;

        private final SubscriptionHandler connection;
        private final ConfigSubscriber who;
        private final ChangeSubscription feed;
        private final SubscriptionCharge charge;
        /** The gray releases that this client gets. */
        private final GrayOverlay overlay;

        private ReadScope scope;
        private @Nullable Restart restart;

        /** What was pushed last, and when it was committed, as this loop saw it. */
        private long pushedZxid;

        private long pushedNanos;
        /** The client waits for more before it shows what it was pushed last. */
        private boolean incomplete;
        /** When it was pushed the first thing that it has not taken yet. */
        private long owedNanos;

        private boolean owing;
        /**
         * What it has can't be told by zxids until it has taken all: it gets other values than everybody, or all again.
         */
        private boolean anew;

        /** From the last push to its receipt; 0 until that comes. */
        private long tookMicros;

        private long skippedZxid;
        private ClientRequest.@Nullable Taken taken;

        KeyFollower(SubscriptionHandler connection, ConfigSubscriber who, long held, SubscriptionCharge charge) {
            this.charge = charge;
            this.connection = connection;
            this.who = who;
            scope = connection.scope();
            overlay = new GrayOverlay(connection.grayReleases(), who);
            feed = new ChangeSubscription(connection.hub(), who.namespace(), this, held);
        }

        /** The client says what has become of the values. */
        void taken(ClientRequest.Taken r) {
            taken = r;
            boolean all = r.zxid() >= pushedZxid;
            if (all && pushedZxid > 0 && tookMicros == 0) { // it says the same again when it refuses other values
                tookMicros = Math.max(1, TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - pushedNanos));
            }
            boolean late = all && owing && System.nanoTime() - owedNanos > LATE_NANOS;
            owing &= !all;
            anew &= !all;
            long zxid = all ? Math.max(r.zxid(), skippedZxid) : anew ? 0 : r.zxid();
            connection.taken(who, zxid, tookMicros, r.refused(), late);
        }

        private void beginAnew() {
            anew = true;
            connection.owes(who);
        }

        /** Nobody has to wait for a client until it has changes that it may not see. */
        @Override
        public void skip(ChangeSet changes) {
            if (incomplete) {
                pushed(false, true, changes.tree().zxid(), new EncodedKeys().encoded());
                return;
            }
            boolean gray = changes.changes().isEmpty(); // others may get another value than before
            boolean followed = gray
                    || changes.changes().stream()
                            .anyMatch(change -> who.follows(change.key().key()));
            if (followed) {
                skipped(changes.zxid());
            }
        }

        /**
         * Gray releases may have changed meanwhile for others. Who has missed nothing is told so: only then he knows
         * that his values are the newest.
         */
        @Override
        public void caughtUp(long zxid) {
            if (pushedZxid == 0) {
                pushed(false, true, zxid, new EncodedKeys().encoded());
            }
            skipped(zxid);
        }

        private void skipped(long zxid) {
            skippedZxid = Math.max(skippedZxid, zxid);
            if (taken != null && taken.zxid() >= pushedZxid) {
                connection.taken(who, skippedZxid, 0, taken.refused(), false);
            }
        }

        /** Whether other data are there now than the client has. */
        boolean isReplaced() {
            return feed.isReplaced();
        }

        void begin() {
            connection.hub().add(feed);
        }

        void leave(boolean byItself) {
            restart = null;
            connection.hub().remove(feed);
            connection.left(who, byItself);
            connection.loop.followerLeft(charge);
        }

        /** The client has read something. */
        void onRoom() {
            if (restart != null) {
                proceed(restart);
            } else {
                feed.onRoom();
            }
        }

        @Override
        public boolean isFull() {
            return connection.isFull();
        }

        @Override
        public List<KeyChange> seen(List<KeyChange> changes, DataTree tree) {
            List<KeyChange> own = overlay.of(changes, tree);
            List<KeyChange> seen = own.stream()
                    .filter(change -> who.follows(change.key().key()) && mayRead(change.key(), tree))
                    .toList();
            return seen.size() == own.size() ? own : seen;
        }

        /** Of a key that is gone, the history tells who could read it. */
        private boolean mayRead(ConfigKey key, DataTree tree) {
            ZNode node = tree.node(key.path());
            ZNode known = node == null || node.data() == null ? tree.node(key.historyPath()) : node;
            return mayRead(key.path(), known);
        }

        private boolean mayRead(String path, @Nullable ZNode node) {
            return scope.of(path) == Sight.ALL
                    && (node == null || AccessRules.allows(node.acl(), Acl.READ, connection.caller()));
        }

        @Override
        public boolean mustRestart(long zxid, DataTree tree) {
            return overlay.hasMissed(zxid, tree);
        }

        @Override
        public void tell(ChangeSet changes) {
            if (overlay.told(changes.changes())) {
                beginAnew();
            }
            pushed(false, changes.isComplete(), changes.tree().zxid(), changes.as(EncodedKeys.ENCODED));
        }

        private void pushed(boolean first, boolean last, long zxid, byte[] keys) {
            pushedZxid = zxid;
            pushedNanos = System.nanoTime();
            incomplete = !last;
            tookMicros = 0;
            if (!owing) {
                owing = true;
                owedNanos = pushedNanos;
            }
            connection.push(who.feed(), first, last, zxid, keys);
        }

        @Override
        public void beat(long zxid) {
            // the connection has its own signs of life
        }

        @Override
        public void waiting() {
            // a server that does not serve closes its connections
        }

        /** Who may read more than before, or less, gets everything again. */
        @Override
        public void checkRights(DataTree tree, AccessPolicy rights) {
            ReadScope now = connection.scope();
            if (now != scope) {
                scope = now;
                restart = null;
                feed.again();
            }
        }

        @Override
        public void flush() {
            connection.flush();
        }

        @Override
        public void end() {
            // the connection is closed by its loop
        }

        // ---- all values

        @Override
        public void restart(DataTree tree) {
            Restart begun = new Restart(tree);
            restart = begun;
            beginAnew();
            proceed(begun);
        }

        private void proceed(Restart mine) {
            while (restart == mine && !isFull()) {
                boolean first = mine.first;
                byte[] part = mine.next();
                boolean last = mine.todo.isEmpty();
                pushed(first, last, mine.tree.zxid(), part);
                if (last) {
                    restart = null;
                    feed.restarted(mine.tree.zxid());
                }
            }
        }

        private record Place(String path, ZNode node) {}

        /** The way through all keys of one tree. */
        private final class Restart {
            private final DataTree tree;
            private final ConfigTree center;
            private final Deque<Place> todo = new ArrayDeque<>();
            private final Map<String, KeyChange> gray;
            private boolean first = true;

            Restart(DataTree tree) {
                this.tree = tree;
                this.center = new ConfigTree(tree);
                this.gray = overlay.values(tree);
                overlay.begin(gray);
                String namespace = ConfigKey.namespacePath(who.namespace());
                String root = who.prefix().isEmpty() ? namespace : namespace + "/" + who.prefix();
                ZNode node = tree.node(root);
                if (node != null) {
                    todo.add(new Place(root, node));
                }
            }

            byte[] next() {
                EncodedKeys part = new EncodedKeys();
                if (first) {
                    first = false;
                    gray.values().stream()
                            .filter(change -> change.value() != null && mayRead(change.key(), tree))
                            .forEach(part::add);
                }
                int nodes = 0;
                while (!todo.isEmpty() && part.size() < PART_BYTES && nodes++ < PART_NODES) {
                    Place place = todo.removeLast();
                    add(place, part);
                    for (String name : place.node().childNames()) {
                        ZNode child = place.node().child(name);
                        if (child != null) {
                            todo.add(new Place(place.path() + "/" + name, child));
                        }
                    }
                }
                return part.encoded();
            }

            private void add(Place place, EncodedKeys part) {
                ConfigKey key = ConfigKey.at(place.path());
                byte[] value = place.node().data();
                boolean isGray = key != null && gray.containsKey(key.key());
                if (key != null && value != null && !isGray && mayRead(place.path(), place.node())) {
                    int version = center.version(key);
                    part.add(
                            key.key(),
                            version == 0 ? place.node().stat().version() : version,
                            place.node().stat().mzxid(),
                            value);
                }
            }
        }

        /** Keys with their values as followers get them, encoded once for all connections of a loop. */
        private static final class EncodedKeys {
            /** The same object each time, so that each set of changes is encoded once. */
            static final Function<ChangeSet, byte[]> ENCODED = EncodedKeys::encode;

            private static final int START_BYTES = 256;

            private final ByteBuf bytes = Unpooled.buffer(START_BYTES);
            private final JuteWriter out = new JuteWriter(bytes);
            private int count;

            private static byte[] encode(ChangeSet changes) {
                EncodedKeys keys = new EncodedKeys();
                changes.changes().forEach(keys::add);
                return keys.encoded();
            }

            void add(KeyChange change) {
                add(
                        change.key().key(),
                        change.revision().version(),
                        change.revision().zxid(),
                        change.value());
            }

            /** @param value null if the key is gone */
            void add(String key, int version, long zxid, byte @Nullable [] value) {
                count++;
                out.string(key);
                out.int32(version);
                out.int64(zxid);
                out.buffer(value);
            }

            int size() {
                return bytes.readableBytes();
            }

            /** Their number, then each. */
            byte[] encoded() {
                byte[] all = new byte[Integer.BYTES + bytes.readableBytes()];
                ByteBuf whole = Unpooled.wrappedBuffer(all).clear();
                whole.writeInt(count).writeBytes(bytes, bytes.readerIndex(), bytes.readableBytes());
                return ByteBufUtil.getBytes(whole, 0, all.length, false);
            }
        }
    }
}
