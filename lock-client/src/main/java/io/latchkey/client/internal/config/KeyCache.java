package io.latchkey.client.internal.config;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SessionListener;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ShutdownNotifier;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.client.internal.watch.TreeWatches;
import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.HealthReport;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Maintains a local copy of the keys under one path. It uses server push where supported, and otherwise watches and
 * reads, as with ZooKeeper. Each connection selects the mode. Confined to the event loop.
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
     * @param onComplete called with the position up to which the copy is complete, if the server tracks delivery;
     *     {@link #acknowledge} acknowledges it
     * @param reportUnhealthy adds a health report to the rejected values
     */
    KeyCache(
            SharedClientState core,
            TreeWatches trees,
            KeyPath prefix,
            LocalKeyTable store,
            Staleness staleness,
            Supplier<List<DeliveryRemark>> rejected,
            LongConsumer onComplete,
            Consumer<String> reportUnhealthy) {
        this.reportUnhealthy = reportUnhealthy;
        this.core = core;
        this.name = "configuration " + prefix.key();
        this.session = core.session();
        this.shutdownNotifier = core.shutdownNotifier();
        this.store = store;
        this.pushed = new PushBasedKeyCache(core, prefix, store, staleness, rejected, this::watch, onComplete);
        this.watched = new WatchBasedKeyCache(core, trees, prefix, store, staleness);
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
}
