package io.latchkey.server.delivery;

import io.latchkey.server.common.FanOutScheduler;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.RestoreMarker;
import io.vertx.core.AsyncResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the changes of one namespace to one subscriber. A client that keeps up receives each change as it is
 * committed. A slow or reconnecting client catches up from the tree and receives only the latest change of each key it
 * missed. Buffering is therefore limited to the connection's write queue, plus a bounded amount while the missed
 * changes are computed or other subscribers have their turns. Confined to the event loop.
 */
public final class ChangeSubscription {
    /** A client that has missed more changes needs a full snapshot. */
    private static final int REPLAY_MAX = 10_000;

    private static final Logger log = LoggerFactory.getLogger(ChangeSubscription.class);

    /** The maximum size of the changes buffered during a catch-up. */
    private static final int HELD_BYTES_MAX = 1 << 20;

    /** The same for changes that wait for their turn. All subscribers of a namespace share them. */
    private static final int QUEUED_BYTES_MAX = 4 << 20;

    private final SubscriptionDispatcher hub;
    final String namespace;
    final ChangeSubscriber reader;
    private final FanOutScheduler.Lane lane;
    private long queuedBytes;
    private boolean removed;
    /** The zxid up to which all changes have been sent, or negative if the client has nothing yet. */
    private long sentZxid;

    private boolean live;
    private boolean sendingSnapshot;
    private boolean replaced;
    /** Whether the client has seen transactions that the cluster does not have. */
    private boolean ahead;
    /** Whether the next catch-up must send a full snapshot. */
    private boolean snapshotDue;
    /** Whether that snapshot waits for a change of the namespace or the permissions. */
    private boolean withheld;

    private @Nullable Replay replay;

    /** @param sentZxid the zxid after which the client resumes, or -1 */
    public ChangeSubscription(SubscriptionDispatcher hub, String namespace, ChangeSubscriber reader, long sentZxid) {
        this(hub, namespace, reader, sentZxid, hub.source.fanOut().lane(reader::flush, failure -> {
            log.error("cannot deliver a change of {}; the client must reconnect", namespace, failure);
            reader.end();
        }));
    }

    /** @param lane the queue that the subscriptions of a connection share */
    public ChangeSubscription(
            SubscriptionDispatcher hub,
            String namespace,
            ChangeSubscriber reader,
            long sentZxid,
            FanOutScheduler.Lane lane) {
        this.hub = hub;
        this.namespace = namespace;
        this.reader = reader;
        this.sentZxid = sentZxid;
        this.lane = lane;
    }

    private void sentZxid(long zxid) {
        sentZxid = zxid;
    }

    /** Runs work that every subscriber may need at once, in order with the changes, unless the subscription ends first. */
    public void inTurn(Runnable task) {
        lane.run(() -> {
            if (!removed) {
                task.run();
            }
        });
    }

    /** Handles a transaction that changed the namespace. */
    void live(ChangeSet changes) {
        if (withheld) {
            resyncLater();
        }
        if (replay != null) {
            replay.hold(changes);
        } else if (live
                && (queuedBytes > QUEUED_BYTES_MAX || hub.source.fanOut().isFull())) {
            fallBehind();
            hub.catchUpLater(this);
        } else if (live) {
            queuedBytes += changes.bytes();
            inTurn(() -> {
                queuedBytes -= changes.bytes();
                // A catch-up may have overtaken the change.
                if (live && changes.zxid() > sentZxid && !tryDeliver(changes)) {
                    live = false;
                }
            });
        }
    }

    private boolean tryDeliver(ChangeSet changes) {
        return tryDeliver(changes, reader.filterVisible(changes.changes(), changes.tree()));
    }

    /** Like {@link #trySend}, but skips a transaction that does not affect the client. */
    private boolean tryDeliver(ChangeSet changes, List<KeyChange> seen) {
        if (seen.isEmpty() && !reader.needsUpdate(changes.tree())) {
            reader.skip(changes); // The next heartbeat advances the zxid.
            return true;
        }
        return trySend(changes.with(seen));
    }

    /** Sends the changes, or returns false if the client's buffer is full. {@link #onDrain} resumes later. */
    private boolean trySend(ChangeSet changes) {
        boolean hasCapacity = !reader.isFull();
        if (hasCapacity) {
            hub.beforeExpose(changes.zxid());
            reader.send(changes);
            sentZxid(changes.zxid());
        }
        return hasCapacity;
    }

    /** Marks the feed as lagging, so that it must catch up before sending more. */
    void fallBehind() {
        withheld = false;
        live = false;
        replay = null;
    }

    /** Cancels any catch-up in progress, and everything that waits for its turn. */
    void onRemoved() {
        removed = true;
        fallBehind();
    }

    /** Called when the client's buffer has drained. */
    public void onDrain() {
        if (!live && !sendingSnapshot && hub.source.isServing()) {
            catchUp();
        }
    }

    /** Sends a full snapshot, because the set of keys that the client may see has changed. */
    public void resync() {
        fallBehind();
        sendingSnapshot = false; // The new snapshot replaces one in progress.
        snapshotDue = true;
        catchUpInTurn();
    }

    /** Like {@link #resync}, but waits until the transaction that is being dispatched is visible. */
    void resyncLater() {
        fallBehind();
        sendingSnapshot = false;
        snapshotDue = true;
        hub.catchUpLater(this);
    }

    void catchUpInTurn() {
        inTurn(() -> {
            if (!live) {
                catchUp();
            }
        });
    }

