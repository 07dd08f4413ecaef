package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigCipher;
import io.latchkey.client.ConfigDocument;
import io.latchkey.client.ConfigEntry;
import io.latchkey.client.ConfigFormatException;
import io.latchkey.client.ConfigListener;
import io.latchkey.client.ConfigValue;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.RedactedException;
import io.latchkey.client.Registration;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.StaleCause;
import io.latchkey.client.ViewOptions;
import io.latchkey.client.WhyUnused;
import io.latchkey.client.internal.binding.ListParser;
import io.latchkey.client.internal.binding.ScalarConverter;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SerialExecutor;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.SubscribeRequest;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.snapshot.ConfigSnapshotFile;
import io.latchkey.client.internal.snapshot.FailoverFile;
import io.latchkey.client.internal.watch.TreeWatches;
import io.latchkey.client.session.Loop;
import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.HealthReport;
import io.latchkey.protocol.ZPath;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The view over a key cache, which adds conversions and listeners. */
public final class DefaultConfigView implements ConfigView {
    private static final Logger LOG = LoggerFactory.getLogger(DefaultConfigView.class);
    private static final long LISTENER_SECONDS = 10;
    private static final int SHOWN_MAX = 80;
    private static final int REFUSED_MAX = 100;
    private static final CompletionStage<Void> HEALTHY = CompletableFuture.completedStage(null);

    private final SharedClientState core;
    private final KeyPath prefix;
    private final ViewOptions options;
    private final Map<String, String> overrides;
    private final @Nullable ConfigCipher cipher;
    private final @Nullable SnapshotPersister snapshots;
    private final KeyCache cache;
    private final Staleness staleness;
    private final LocalKeyTable store;
    private final ValueResolver layers;
    /** The values rejected by each part of the application. */
    final RejectedValues rejections = new RejectedValues(this::currentValue, this::rejectionsChanged);

    // Notes do not reject a value, but like rejections they apply only to the value that they were made for.
    private final RejectedValues unconfirmed = new RejectedValues(this::currentValue, this::rejectionsChanged);
    private final RejectedValues unread = new RejectedValues(this::currentValue, this::rejectionsChanged);

    /** The latest health report. It names gray versions, which no other release of the same value has. */
    private volatile Unhealthy unhealthy = new Unhealthy(Map.of(), "");

    private record Unhealthy(Map<String, Integer> versions, String reason) {}

    private final KeyTypeRegistry keyTypes = new KeyTypeRegistry(rejections);
    final KeyReads reads = new KeyReads(this::rejectionsChanged);

    /** Why the instance is not ready, or null if it is. */
    private volatile @Nullable String notReady;

    /** The bound records, which stay live as long as the view. */
    private final Map<Binding, LiveRecord<?>> records = new ConcurrentHashMap<>();

    private final Map<String, LiveDocument> documents = new ConcurrentHashMap<>();

    private record Binding(String prefix, Class<?> type) {}

    private final List<ListenerDispatcher> listeners = new CopyOnWriteArrayList<>();
    private final SerialExecutor turns;
    /** Keys with non-text values, each with the last value that was logged. */
    private final Map<String, Long> omittedKeys = new ConcurrentHashMap<>();

    /** Whether {@link #ready} has failed because of a denial, so that further calls wait for the permission. */
    private volatile boolean denialReported;

    private Loop.@Nullable Timer stuckCheckTimer; // Confined to the event loop.
    /** The zxid up to which the copy is complete. Confined to the event loop. */
    private long completed;

    private DefaultConfigView(SharedClientState core, TreeWatches trees, KeyPath prefix, ViewOptions options) {
        this.core = core;
        this.options = options;
        this.prefix = prefix;
        Path failover = core.options().failoverFile();
        this.overrides = failover == null ? Map.of() : FailoverFile.read(failover, prefix.key());
        this.cipher = options.cipher() == null ? core.options().cipher() : options.cipher();
        this.layers = new ValueResolver(overrides, cipher, options.placeholders());
        this.store = new LocalKeyTable(layers, this::notifyListeners, this::persistSnapshot);
        Path dir = core.options().snapshotDir();
        this.snapshots = dir == null ? null : new SnapshotPersister(core, dir, prefix, store);
        this.staleness = new Staleness(core.session(), prefix, store, snapshots);
        this.cache = new KeyCache(
                core, trees, prefix, store, staleness, this::currentRejections, this::complete, this::reportUnhealthy);
        this.turns = new SerialExecutor(core.callbacks());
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
        String reason = WhyUnused.OVERRIDDEN.because("the application's failover file");
        overrides.keySet().forEach(key -> refuse(overrides, key, reason));
        store.entries.forEach(keyTypes::changed);
        store.entries.entrySet().stream()
                .sorted(Comparator.comparingLong(entry -> entry.getValue().zxid))
                .forEach(entry -> reads.changed(entry.getKey(), entry.getValue()));
    }

