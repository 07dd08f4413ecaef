package io.latchkey.client;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A live handle to the converted value of one key. Reads are served from memory. Thread-safe. */
public interface ConfigValue<T extends @Nullable Object> {
    /** Returns the key, relative to its view. */
    String key();

    /**
     * Returns the current value, or the fallback if the key does not exist. If a published value cannot be converted,
     * the failure is logged once and the last valid value is returned.
     */
    T get();

    /**
     * Registers a listener that receives the old and new value whenever {@link #get} changes. It runs on the view's
     * executor, one call at a time.
     *
     * @return the registration; close it to remove the listener
     */
    Registration onChange(BiConsumer<T, T> listener);
}
