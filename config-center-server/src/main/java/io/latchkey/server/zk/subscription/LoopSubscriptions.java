package io.latchkey.server.zk.subscription;

import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.SubscriptionCharge;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.zk.authz.ReadAuditCache;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** The state that the subscriptions of one event loop share. Confined to the event loop. */
public final class LoopSubscriptions {
    private static final int DEPARTURES_PER_TIDY = 2_000;

    /** Larger namespaces are sorted on a worker thread. */
    private static final int INLINE_NODES_MAX = 2_000;

    private final Vertx vertx;
    final LocalTreeView view;
    final SubscriptionDispatcher dispatcher;
    final DeliveryTable deliveries;
    final MemoryAccount memory;
    final ReadAuditCache readAuditCache;
    final GrayReleaseStore grayReleases = new GrayReleaseStore();
    private final KeyIndex keys;
    private long departures;

    /** @param memory the account to which subscriptions are charged */
    public LoopSubscriptions(
            Vertx vertx,
            LocalTreeView view,
            SubscriptionDispatcher dispatcher,
            KeyIndex keys,
            DeliveryTable deliveries,
            MemoryAccount memory,
            ReadAuditCache readAuditCache) {
        this.vertx = vertx;
        this.view = view;
        this.dispatcher = dispatcher;
        this.keys = keys;
        this.deliveries = deliveries;
        this.memory = memory;
        this.readAuditCache = readAuditCache;
    }

    /** Runs work on a worker thread, and completes on this event loop. */
    <T> Future<T> inBackground(Callable<T> work) {
        return vertx.executeBlocking(work, false);
    }

    /** Lists a subscriber's published keys in order. */
    Future<List<String>> keysOf(ConfigSubscriber subscriber, DataTree tree) {
        Supplier<List<String>> sorted =
                () -> keys.under(new ConfigTree(tree), subscriber.namespace(), subscriber.prefix());
        return tree.namespaceUse(subscriber.namespace()).nodes() <= INLINE_NODES_MAX
                ? Future.succeededFuture(sorted.get())
                : inBackground(sorted::get);
    }

    /** Bounds the delivery table's records of departed subscribers when clients subscribe and leave rapidly. */
    void onSubscriberLeft(SubscriptionCharge charge) {
        charge.releaseLater(vertx);
        if (++departures % DEPARTURES_PER_TIDY == 0) {
            deliveries.evictExpired();
        }
    }
}
