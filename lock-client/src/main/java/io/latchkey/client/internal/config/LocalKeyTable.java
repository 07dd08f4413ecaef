package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigFormatException;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.snapshot.ConfigSnapshotFile;
import io.latchkey.client.internal.snapshot.SnapshotEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The local copy of the keys under one path. Any thread may read, but only the event loop writes. Readers that use
 * {@link #readConsistently} see multi-key changes atomically.
 *
 * <p>The visible values always form one whole release. While any changed value is unusable, all changes are held back.
 *
 * <p>A check that runs the application's code, such as a record's constructor, does so on another thread. On the event
 * loop, it could delay the heartbeats until the session and its locks are lost. The event loop still waits for it briefly,
 * so that a change is visible before the write or the lock that follows it completes. Later changes wait until it ends.
 */
final class LocalKeyTable {
    /** The version of a key that does not exist. */
    static final int ABSENT = -1;

    /** A check is repeated if the application first reads a key while it runs. */
    private static final int ATTEMPTS_MAX = 3;

    private final ValueResolver layers;
    private final Consumer<List<ConfigChange>> changes;
    private final Runnable onUpdated;
    private final Consumer<SortedMap<String, String>> onHeld;
    private final Executor background;
    private final Predicate<CompletableFuture<?>> completesSoon;
    private final Executor loop;
    final ReleaseChecks checks = new ReleaseChecks();

    /** Whether another thread is checking {@link #pending}. */
    private boolean checking;

    /** The latest update of each key that has arrived during that check, in commit order. */
    private final Map<String, Update> arrived = new LinkedHashMap<>();

    private final Set<Runnable> afterChecks = new LinkedHashSet<>();
    private final Runnable markLive = this::markLive;

    /** The changes that are not visible yet, in commit order. */
    private Map<String, Update> pending = new LinkedHashMap<>();

    private volatile Map<String, Held> held = Map.of();
    private volatile SortedMap<String, String> faults = Collections.emptySortedMap();

    /** Completes on the event loop if the initial load is unusable. A later release can still complete {@link #ready}. */
    final CompletableFuture<Void> refused = new CompletableFuture<>();

    /** Whether the initial load is complete, but unusable. */
    private boolean awaitingRelease;

    private long newestZxid;

    /** The values at the last {@link #checkpoint} of the keys that have changed since, or null before the first one. */
    private @Nullable Map<String, Optional<StoredValue>> replaced;

    private boolean showsGray;
    final Map<String, StoredValue> entries = new ConcurrentHashMap<>();
    /** The version of each key that a gray release sets or deletes. */
    final Map<String, Integer> grayVersions = new ConcurrentHashMap<>();
    /** Completes on the event loop after the initial load. */
    final CompletableFuture<Void> ready = new CompletableFuture<>();
    /** A sequence lock, odd while values are changing. */
    private final AtomicLong stamp = new AtomicLong();

    private volatile long zxid;
    private volatile @Nullable Instant snapshotTime;
    private boolean updated;
    /** The keys that the application had before this copy, with their zxids, until the initial load. */
    private final Map<String, Long> savedKeys = new HashMap<>();

    private volatile ConfigView.State state = ConfigView.State.LOADING;

    /**
     * Creates an empty copy.
     *
     * @param layers transform the published values into the visible ones
     * @param changes receives each atomic set of changes, on the event loop
     * @param onUpdated called on the event loop when the copy is complete and worth persisting
     * @param onHeld called on the event loop when {@link #held} changes, with the reasons if they are new
     * @param background runs the checks that can block
     * @param completesSoon waits briefly for such a check, on the event loop
     */
    LocalKeyTable(
            ValueResolver layers,
            Consumer<List<ConfigChange>> changes,
            Runnable onUpdated,
            Consumer<SortedMap<String, String>> onHeld,
            Executor background,
            Predicate<CompletableFuture<?>> completesSoon,
            Executor loop) {
        this.completesSoon = completesSoon;
        this.background = background;
        this.loop = loop;
        this.onHeld = onHeld;
        this.layers = layers;
        this.changes = changes;
        this.onUpdated = onUpdated;
    }

    /**
     * A new value, or a deletion if the value is null.
     *
     * @param version the version that the server sent, which a gray deletion also has
     */
    record Update(String key, @Nullable StoredValue value, long zxid, int version) {
        Update(String key, @Nullable StoredValue value, long zxid) {
            this(key, value, zxid, value == null ? ABSENT : value.version);
        }
    }

    /**
     * A change that is held back.
     *
     * @param unusable false if it only waits for another key
     */
    record Held(int version, long zxid, String reason, boolean unusable) {}

    /** Returns the changes that are held back, by key. */
    Map<String, Held> held() {
        return held;
    }

    /** @throws ConfigFormatException if there are no values because the initial load is unusable */
    void requireUsable(String prefix) {
        SortedMap<String, String> reasons = faults;
        if (!reasons.isEmpty() && refused.isDone() && !ready.isDone()) {
            throw new ConfigFormatException("configuration " + prefix + " has unusable values: " + reasons);
        }
    }

    /** Returns whether the visible values are the latest ones that were received. */
    boolean showsLatest() {
        return !checking && held.isEmpty();
    }

    /** Completes on the event loop with whether the published values that a gray release hides would be usable. */
    CompletableFuture<Boolean> wouldAccept(List<SnapshotEntry> hidden) {
        List<Update> updates = hidden.stream()
                .map(key -> new Update(key.name(), StoredValue.of(key.value(), key.version(), key.zxid()), key.zxid()))
                .filter(update -> !layers.isTemplate(update))
                .map(layers::decrypt)
                .toList();
        return CompletableFuture.supplyAsync(() -> checks.check(updates, entries), background)
                .thenApplyAsync(verdict -> verdict.faults().isEmpty(), loop);
    }

    /** Returns the value as last received, even if it is held back. */
    private @Nullable StoredValue latest(String key) {
        Update update = pending.get(key);
        return update == null ? entries.get(key) : update.value();
    }

    private static boolean isGray(int version) {
        return version < ABSENT;
    }

    /** Returns the keys that have a value or a gray deletion. */
    Set<String> knownKeys() {
        Set<String> keys = new LinkedHashSet<>(entries.keySet());
        keys.addAll(pending.keySet());
        keys.addAll(arrived.keySet());
        keys.addAll(grayVersions.keySet());
        return keys;
    }

    /** Records the keys of the snapshot file, which count as held even if the copy does not serve them. */
    void expect(List<SnapshotEntry> saved) {
        saved.stream().filter(key -> !isGray(key.version())).forEach(key -> savedKeys.put(key.name(), key.zxid()));
    }

    /** Records a key that the application already uses. */
    void expect(String key) {
        savedKeys.putIfAbsent(key, 0L);
    }

    /** Returns the keys of the copy and of its snapshot file, except the given ones, with the zxids of their values. */
    NavigableMap<String, Long> heldExcept(Set<String> keys) {
        NavigableMap<String, Long> known = new TreeMap<>(savedKeys);
        layers.published(entries).forEach((key, value) -> known.put(key, value.zxid));
        for (Map<String, Update> later : List.of(pending, arrived)) {
            later.forEach((key, update) -> known.compute(key, (_, _) -> update.value() == null ? null : update.zxid()));
        }
        keys.forEach(known::remove);
        return known;
    }

    /** Waits for a change in progress, so that a reader who has seen part of a release also sees the rest. */
    void awaitChange() {
        while (stamp.get() % 2 != 0) {
            Thread.onSpinWait();
        }
    }

    /**
     * Runs a reader against a consistent state of the values. It may be invoked more than once.
     *
     * @param reader receives a stamp that identifies that state
     */
    <T> T readConsistently(LongFunction<T> reader) {
        while (true) {
            long before = stamp.get();
            T read = reader.apply(before);
            if (before % 2 == 0 && before == stamp.get()) {
                return read;
            }
            Thread.onSpinWait();
        }
    }

    /** Returns the zxid of the latest change. */
    long zxid() {
        return zxid;
    }

    ConfigView.State state() {
        return state;
    }

    /** Stops updates and fails any wait for the initial load with the given cause. */
    void close(ServiceUnavailableException reason) {
        state = ConfigView.State.CLOSED;
        ready.completeExceptionally(reason);
    }

    void markLive() {
        if (checking) {
            afterChecks.add(markLive);
            return;
        }
        awaitingRelease = !ready.isDone() && !pending.isEmpty();
        if (awaitingRelease) {
            refused.complete(null);
            return;
        }
        snapshotTime = null; // First, so that no thread sees a live view with a snapshot time.
        state = ConfigView.State.LIVE;
        updated |= !savedKeys.isEmpty(); // All of them may have been deleted.
        savedKeys.clear();
        ready.complete(null);
        notifyUpdated();
    }

    private void notifyUpdated() {
        if (updated && state == ConfigView.State.LIVE) {
            updated = false;
            onUpdated.run();
        }
    }

    /** Returns the time of the snapshot that the values come from, or null if they come from a server. */
    @Nullable
    Instant snapshotTime() {
        return snapshotTime;
    }

    /**
     * Serves a snapshot's values until a server responds. Values already read from a server take precedence. Gray values,
     * which earlier versions stored, are skipped.
     *
     * @param onServed runs if the values are used
     */
    void load(ConfigSnapshotFile.Contents saved, Runnable onServed) {
        if (ready.isDone() || awaitingRelease || checking) {
            return;
        }
        apply(saved.keys().stream()
                .filter(key -> latest(key.name()) == null && !isGray(key.version()))
                .map(key -> new Update(key.name(), StoredValue.of(key.value(), key.version(), key.zxid()), key.zxid()))
                .toList());
        zxid = 0; // The cluster may have been restored since then.
        newestZxid = 0;
        whenChecked(() -> {
            if (!pending.isEmpty()) {
                refused.complete(null);
            } else if (!isClosed()) {
                state = ConfigView.State.STALE;
                snapshotTime = saved.written();
                ready.complete(null);
                onServed.run();
            }
        });
    }

    /** Records the visible values for {@link #published}. Returns whether a gray release contributes to them. */
    boolean checkpoint() {
        replaced = new HashMap<>();
        return showsGray;
    }

    boolean hasChangedSinceCheckpoint(String key) {
        return replaced == null || replaced.containsKey(key);
    }

    /** Returns the keys of the last {@link #checkpoint} as they were published, except those that a gray release hides. */
    List<SnapshotEntry> published() {
        Map<String, StoredValue> values = new HashMap<>(entries);
        Objects.requireNonNull(replaced).forEach((key, before) -> values.compute(key, (_, _) -> before.orElse(null)));
        List<SnapshotEntry> keys = new ArrayList<>();
        layers.published(values)
                .forEach((key, value) -> keys.add(new SnapshotEntry(key, value.version, value.zxid, value.toBytes())));
        keys.removeIf(key -> isGray(key.version()));
        return keys;
    }

    /** Marks the copy as stale because it is disconnected or cannot be read. */
    void markStale() {
        afterChecks.remove(markLive);
        if (state == ConfigView.State.LIVE) {
            state = ConfigView.State.STALE;
        }
    }

    boolean isClosed() {
        return state == ConfigView.State.CLOSED;
    }

    /** Removes all other keys. */
    void retainOnly(Set<String> met) {
        List<Update> gone = new ArrayList<>();
        for (String key : knownKeys()) {
            if (!met.contains(key)) {
                gone.add(new Update(key, null, -1));
            }
        }
        apply(gone);
    }

    /** Runs a task once all changes so far are visible or held back. One that is already waiting runs only once. */
    void whenChecked(Runnable task) {
        if (checking) {
            afterChecks.add(task);
        } else {
            task.run();
        }
    }

    void apply(List<Update> published) {
        if (checking) {
            for (Update update : published) {
                arrived.remove(update.key());
                arrived.put(update.key(), update);
            }
        } else {
            receive(published);
        }
        if (awaitingRelease) {
            markLive();
        }
    }

    private void receive(List<Update> published) {
        for (Update update : published) {
            savedKeys.remove(update.key());
            if (isGray(update.version())) {
                grayVersions.put(update.key(), update.version());
            } else {
                grayVersions.remove(update.key());
            }
        }

        updated |= !published.isEmpty();
        layers.resolve(published, this::latest).forEach(this::stage);
        check(null);
    }

    /** Commits the pending changes or holds them back, unless another thread must check them first. */
    private void check(ReleaseChecks.@Nullable Verdict earlier) {
        List<Update> release = List.copyOf(pending.values());
        List<ConfigChange> changed = new ArrayList<>(release.size());
        Consumer<List<Runnable>> commit = bindings -> commit(release, bindings, changed);
        SortedMap<String, String> unusable = checks.tryCommit(release, entries, earlier, commit);
        for (int attempt = 1; unusable == null; attempt++) {
            CompletableFuture<ReleaseChecks.Verdict> verdict =
                    CompletableFuture.supplyAsync(() -> checks.check(release, entries), background);
            if (attempt > ATTEMPTS_MAX || !completesSoon.test(verdict)) {
                checking = true;
                var _ = verdict.whenComplete((_, _) -> loop.execute(() -> onChecked(verdict.join())));
                return;
            }
            unusable = checks.tryCommit(release, entries, verdict.join(), commit);
        }
        checking = false;
        hold(unusable);
        if (ready.isDone() && !changed.isEmpty()) {
            changes.accept(changed);
        }
        notifyUpdated();
    }

    private void onChecked(ReleaseChecks.Verdict verdict) {
        if (isClosed()) {
            return;
        }
        check(verdict);
        if (!checking && !arrived.isEmpty()) {
            List<Update> later = List.copyOf(arrived.values());
            arrived.clear();
            receive(later);
        }
        List<Runnable> tasks = List.copyOf(afterChecks);
        afterChecks.clear();
        tasks.forEach(this::whenChecked);
    }

    private void stage(Update update) {
        newestZxid = Math.max(newestZxid, update.zxid());
        pending.remove(update.key());
        StoredValue value = update.value();
        StoredValue present = entries.get(update.key());
        if (value != null && present != null && present.hasSameContent(value)) {
            show(update); // Only its version is new.
            showsGray |= isGray(value.version);
        } else if (value != null || present != null) {
            pending.put(update.key(), update);
        }
    }

    private void commit(List<Update> release, List<Runnable> bindings, List<ConfigChange> changed) {
        stamp.incrementAndGet();
        try {
            release.forEach(update -> changed.add(show(update)));
            bindings.forEach(Runnable::run);
        } finally {
            stamp.incrementAndGet();
        }
        zxid = newestZxid;
        showsGray = !grayVersions.isEmpty();
        pending = new LinkedHashMap<>(); // Clearing would take time in proportion to the first load.
    }

    private ConfigChange show(Update update) {
        StoredValue value = update.value();
        StoredValue before = value == null ? entries.remove(update.key()) : entries.put(update.key(), value);
        if (replaced != null) {
            // A key that has come and gone is forgotten, which bounds the map.
            replaced.compute(
                    update.key(),
                    (_, known) -> known == null
                            ? Optional.ofNullable(before)
                            : known.isEmpty() && value == null ? null : known);
        }
        String previous = before == null ? null : before.text;
        return value == null
                ? new ConfigChange(update.key(), previous, null, ABSENT, update.zxid())
                : new ConfigChange(update.key(), previous, value.text, value.version, value.zxid);
    }

    private void hold(SortedMap<String, String> unusable) {
        Map<String, Held> now = new HashMap<>();
        pending.forEach((key, update) -> now.put(
                key,
                new Held(
                        update.version(),
                        update.zxid(),
                        unusable.getOrDefault(key, "held back because '" + unusable.firstKey() + "' is unusable"),
                        unusable.containsKey(key))));
        if (!now.equals(held)) {
            held = now;
            SortedMap<String, String> before = faults;
            faults = unusable;
            onHeld.accept(unusable.equals(before) ? Collections.emptySortedMap() : unusable);
        }
    }
}
