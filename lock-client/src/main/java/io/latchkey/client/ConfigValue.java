package io.latchkey.client;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A live handle to a converted key, or to a record that is bound from several keys. Reads are served from memory. Thread-safe. */
public interface ConfigValue<T extends @Nullable Object> {
    /** Returns a handle whose value never changes and whose key is empty, for unit tests. */
    static <T extends @Nullable Object> ConfigValue<T> of(T value) {
        return new ConfigValue<>() {
            @Override
            public String key() {
                return "";
            }

            @Override
            public T get() {
                return value;
            }

            @Override
            public Registration onChange(BiConsumer<T, T> listener) {
                return () -> {};
            }
        };
    }

    /** Returns the key, relative to its view, or the prefix of a record. */
    String key();

    /**
     * Returns the current value, or the fallback if the key does not exist. A release that cannot be converted is
     * refused, so this method never throws.
     */
    T get();

    /**
     * Registers a listener that receives the old and new value whenever {@link #get} changes. It runs on the view's
     * executor, one call at a time. In the Spring Boot starter, it runs on the {@code latchkey-config} thread before
     * other threads see the new value, and rejects the change by throwing.
     *
     * @return the registration; close it to remove the listener
     */
    Registration onChange(BiConsumer<T, T> listener);
}