    /** Declines to send the requested snapshot. It is requested again when the namespace changes. */
    public void withhold() {
        sendingSnapshot = false;
        snapshotDue = true;
        withheld = true;
    }

    /**
     * Sends the missed changes as far as the client's buffer allows, and goes live once all are sent. A server that is
     * not serving may skip transactions, so the hub calls this again when serving resumes.
     */
    void catchUp() {
        if (sendingSnapshot || withheld || !hub.source.isServing()) {
            return;
        }
        if (sentZxid > hub.source.tree().zxid()) {
            // Another server sent the client changes that this server does not have yet.
            live = false;
            hub.syncThenCatchUp(this);
        } else {
            replay();
        }
    }

    void catchUpAfterSync() {
        if (sentZxid > hub.source.tree().zxid()) {
            replaced = true;
            ahead = sentZxid != Long.MAX_VALUE; // That value stands for a malformed position.
            sendSnapshot();
        } else {
            replay();
        }
        reader.flush();
    }

    private void replay() {
        live = false;
        replaced |= RestoreMarker.invalidatesCache(hub.source.tree(), sentZxid);
        if (sentZxid < 0 || replaced || snapshotDue || reader.needsSnapshot(sentZxid, hub.source.tree())) {
            sendSnapshot();
        } else if (replay == null) {
            Replay begun = new Replay(hub.source.tree());
            replay = begun;
            hub.source
                    .missedChanges(begun.tree, namespace, sentZxid, REPLAY_MAX)
                    .onComplete(missed -> {
                        inTurn(() -> {
                            if (replay == begun) {
                                replay = null;
                                begun.end(missed);
                            }
                        });
                        reader.flush();
                    });
        }
    }

    /**
     * Returns whether the client needs a full snapshot because its data came from another cluster or predates a
     * restore.
     */
    public boolean isReplaced() {
        return replaced;
    }

    /** Returns the zxid up to which the client has all changes, or a negative number if it has nothing. */
    public long position() {
        return sentZxid;
    }

    /** Returns whether the cluster has lost the namespace. For clients whose {@link HeldKeys} are not known. */
    public boolean isLost(DataTree tree) {
        return ahead && !new ConfigTree(tree).hasNamespace(namespace) && HeldKeys.isUnknown(tree, namespace);
    }

    private void sendSnapshot() {
        if (sendingSnapshot) {
            return;
        }
        sendingSnapshot = true;
        snapshotDue = false;
        withheld = false;
        live = false;
        DataTree tree = hub.source.tree();
        hub.beforeExpose(tree.zxid());
        reader.sendSnapshot(tree);
    }

    /** Records that the client has a full snapshot at this zxid. */
    public void onSnapshotSent(long zxid) {
        sendingSnapshot = false;
        replaced = false;
        ahead = false;
        sentZxid(zxid);
        if (!snapshotDue && zxid == hub.source.tree().zxid()) {
            live = true;
        } else {
            catchUp();
        }
    }

    /** @param serving whether the server is serving and the view has missed nothing */
    void heartbeat(boolean serving) {
        if (sendingSnapshot || !lane.isEmpty() || reader.isFull()) {
            return;
        }
        if (!serving || withheld) {
            reader.onNotServing();
        } else if (live) {
            long now = Math.max(sentZxid, hub.source.tree().zxid());
            hub.beforeExpose(now);
            reader.heartbeat(now);
            sentZxid(now);
        } else {
            catchUpInTurn();
        }
    }

    /** One catch-up from a tree, with the changes committed while it runs. */
    private final class Replay {
        private final DataTree tree;
        private final List<ChangeSet> since = new ArrayList<>();
        private long sinceBytes;

        Replay(DataTree tree) {
            this.tree = tree;
        }

        void hold(ChangeSet changes) {
            sinceBytes += changes.bytes();
            if (!exceedsBufferLimit()) {
                since.add(changes);
            }
        }

        private boolean exceedsBufferLimit() {
            return sinceBytes > HELD_BYTES_MAX;
        }

        void end(AsyncResult<Optional<List<KeyChange>>> missed) {
            if (missed.failed()) {
                return; // The next heartbeat retries.
            }
            if (missed.result().isEmpty()) {
                sendSnapshot();
            } else if (sendMissed(missed.result().get())) {
                sentZxid(Math.max(sentZxid, tree.zxid()));
                if (exceedsBufferLimit()) {
                    replay();
                } else {
                    live = since.stream().allMatch(ChangeSubscription.this::tryDeliver);
                    if (live) {
                        reader.caughtUp(sentZxid);
                    }
                }
            }
        }

        /** Sends the missed changes, one transaction at a time. Returns false if the client's buffer fills first. */
        private boolean sendMissed(List<KeyChange> all) {
            List<KeyChange> missed = reader.filterVisible(all, tree);
            if (missed.isEmpty() && (!all.isEmpty() || reader.needsUpdate(tree))) {
                return tryDeliver(new ChangeSet(all, tree, tree.zxid(), true), missed);
            }
            int at = 0;
            boolean hasCapacity = true;
            while (at < missed.size() && hasCapacity) {
                long zxid = missed.get(at).revision().zxid();
                List<KeyChange> ofOne = new ArrayList<>();
                while (at < missed.size() && missed.get(at).revision().zxid() == zxid) {
                    ofOne.add(missed.get(at++));
                }
                hasCapacity = trySend(new ChangeSet(ofOne, tree, zxid, at == missed.size()));
            }
            return hasCapacity;
        }
    }
}