    private void start() {
        cache.start();
        if (snapshots != null && core.session().state() == ConnectionState.CONNECTING) {
            core.callbacks().execute(this::loadSnapshot); // No server has ever responded to this client.
        }
    }

    /** Returns the published value of a key, ignoring overrides, or null if it is not published. */
    private @Nullable StoredValue published(String key) {
        return overrides.containsKey(key) ? layers.shadowed(key) : currentValue(key);
    }

    private void persistSnapshot() {
        if (snapshots != null) {
            snapshots.changed();
        }
    }

    /** Serves the snapshot until a server responds. Returns whether a snapshot exists. */
    private boolean loadSnapshot() {
        ConfigSnapshotFile.Contents saved = snapshots == null ? null : snapshots.read();
        if (saved != null) {
            core.onLoop(() -> {
                if (store.load(saved)) {
                    LOG.warn(
                            "{}: {} uses {} keys from the local snapshot of {} until it can connect",
                            core.session().isAuthRejected() ? "authentication failed" : "no server is reachable",
                            prefix(),
                            saved.keys().size(),
                            saved.written());
                }
            });
        }
        return saved != null;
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
        core.checkMayBlock();
        CompletableFuture<Void> waited =
                denialReported ? store.ready.copy() : store.ready.acceptEither(staleness.firstDenial(), nothing -> {});
        try {
            core.await(waited.orTimeout(atMost.toMillis(), TimeUnit.MILLISECONDS));
        } catch (RuntimeException e) {
            if (e.getCause() instanceof TimeoutException && !staleness.isWithheld() && loadSnapshot()) {
                core.await(store.ready.copy());
                return this;
            }
            if (e.getCause() instanceof TimeoutException) {
                throw new ServiceUnavailableException("configuration " + prefix() + " could not be read within "
                        + atMost.toMillis() + " ms; last error: "
                        + staleCause().map(StaleCause::message).orElseGet(core.session()::lastError));
            }
            throw e;
        }
        Optional<StaleCause> denial = staleCause();
        if (denial.isPresent() && !store.ready.isDone()) {
            denialReported = true;
            throw new ServiceUnavailableException(
                    "configuration " + prefix() + ": " + denial.get().message());
        }
        core.await(store.ready.copy()); // The view may have been closed, or be about to load.
        return this;
    }

    @Override
    public CompletionStage<Void> readyAsync() {
        return core.callbacks().publish(store.ready);
    }

    @Override
    public Optional<String> get(String key) {
        StoredValue value = lookUp(key, KeyReads.Kind.WITHOUT_FALLBACK);
        if (value != null && options.lastGood() && value.text == null) {
            String before = convertOrLastGood(key, value, String.class, "");
            return value.lastGood() == null ? Optional.empty() : Optional.of(before);
        }
        return value == null ? Optional.empty() : value.requireText(prefix(), key);
    }

    @Override
    public Optional<ConfigEntry> entry(String key) {
        return Optional.ofNullable(lookUp(key, KeyReads.Kind.PLAIN)).map(value -> value.entry(prefix() + "/" + key));
    }

    @Override
    public Optional<byte[]> getBytes(String key) {
        return Optional.ofNullable(lookUp(key, KeyReads.Kind.PLAIN)).map(StoredValue::toBytes);
    }

    /** Returns the current value on behalf of the application. */
    private @Nullable StoredValue lookUp(String key, KeyReads.Kind kind) {
        StoredValue value = currentValue(key);
        reads.add(key, value, value == null && store.ready.isDone() ? KeyReads.Kind.WHILE_ABSENT : kind);
        return value;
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
                result.completeExceptionally(
                        new ServiceUnavailableException("cannot read " + path + ": " + read.code()));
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
        reads.readsAll();
        Map<String, StoredValue> all = store.readConsistently(stamp -> new TreeMap<>(store.entries));
        Map<String, String> values = new TreeMap<>();
        all.forEach((key, value) -> {
            StoredValue good = value.text == null && options.lastGood() ? value.lastGood() : value;
            if (good != null && good.text != null) {
                values.put(key, good.text);
            } else if (!Objects.equals(omittedKeys.put(key, value.zxid), value.zxid)) {
                LOG.warn("skipping a key: {}", value.notTextMessage(prefix() + "/" + key));
            }
        });
        omittedKeys.keySet().retainAll(all.keySet());
        return values;
    }

