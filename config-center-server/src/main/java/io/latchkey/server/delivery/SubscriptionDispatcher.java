package io.latchkey.server.delivery;

import io.latchkey.server.common.FanOutScheduler;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.KeyChangeIndex;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.LoopObserver;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dispatches each namespace's changes to the feeds of one event loop. Confined to the event loop. */
public final class SubscriptionDispatcher implements LoopObserver {
    /** Callbacks from the feeds to their event loop. */
    public interface Host {
        /** Signals a new feed, which requires the view to apply each transaction immediately. */
        default void onFeedAdded() {}

        default void release() {}

        /** Called before the tree at this zxid is exposed to a client. */
        default void beforeExpose(long zxid) {}
    }

    final FeedSource source;
    private final Host host;
    private final AccessStore access = new AccessStore();
    private AccessPolicy policy = AccessPolicy.OPEN;

    private final Map<String, Set<ChangeSubscription>> feeds = new HashMap<>();
    private final Set<ChangeSubscription> awaitingCatchUp = new LinkedHashSet<>();
    /** Set if the server stopped serving or transactions were missed, so that feeds must catch up from the tree. */
    private boolean needsCatchUp;

    /** The caller must register the hub as an observer of the view. */
    public SubscriptionDispatcher(Vertx vertx, LocalTreeView view, Host host) {
        this(new LoopSource(vertx, view), host);
    }

    SubscriptionDispatcher(FeedSource source, Host host) {
        this.source = source;
        this.host = host;
    }

    void beforeExpose(long zxid) {
        host.beforeExpose(zxid);
    }

    public boolean isEmpty() {
        return feeds.isEmpty();
    }

    /** Adds a feed and starts it. */
    public void add(ChangeSubscription feed) {
        checkAllPermissions();
        feeds.computeIfAbsent(feed.namespace, namespace -> new LinkedHashSet<>())
                .add(feed);
        host.onFeedAdded();
        source.catchUp();
        if (source.isServing()) {
            feed.catchUp();
        } else {
            needsCatchUp = true;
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
        awaitingCatchUp.remove(feed);
        feed.onRemoved();
        host.release();
    }

    /** Sends a heartbeat to all subscribers and resumes stalled feeds. */
    public void heartbeat() {
        boolean serving = source.isServing() && !needsCatchUp;
        all().forEach(feed -> feed.heartbeat(serving));
    }

    /** Ends all feeds at shutdown. */
    public void close() {
        all().forEach(feed -> feed.reader.end());
    }

    /**
     * Waits until the view has all committed transactions, after which the feed either catches up or sends a full
     * snapshot.
     */
    void syncThenCatchUp(ChangeSubscription feed) {
        source.sync()
                .onSuccess(tree -> {
                    if (feeds.getOrDefault(feed.namespace, Set.of())
                            .contains(feed)) { // The client may have disconnected.
                        feed.catchUpAfterSync();
                    }
                })
                // The next heartbeat retries.
                .onFailure(failure -> feed.fallBehind());
    }

    /** Waits until the transaction that is being dispatched is visible. */
    void catchUpLater(ChangeSubscription feed) {
        awaitingCatchUp.add(feed);
    }

    private void dispatchAclChanges(Committed committed) {
        for (Change change : committed.changes()) {
            ConfigKey key = change instanceof Change.AclChanged acl ? ConfigKey.fromPath(acl.path()) : null;
            if (key == null) {
                continue;
            }
            for (ChangeSubscription feed : feeds.getOrDefault(key.namespace(), Set.of())) {
                if (feed.reader.onAclChanged(key, source.tree(), committed.tree())) {
                    feed.resyncLater();
                }
            }
        }
    }

    /** Rechecks all feeds if permissions have changed. */
    private void checkAllPermissions() {
        DataTree tree = source.tree();
        AccessPolicy now = access.of(tree);
        if (now != policy) {
            policy = now;
            all().forEach(feed -> feed.reader.checkPermissions(tree, now));
        }
    }

    @Override
    public void beforeReply(Committed committed) {
        if (feeds.isEmpty()) {
            return;
        }
        checkAllPermissions(); // An earlier transaction of the same batch may have changed them.
        dispatchAclChanges(committed);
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
        needsCatchUp = true;
        all().forEach(ChangeSubscription::fallBehind);
    }

    @Override
    public void onCaughtUp(ServerState state) {
        checkAllPermissions();
        while (!awaitingCatchUp.isEmpty()) {
            ChangeSubscription feed = awaitingCatchUp.iterator().next();
            awaitingCatchUp.remove(feed);
            feed.catchUpInTurn();
        }
        if (needsCatchUp && state.serving()) {
            needsCatchUp = false;
            all().forEach(ChangeSubscription::fallBehind); // A snapshot may have completed during the outage.
            all().forEach(ChangeSubscription::catchUpInTurn);
        }
    }

    private List<ChangeSubscription> all() {
        List<ChangeSubscription> all = new ArrayList<>();
        feeds.values().forEach(all::addAll);
        return all;
    }

    /** The source backed by one of the server's event loops. */
    private record LoopSource(Vertx vertx, LocalTreeView view) implements FeedSource {
        private static final Logger log = LoggerFactory.getLogger(LoopSource.class);

        @Override
        public DataTree tree() {
            return view.tree();
        }

        @Override
        public FanOutScheduler fanOut() {
            return view.fanOut();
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

        /** Runs on a worker thread, because it is slow for many keys. */
        @Override
        public Future<Optional<List<KeyChange>>> missedChanges(
                DataTree tree, String namespace, long notified, int max) {
            ConfigTree config = new ConfigTree(tree);
            return vertx.executeBlocking(() -> KeyChangeIndex.changesAfter(config, namespace, notified, max), false)
                    .onFailure(e -> log.error(
                            "cannot send the changes of {} after {} to clients; will retry", namespace, notified, e));
        }
    }

    /** The source of a feed: one event loop's view of the tree, and its change history. Confined to the event loop. */
    interface FeedSource {
        DataTree tree();

        FanOutScheduler fanOut();

        boolean isServing();

        /** Applies the transactions committed since the last call. */
        void catchUp();

        /** Waits until the tree has all transactions committed in the cluster. */
        Future<DataTree> sync();

        /**
         * Finds the changes to a namespace after a transaction.
         *
         * @param tree the tree up to which to report changes
         * @return a future completed on the event loop, with the result of {@link
         *     io.latchkey.server.config.KeyChangeIndex#changesAfter}
         */
        Future<Optional<List<KeyChange>>> missedChanges(DataTree tree, String namespace, long notified, int max);
    }
}
