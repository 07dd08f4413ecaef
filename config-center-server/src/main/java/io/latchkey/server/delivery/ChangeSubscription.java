package io.latchkey.server.delivery;

import io.latchkey.server.config.KeyChange;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.RestoreMarker;
import io.vertx.core.AsyncResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the changes of one namespace to one subscriber. A client that keeps up receives each change as it is
 * committed. A slow or reconnecting client catches up from the tree and receives only the latest change of each key it
 * missed. Buffering is therefore limited to the connection's write queue, plus a bounded amount while the missed
 * changes are computed. Confined to the event loop.
 */
public final class ChangeSubscription {
    /** A client that has missed more changes needs a full snapshot. */
    private static final int REPLAY_MAX = 10_000;

    /** The maximum size of the values buffered during a catch-up. */
    private static final int HELD_BYTES_MAX = 1 << 20;

    private static final int CHANGE_BYTES = 200;

    private final SubscriptionDispatcher hub;
    final String namespace;
    final FeedReader reader;
    /** The zxid up to which all changes have been sent, or negative if the client has nothing yet. */
    private long told;

    private boolean live;
    private boolean restarting;
    private boolean replaced;
    private @Nullable Replay replay;

    /** @param told the zxid after which the client resumes, or -1 */
    public ChangeSubscription(SubscriptionDispatcher hub, String namespace, FeedReader reader, long told) {
        this.hub = hub;
        this.namespace = namespace;
        this.reader = reader;
        this.told = told;
    }

    private void told(long zxid) {
        told = zxid;
    }

    /** Handles a transaction that changed the namespace. */
    void live(ChangeSet changes) {
        if (!live && replay == null) {
            return;
        }
        List<KeyChange> seen = reader.seen(changes.changes(), changes.tree());
        if (seen.isEmpty()) {
            skip(changes); // The next heartbeat advances the zxid.
            return;
        }
        ChangeSet part = changes.only(seen);
        if (live) {
            live = tellIfRoom(part);
        } else if (replay != null) {
            replay.hold(part);
        }
    }

    /** Deferred if the client is still catching up. */
    private void skip(ChangeSet changes) {
        if (live) {
            reader.skip(changes);
        } else if (replay != null) {
            replay.skip(changes);
        }
    }

    /** Sends the changes, or returns false if the client's buffer is full. {@link #onRoom} resumes later. */
    private boolean tellIfRoom(ChangeSet changes) {
        boolean room = !reader.isFull();
        if (room) {
            hub.show(changes.zxid());
            reader.tell(changes);
            told(changes.zxid());
        }
        return room;
    }

    /** Marks the feed as lagging, so that it must catch up before sending more. */
    void fallBehind() {
        live = false;
        replay = null;
    }

    /** Called when the client's buffer has drained. */
    public void onRoom() {
        if (!live && !restarting && hub.source.isServing()) {
            catchUp();
        }
    }

    /** Sends a full snapshot, because the set of keys that the client may see has changed. */
    public void again() {
        fallBehind();
        restart();
    }

    /**
     * Sends the missed changes as far as the client's buffer allows, and goes live once all are sent. A server that is
     * not serving may skip transactions, so the hub calls this again when serving resumes.
     */
    void catchUp() {
        if (restarting || !hub.source.isServing()) {
            return;
        }
        if (told > hub.source.tree().zxid()) {
            // Another server sent the client changes that this server does not have yet.
            live = false;
            hub.syncThenCatchUp(this);
        } else {
            replay();
        }
    }

    void catchUpAfterSync() {
        if (told > hub.source.tree().zxid()) {
            replaced = true;
            restart();
        } else {
            replay();
        }
        reader.flush();
    }

