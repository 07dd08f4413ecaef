package io.latchkey.server.zk.subscription;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.delivery.ChangeSet;
import io.latchkey.server.delivery.ChangeSubscriber;
import io.latchkey.server.delivery.ChangeSubscription;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.GrayOverlay;
import io.latchkey.server.delivery.HeldKeys;
import io.latchkey.server.delivery.SubscriptionCharge;
import io.latchkey.server.delivery.SubscriptionCursor;
import io.latchkey.server.delivery.Withheld;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Visibility;
import io.latchkey.server.zk.codec.ClientRequest;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A connection's subscription to the keys under one path. It receives their values and then each change. A full
 * snapshot is read from one tree and sent in parts, at the client's pace. Confined to the event loop.
 */
final class KeySubscriber implements ChangeSubscriber {
    private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Exceeds any cursor that a server sends, and bounds what a subscription retains. */
    private static final int CURSOR_CHARACTERS_MAX = 8_192;

    private final SubscribingConnection connection;
    private final LoopSubscriptions loop;
    private final ConfigSubscriber subscriber;
    private final String subscribedPath;
    private final ChangeSubscription feed;
    final SubscriptionCharge charge;
    /** The client's gray values. */
    private final GrayOverlay overlay;

    private final SubscriptionAccess access;
    /** The client's cursor, or null once the server knows which values the client has. */
    private @Nullable SubscriptionCursor presented;

    /** The key after which the next snapshot continues an interrupted one, or empty. */
    private String afterKey = "";
    /** The {@link SubscriptionCursor#scope} of the values that were sent. */
    private long scope;

    /** Whether this subscription has started a snapshot from the first key. */
    private boolean reloaded;

    private boolean joined;
    private boolean left;
    private @Nullable Withheld withheld;
    private @Nullable SnapshotTransfer restart;
    /** The zxid at which that snapshot began, possibly on an earlier connection. */
    private long snapshotZxid;
    /** Whether the next part of that snapshot makes the client discard its values. */
    private boolean replacing;

    /** The last pushed zxid, and when this event loop saw it committed. */
    private long pushedZxid;

    private long pushedNanos;
    /** Whether the client is waiting for more before it exposes the last push. */
    private boolean incomplete = true;
    /** The time of the oldest unacknowledged push. */
    private long pendingSinceNanos;

    private boolean ackPending;
    /**
     * Whether zxids do not describe the client's state until it has acknowledged everything, because it is
     * receiving gray values or a full snapshot, or may have received them on an earlier connection.
     */
    private boolean resyncing = true;

    /** The time from the last push to its acknowledgment, or 0 until that arrives. */
    private long tookMicros;

    private long skippedZxid;
    private ClientRequest.@Nullable AckDelivery taken;

    KeySubscriber(
            SubscribingConnection connection,
            LoopSubscriptions loop,
            ConfigSubscriber subscriber,
            ClientRequest.Subscribe request,
            String cursor,
            SubscriptionCharge charge) {
        this.charge = charge;
        this.connection = connection;
        this.loop = loop;
        this.subscriber = subscriber;
        this.subscribedPath = request.path();
        SubscriptionCursor from =
                cursor.length() > CURSOR_CHARACTERS_MAX ? SubscriptionCursor.NONE : SubscriptionCursor.decode(cursor);
        // Keys without a history, as after an import, do not identify their cluster.
        boolean identified =
                from.held() != null && !(request.reload() && from.held().origin() == 0);
        presented = identified ? from : SubscriptionCursor.NONE;
        overlay = new GrayOverlay(loop.grayReleases, subscriber);
        access = new SubscriptionAccess(subscriber, overlay, request, connection.readFilter(), loop.view.tree());
        feed = new ChangeSubscription(
                loop.dispatcher, subscriber.namespace(), this, from.zxid(), connection.pushLane());
    }

