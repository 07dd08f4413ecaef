package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigValue;
import io.latchkey.client.Registration;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A live handle to one key. */
final class LiveValue<T extends @Nullable Object> implements ConfigValue<T> {
    /** An entry and its converted value. */
    private record Conversion<T extends @Nullable Object>(
            @Nullable StoredValue stored, T value) {}

    private final DefaultConfigView view;
    private final String key;
    private final Class<T> type;
    private final T fallback;
    /** The last conversion. Races are benign: the next {@link #get} converts again. */
    private volatile Conversion<T> last;

    LiveValue(DefaultConfigView view, String key, Class<T> type, T fallback) {
        this.view = view;
        this.key = key;
        this.type = type;
        this.fallback = fallback;
        this.last = new Conversion<>(null, fallback);
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public T get() {
        view.reader.requireRelease();
        Conversion<T> seen = last;
        StoredValue stored = view.currentValue(key);
        if (seen.stored() == stored) {
            return seen.value();
        }
        T value = view.reader.read(key, type, fallback);
        if (view.currentValue(key) == stored) { // Otherwise the read may have seen a later value.
            last = new Conversion<>(stored, value);
        }
        return value;
    }

    @Override
    public Registration onChange(BiConsumer<T, T> listener) {
        return view.onChange(new ValueListener<>(view.report.rejections, this, key::equals, listener));
    }
}
