package io.latchkey.server.delivery;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.KeyChangeIndex;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.LocalTreeView.LoopObserver;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The feeds of one event loop. It tells each the changes of its namespace. Loop only. */
public final class SubscriptionDispatcher implements LoopObserver {
    /** What a loop may have to know of its feeds. */
    public interface Host {
        /** There is one feed more: the view must play each transaction at once. */
        default void need() {}

        default void release() {}

        /** Called before a client is told of the tree at this zxid. */
        default void show(long zxid) {}
    }

    final FeedSource source;
    private final Host host;
    private final AccessStore access = new AccessStore();
    private AccessPolicy rights = AccessPolicy.OPEN;
    /** The node of the browsers' sign-ins, as it was when the feeds were checked last. */
    private @Nullable ZNode sessions;

    private final Map<String, Set<ChangeSubscription>> feeds = new HashMap<>();
    /** The server did not serve, or transactions were missed: feeds must catch up from the tree. */
    private boolean broken;

    /**
     * Whoever makes this adds it to the view's observers.
     *
     * @param history shared by all loops
     */
    public SubscriptionDispatcher(Vertx vertx, KeyChangeIndex history, LocalTreeView view, Host host) {
        this(new LoopSource(vertx, history, view), host);
    }

    SubscriptionDispatcher(FeedSource source, Host host) {
        this.source = source;
        this.host = host;
    }

    void show(long zxid) {
        host.show(zxid);
    }

    public boolean isEmpty() {
        return feeds.isEmpty();
    }

    /** Adds a feed and starts it. */
    public void add(ChangeSubscription feed) {
        checkAllRights();
        feeds.computeIfAbsent(feed.namespace, namespace -> new LinkedHashSet<>())
                .add(feed);
        host.need();
        source.catchUp();
        if (source.isServing()) {
            feed.catchUp();
        } else {
            broken = true;
        }
    }

    public void remove(ChangeSubscription feed) {
        Set<ChangeSubscription> ofNamespace = feeds.get(feed.namespace);
        if (ofNamespace == null || !ofNamespace.remove(feed)) {
            return;
        }
        if (ofNamespace.isEmpty()) {
            feeds.remove(feed.namespace);
        }
        feed.fallBehind(); // a catch-up that is under way is no longer needed
        host.release();
    }

    /** Tells all followers that they are alive, and lets those go on that could not before. */
    public void beat() {
        boolean serving = source.isServing() && !broken;
        all().forEach(feed -> feed.beat(serving));
    }

    /** Ends all feeds, since the server stops. */
    public void close() {
        all().forEach(feed -> feed.reader.end());
    }

    /**
     * Waits until the view has all that was committed anywhere. Then the feed can catch up, or has to start afresh.
     */
    void syncThenCatchUp(ChangeSubscription feed) {
        source.sync()
                .onSuccess(tree -> {
                    if (feeds.getOrDefault(feed.namespace, Set.of()).contains(feed)) { // its client may have left
                        feed.catchUpAfterSync();
                    }
                })
                // the next beat tries again
                .onFailure(failure -> feed.fallBehind());
    }

    /** Checks all feeds if rights have changed, or if somebody has signed in or out. */
    private void checkAllRights() {
        DataTree tree = source.tree();
        AccessPolicy now = access.of(tree);
        ZNode sessionsNow = AccessStore.sessions(tree);
        if (now != rights || sessionsNow != sessions) {
            rights = now;
            sessions = sessionsNow;
            all().forEach(feed -> feed.reader.checkRights(tree, now));
        }
    }

    @Override
    public void beforeReply(Committed committed) {
        if (feeds.isEmpty()) {
            return;
        }
        Map<String, List<KeyChange>> changes = new HashMap<>();
        for (ConfigKey key : KeyChange.touched(committed.changes())) {
            if (feeds.containsKey(key.namespace())) {
                KeyChange change = KeyChange.of(committed, key);
                if (change != null) {
                    changes.computeIfAbsent(key.namespace(), namespace -> new ArrayList<>())
                            .add(change);
                }
            }
        }
        for (String namespace : GrayReleaseStore.touched(committed.changes())) {
            if (feeds.containsKey(namespace)) {
                changes.putIfAbsent(namespace, List.of());
            }
        }
        changes.forEach((namespace, all) -> {
            ChangeSet set = new ChangeSet(all, committed.tree(), committed.zxid(), true);
            List.copyOf(feeds.getOrDefault(namespace, Set.of())).forEach(feed -> feed.live(set));
        });
    }

    @Override
    public void onLost() {
        broken = true;
        all().forEach(ChangeSubscription::fallBehind);
    }

    @Override
    public void onCaughtUp(ServerState state) {
        checkAllRights();
        if (broken && state.serving()) {
            broken = false;
            all().forEach(ChangeSubscription::catchUp);
        }
    }

    private List<ChangeSubscription> all() {
        List<ChangeSubscription> all = new ArrayList<>();
        feeds.values().forEach(all::addAll);
        return all;
    }

    /** What an event loop of the server has. */
    private record LoopSource(Vertx vertx, KeyChangeIndex history, LocalTreeView view) implements FeedSource {
        private static final Logger log = LoggerFactory.getLogger(LoopSource.class);

        @Override
        public DataTree tree() {
            return view.tree();
        }

        @Override
        public boolean isServing() {
            return view.state().serving();
        }

        @Override
        public void catchUp() {
            view.catchUp();
        }

        @Override
        public Future<DataTree> sync() {
            return view.sync();
        }

        /** Works on another thread, since it takes long if there are many keys. */
        @Override
        public Future<Optional<List<KeyChange>>> missed(DataTree tree, String namespace, long told, int max) {
            ConfigTree center = new ConfigTree(tree);
            return vertx.executeBlocking(() -> history.after(center, namespace, told, max), false)
                    .onFailure(e -> log.error(
                            "cannot send the changes of {} after {} to clients; will retry", namespace, told, e));
        }
    }

    /** What feeds are made of: the tree as one event loop sees it, and what has been changed before. Loop only. */
    interface FeedSource {
        DataTree tree();

        boolean isServing();

        /** Plays what was committed meanwhile. */
        void catchUp();

        /** Waits until the tree has all that was committed anywhere. */
        Future<DataTree> sync();

        /**
         * Finds what has happened to a namespace after a transaction.
         *
         * @param tree the tree up to which the changes are told
         * @return completed on the loop, as {@link io.latchkey.server.config.KeyChangeIndex#after} has it
         */
        Future<Optional<List<KeyChange>>> missed(DataTree tree, String namespace, long told, int max);
    }
}