    /** Handles a delivery acknowledgment. */
    void acknowledge(ClientRequest.AckDelivery r) {
        taken = r;
        boolean all = coversAllPushes(r);
        if (all && tookMicros == 0) { // The client repeats the acknowledgment when its rejected values change.
            tookMicros = Math.max(1, TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - pushedNanos));
        }
        boolean late = all && ackPending && System.nanoTime() - pendingSinceNanos > LATE_NANOS;
        ackPending &= !all;
        resyncing &= !all;
        long zxid = all ? Math.max(pushedZxid, skippedZxid) : resyncing ? 0 : Math.min(r.zxid(), pushedZxid);
        loop.deliveries.acknowledge(subscriber, zxid, tookMicros, reported(), late);
    }

    /** A higher zxid refers to values from before a loss of data. */
    private boolean coversAllPushes(ClientRequest.AckDelivery r) {
        return !incomplete && r.zxid() == pushedZxid;
    }

    /** Returns the entries for the delivery status. */
    private List<DeliveryRemark> reported() {
        return DeliveryRemark.withLost(
                withheld == null ? List.of() : withheld.lostKeys(), taken == null ? List.of() : taken.refused());
    }

    private void beginResync() {
        resyncing = true;
        loop.deliveries.markPending(subscriber);
    }

    /** A subscription can be older than the audit setting of its namespace. */
    private void audit(DataTree tree) {
        loop.readAuditCache.audit(tree, subscribedPath, true, connection.caller());
    }

    /** Delivery does not wait for a client to acknowledge changes that it may not see. */
    @Override
    public void skip(ChangeSet changes) {
        boolean gray = changes.changes().isEmpty(); // Other clients' gray values may have changed.
        boolean followed = gray
                || changes.changes().stream()
                        .anyMatch(change -> subscriber.subscribesTo(change.key().key()));
        if (followed) {
            skipped(changes.zxid());
        }
    }

    /** Gray releases may have changed for other clients. */
    @Override
    public void caughtUp(long zxid) {
        skipped(zxid);
    }

    private void skipped(long zxid) {
        skippedZxid = Math.max(skippedZxid, zxid);
        if (taken != null && coversAllPushes(taken)) {
            loop.deliveries.acknowledge(subscriber, skippedZxid, 0, taken.refused(), false);
        }
    }

    /** Lists the client in the delivery status, once it may read anything or if it still runs on earlier values. */
    void join() {
        boolean hasValues = presented != null && presented.provesEarlierRead(loop.view.tree(), subscriber.namespace());
        if (!joined && (hasValues || access.visibility() != Visibility.NOTHING)) {
            joined = true;
            loop.deliveries.joined(subscriber, connection.sessionId());
        }
    }

    void begin() {
        ZNode root = loop.view.tree().node(subscribedPath);
        loop.dispatcher.add(feed);
        if (!reloaded && root != null) {
            // A change of an ACL has no zxid, so the client may have missed one.
            loop.inBackground(() -> SubscriptionAccess.usesAcls(root)).onComplete(usesAcls -> {
                if (!left && !reloaded && (usesAcls.failed() || usesAcls.result())) {
                    resync();
                    flush();
                }
            });
        }
    }

    private void resync() {
        restart = null;
        feed.resync();
    }

    void leave(boolean byItself) {
        setWithheld(null);
        left = true;
        restart = null;
        connection.discardPushes(subscriber.feed());
        loop.dispatcher.remove(feed);
        loop.deliveries.unregister(subscriber, byItself);
        loop.onSubscriberLeft(charge);
    }

    /** Called when the client's buffer has drained. */
    void onDrain() {
        if (restart != null) {
            proceed(restart);
        } else {
            feed.onDrain();
        }
    }

    @Override
    public boolean isFull() {
        return connection.isFull();
    }

    @Override
    public List<KeyChange> filterVisible(List<KeyChange> changes, DataTree tree) {
        Map<String, KeyChange> gray = overlay.values(tree);
        List<KeyChange> seen = changes.stream()
                .filter(change -> receivesPublished(change.key(), gray, tree))
                .toList();
        return seen.size() == changes.size() ? changes : seen;
    }

    private boolean receivesPublished(ConfigKey key, Map<String, KeyChange> gray, DataTree tree) {
        return subscriber.subscribesTo(key.key()) && !gray.containsKey(key.key()) && access.mayRead(key, tree);
    }

    /** Checks the client's cursor once. From then on, this subscription tracks what the client has. */
    @Override
    public boolean needsSnapshot(long zxid, DataTree tree) {
        SubscriptionCursor cursor = presented;
        if (cursor == null) {
            return false;
        }
        presented = null;
        adopt(overlay.values(tree));
        if (!cursor.canResume(tree, subscriber.namespace(), scope)) {
            return true;
        }
        afterKey = cursor.afterKey();
        return !afterKey.isEmpty();
    }

    private void adopt(Map<String, KeyChange> gray) {
        overlay.markSent(gray);
        scope = SubscriptionCursor.scopeOf(subscriber, gray, access.permissions());
    }

    /** A client that missed nothing is still notified, because only then does it know that its values are current. */
    @Override
    public boolean needsUpdate(DataTree tree) {
        return incomplete || !overlay.unsent(tree).isEmpty();
    }

    /** Every push brings the gray values up to its tree, so that a catch-up can stop after any push. */
    @Override
    public void send(ChangeSet changes) {
        DataTree tree = changes.tree();
        List<KeyChange> gray = overlay.unsent(tree);
        if (!changes.changes().isEmpty() || !gray.isEmpty()) {
            audit(tree);
        }
        ChangeSet all = changes;
        if (!gray.isEmpty()) {
            adopt(overlay.values(tree));
            beginResync();
            Map<ConfigKey, KeyChange> byKey = new LinkedHashMap<>();
            changes.changes().forEach(change -> byKey.put(change.key(), change));
            readable(gray, tree).forEach(change -> byKey.putIfAbsent(change.key(), change));
            all = changes.with(List.copyOf(byKey.values()));
        }
        EncodedKeys keys = all.encode(EncodedKeys.ENCODED);
        boolean last = changes.isComplete();
        pushed(false, last, tree.zxid(), keys, cursor(tree, last ? tree.zxid() : changes.zxid(), last, ""));
    }

    private List<KeyChange> readable(Collection<KeyChange> changes, DataTree tree) {
        return changes.stream()
                .filter(change -> access.mayRead(change.key(), tree))
                .toList();
    }

    private String cursor(DataTree tree, long zxid, boolean complete, String lastKey) {
        SubscriptionCursor.Held held = SubscriptionCursor.Held.at(tree, subscriber.namespace(), zxid, HeldKeys.NONE);
        return new SubscriptionCursor(zxid, scope, complete, lastKey, held).encode();
    }

    private void pushed(boolean first, boolean last, long zxid, EncodedKeys keys, String cursor) {
        pushedZxid = zxid;
        pushedNanos = System.nanoTime();
        incomplete = !last;
        tookMicros = 0;
        if (!ackPending) {
            ackPending = true;
            pendingSinceNanos = pushedNanos;
        }
        int flags = last ? ProtocolExtension.LAST : 0;
        if (first) {
            flags |= ProtocolExtension.FIRST
                    | (feed.isReplaced() ? ProtocolExtension.REPLACED : 0)
                    | ProtocolExtension.CHECKED;
        }
        connection.push(subscriber.feed(), flags, zxid, keys.segments(), cursor);
    }

    @Override
    public void heartbeat(long zxid) {
        // The connection has its own heartbeats.
    }

    @Override
    public void onNotServing() {
        // A server that is not serving closes its connections.
    }

    /** Sends a full snapshot if the client's read scope has changed. */
    @Override
    public void checkPermissions(DataTree tree, AccessPolicy policy) {
        if (access.update(connection.readFilter(), tree)) {
            join();
            resync();
        }
    }

    @Override
    public boolean onAclChanged(ConfigKey key, DataTree before, DataTree after) {
        boolean affected = access.aclChanged(key, before, after);
        if (affected) {
            restart = null;
        }
        return affected;
    }

    @Override
    public void flush() {
        connection.flush();
    }

    @Override
    public void end() {
        // The event loop closes the connection.
    }

    // Full snapshots.

    @Override
    public void sendSnapshot(DataTree tree) {
        String after = afterKey;
        afterKey = "";
        presented = null;
        reloaded |= after.isEmpty();
        incomplete = true;
        beginResync();
        Withheld reason = access.check(tree);

        if (reason != null) {
            withhold(reason, tree);
            return;
        }
        if (withheld != null) {
            setWithheld(null);
            loop.deliveries.acknowledge(subscriber, 0, 0, reported(), false);
        }
        audit(tree);
        startTransfer(tree, after);
    }

    /** The snapshot includes gray deletions, so that the client can reject them. */
    private void startTransfer(DataTree tree, String after) {
        Map<String, KeyChange> gray = overlay.values(tree);
        adopt(gray);
        replacing = after.isEmpty();
        List<KeyChange> leading = replacing ? readable(gray.values(), tree) : List.of();
        snapshotZxid = after.isEmpty() ? tree.zxid() : feed.position();
        SnapshotTransfer begun =
                new SnapshotTransfer(tree, subscriber, leading, key -> receivesPublished(key, gray, tree), after);
        restart = begun;
        Future<List<String>> keys = loop.keysOf(subscriber, tree);
        boolean deferred = !keys.isComplete();
        keys.onSuccess(sorted -> {
                    begun.start(sorted);
                    feed.inTurn(() -> proceed(begun));
                    if (deferred && !left) {
                        flush();
                    }
                })
                .onFailure(connection::fail);
    }

    private void setWithheld(@Nullable Withheld reason) {
        if (!left && (withheld == null) != (reason == null)) {
            loop.deliveries.withheld().addAndGet(reason == null ? -1 : 1);
        }
        withheld = reason;
    }

    private void withhold(Withheld reason, DataTree tree) {
        restart = null;
        feed.withhold();
        if (!reason.equals(withheld)) {
            setWithheld(reason);
            loop.deliveries.acknowledge(subscriber, 0, 0, reported(), false);
            EncodedKeys lost = new EncodedKeys();
            reason.lostKeys().forEach(key -> lost.add(key, 0, 0, null));
            int flag = reason.isDataLost() ? ProtocolExtension.DATA_LOST : ProtocolExtension.DENIED;
            connection.push(subscriber.feed(), flag, tree.zxid(), lost.segments(), "");
        }
    }

    /** A continued snapshot mixes two trees, so it is complete only after a catch-up from the first. */
    private void proceed(SnapshotTransfer mine) {
        DataTree tree = mine.tree();
        while (restart == mine && mine.isStarted() && !connection.hasQueuedPushes() && !isFull()) {
            EncodedKeys part = mine.nextPart();
            boolean done = mine.isDone();
            boolean last = done && snapshotZxid == tree.zxid();
            String after = done ? "" : mine.lastKey();
            boolean resumable = done || !after.isEmpty();
            pushed(replacing, last, tree.zxid(), part, resumable ? cursor(tree, snapshotZxid, last, after) : "");
            replacing = false;
            if (done) {
                restart = null;
                feed.onSnapshotSent(snapshotZxid);
            }
        }
    }
}
