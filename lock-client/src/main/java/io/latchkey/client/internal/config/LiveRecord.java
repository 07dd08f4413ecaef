package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigFormatException;
import io.latchkey.client.ConfigValue;
import io.latchkey.client.ConfigView;
import io.latchkey.client.Registration;
import io.latchkey.client.internal.binding.PropertyTree;
import io.latchkey.client.internal.binding.RecordBinder;
import io.latchkey.client.internal.binding.ValueConversionException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * A record bound to the keys under a prefix, and rebound when they change. It is built from a consistent state, so keys
 * that change together are always seen together. Thread-safe.
 */
final class LiveRecord<T> implements ConfigValue<T>, ReleaseChecks.Binding {

    private final DefaultConfigView view;
    private final LocalKeyTable store;
    private final String prefix;
    private final List<String> levels;
    private final Class<T> type;
    /** The keys that the record was built from. Replaced, never modified. */
    private volatile Map<String, StoredValue> keys;

    private volatile T record;

    /** @throws ConfigFormatException if the current values cannot be bound */
    LiveRecord(DefaultConfigView view, LocalKeyTable store, String prefix, Class<T> type) {
        this.view = view;
        this.store = store;
        this.prefix = prefix;
        this.levels = PropertyTree.levels(prefix);
        this.type = type;
        Map<String, StoredValue> initial = new TreeMap<>();
        store.entries.forEach((key, value) -> {
            if (dependsOn(key)) {
                initial.put(key, value);
            }
        });
        this.keys = initial;
        Object rejectionSource = List.of(prefix, type); // The same for a retry.
        view.report.rejections.acceptAll(rejectionSource);
        try {
            this.record = bindRecord(keys);
        } catch (ValueConversionException e) {
            Stream.concat(keys.keySet().stream(), Stream.of(e.location()))
                    .filter(key -> !key.isEmpty())
                    .forEach(key -> view.report.refuse(rejectionSource, key, e.getMessage()));
            throw new ConfigFormatException("cannot bind " + view.prefix() + "/" + prefix + " to "
                    + type.getSimpleName() + ": " + e.getMessage()
                    + (view.state() == ConfigView.State.LOADING ? "; the keys have not been loaded yet" : ""));
        }
    }

    @Override
    public String key() {
        return prefix;
    }

    @Override
    public T get() {
        view.reader.requireRelease();
        store.awaitChange();
        return record;
    }

    @Override
    public Runnable prepare(List<LocalKeyTable.Update> changes) throws ValueConversionException {
        Map<String, StoredValue> next = new TreeMap<>(keys);
        changes.forEach(change -> next.compute(change.key(), (_, _) -> change.value()));
        T bound = bindRecord(next);
        return () -> {
            keys = next;
            record = bound;
        };
    }

    @Override
    public boolean dependsOn(String key) {
        boolean may = prefix.isEmpty() // Most keys differ in the first character.
                || (!key.isEmpty() && Character.toLowerCase(key.charAt(0)) == Character.toLowerCase(prefix.charAt(0)));
        List<String> all = may ? PropertyTree.levels(key) : List.of();
        return may
                && PropertyTree.startsWith(all, levels)
                && RecordBinder.mayRead(type, all.subList(levels.size(), all.size()));
    }

    private T bindRecord(Map<String, StoredValue> values) throws ValueConversionException {
        PropertyTree tree = new PropertyTree(prefix);
        Map<String, PropertyTree> places = new TreeMap<>();
        values.forEach((key, value) -> {
            List<String> all = PropertyTree.levels(key);
            PropertyTree place = tree.getOrCreate(all.subList(levels.size(), all.size()), key);
            places.put(key, place);
            if (value.secret) {
                place.markSecret();
            }
            if (value.text != null) {
                place.set(value.text);
            } else {
                place.markInvalid(value.fault == null ? "is not text in UTF-8" : value.fault);
            }
        });
        T bound = type.cast(RecordBinder.bind(type, tree, prefix));
        places.forEach((key, place) -> {
            if (place.wasRead()) {
                view.report.reads.add(key, values.get(key), KeyReads.Kind.PLAIN);
            }
        });
        view.report.reads.readsByName();
        return bound;
    }

    @Override
    public Registration onChange(BiConsumer<T, T> listener) {
        return view.onChange(new ValueListener<>(view.report.rejections, this, this::dependsOn, listener));
    }
}
