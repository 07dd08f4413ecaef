package io.latchkey.client;

import org.jspecify.annotations.Nullable;

/** A key whose value is a YAML, JSON or properties document; see {@link ConfigView#value(String)}. Thread-safe. */
public interface ConfigDocument {
    /** Returns the key, relative to its view. */
    String key();

    /**
     * Returns a live handle to one entry of the document.
     *
     * <p>If the document cannot be parsed or the entry cannot be converted, the handle keeps the last valid value. The
     * failure is logged once, and the key is reported as refused.
     *
     * @param path for example {@code db.pool.max} or {@code servers[0].host}, or the empty string for the whole
     *     document. Names are matched as in {@link ConfigView#bind}.
     * @param type a type supported by {@link ConfigView#get(String, Class, Object)}, or a record as in {@link
     *     ConfigView#bind}
     * @param fallback the value while the entry does not exist; may be null
     */
    <T extends @Nullable Object> ConfigValue<T> at(String path, Class<T> type, T fallback);
}