    @Override
    public Set<String> keys() {
        return new TreeSet<>(store.entries.keySet());
    }

    @Override
    public <T extends @Nullable Object> T get(String key, Class<T> type, T fallback) {
        return read(key, type, fallback);
    }

    @Override
    public <E> List<E> getList(String key, Class<E> type, List<E> fallback) {
        return read(key, new ListParser(ScalarConverter.boxed(type)), fallback);
    }

    /** @param type the type of the fallback */
    @SuppressWarnings("unchecked")
    private <T extends @Nullable Object> T read(String key, Type type, T fallback) {
        StoredValue value = lookUp(key, KeyReads.Kind.PLAIN);
        if (value == null) {
            keyTypes.registerAbsent(key, type);
            return fallback;
        }
        Object known = value.cachedConversion(type); // Fast path for most reads, without allocation.
        if (known != null) {
            return (T) known;
        }
        if (options.lastGood()) {
            return convertOrLastGood(key, value, type, fallback);
        }
        Object converted = keyTypes.convert(key, value, type);
        if (converted == null) {
            throw conversionError(key, value, type);
        }
        return (T) converted;
    }

    private ConfigFormatException conversionError(String key, StoredValue value, Type type) {
        String name = prefix() + "/" + key;
        String text = value.entry(name).value();
        String shown = value.secret ? "the value" : "'" + shortened(text) + "'";
        return new ConfigFormatException(
                "key " + name + ": " + shown + " is not " + ScalarConverter.expectedFormat(type)
                        + value.factoryReason(type),
                value.factoryException(type));
    }

    private static String shortened(String text) {
        return text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "...";
    }

    /**
     * Returns the converted value, or the last valid one if conversion fails.
     *
     * @param otherwise the result if no valid value is known
     */
    @SuppressWarnings("unchecked")
    <T extends @Nullable Object> T convertOrLastGood(String key, StoredValue value, Type type, T otherwise) {
        Object converted = keyTypes.convert(key, value, type);
        if (converted != null) {
            return (T) converted;
        }
        if (value.markReported()) {
            // Omit the value, which may be a secret published by mistake.
            LOG.warn(
                    "key {} of {}: the value cannot be converted to {}; keeping the last valid value",
                    key,
                    this,
                    ScalarConverter.nameOf(type) + value.factoryReason(type));
        }
        Object before = keyTypes.lastGood(key, value, type);
        return before == null ? otherwise : (T) before;
    }

    @Override
    public <T extends @Nullable Object> ConfigValue<T> value(String key, Class<T> type, T fallback) {
        keyTypes.register(key, type); // From now on, values that cannot be converted to this type are rejected.
        reads.add(key, currentValue(key), KeyReads.Kind.PLAIN);
        LiveValue<T> value = new LiveValue<>(this, key, type, fallback);
        value.get();
        return value;
    }

    @Override
    public ConfigDocument value(String key) {
        reads.add(key, currentValue(key), KeyReads.Kind.PLAIN);
        return documents.computeIfAbsent(key, name -> new LiveDocument(this, name, cipher));
    }

    @Override
    public <T> ConfigValue<T> bind(String below, Class<T> type) {
        LiveRecord<?> record = records.computeIfAbsent(new Binding(below, type), binding -> {
            LiveRecord<T> created = new LiveRecord<>(this, store, below, type);
            onChange(new EagerRefresh(created::get));
            created.get();
            return created;
        });
        @SuppressWarnings("unchecked") // It has the type that it was created for.
        ConfigValue<T> typed = (ConfigValue<T>) record;
        return typed;
    }

    @Override
    public Registration onChange(ConfigListener listener) {
        Objects.requireNonNull(listener, "listener");
        return register(
                listener,
                new ListenerDispatcher(prefix(), listener, turns, true, new ListenerOutcomeHandler(listener)));
    }

    @Override
    public Registration onChange(ConfigListener listener, Executor executor) {
        Objects.requireNonNull(listener, "listener");
        Objects.requireNonNull(executor, "executor");
        Executor theirs = task -> core.callbacks().dispatchTo(executor, task);
        return register(
                listener,
                new ListenerDispatcher(prefix(), listener, theirs, false, new ListenerOutcomeHandler(listener)));
    }

