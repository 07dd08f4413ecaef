package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.snapshot.ConfigSnapshotFile;
import io.latchkey.client.internal.snapshot.SnapshotEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The copy of the keys below one path, whoever fills it. Any thread may read; only the loop writes. Values that were
 * changed together change together for a reader who asks by {@link #consistently}.
 */
final class LocalKeyTable {
    /** As the version of a key that is not there. */
    static final int GONE = -1;

    private final ValueResolver layers;
    private final Consumer<List<ConfigChange>> changes;
    private final Runnable onNews;
    final Map<String, StoredValue> entries = new ConcurrentHashMap<>();
    /** Completes on the loop after the first full reading. */
    final CompletableFuture<Void> ready = new CompletableFuture<>();
    /** Odd while values change. */
    private final AtomicLong stamp = new AtomicLong();

    private volatile long zxid;
    private volatile @Nullable Instant snapshotTime;
    private boolean news;
    private volatile ConfigView.State state = ConfigView.State.LOADING;

    /**
     * An empty copy.
     *
     * @param layers  lie between what is applied and what is seen
     * @param changes is told, on the loop, of all that changed at once
     * @param onNews  called on the loop when the servers have told all that there is, and it is worth keeping
     */
    LocalKeyTable(ValueResolver layers, Consumer<List<ConfigChange>> changes, Runnable onNews) {
        this.layers = layers;
        this.changes = changes;
        this.onNews = onNews;
    }

    /** A value, or with null the removal of a key. */
    record Update(String key, @Nullable StoredValue value, long zxid) {}

    /** Differs whenever values have changed. */
    long stamp() {
        return stamp.get();
    }

    /**
     * What a reader makes of the values as they are at one moment. It may be asked more than once.
     *
     * @param reader gets the {@link #stamp} of that moment
     */
    <T> T consistently(LongFunction<T> reader) {
        while (true) {
            long before = stamp.get();
            T read = reader.apply(before);
            if (before % 2 == 0 && before == stamp.get()) {
                return read;
            }
            Thread.onSpinWait();
        }
    }

    /** Of the newest change. */
    long zxid() {
        return zxid;
    }

    ConfigView.State state() {
        return state;
    }

    /** Nothing comes any more. Who still waits for the first reading is told why. */
    void close(ServiceUnavailableException why) {
        state = ConfigView.State.CLOSED;
        ready.completeExceptionally(why);
    }

    void live() {
        state = ConfigView.State.LIVE;
        snapshotTime = null;
        ready.complete(null);
        tellNews();
    }

    private void tellNews() {
        if (news && state == ConfigView.State.LIVE) {
            news = false;
            onNews.run();
        }
    }

    /** When the values were written to a file, if they come from there; null if they come from servers. */
    @Nullable
    Instant snapshotTime() {
        return snapshotTime;
    }

    /** Has what a file has, until a server answers. What was read of servers already counts more. */
    boolean load(ConfigSnapshotFile.Contents saved) {
        if (ready.isDone()) {
            return false;
        }
        apply(saved.keys().stream()
                .filter(key -> !entries.containsKey(key.name()))
                .map(key -> new Update(key.name(), StoredValue.of(key.value(), key.version(), key.zxid()), key.zxid()))
                .toList());
        zxid = 0; // the servers may have begun anew since then
        if (!isClosed()) {
            state = ConfigView.State.STALE;
            snapshotTime = saved.written();
        }
        ready.complete(null);
        return true;
    }

    /** All keys as they were published last. */
    List<SnapshotEntry> published() {
        List<SnapshotEntry> keys = new ArrayList<>();
        layers.published(entries)
                .forEach((key, value) -> keys.add(new SnapshotEntry(key, value.version, value.zxid, value.toBytes())));
        return keys;
    }

    /** There is no connection, or the values can't be read just now. */
    void outdated() {
        if (state == ConfigView.State.LIVE) {
            state = ConfigView.State.STALE;
        }
    }

    boolean isClosed() {
        return state == ConfigView.State.CLOSED;
    }

    /** Removes all keys but these. */
    void keepOnly(Set<String> met) {
        List<Update> gone = new ArrayList<>();
        for (String key : entries.keySet()) {
            if (!met.contains(key)) {
                gone.add(new Update(key, null, -1));
            }
        }
        apply(gone);
    }

    void apply(List<Update> published) {
        List<Update> updates = layers.over(published, entries);
        news |= !published.isEmpty();
        if (updates.isEmpty()) {
            tellNews();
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
        tellNews();
    }

    /** Null if the key holds the same as before. */
    private @Nullable ConfigChange apply(Update update) {
        StoredValue value = update.value();
        if (value == null) {
            StoredValue before = entries.remove(update.key());
            return before == null ? null : new ConfigChange(update.key(), before.text, null, GONE, update.zxid());
        }
        StoredValue present = entries.get(update.key());
        if (present != null && ready.isDone()) {
            value.follow(present);
        }
        StoredValue before = entries.put(update.key(), value);
        return before != null && before.holdsTheSameAs(value)
                ? null
                : new ConfigChange(
                        update.key(), before == null ? null : before.text, value.text, value.version, value.zxid);
    }
}