    private void replay() {
        live = false;
        replaced |= RestoreMarker.endsCopy(hub.source.tree(), told);
        if (told < 0 || replaced || reader.mustRestart(told, hub.source.tree())) {
            restart();
        } else if (replay == null) {
            Replay begun = new Replay(hub.source.tree());
            replay = begun;
            hub.source.missed(begun.tree, namespace, told, REPLAY_MAX).onComplete(missed -> {
                if (replay == begun) {
                    replay = null;
                    begun.end(missed);
                    reader.flush();
                }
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

    private void restart() {
        if (restarting) {
            return;
        }
        restarting = true;
        live = false;
        DataTree tree = hub.source.tree();
        hub.show(tree.zxid());
        reader.restart(tree);
    }

    /** Records that the client has a full snapshot at this zxid. */
    public void restarted(long zxid) {
        restarting = false;
        replaced = false;
        told(zxid);
        if (zxid == hub.source.tree().zxid()) {
            live = true;
        } else {
            catchUp();
        }
    }

    /** @param serving whether the server is serving and the view has missed nothing */
    void beat(boolean serving) {
        if (restarting || reader.isFull()) {
            return;
        }
        if (!serving) {
            reader.waiting();
        } else if (live) {
            long now = Math.max(told, hub.source.tree().zxid());
            hub.show(now);
            reader.beat(now);
            told(now);
        } else {
            catchUp();
        }
    }

    /** One catch-up from a tree, with the changes committed while it runs. */
    private final class Replay {
        private final DataTree tree;
        private final List<ChangeSet> since = new ArrayList<>();
        /** The changes that do not affect the client. */
        private final List<ChangeSet> skipped = new ArrayList<>();

        private long sinceBytes;

        Replay(DataTree tree) {
            this.tree = tree;
        }

        void hold(ChangeSet changes) {
            for (KeyChange change : changes.changes()) {
                byte[] value = change.value();
                sinceBytes += CHANGE_BYTES + (value == null ? 0 : value.length);
            }
            if (!isTooMuch()) {
                since.add(changes);
            }
        }

        void skip(ChangeSet changes) {
            sinceBytes += (long) CHANGE_BYTES * changes.changes().size();
            if (!isTooMuch()) {
                skipped.add(changes);
            }
        }

        private boolean isTooMuch() {
            return sinceBytes > HELD_BYTES_MAX;
        }

        void end(AsyncResult<Optional<List<KeyChange>>> missed) {
            if (missed.failed()) {
                return; // The next heartbeat retries.
            }
            if (missed.result().isEmpty()) {
                restart();
            } else if (tellMissed(missed.result().get())) {
                told(Math.max(told, tree.zxid()));
                if (isTooMuch()) {
                    replay();
                } else {
                    live = since.stream().allMatch(ChangeSubscription.this::tellIfRoom);
                    if (live) {
                        skipped.forEach(reader::skip);
                        reader.caughtUp(told);
                    }
                }
            }
        }

        /** Sends the missed changes, one transaction at a time. Returns false if the client's buffer fills first. */
        private boolean tellMissed(List<KeyChange> all) {
            List<KeyChange> missed = reader.seen(all, tree);
            if (missed.isEmpty() && !all.isEmpty()) {
                reader.skip(new ChangeSet(all, tree, tree.zxid(), true));
            }
            int at = 0;
            boolean room = true;
            while (at < missed.size() && room) {
                long zxid = missed.get(at).revision().zxid();
                List<KeyChange> ofOne = new ArrayList<>();
                while (at < missed.size() && missed.get(at).revision().zxid() == zxid) {
                    ofOne.add(missed.get(at++));
                }
                room = tellIfRoom(new ChangeSet(ofOne, tree, zxid, at == missed.size()));
            }
            return room;
        }
    }

    /** The subscriber of a {@link ChangeSubscription}. Called only on the event loop. */
    public interface FeedReader {
        /**
         * Returns whether the client's buffer is full. After returning true, the reader calls {@link
         * ChangeSubscription#onRoom} when it drains.
         */
        boolean isFull();

        /**
         * Returns the changes that the client should receive, in transaction order.
         *
         * @return the same list if it should receive all of them
         */
        List<KeyChange> seen(List<KeyChange> changes, DataTree tree);

        /**
         * Returns whether a client that is current up to this zxid needs a full snapshot, because its values cannot be
         * derived from the changes.
         */
        default boolean mustRestart(long zxid, DataTree tree) {
            return false;
        }

        /** Sends changes, which must follow the previous ones without a gap. */
        void tell(ChangeSet changes);

        /**
         * Sends a full snapshot, because the client has missed too much or is subscribing without a zxid; see also
         * {@link ChangeSubscription#isReplaced}. The reader then calls {@link ChangeSubscription#restarted},
         * immediately or later.
         */
        void restart(DataTree tree);

        /** Called for changes that the client may not see or has not subscribed to. */
        default void skip(ChangeSet changes) {
            // Most readers ignore these.
        }

        /** Signals that the client is current up to this zxid, although no change affected it. */
        void beat(long zxid);

        /** Signals that the client has caught up to this zxid. */
        default void caughtUp(long zxid) {
            // Most readers wait for the next change.
        }

        /** Signals that the server is not serving. */
        void waiting();

        /** Called when users, roles or sign-ins have changed. */
        void checkRights(DataTree tree, AccessPolicy rights);

        /** Flushes output that was written outside a turn of the event loop's view. */
        default void flush() {
            // Most readers write immediately.
        }

        /** Called when the server stops. */
        void end();
    }
}
