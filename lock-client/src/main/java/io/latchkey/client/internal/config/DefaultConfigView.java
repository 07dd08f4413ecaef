package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigCipher;
import io.latchkey.client.ConfigDocument;
import io.latchkey.client.ConfigEntry;
import io.latchkey.client.ConfigListener;
import io.latchkey.client.ConfigValue;
import io.latchkey.client.ConfigView;
import io.latchkey.client.Registration;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.StaleCause;
import io.latchkey.client.UnusedReason;
import io.latchkey.client.ViewOptions;
import io.latchkey.client.WhyUnused;
import io.latchkey.client.internal.binding.ListParser;
import io.latchkey.client.internal.binding.ScalarConverter;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.snapshot.FailoverFile;
import io.latchkey.client.internal.watch.TreeWatches;
import io.latchkey.protocol.ZPath;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Assembles a view from its parts, and delegates each operation to one of them. */
public final class DefaultConfigView implements ConfigView {
    private static final Logger LOG = LoggerFactory.getLogger(DefaultConfigView.class);

    private final SharedClientState core;
    private final KeyPath prefix;
    private final Map<String, String> overrides;
    private final ConfigCipher cipher;
    private final KeyCache cache;
    private final Staleness staleness;

    private final ValueResolver layers;
    private final InitialLoad initialLoad;
    private final ViewListeners listeners;
    final LocalKeyTable store;
    final DeliveryReport report;
    final ValueReader reader;
    final @Nullable SnapshotPersister snapshots;

    /** The bound records, which stay live as long as the view. */
    private final Map<Binding, LiveRecord<?>> records = new ConcurrentHashMap<>();

    private final Map<String, LiveDocument> documents = new ConcurrentHashMap<>();

    private final AtomicBoolean reportQueued = new AtomicBoolean();

    private record Binding(String prefix, Class<?> type) {}

    private DefaultConfigView(SharedClientState core, TreeWatches trees, KeyPath prefix, ViewOptions options) {
        this.core = core;
        this.prefix = prefix;
        Path failover = core.options().failoverFile();
        this.overrides = failover == null ? Map.of() : FailoverFile.read(failover, prefix.key());
        ConfigCipher configured = options.cipher() == null ? core.options().cipher() : options.cipher();
        this.cipher = Objects.requireNonNullElse(configured, ConfigCipher.NO_KEY);
        this.layers = new ValueResolver(overrides, cipher, options.placeholders());
        this.store = new LocalKeyTable(
                layers,
                this::onChanges,
                this::persistSnapshot,
                this::onHeld,
                task -> core.callbacks().dispatchTo(Runnable::run, task),
                core.patience()::awaits,
                core::onLoop);
        this.report = new DeliveryReport(store, layers, overrides.keySet(), this::onReportChanged);
        this.listeners = new ViewListeners(
                this, core, store, report, configured != null, this::acknowledge, this::reviewSnapshot);
        Path dir = core.options().snapshotDir();
        this.snapshots = dir == null ? null : new SnapshotPersister(core, dir, prefix, store, report, listeners);
        this.staleness = new Staleness(core.session(), prefix, store, snapshots);
        this.initialLoad = new InitialLoad(core, prefix, store, staleness, snapshots);
        this.reader = new ValueReader(this, store, report, options.lastGood());

        this.cache = new KeyCache(
                core, trees, prefix, store, staleness, report::entries, listeners::complete, report::reportUnhealthy);
    }

    /** Opens a view and starts loading immediately. Thread-safe. */
    public static DefaultConfigView open(
            SharedClientState core, TreeWatches trees, KeyPath prefix, ViewOptions options) {
        DefaultConfigView view = new DefaultConfigView(core, trees, prefix, options);
        view.begin();
        return view;
    }

    /** Opens a view with a listener that is registered before the first value. */
    public static DefaultConfigView open(
            SharedClientState core,
            TreeWatches trees,
            KeyPath prefix,
            ViewOptions options,
            ConfigListener listener,
            Executor executor) {
        DefaultConfigView view = new DefaultConfigView(core, trees, prefix, options);
        for (String key : listener.heldKeys()) {
            ZPath.require(prefix.pathOf(key));
            if (!view.overrides.containsKey(key)) {
                view.store.expect(key);
            }
        }
        view.onChange(listener, executor);
        view.begin();
        return view;
    }

    private void begin() {
        if (!overrides.isEmpty()) {
            LOG.warn(
                    "{}: the failover file {} overrides {}; published values of these keys are ignored",
                    prefix.key(),
                    core.options().failoverFile(),
                    overrides.keySet());
        }
        var unused = store.ready.thenRun(this::onInitialLoad);
        core.onLoop(this::start);
    }

    /** Handles the completion of the initial load. */
    private void onInitialLoad() {
        UnusedReason reason = WhyUnused.OVERRIDDEN.because("the application's failover file");
        overrides.keySet().forEach(key -> report.markUnused(overrides, key, reason));
        reader.loaded();
    }

    private void start() {
        if (snapshots != null) {
            core.shutdownNotifier().add(snapshots); // Before the cache, whose departure makes the copy stale.
        }
        cache.start();
        initialLoad.start();
    }

    private void onChanges(List<ConfigChange> changes) {
        report.changed(changes);
        reader.changed(changes);
        listeners.dispatch(changes);
    }

    /** An application may report on every key at once, which must not queue a task each ahead of the heartbeats. */
    private void onReportChanged() {
        if (reportQueued.compareAndSet(false, true)) {
            core.onLoop(() -> {
                reportQueued.set(false);
                cache.rejectionsChanged();
                reviewSnapshot();
            });
        }
    }

