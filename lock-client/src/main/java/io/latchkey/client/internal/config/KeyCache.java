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
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.client.internal.watch.TreeWatches;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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
final class KeyCache {
    private final SharedClientState core;
    private final String name;
    private final ZkSession session;
    private final LocalKeyTable store;
    private final PushedMirror pushed;
    private final WatchBasedKeyCache watched;
    private final SessionListener listener = this::onState;
    private final Supplier<CompletableFuture<?>> goodbye = this::sayGoodbye;
    private final ShutdownNotifier farewell;
    private boolean watching;
    private boolean ending;

    /**
     * @param store the local copy
     * @param refused supplies the values that the application rejects
     * @param onComplete called with the zxid up to which the copy is complete, if the server tracks delivery; {@link
     *     #taken} acknowledges it
     */
    KeyCache(
            SharedClientState core,
            TreeWatches trees,
            KeyPath prefix,
            LocalKeyTable store,
            Supplier<List<SubscribeRequest.Refused>> refused,
            LongConsumer onComplete) {
        this.core = core;
        this.name = "configuration " + prefix.key();
        this.session = core.session();
        this.farewell = core.farewell();
        this.store = store;
        this.pushed = new PushedMirror(core, prefix, store, refused, this::watch, onComplete);
        this.watched = new WatchBasedKeyCache(core, trees, prefix.path(), store);
    }

    void taken(long zxid) {
        pushed.taken(zxid);
    }

    /** Reports that the set of rejected values has changed. */
    void refusalsChanged() {
        pushed.report();
    }

    void start() {
        session.addListener(listener);
        farewell.add(goodbye);
        onState(session.state(), session.serverSession());
    }

    void stop() {
        session.removeListener(listener);
        farewell.remove(goodbye);
        var unused = pushed.leave();
        stopWatching();
        store.close(new ServiceUnavailableException(name + ": the view has been closed"));
    }

    /** Notifies the server that the process is shutting down, though possibly not immediately. */
    private CompletableFuture<?> sayGoodbye() {
        if (watching) {
            return CompletableFuture.completedFuture(false); // Servers do not track watch-based clients.
        }
        ending = true;
        store.outdated();
        return pushed.leave();
    }

    private void onState(ConnectionState now, @Nullable ServerSession current) {
        if (now == ConnectionState.CONNECTED && current != null) {
            if (ending) {
                return;
            }
            if (session.isPushedTo()) {
                stopWatching();
                pushed.follow(current);
            } else {
                watch();
            }
            return;
        }
        pushed.stop();
        if (now == ConnectionState.CLOSED) {
            farewell.remove(goodbye);
            store.close(ClientExceptions.noAnswer(core, name, ResultCode.CLOSED));
        } else {
            store.outdated();
        }
    }