    /** Evaluates a live value eagerly, so that the servers learn whether it is usable. */
    record EagerRefresh(Runnable refresh) implements ConfigListener {
        @Override
        public void onReady(ConfigView view) {
            refresh.run();
        }

        @Override
        public void onChange(ConfigChange change) {
            refresh.run();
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
            listener.onReady(DefaultConfigView.this);
        }

        @Override
        public boolean decrypts() {
            return cipher != null;
        }

        @Override
        public void failed(@Nullable ConfigChange on, Throwable problem) {
            String reason = "a listener failed: " + problem.getClass().getName();
            if (on == null) {
                keys().forEach(key -> refuse(listener, key, reason));
            } else {
                StoredValue now = currentValue(on.key());
                if (on.version()
                        == (now == null
                                ? LocalKeyTable.ABSENT
                                : now.version)) { // Otherwise the listener will receive a later change.
                    rejections.reject(listener, on.key(), now, reason);
                }
            }
        }

        @Override
        public CompletionStage<?> checkHealth() {
            if (!hasGrayChanges()) {
                return HEALTHY;
            }
            return HEALTHY.thenCompose(nothing -> listener.checkHealth(DefaultConfigView.this))
                    .whenComplete((result, problem) -> {
                        if (problem != null) {
                            Throwable cause = Objects.requireNonNullElse(problem.getCause(), problem);
                            LOG.warn(
                                    "a health check of {} failed",
                                    prefix(),
                                    decrypts() ? RedactedException.of(cause) : cause);
                            reportUnhealthy(
                                    "a health check failed: " + cause.getClass().getName());
                        }
                    });
        }

        @Override
        public void processedZxid() {
            DefaultConfigView.this.onServerResponse();
        }
    }

    private Registration register(ConfigListener listener, ListenerDispatcher added) {
        listeners.add(added);
        var unused = store.ready.thenRun(added::ready);
        core.onLoop(() -> {
            if (stuckCheckTimer == null && state() != State.CLOSED) {
                stuckCheckTimer =
                        core.loop().every(TimeUnit.SECONDS.toMillis(LISTENER_SECONDS), this::checkStuckListeners);
            }
        });
        return () -> {
            listeners.remove(added);
            rejections.acceptAll(listener);
            onServerResponse();
        };
    }

    /** Detects stuck listeners, so that the others stop waiting for them. */
    private void checkStuckListeners() {
        for (ListenerDispatcher listener : listeners) {
            if (listener.detectStuck(LISTENER_SECONDS) && listener.serialized) {
                turns.skipCurrent();
            }
        }
    }

    private void rejectionsChanged() {
        core.onLoop(cache::rejectionsChanged);
    }

    /** Records that the copy is complete up to the zxid. It is acknowledged once all listeners have returned. */
    private void complete(long zxid) {
        completed = zxid;
        if (listeners.isEmpty()) {
            cache.acknowledge(zxid);
        } else {
            listeners.forEach(listener -> listener.mark(zxid));
        }
    }

    private void onServerResponse() {
        core.onLoop(() -> cache.acknowledge(
                listeners.stream().mapToLong(ListenerDispatcher::processedZxid).reduce(completed, Math::min)));
    }

    @Override
    public void refuse(String key, String reason) {
        refuse(this, key, reason);
        unconfirmed.accept(this, key);
        unread.accept(this, key);
    }

    @Override
    public void markUnconfirmed(String key, String reason) {
        unconfirmed.reject(this, key, currentValue(key), reason);
        rejections.accept(this, key);
        unread.accept(this, key);
    }

    @Override
    public void markUnread(String key, String reason) {
        unread.reject(this, key, currentValue(key), reason);
        rejections.accept(this, key);
        unconfirmed.accept(this, key);
    }

    @Override
    public Map<String, String> unconfirmed() {
        return unconfirmed.reasons();
    }

    @Override
    public void accept(String key) {
        rejections.accept(this, key);
        unconfirmed.accept(this, key);
        unread.accept(this, key);
    }

    @Override
    public Set<String> grayKeys() {
        Set<String> keys = new TreeSet<>(grayVersions().keySet());
        keys.retainAll(store.entries.keySet());
        return keys;
    }

    @Override
    public boolean hasGrayChanges() {
        return !grayVersions().isEmpty();
    }

    private Map<String, Integer> grayVersions() {
        Map<String, Integer> versions = new HashMap<>(store.grayVersions);
        versions.keySet().removeAll(overrides.keySet());
        return versions;
    }

