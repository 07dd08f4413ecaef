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
 * The changes of one namespace, told to one reader. While the client keeps up, it is told each change as it is
 * committed. A client that reads too slowly, or was disconnected, catches up from the tree: it is told only the newest
 * change of each key that it has missed. So little is queued for a client: what the connection holds, and a limited
 * amount while its missed changes are computed. Loop only.
 */
public final class ChangeSubscription {
    /** If a client has missed more changes, it needs everything again. */
    private static final int REPLAY_MAX = 10_000;

    /** New changes that are kept while a client is told what it has missed, by the bytes of their values. */
    private static final int HELD_BYTES_MAX = 1 << 20;

    private static final int CHANGE_BYTES = 200;

    private final SubscriptionDispatcher hub;
    final String namespace;
    final FeedReader reader;
    /** Everything up to this zxid has been told; below 0 when the client knows nothing yet. */
    private long told;

    private boolean live;
    private boolean restarting;
    private boolean replaced;
    private @Nullable Replay replay;

    /** @param told zxid that the client resumes after, or -1 */
    public ChangeSubscription(SubscriptionDispatcher hub, String namespace, FeedReader reader, long told) {
        this.hub = hub;
        this.namespace = namespace;
        this.reader = reader;
        this.told = told;
    }

    private void told(long zxid) {
        told = zxid;
    }

    /** A transaction has changed the namespace. */
    void live(ChangeSet changes) {
        if (!live && replay == null) {
            return;
        }
        List<KeyChange> seen = reader.seen(changes.changes(), changes.tree());
        if (seen.isEmpty()) {
            skip(changes); // the next beat moves the zxid on
            return;
        }
        ChangeSet part = changes.only(seen);
        if (live) {
            live = tellIfRoom(part);
        } else if (replay != null) {
            replay.hold(part);
        }
    }

    /** Who is told first what he has missed hears of this later. */
    private void skip(ChangeSet changes) {
        if (live) {
            reader.skip(changes);
        } else if (replay != null) {
            replay.skip(changes);
        }
    }

    /** Sends nothing and returns false if there is no room; {@link #onRoom} goes on later. */
    private boolean tellIfRoom(ChangeSet changes) {
        boolean room = !reader.isFull();
        if (room) {
            hub.show(changes.zxid());
            reader.tell(changes);
            told(changes.zxid());
        }
        return room;
    }

    /** Changes may be missing from now on, so the feed has to catch up before it tells more. */
    void fallBehind() {
        live = false;
        replay = null;
    }

    /** The client has room again. */
    public void onRoom() {
        if (!live && !restarting && hub.source.isServing()) {
            catchUp();
        }
    }

    /** The reader needs everything again, since it may see more or less than before. */
    public void again() {
        fallBehind();
        restart();
    }

    /**
     * Tells what the client has missed, as far as there is room. Once all of it is told, the feed is live again. A
     * server that does not serve may skip transactions next, so the hub calls this again when it does.
     */
    void catchUp() {
        if (restarting || !hub.source.isServing()) {
            return;
        }
        if (told > hub.source.tree().zxid()) {
            // another server has told the client of changes that this one does not have yet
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
     * Whether the client needs everything again because other data are there now than it was told of: of another
     * ensemble, or restored from a backup.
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

    /** The client has everything of the tree at this zxid. */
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

    /** @param serving whether the server serves, and the view has missed nothing */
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

    /** One catch-up from a tree, and the changes that are committed until it ends. */
    private final class Replay {
        private final DataTree tree;
        private final List<ChangeSet> since = new ArrayList<>();
        /** Those that do not concern the client. */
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
                return; // the next beat tries again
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

        /** Tells the missed changes, transaction by transaction. False if the client has no room for all of them. */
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

    /** A client that follows a namespace, as its {@link ChangeSubscription} sees it. Called on the loop only. */
    public interface FeedReader {
        /**
         * Whether so much is unread that nothing may be sent now. After it has said so, the reader calls
         * {@link ChangeSubscription#onRoom} when there is room again.
         */
        boolean isFull();

        /**
         * What the client has to know of these changes, in the order of their transactions.
         *
         * @return the same list if that is all of them
         */
        List<KeyChange> seen(List<KeyChange> changes, DataTree tree);

        /**
         * Whether a client that has everything up to this zxid needs all values again, since its own can't be told from
         * what was changed.
         */
        default boolean mustRestart(long zxid, DataTree tree) {
            return false;
        }

        /** Sends changes, none of which may be missing from what the client has seen before. */
        void tell(ChangeSet changes);

        /**
         * The client has missed too much, or follows for the first time without a zxid: it needs everything that the
         * tree has. {@link ChangeSubscription#isReplaced} may tell why. Then {@link ChangeSubscription#restarted} is called, at once or later.
         */
        void restart(DataTree tree);

        /** The client may not know of any of these changes, or does not follow them. */
        default void skip(ChangeSet changes) {
            // most readers are told nothing of them
        }

        /** Everything up to this zxid has been told, though nothing of it concerned the client. */
        void beat(long zxid);

        /** The client has been told all that it has missed, up to that zxid. */
        default void caughtUp(long zxid) {
            // most wait for the next change
        }

        /** The server does not serve now. */
        void waiting();

        /** Users, roles or sign-ins have changed. */
        void checkRights(DataTree tree, AccessPolicy rights);

        /** What was sent outside a turn of the loop's view has to leave now. */
        default void flush() {
            // mostly it leaves at once
        }

        /** The server stops. */
        void end();
    }
}
