package io.latchkey.client.internal.config;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.PushedKeys;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SessionListener;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ShutdownNotifier;
import io.latchkey.client.internal.session.SubscribeRequest;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.client.internal.watch.TreeWatches;
import io.latchkey.protocol.HealthReport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains a local copy of the keys under one path. It uses server push where supported, and otherwise watches and
 * reads, as with ZooKeeper. The mode may change with each connection during a rolling upgrade. Confined to the event
 * loop.
 */
final class KeyCache implements ShutdownNotifier.Subscriber {
    private final SharedClientState core;
    private final String name;
    private final ZkSession session;
    private final LocalKeyTable store;
    private final PushBasedKeyCache pushed;
    private final WatchBasedKeyCache watched;
    private final SessionListener listener = this::onState;
    private final Consumer<String> reportUnhealthy;
    private final ShutdownNotifier shutdownNotifier;
    private boolean watching;
    private boolean shuttingDown;

    /**
     * @param store the local copy
     * @param rejected supplies the values that the application rejects
     * @param onComplete called with the zxid up to which the copy is complete, if the server tracks delivery; {@link
     * #acknowledge} acknowledges it
     * @param reportUnhealthy adds a health report to the rejected values
     */
    KeyCache(
            SharedClientState core,
            TreeWatches trees,
            KeyPath prefix,
            LocalKeyTable store,
            Supplier<List<SubscribeRequest.RejectedValue>> rejected,
            LongConsumer onComplete,
            Consumer<String> reportUnhealthy) {
        this.reportUnhealthy = reportUnhealthy;
        this.core = core;
        this.name = "configuration " + prefix.key();
        this.session = core.session();
        this.shutdownNotifier = core.shutdownNotifier();
        this.store = store;
        this.pushed = new PushBasedKeyCache(core, prefix, store, rejected, this::watch, onComplete);
        this.watched = new WatchBasedKeyCache(core, trees, prefix.path(), store);
    }

    void acknowledge(long zxid) {
        pushed.acknowledge(zxid);
    }

    /** Reports that the set of rejected values has changed. */
    void rejectionsChanged() {
        pushed.sendAck();
    }

    void start() {
        session.addListener(listener);
        shutdownNotifier.add(this);
        onState(session.state(), session.serverSession());
    }

    void stop() {
        session.removeListener(listener);
        var unused = leave(shutdownNotifier.failure());
        shutdownNotifier.remove(this);
        stopWatching();
        store.close(new ServiceUnavailableException(name + ": the view has been closed"));
    }

    @Override
    public void reportCrash(String description) {
        reportUnhealthy.accept(HealthReport.CRASHED + description);
    }

    /** Servers do not track a watch-based copy, so that one keeps its updates until the process ends. */
    @Override
    public CompletableFuture<?> leave(@Nullable String failure) {
        if (failure != null) {
            reportCrash(failure);
        }
        if (!watching) {
            shuttingDown = true;
            store.markStale();
        }
        return pushed.leave(failure == null);
    }

    private void onState(ConnectionState now, @Nullable ServerSession current) {
        if (now == ConnectionState.CONNECTED && current != null) {
            if (shuttingDown) {
                return;
            }
            if (session.supportsPush()) {
                stopWatching();
                pushed.subscribe(current);
            } else {
                watch();
            }
            return;
        }
        pushed.stop();
        if (now == ConnectionState.CLOSED) {
            shutdownNotifier.remove(this);
            store.close(ClientExceptions.unavailable(core, name, ResultCode.CLOSED));
        } else {
            store.markStale();
        }
    }

    private void watch() {
        pushed.resetPosition();
        if (!watching) {
            watching = true;
            watched.start();
        }
    }

    private void stopWatching() {
        if (watching) {
            watching = false;
            watched.stop();
        }
    }

    /**
     * Fills the copy from server pushes: first all values, then each change. After a reconnect it sends its position
     * and receives only what it missed. Confined to the event loop.
     */
    private static final class PushBasedKeyCache {
        private static final Logger LOG = LoggerFactory.getLogger(PushBasedKeyCache.class);

        private final ZkSession session;
        private final LocalKeyTable store;
        private final KeyPath prefix;
        private final SharedClientState core;
        /** The key prefix on the servers, such as {@code db/}. */
        private final String keyPrefix;

        private final Supplier<List<SubscribeRequest.RejectedValue>> rejected;
        private final Runnable onPushUnsupported;
        private final LongConsumer onComplete;
        private final List<LocalKeyTable.Update> parts = new ArrayList<>();
        private boolean restarting;
        private long heldZxid = -1;
        /** The subscription id, which is the same on all connections. */
        private int id;

        private long client;
        private @Nullable ServerSession subscribed;
        private long taken = -1;
        private boolean ackInFlight;
        private boolean ackPending;

        /**
         * @param rejected supplies the rejected values, with keys relative to the view
         * @param onPushUnsupported called if the server does not support push, or not for this path
         * @param onComplete called with the zxid up to which the copy is complete; followed by {@link #taken}
         */
        PushBasedKeyCache(
                SharedClientState core,
                KeyPath prefix,
                LocalKeyTable store,
                Supplier<List<SubscribeRequest.RejectedValue>> rejected,
                Runnable onPushUnsupported,
                LongConsumer onComplete) {
            this.core = core;
            this.session = core.session();
            this.prefix = prefix;
            this.store = store;
            this.rejected = rejected;
            this.onPushUnsupported = onPushUnsupported;
            this.onComplete = onComplete;
            this.keyPrefix = prefix.key().contains("/")
                    ? prefix.key().substring(prefix.key().indexOf('/') + 1) + "/"
                    : "";
        }

