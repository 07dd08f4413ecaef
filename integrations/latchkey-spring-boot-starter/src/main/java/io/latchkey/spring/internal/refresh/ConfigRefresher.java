package io.latchkey.spring.internal.refresh;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigListener;
import io.latchkey.client.ConfigView;
import io.latchkey.client.StaleCause;
import io.latchkey.client.internal.config.ChangeFeed;
import io.latchkey.spring.internal.connection.LazyClient;
import io.latchkey.spring.internal.connection.LogRedaction;
import io.latchkey.spring.internal.environment.ImportPrecedence;
import io.latchkey.spring.internal.environment.ImportedKey;
import io.latchkey.spring.internal.environment.ImportedNamespace;
import io.latchkey.spring.internal.environment.LatchkeyResource;
import io.latchkey.spring.internal.health.CanaryHealthMonitor;
import io.latchkey.spring.internal.status.KeyStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Watches the imported namespaces, runs the {@link Reconciler} on a dedicated thread, and reports the resulting statuses
 * to the servers. Changes in quick succession are reconciled together.
 */
public final class ConfigRefresher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigRefresher.class);

    private static final long STOP_SECONDS = 5;

    private final Reconciler reconciler;
    private final CanaryHealthMonitor health;
    private final LogRedaction redaction;
    private final Map<ImportedNamespace, ConfigView> views = new ConcurrentHashMap<>();
    private final Map<ImportedNamespace, CompletableFuture<@Nullable Void>> firstRefresh = new ConcurrentHashMap<>();
    private final AtomicBoolean recheckQueued = new AtomicBoolean();
    private final ExecutorService thread = newThread();
    private volatile boolean closed;

    // Confined to the thread.
    private final Map<ImportedNamespace, ChangeFeed> feeds = new HashMap<>();

    /** The keys to report next. A report applies to one value, so they include every key that has changed. */
    private Set<ImportedKey> affected = new HashSet<>();

    private final Map<ImportedKey, KeyStatus> logged = new HashMap<>();

    /** The unread keys that have not been logged, with the reasons. */
    private final Map<String, String> unread = new TreeMap<>();

    private boolean failed;
    private final Set<ImportedNamespace> monitored = new HashSet<>();

    ConfigRefresher(Reconciler reconciler, CanaryHealthMonitor health, LogRedaction redaction) {
        this.redaction = redaction;
        this.health = health;
        this.reconciler = reconciler;
    }

    void start(LazyClient<ConfigClient> connection, Consumer<ConfigView> onOpened) {
        reconciler.reads.onNewReader(this::requestRecheck);
        reconciler.namespaces.forEach(namespace -> firstRefresh.put(namespace, new CompletableFuture<>()));
        connection.onceOpen(client -> thread.execute(() -> watch(client, onOpened)));
        // Only values that the beans have accepted enter a snapshot, and a short-lived application must leave one too.
        firstRefresh.forEach((namespace, refreshed) -> {
            long millis = namespace.resource.snapshotWait().toMillis();
            if (millis > 0 && namespace.loadedLive()) {
                refreshed.completeOnTimeout(null, millis, TimeUnit.MILLISECONDS).join();
            }
        });
    }

    /** Tasks submitted after shutdown are discarded. */
    private static ExecutorService newThread() {
        return new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> {
                    Thread thread = new Thread(task, "latchkey-config");
                    thread.setDaemon(true);
                    return thread;
                },
                new ThreadPoolExecutor.DiscardPolicy());
    }

    private void watch(ConfigClient client, Consumer<ConfigView> onOpened) {
        for (ImportedNamespace namespace : reconciler.namespaces) {
            LatchkeyResource resource = namespace.resource;
            ConfigView view = client.view(resource.prefix, resource.view(), new Watcher(namespace), thread);
            feeds.put(namespace, ChangeFeed.of(view, namespace.publishedKeys()));
            views.put(namespace, view);
            onOpened.accept(view);
        }
    }

    /** Refreshes before returning, because the client then reports the change as delivered. */
    private final class Watcher implements ConfigListener {
        private final ImportedNamespace namespace;

        /** Whether the next health check is for the initial load. */
        private boolean initialLoad;

        Watcher(ImportedNamespace namespace) {
            this.namespace = namespace;
        }

        /** The values were loaded through an earlier view. */
        @Override
        public Set<String> heldKeys() {
            return namespace.publishedKeys();
        }

        @Override
        public void onReady(ConfigView view) {
            // Queued, so that it follows the return of this method.
            thread.execute(
                    () -> Objects.requireNonNull(firstRefresh.get(namespace)).complete(null));
            initialLoad = view.hasGrayChanges();
            refresh();
        }

        @Override
        public void onChange(ConfigChange change) {
            ChangeFeed feed = feeds.get(namespace);
            if (failed || feed == null || feed.hasChanged()) {
                refresh();
            }
        }

        /** The initial load does not wait for the check, which cannot run until the application is ready. */
        @Override
        public CompletionStage<?> checkHealth(ConfigView view) {
            monitor(namespace, view);
            boolean waits = !initialLoad;
            initialLoad = false;
            return waits ? health.check(view) : CompletableFuture.completedStage(null);
        }
    }

    /** A new bean, a first read or a confirmation can change a status although no key has changed. */
    private void requestRecheck() {
        if (recheckQueued.compareAndSet(false, true)) {
            thread.execute(() -> {
                recheckQueued.set(false);
                try {
                    refresh();
                } catch (Exception | AssertionError | LinkageError e) {
                    LOG.error("Failed to refresh the configuration; retrying on the next change", redaction.apply(e));
                }
            });
        }
    }

    /** If this throws in a listener call, the client logs the exception and reports the change as refused. */
    private void refresh() {
        // After a context restart, the previous refresher's thread may still be finishing.
        synchronized (reconciler) {
            if (!closed) {
                refreshExclusively();
            }
        }
    }

    private void refreshExclusively() {
        failed = true;
        views.forEach((namespace, view) -> {
            if (view.state() != ConfigView.State.LOADING) {
                Map<String, ChangeFeed.Change> changes =
                        Objects.requireNonNull(feeds.get(namespace)).take();
                changes.keySet().forEach(key -> affected.add(new ImportedKey(namespace, key)));
                namespace.read(changes);
                monitor(namespace, view);
            }
        });
        reconciler.reconcile(affected);
        affected.forEach(this::report);
        log(affected);
        affected = new HashSet<>();
        failed = false;
    }

    private void monitor(ImportedNamespace namespace, ConfigView view) {
        boolean first = monitored.add(namespace);
        health.update(view, first && namespace.startedGray());
    }

    /** Rejects the gray changes of all namespaces. Thread-safe. */
    void reportUnhealthy(String reason) {
        views.values().forEach(view -> view.reportUnhealthy(reason));
    }

    /** Indicators may fail while the application shuts down. Thread-safe. */
    void stopHealthChecks() {
        health.close();
    }

    private void report(ImportedKey key) {
        ConfigView view = views.get((ImportedNamespace) key.namespace());
        KeyStatus status = reconciler.status(key);
        if (view != null && status != null) {
            status.reportTo(view, key.name());
        } else if (view != null) {
            view.accept(key.name());
        }
    }

    /** Logs each status once. Unread keys wait until startup is complete, and several are logged on one line. */
    private void log(Set<ImportedKey> keys) {
        Map<String, Set<String>> shadowed = new TreeMap<>();
        for (ImportedKey key : keys) {
            KeyStatus status = reconciler.status(key);
            if (Objects.equals(status, logged.get(key))) {
                continue;
            }
            logged.compute(key, (_, _) -> status);
            unread.remove(key.toString());
            if (status == null) {
                continue;
            }
            switch (status.kind()) {
                case REFUSED -> LOG.warn("{} was rejected: {}", key, status.reason());
                case UNCONFIRMED -> LOG.warn("{} is unconfirmed: {}", key, status.reason());
                case RESTART -> LOG.warn("{} {}", key, status.reason());
                case OVERRIDDEN -> LOG.info("{} is {}", key, status.reason());
                case OVERRIDDEN_BY_LOCAL_FILE ->
                    shadowed.computeIfAbsent(status.reason(), _ -> new TreeSet<>())
                            .add(key.toString());
                case UNREAD -> unread.put(key.toString(), status.reason());
            }
        }
        shadowed.forEach((reason, names) -> LOG.warn("{}: {}", String.join(", ", names), reason));
        if (!unread.isEmpty() && reconciler.reads.isRunning()) {
            LOG.warn("Keys with unread properties: {}", unread.toString());
            unread.clear();
        }
    }

    /** Returns the imports that receive no changes, with the causes. Thread-safe. */
    Map<String, String> stale(LazyClient<ConfigClient> connection) {
        Map<String, String> causes = new TreeMap<>();
        for (ImportedNamespace namespace : reconciler.namespaces) {
            ConfigView view = views.get(namespace);
            Optional<String> cause =
                    view == null ? connection.failure() : view.staleCause().map(StaleCause::message);
            cause.ifPresent(message -> causes.put(namespace.resource.prefix, message));
        }
        return causes;
    }

    /** Keeps the accepted values in the environment after Spring Cloud has reloaded it. Thread-safe. */
    void reinstall(ConfigurableEnvironment environment) {
        reconciler.namespaces.forEach(namespace -> namespace.reinstall(environment));
        ImportPrecedence.apply(environment);
    }

    /** Merges a per-view map, such as {@link ConfigView#unused}, under full key names. Thread-safe. */
    <T> Map<String, T> collect(Function<ConfigView, Map<String, T>> reasons) {
        Map<String, T> all = new TreeMap<>();
        for (ConfigView view : views.values()) {
            reasons.apply(view)
                    .forEach((key, reason) ->
                            all.put(key.isEmpty() ? view.prefix() : view.prefix() + "/" + key, reason));
        }
        return all;
    }

    @Override
    public void close() {
        stopHealthChecks();
        reconciler.reads.onNewReader(() -> {});
        views.values().forEach(ConfigView::close); // First, so that a skipped refresh is not reported as delivered.
        closed = true;
        thread.execute(() -> views.values().forEach(ConfigView::close)); // Views that were still being opened.
        thread.shutdown();
        awaitTermination();
    }

    /** Lets a change that is in progress finish before the beans are destroyed. */
    private void awaitTermination() {
        try {
            if (!Thread.holdsLock(reconciler) && !thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("A configuration listener is still running after {} s; interrupting it", STOP_SECONDS);
                thread.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
