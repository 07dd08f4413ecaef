package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.snapshot.ConfigSnapshotFile;
import io.latchkey.client.internal.snapshot.SnapshotEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The local copy of the keys under one path. Any thread may read, but only the event loop writes. Readers that use
 * {@link #readConsistently} see multi-key changes atomically.
 */
final class LocalKeyTable {
    /** The version of a key that does not exist. */
    static final int ABSENT = -1;

    private final ValueResolver layers;
    private final Consumer<List<ConfigChange>> changes;
    private final Runnable onUpdated;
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
     */
    LocalKeyTable(ValueResolver layers, Consumer<List<ConfigChange>> changes, Runnable onUpdated) {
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

    private static boolean isGray(int version) {
        return version < ABSENT;
    }

    /** Returns the keys that have a value or a gray deletion. */
    Set<String> knownKeys() {
        Set<String> keys = new LinkedHashSet<>(entries.keySet());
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
        NavigableMap<String, Long> held = new TreeMap<>(savedKeys);
        layers.published(entries).forEach((key, value) -> held.put(key, value.zxid));
        keys.forEach(held::remove);
        return held;
    }

    /** Returns a stamp that changes whenever values change. */
    long stamp() {
        return stamp.get();
    }

    /**
     * Runs a reader against a consistent state of the values. It may be invoked more than once.
     *
     * @param reader receives the {@link #stamp} of that state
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
     */
    boolean load(ConfigSnapshotFile.Contents saved) {
        if (ready.isDone()) {
            return false;
        }
        apply(saved.keys().stream()
                .filter(key -> !entries.containsKey(key.name()) && !isGray(key.version()))
                .map(key -> new Update(key.name(), StoredValue.of(key.value(), key.version(), key.zxid()), key.zxid()))
                .toList());
        zxid = 0; // The cluster may have been restored since then.
        if (!isClosed()) {
            state = ConfigView.State.STALE;
            snapshotTime = saved.written();
        }
        ready.complete(null);
        return true;
    }

    /** Returns the keys as last published, except those that a gray release hides. */
    List<SnapshotEntry> published() {
        List<SnapshotEntry> keys = new ArrayList<>();
        layers.published(entries)
                .forEach((key, value) -> keys.add(new SnapshotEntry(key, value.version, value.zxid, value.toBytes())));
        keys.removeIf(key -> isGray(key.version()));
        return keys;
    }

    /** Marks the copy as stale because it is disconnected or cannot be read. */
    void markStale() {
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

    void apply(List<Update> published) {
        for (Update update : published) {
            savedKeys.remove(update.key());
            if (isGray(update.version())) {
                grayVersions.put(update.key(), update.version());
            } else {
                grayVersions.remove(update.key());
            }
        }
        List<Update> updates = layers.resolve(published, entries);
        updated |= !published.isEmpty();
        if (updates.isEmpty()) {
            notifyUpdated();
            return;
        }
        List<ConfigChange> changed = new ArrayList<>(updates.size());
        stamp.incrementAndGet();
        try {
            for (Update update : updates) {
                ConfigChange change = apply(update);
                if (change != null) {
                    changed.add(change);
                }
            }
        } finally {
            stamp.incrementAndGet();
        }
        long newest = updates.stream().mapToLong(Update::zxid).max().orElse(0);
        if (newest > zxid) {
            zxid = newest;
        }
        if (ready.isDone() && !changed.isEmpty()) {
            changes.accept(changed);
        }
        notifyUpdated();
    }

    /** Returns null if the value is unchanged. */
    private @Nullable ConfigChange apply(Update update) {
        StoredValue value = update.value();
        if (value == null) {
            StoredValue before = entries.remove(update.key());
            return before == null ? null : new ConfigChange(update.key(), before.text, null, ABSENT, update.zxid());
        }
        StoredValue present = entries.get(update.key());
        if (present != null && ready.isDone()) {
            value.supersede(present);
        }
        StoredValue before = entries.put(update.key(), value);
        return before != null && before.hasSameContent(value)
                ? null
                : new ConfigChange(
                        update.key(), before == null ? null : before.text, value.text, value.version, value.zxid);
    }
}