    private void onHeld(Map<String, String> faults) {
        if (!faults.isEmpty()) {
            LOG.warn("{} applies no changes until these values are corrected: {}", prefix.key(), faults);
        }
        onReportChanged();
    }

    private void reviewSnapshot() {
        if (snapshots != null) {
            core.onLoop(snapshots::review);
        }
    }

    private void acknowledge(long zxid) {
        cache.acknowledge(zxid);
    }

    private void persistSnapshot() {
        if (snapshots != null) {
            snapshots.changed();
        }
    }

    @Override
    public Optional<Instant> snapshotTime() {
        return Optional.ofNullable(store.snapshotTime());
    }

    @Override
    public Set<String> overridden() {
        return new TreeSet<>(overrides.keySet());
    }

    @Override
    public String prefix() {
        return prefix.key();
    }

    @Override
    public State state() {
        return store.state();
    }

    @Override
    public Optional<StaleCause> staleCause() {
        return staleness.cause();
    }

    @Override
    public ConfigView ready(Duration atMost) throws InterruptedException {
        initialLoad.await(atMost, false);
        initialLoad.warnIfEmpty();
        return this;
    }

    @Override
    public ConfigView readyUnlessStalled(Duration interval) throws InterruptedException {
        initialLoad.await(interval, true);
        return this;
    }

    @Override
    public CompletionStage<Void> readyAsync() {
        return core.callbacks().publish(store.ready);
    }

    @Override
    public Optional<String> get(String key) {
        return reader.get(key);
    }

    @Override
    public Optional<ConfigEntry> entry(String key) {
        return reader.entry(key);
    }

    @Override
    public Optional<byte[]> getBytes(String key) {
        return reader.getBytes(key);
    }

    @Override
    public CompletionStage<Optional<String>> readPublished(String key) {
        String path = prefix.pathOf(key);
        ZPath.require(path);
        CompletableFuture<Optional<String>> result = new CompletableFuture<>();
        core.onLoop(() -> core.session().submit(ZkRequest.readNode(path, null), null, read -> {
            if (read.ok() || read.code() == ResultCode.NO_NODE) {
                result.complete(Optional.ofNullable(read.ok() ? read.get().data() : null)
                        .map(data -> new LocalKeyTable.Update(key, StoredValue.of(data, 0, 0), 0))
                        .map(update -> layers.decrypt(update).value())
                        .map(value -> value.text));
            } else {
                result.completeExceptionally(new ServiceUnavailableException(
                        "cannot read " + path + ": " + read.code(),
                        null,
                        read.code().rejection()));
            }
        }));
        return core.callbacks().publish(result);
    }

    @Nullable
    StoredValue currentValue(String key) {
        return store.entries.get(key);
    }

    @Override
    public Map<String, String> snapshot() {
        return reader.snapshot();
    }

    @Override
    public Set<String> keys() {
        return new TreeSet<>(store.entries.keySet());
    }

    @Override
    public <T extends @Nullable Object> T get(String key, Class<T> type, T fallback) {
        return reader.read(key, type, fallback);
    }

    @Override
    public <E> List<E> getList(String key, Class<E> type, List<E> fallback) {
        return reader.read(key, new ListParser(ScalarConverter.boxed(type)), fallback);
    }

    @Override
    public <T extends @Nullable Object> ConfigValue<T> value(String key, Class<T> type, T fallback) {
        store.checks.require(key, type, true);
        reader.recordRead(key);
        LiveValue<T> value = new LiveValue<>(this, key, type, fallback);
        value.get();
        return value;
    }

    @Override
    public ConfigDocument value(String key) {
        reader.recordRead(key);
        return documents.computeIfAbsent(key, _ -> store.checks.add(() -> new LiveDocument(this, store, key, cipher)));
    }

    @Override
    public <T> ConfigValue<T> bind(String below, Class<T> type) {
        LiveRecord<?> record = records.computeIfAbsent(
                new Binding(below, type), _ -> store.checks.add(() -> new LiveRecord<>(this, store, below, type)));
        @SuppressWarnings("unchecked") // It has the type that it was created for.
        ConfigValue<T> typed = (ConfigValue<T>) record;
        return typed;
    }

    @Override
    public Registration onChange(ConfigListener listener) {
        return listeners.add(listener);
    }

    @Override
    public Registration onChange(ConfigListener listener, Executor executor) {
        return listeners.add(listener, executor);
    }

    @Override
    public void refuse(String key, UnusedReason reason) {
        report.refuse(key, reason);
    }

    @Override
    public void markUnconfirmed(String key, String reason) {
        report.markUnconfirmed(key, reason);
    }

    @Override
    public void markUnread(String key, String reason) {
        report.markUnread(key, reason);
    }

    @Override
    public Map<String, String> unconfirmed() {
        return report.unconfirmed();
    }

    @Override
    public Map<String, UnusedReason> unused() {
        return report.unused();
    }

    @Override
    public void accept(String key) {
        report.accept(key);
    }

    @Override
    public Set<String> grayKeys() {
        return report.grayKeys();
    }

    @Override
    public boolean hasGrayChanges() {
        return report.hasGrayChanges();
    }

    @Override
    public void reportUnhealthy(String reason) {
        report.reportUnhealthy(reason);
    }

    @Override
    public void reportNotReady(String reason) {
        report.reportNotReady(reason);
    }

    @Override
    public void reportReady() {
        report.reportReady();
    }

    @Override
    public long zxid() {
        return store.zxid();
    }

    @Override
    public void close() {
        core.onLoop(() -> {
            if (snapshots != null) {
                var unused = snapshots.leave(null);
            }
            cache.stop();
            listeners.stop();
        });
    }

    @Override
    public String toString() {
        return "ConfigView[" + prefix() + ", " + state() + "]";
    }
}
