package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigListener;
import io.latchkey.client.ConfigView;
import io.latchkey.client.RedactedException;
import io.latchkey.client.Registration;
import io.latchkey.client.internal.session.SerialExecutor;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.session.Loop;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the changes of a view to its listeners, and acknowledges a change once all of them have processed it.
 * Thread-safe unless a member states otherwise.
 */
final class ViewListeners {
    // Applications configure the view's logger by name.
    private static final Logger LOG = LoggerFactory.getLogger(DefaultConfigView.class);
    private static final long LISTENER_SECONDS = 10;
    private static final CompletionStage<Void> HEALTHY = CompletableFuture.completedStage(null);

    private final ConfigView view;
    private final SharedClientState core;
    private final LocalKeyTable store;
    private final DeliveryReport report;
    private final boolean decrypts;
    private final LongConsumer acknowledge;
    private final Runnable onIdle;
    private final List<ListenerDispatcher> listeners = new CopyOnWriteArrayList<>();
    private final SerialExecutor turns;

    private Loop.@Nullable Timer stuckCheckTimer; // Confined to the event loop.
    /** The zxid up to which the copy is complete. Confined to the event loop. */
    private long completed;

    /**
     * @param decrypts whether listeners can receive decrypted values
     * @param acknowledge receives the zxid that all listeners have processed, on the event loop
     * @param onIdle called on any thread when {@link #isIdle} may have become true
     */
    ViewListeners(
            ConfigView view,
            SharedClientState core,
            LocalKeyTable store,
            DeliveryReport report,
            boolean decrypts,
            LongConsumer acknowledge,
            Runnable onIdle) {
        this.onIdle = onIdle;
        this.view = view;
        this.core = core;
        this.store = store;
        this.report = report;
        this.decrypts = decrypts;
        this.acknowledge = acknowledge;
        this.turns = new SerialExecutor(core.callbacks());
    }

    Registration add(ConfigListener listener) {
        Objects.requireNonNull(listener, "listener");
        return register(
                listener,
                new ListenerDispatcher(view.prefix(), listener, turns, true, new ListenerOutcomeHandler(listener)));
    }

    Registration add(ConfigListener listener, Executor executor) {
        Objects.requireNonNull(listener, "listener");
        Objects.requireNonNull(executor, "executor");
        Executor theirs = task -> core.callbacks().dispatchTo(executor, task);
        return register(
                listener,
                new ListenerDispatcher(view.prefix(), listener, theirs, false, new ListenerOutcomeHandler(listener)));
    }

    private Registration register(ConfigListener listener, ListenerDispatcher added) {
        listeners.add(added);
        var unused = store.ready.thenRun(added::ready);
        core.onLoop(() -> {
            if (stuckCheckTimer == null && store.state() != ConfigView.State.CLOSED) {
                stuckCheckTimer =
                        core.loop().every(TimeUnit.SECONDS.toMillis(LISTENER_SECONDS), this::checkStuckListeners);
            }
        });
        return () -> {
            listeners.remove(added);
            report.rejections.acceptAll(listener);
            acknowledgeProcessed();
            onIdle.run();
        };
    }

    /** Returns whether every listener has had its chance to refuse the current values. */
    boolean isIdle() {
        return listeners.stream().allMatch(ListenerDispatcher::isIdle);
    }

    /** Detects stuck listeners, so that the others stop waiting for them. */
    private void checkStuckListeners() {
        for (ListenerDispatcher listener : listeners) {
            if (listener.detectStuck(LISTENER_SECONDS) && listener.serialized) {
                turns.skipCurrent();
            }
        }
    }

    void dispatch(List<ConfigChange> changes) {
        for (ConfigChange change : changes) {
            listeners.forEach(listener -> listener.add(change));
        }
    }

    /**
     * Records that the copy is complete up to the zxid. It is acknowledged once all listeners have returned. Confined to
     * the event loop.
     */
    void complete(long zxid) {
        completed = zxid;
        if (listeners.isEmpty()) {
            acknowledge.accept(zxid);
        } else {
            listeners.forEach(listener -> listener.mark(zxid));
        }
    }

    private void acknowledgeProcessed() {
        core.onLoop(() -> acknowledge.accept(
                listeners.stream().mapToLong(ListenerDispatcher::processedZxid).reduce(completed, Math::min)));
    }

    /** Confined to the event loop. */
    void stop() {
        if (stuckCheckTimer != null) {
            stuckCheckTimer.cancel();
        }
    }

    /** Handles the outcome of a listener call. */
    private final class ListenerOutcomeHandler implements ListenerDispatcher.DispatchCallback {
        private final ConfigListener listener;

        ListenerOutcomeHandler(ConfigListener listener) {
            this.listener = listener;
        }

        @Override
        public void ready() {
            listener.onReady(view);
        }

        @Override
        public boolean decrypts() {
            return decrypts;
        }

        @Override
        public void succeeded(ConfigChange on) {
            report.rejections.accept(listener, on.key());
        }

        @Override
        public void failed(@Nullable ConfigChange on, Throwable problem) {
            String reason = "a listener failed: " + problem.getClass().getName();
            if (on == null) {
                view.keys().forEach(key -> report.refuse(listener, key, reason));
            } else {
                StoredValue now = store.entries.get(on.key());
                if (on.version()
                        == (now == null
                                ? LocalKeyTable.ABSENT
                                : now.version)) { // Otherwise the listener will receive a later change.
                    report.rejections.reject(listener, on.key(), now, reason);
                }
            }
        }

        @Override
        public CompletionStage<?> checkHealth() {
            if (!report.hasGrayChanges()) {
                return HEALTHY;
            }
            return HEALTHY.thenCompose(nothing -> listener.checkHealth(view)).whenComplete((result, problem) -> {
                if (problem != null) {
                    Throwable cause = Objects.requireNonNullElse(problem.getCause(), problem);
                    LOG.warn(
                            "a health check of {} failed",
                            view.prefix(),
                            decrypts ? RedactedException.of(cause) : cause);
                    report.reportUnhealthy(
                            "a health check failed: " + cause.getClass().getName());
                }
            });
        }

        @Override
        public void idle() {
            onIdle.run();
        }

        @Override
        public void processedZxid() {
            acknowledgeProcessed();
        }
    }
}
