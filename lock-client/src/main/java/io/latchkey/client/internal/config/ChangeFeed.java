package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a copy of a view up to date at the cost of the changes. Unlike the calls of a listener, which are for one key
 * each, every result leads from one whole release to another. It counts as a read of all values, like {@link
 * ConfigView#snapshot}. Thread-safe.
 */
public final class ChangeFeed {
    /** @param text null if the key was deleted or is binary */
    public record Change(@Nullable String text, boolean binary) {
        public boolean isDeletion() {
            return text == null && !binary;
        }
    }

    private final DefaultConfigView view;

    // Guarded by the lock of the checks, which a release holds while it becomes visible.
    private final Set<String> copied;
    private Map<String, Change> changes = new HashMap<>();

    private volatile boolean changed = true;

    private ChangeFeed(DefaultConfigView view, Set<String> copied) {
        this.view = view;
        this.copied = new HashSet<>(copied);
        copied.forEach(key -> add(key, null));
        view.store.entries.forEach(this::add);
    }

    /** @param copied the keys that the copy already has; the first result also has all keys of the view */
    public static ChangeFeed of(ConfigView view, Set<String> copied) {
        DefaultConfigView own = (DefaultConfigView) view;
        own.reader.recordReadOfAll();
        return own.store.checks.exclusively(() -> {
            ChangeFeed feed = new ChangeFeed(own, copied);
            own.store.checks.add(() -> feed.new Collector());
            return feed;
        });
    }

    private void add(String key, @Nullable StoredValue value) {
        changed = true;
        if (value != null) {
            changes.put(key, new Change(value.text, value.text == null));
        } else if (copied.contains(key)) {
            changes.put(key, new Change(null, false));
        } else {
            changes.remove(key); // A key that has come and gone is forgotten, which bounds the map.
        }
    }

    /** Returns whether the view has applied a release since the last {@link #take}. */
    public boolean hasChanged() {
        return changed;
    }

    /** Returns the keys that have changed since the last call. A key may have returned to its previous value. */
    public Map<String, Change> take() {
        view.reader.requireRelease();
        return view.store.checks.exclusively(() -> {
            Map<String, Change> taken = changes;
            changes = new HashMap<>();
            changed = false;
            taken.forEach((key, change) -> {
                if (change.isDeletion()) {
                    copied.remove(key);
                } else {
                    copied.add(key);
                }
            });
            return taken;
        });
    }

    private final class Collector implements ReleaseChecks.Binding {
        @Override
        public boolean dependsOn(String key) {
            return true;
        }

        @Override
        public boolean mayBlock() {
            return false;
        }

        @Override
        public Runnable prepare(List<LocalKeyTable.Update> updates) {
            return () -> updates.forEach(update -> add(update.key(), update.value()));
        }
    }
}