    @Override
    public void reportUnhealthy(String reason) {
        Unhealthy now =
                new Unhealthy(grayVersions(), HealthReport.UNHEALTHY + Objects.requireNonNull(reason, "reason"));
        if (!now.versions().isEmpty() && !now.equals(unhealthy)) {
            unhealthy = now;
            rejectionsChanged();
        }
    }

    @Override
    public void reportNotReady(String reason) {
        if (!reason.equals(notReady)) {
            notReady = reason;
            rejectionsChanged();
        }
    }

    @Override
    public void reportReady() {
        if (notReady != null) {
            notReady = null;
            rejectionsChanged();
        }
    }

    /** Records that a part of the application rejects the current value of a key. */
    void refuse(Object consumer, String key, String reason) {
        rejections.reject(consumer, key, currentValue(key), reason);
    }

    /**
     * Builds the entries of an acknowledgment. The list is truncated, so the newest values come first, and warnings,
     * which do not affect the delivery status, come last.
     */
    private List<SubscribeRequest.RejectedValue> currentRejections() {
        Comparator<SubscribeRequest.RejectedValue> newestFirst =
                Comparator.comparingLong(entry -> -zxidOf(entry.key()));
        List<SubscribeRequest.RejectedValue> entries = new ArrayList<>();
        Map<String, String> refused = refused();
        refused.forEach((key, reason) -> entries.add(new SubscribeRequest.RejectedValue(key, versionOf(key), reason)));
        entries.addAll(notes(DeliveryRemark.UNCONFIRMED, unconfirmedReasons()));
        entries.sort(newestFirst);
        notes(DeliveryRemark.UNREAD, unreadReasons(refused.keySet())).stream()
                .sorted(newestFirst)
                .forEach(entries::add);
        return entries.stream().limit(REFUSED_MAX).toList();
    }

    private Map<String, String> unconfirmedReasons() {
        Map<String, String> reasons = unconfirmed.reasons();
        String cause = notReady;
        for (String key : store.grayVersions.keySet()) {
            if (cause != null) {
                reasons.put(key, HealthReport.NOT_READY + cause);
            } else if (currentValue(key) == null && reads.mayRequire(key)) {
                reasons.putIfAbsent(key, "it was read without a fallback, and not again since its deletion");
            }
        }
        return reasons;
    }

    private Map<String, String> unreadReasons(Set<String> refused) {
        Map<String, String> reasons = unread.reasons();
        Set<String> except = layers.referenced();
        except.addAll(refused);
        except.addAll(unconfirmed.reasons().keySet());
        reads.unread(except::contains)
                .forEach(key -> reasons.putIfAbsent(key, "nothing has read '" + key + "' by name; check the spelling"));
        return reasons;
    }

    private List<SubscribeRequest.RejectedValue> notes(DeliveryRemark kind, Map<String, String> reasons) {
        List<SubscribeRequest.RejectedValue> notes = new ArrayList<>();
        reasons.forEach((key, text) -> notes.add(
                new SubscribeRequest.RejectedValue(key, DeliveryRemark.mask(versionOf(key)), kind.encode(text))));
        return notes;
    }

    private int versionOf(String key) {
        StoredValue value = published(key);
        return value == null ? store.grayVersions.getOrDefault(key, LocalKeyTable.ABSENT) : value.version;
    }

    private long zxidOf(String key) {
        StoredValue value = published(key);
        return value == null ? zxid() : value.zxid;
    }

    @Override
    public long zxid() {
        return store.zxid();
    }

    @Override
    public Map<String, String> refused() {
        Map<String, String> reasons = rejections.reasons();
        Unhealthy report = unhealthy;
        report.versions().forEach((key, version) -> {
            if (versionOf(key) == version) {
                reasons.put(key, report.reason());
            }
        });
        reasons.keySet().removeIf(key -> overrides.containsKey(key) && versionOf(key) == LocalKeyTable.ABSENT);
        return reasons;
    }

    private void notifyListeners(List<ConfigChange> changes) {
        for (ConfigChange change : changes) {
            keyTypes.changed(change.key(), currentValue(change.key()));
            reads.changed(change.key(), currentValue(change.key()));
        }
        for (ConfigChange change : changes) {
            listeners.forEach(listener -> listener.add(change));
        }
    }

    @Override
    public void close() {
        core.onLoop(() -> {
            cache.stop();
            if (stuckCheckTimer != null) {
                stuckCheckTimer.cancel();
            }
        });
    }

    @Override
    public String toString() {
        return "ConfigView[" + prefix() + ", " + state() + "]";
    }
}