    private void watch() {
        pushed.forget();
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
    private static final class PushedMirror {
        private static final Logger LOG = LoggerFactory.getLogger(PushedMirror.class);

        private final ZkSession session;
        private final LocalKeyTable store;
        private final KeyPath prefix;
        private final SharedClientState core;
        /** The key prefix on the servers, such as {@code db/}. */
        private final String below;

        private final Supplier<List<SubscribeRequest.Refused>> refused;
        private final Runnable onUnknown;
        private final LongConsumer onComplete;
        private final List<LocalKeyTable.Update> parts = new ArrayList<>();
        private boolean restarting;
        private long held = -1;
        /** The subscription id, which is the same on all connections. */
        private int id;

        private long client;
        private @Nullable ServerSession following;
        private long taken = -1;
        private boolean reporting;
        private boolean toReport;

        /**
         * @param refused supplies the rejected values, with keys relative to the view
         * @param onUnknown called if the server does not support push, or not for this path
         * @param onComplete called with the zxid up to which the copy is complete; followed by {@link #taken}
         */
        PushedMirror(
                SharedClientState core,
                KeyPath prefix,
                LocalKeyTable store,
                Supplier<List<SubscribeRequest.Refused>> refused,
                Runnable onUnknown,
                LongConsumer onComplete) {
            this.core = core;
            this.session = core.session();
            this.prefix = prefix;
            this.store = store;
            this.refused = refused;
            this.onUnknown = onUnknown;
            this.onComplete = onComplete;
            this.below = prefix.key().contains("/")
                    ? prefix.key().substring(prefix.key().indexOf('/') + 1) + "/"
                    : "";
        }

        /** Subscribes on a new connection. */
        void follow(ServerSession current) {
            if (id == 0) {
                id = session.pushes().add(this::onPush);
                client = current.id();
            }
            parts.clear();
            restarting = false;
            reporting = false;
            following = current;
            SubscribeRequest.Who who =
                    new SubscribeRequest.Who(client, core.application(), core.owner(), core.labels());
            session.submit(SubscribeRequest.follow(id, prefix.path(), held, who), current, outcome -> {
                if (outcome.ok()) {
                    report(); // The server may not know this client's status yet.
                } else if (following == current && !isLost(outcome.code())) {
                    LOG.debug("the server does not push {}: {}", prefix.key(), outcome.code());
                    following = null;
                    onUnknown.run();
                }
            });
        }

        private static boolean isLost(ResultCode code) {
            return code == ResultCode.CONNECTION_LOST
                    || code == ResultCode.SESSION_EXPIRED
                    || code == ResultCode.CLOSED;
        }

        /** Discards the position, because another source now fills the copy. */
        void forget() {
            held = -1;
        }

        /** Handles a lost connection. */
        void stop() {
            following = null;
        }

        /** Unsubscribes. Completes when the server has been notified. */
        CompletableFuture<?> leave() {
            ServerSession last = following;
            following = null;
            if (id != 0) {
                session.pushes().remove(id);
            }
            CompletableFuture<Boolean> told = new CompletableFuture<>();
            if (last == null) {
                told.complete(false);
            } else {
                session.submit(SubscribeRequest.unfollow(id), last, outcome -> told.complete(outcome.ok()));
            }
            return told;
        }

        /** Acknowledges that the application has applied everything up to the zxid, except the rejected values. */
        void taken(long zxid) {
            taken = Math.max(taken, zxid);
            report();
        }

        /** Sends an acknowledgment. Only one is in flight, and more may be applied in the meantime. */
        void report() {
            ServerSession current = following;
            if (current == null || taken < 0) {
                return;
            }
            if (reporting) {
                toReport = true;
                return;
            }
            reporting = true;
            toReport = false;
            session.submit(
                    SubscribeRequest.taken(
                            id,
                            taken,
                            refused.get().stream().map(this::inNamespace).toList()),
                    current,
                    outcome -> {
                        if (following == current) {
                            reporting = false;
                            if (toReport) {
                                report();
                            }
                        }
                    });
        }

        private SubscribeRequest.Refused inNamespace(SubscribeRequest.Refused each) {
            String key = each.key().isEmpty() ? trimmed() : below + each.key();
            return new SubscribeRequest.Refused(key, each.version(), each.reason());
        }

        private void onPush(PushedKeys pushed) {
            if (following == null) {
                return;
            }
            if (pushed.replaced()) {
                LOG.warn(
                        "{}: the cluster's data has been replaced, for example by a restored backup; reloading all keys",
                        prefix.key());
            }
            if (pushed.first()) {
                restarting = true;
                held = -1;
                parts.clear();
            }
            for (PushedKeys.Key key : pushed.keys()) {
                byte[] value = key.value();
                parts.add(new LocalKeyTable.Update(
                        name(key.name()),
                        value == null ? null : StoredValue.of(value, key.version(), key.zxid()),
                        key.zxid()));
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
                for (String key : store.entries.keySet()) {
                    if (!met.contains(key)) {
                        all.add(new LocalKeyTable.Update(key, null, -1));
                    }
                }
            }
            held = zxid;
            store.apply(all);
            store.live();
            onComplete.accept(zxid);
        }

        private String trimmed() {
            return below.isEmpty() ? "" : below.substring(0, below.length() - 1);
        }

        private String name(String key) {
            return key.length() <= below.length() ? "" : key.substring(below.length());
        }
    }
}