        /** Subscribes on a new connection. */
        void subscribe(ServerSession current) {
            if (id == 0) {
                id = session.pushes().add(this::onPush);
                client = current.id();
            }
            parts.clear();
            restarting = false;
            ackInFlight = false;
            subscribed = current;
            SubscribeRequest.SubscriberIdentity identity =
                    new SubscribeRequest.SubscriberIdentity(client, core.application(), core.owner(), core.labels());
            session.submit(SubscribeRequest.subscribe(id, prefix.path(), heldZxid, identity), current, outcome -> {
                if (outcome.ok()) {
                    sendAck(); // The server may not know this client's status yet.
                } else if (subscribed == current && !isLost(outcome.code())) {
                    LOG.debug("the server does not push {}: {}", prefix.key(), outcome.code());
                    subscribed = null;
                    onPushUnsupported.run();
                }
            });
        }

        private static boolean isLost(ResultCode code) {
            return code == ResultCode.CONNECTION_LOST
                    || code == ResultCode.SESSION_EXPIRED
                    || code == ResultCode.CLOSED;
        }

        /** Discards the position, because another source now fills the copy. */
        void resetPosition() {
            heldZxid = -1;
        }

        /** Handles a lost connection. */
        void stop() {
            subscribed = null;
        }

        /**
         * Sends any unsent report and stops. Completes when the server has been notified.
         *
         * @param clean whether to unsubscribe; otherwise the server later sees a lost connection
         */
        CompletableFuture<?> leave(boolean clean) {
            ServerSession last = subscribed;
            subscribed = null;
            if (id != 0) {
                session.pushes().remove(id);
            }
            CompletableFuture<Boolean> notified = new CompletableFuture<>();
            if (last == null) {
                notified.complete(false);
            } else if (clean) {
                if (ackPending) {
                    session.submit(acknowledgment(), last, outcome -> {});
                }
                session.submit(SubscribeRequest.unsubscribe(id), last, outcome -> notified.complete(outcome.ok()));
            } else {
                session.submit(acknowledgment(), last, outcome -> notified.complete(outcome.ok()));
            }
            return notified;
        }

        /** Acknowledges that the application has applied everything up to the zxid, except the rejected values. */
        void acknowledge(long zxid) {
            taken = Math.max(taken, zxid);
            sendAck();
        }

        /** Sends an acknowledgment. Only one is in flight, and more may be applied in the meantime. */
        void sendAck() {
            ServerSession current = subscribed;
            if (current == null || (taken < 0 && rejected.get().isEmpty())) {
                return;
            }
            if (ackInFlight) {
                ackPending = true;
                return;
            }
            ackInFlight = true;
            ackPending = false;
            session.submit(acknowledgment(), current, outcome -> {
                if (subscribed == current) {
                    ackInFlight = false;
                    if (ackPending) {
                        sendAck();
                    }
                }
            });
        }

        /** Before the application has applied anything, zxid 0 carries its rejections without acknowledging a value. */
        private ZkRequest<?> acknowledgment() {
            return SubscribeRequest.acknowledge(
                    id,
                    Math.max(0, taken),
                    rejected.get().stream().map(this::inNamespace).toList());
        }

        private SubscribeRequest.RejectedValue inNamespace(SubscribeRequest.RejectedValue each) {
            String key = each.key().isEmpty() ? trimmed() : keyPrefix + each.key();
            return new SubscribeRequest.RejectedValue(key, each.version(), each.reason());
        }

        private void onPush(PushedKeys pushed) {
            if (subscribed == null) {
                return;
            }
            if (pushed.replaced()) {
                LOG.warn(
                        "{}: the cluster's data has been replaced, for example by a restored backup; reloading all keys",
                        prefix.key());
            }
            if (pushed.first()) {
                restarting = true;
                heldZxid = -1;
                parts.clear();
            }
            for (PushedKeys.PushedKey key : pushed.keys()) {
                byte[] value = key.value();
                parts.add(new LocalKeyTable.Update(
                        name(key.name()),
                        value == null ? null : StoredValue.of(value, key.version(), key.zxid()),
                        key.zxid(),
                        key.version()));
            }
            if (pushed.last()) {
                complete(pushed.zxid());
            }
        }

        private void complete(long zxid) {
            List<LocalKeyTable.Update> all = new ArrayList<>(parts);
            parts.clear();
            if (restarting) {
                restarting = false;
                Set<String> met = new HashSet<>();
                all.forEach(update -> met.add(update.key()));
                for (String key : store.knownKeys()) {
                    if (!met.contains(key)) {
                        all.add(new LocalKeyTable.Update(key, null, -1));
                    }
                }
            }
            heldZxid = zxid;
            store.apply(all);
            store.markLive();
            onComplete.accept(zxid);
        }

        private String trimmed() {
            return keyPrefix.isEmpty() ? "" : keyPrefix.substring(0, keyPrefix.length() - 1);
        }

        private String name(String key) {
            return key.length() <= keyPrefix.length() ? "" : key.substring(keyPrefix.length());
        }
    }
}
