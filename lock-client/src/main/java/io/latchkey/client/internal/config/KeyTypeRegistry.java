package io.latchkey.client.internal.config;

import io.latchkey.client.internal.binding.ScalarConverter;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * As what the application reads each key. So it is known at once whether it can use a new value, and what it has
 * instead. Any thread.
 */
final class KeyTypeRegistry {
    /** In place of a good value where none is known. */
    private static final Object NONE = new Object();

    /** Who refuses values that have a fault whatever they are read as. */
    private static final Object ANY = new Object();

    private final RejectedValues refusals;
    /** The last good value of each use. */
    private final Map<String, Map<Type, Object>> byKey = new ConcurrentHashMap<>();

    KeyTypeRegistry(RejectedValues refusals) {
        this.refusals = refusals;
    }

    /** From now on, what can't be read as such is refused. */
    void note(String key, Type type) {
        goodOf(key).putIfAbsent(type, NONE);
    }

    private Map<Type, Object> goodOf(String key) {
        return byKey.computeIfAbsent(key, name -> new ConcurrentHashMap<>());
    }

    /** Null if the value is no text, or not of that type; then the servers are told. */
    @Nullable
    Object convert(String key, StoredValue value, Type type) {
        Object converted = value.as(type);
        note(key, type);
        if (converted == null) {
            String fault = value.fault;
            String reason = fault != null ? fault : "cannot be converted to " + ScalarConverter.nameOf(type);
            refusals.refuse(type, key, value, reason);
        }
        return converted;
    }

    /** The last good value before this one, which is not good; null if none is known. */
    @Nullable
    Object lastGood(String key, StoredValue value, Type type) {
        Object known = goodOf(key).getOrDefault(type, NONE);
        if (!NONE.equals(known)) {
            return known;
        }
        StoredValue good = value.good(); // it came when nobody had read the key as such yet
        return good == null ? null : good.as(type);
    }

    /** A key has another value, or none. To be called for one change after the other. */
    void changed(String key, @Nullable StoredValue value) {
        Map<Type, Object> uses = byKey.getOrDefault(key, Map.of());
        boolean good = true;
        for (Type type : List.copyOf(uses.keySet())) {
            Object converted = value == null ? null : convert(key, value, type);
            if (value == null || converted != null) {
                refusals.accept(type, key);
                uses.put(type, converted == null ? NONE : converted);
            }
            good &= converted != null;
        }
        String fault = value == null ? null : value.fault;
        if (value != null && fault != null) {
            refusals.refuse(ANY, key, value, fault);
        } else {
            refusals.accept(ANY, key);
        }
        if (value != null && fault == null && good) {
            value.accept();
        }
    }
}
