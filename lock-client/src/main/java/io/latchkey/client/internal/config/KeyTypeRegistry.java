package io.latchkey.client.internal.config;

import io.latchkey.client.internal.binding.ListParser;
import io.latchkey.client.internal.binding.ScalarConverter;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Records the types that the application reads each key as, so that a new value can be validated immediately and the
 * last valid value is known. Thread-safe.
 */
final class KeyTypeRegistry {
    /** A placeholder for when no valid value is known. */
    private static final Object NONE = new Object();

    /** The rejection source for values that are invalid for every type. */
    private static final Object ANY = new Object();

    private final RejectedValues rejections;
    /** The last valid value per key and type. */
    private final Map<String, Map<Type, Object>> byKey = new ConcurrentHashMap<>();

    KeyTypeRegistry(RejectedValues rejections) {
        this.rejections = rejections;
    }

    /** Registers a type. Values that cannot be converted to it are rejected from now on. */
    void register(String key, Type type) {
        goodOf(key).putIfAbsent(type, NONE);
    }

    /** Registers the type of a read that returned its fallback, unless too many keys are known. */
    void registerAbsent(String key, Type type) {
        Map<Type, Object> known = byKey.get(key);
        if ((known == null ? byKey.size() < KeyReads.KEYS_MAX : !known.containsKey(type))
                && ScalarConverter.supports(type instanceof ListParser list ? list.element() : (Class<?>) type)) {
            register(key, type);
        }
    }

    private Map<Type, Object> goodOf(String key) {
        return byKey.computeIfAbsent(key, name -> new ConcurrentHashMap<>());
    }

    /** Converts the value, or reports it to the servers and returns null if it is not text or is invalid. */
    @Nullable
    Object convert(String key, StoredValue value, Type type) {
        Object converted = value.convertTo(type);
        register(key, type);
        if (converted == null) {
            String fault = value.fault;
            String reason = fault != null
                    ? fault
                    : "cannot be converted to " + ScalarConverter.nameOf(type) + value.factoryReason(type);
            rejections.reject(type, key, value, reason);
        }
        return converted;
    }

    /** Returns the last valid value before this invalid one, or null if none is known. */
    @Nullable
    Object lastGood(String key, StoredValue value, Type type) {
        Object known = goodOf(key).getOrDefault(type, NONE);
        if (!NONE.equals(known)) {
            return known;
        }
        StoredValue good = value.lastGood(); // It arrived before the key was first read as this type.
        return good == null ? null : good.convertTo(type);
    }

    /** Handles a changed or deleted key. Must be called for one change at a time, in order. */
    void changed(String key, @Nullable StoredValue value) {
        Map<Type, Object> uses = byKey.getOrDefault(key, Map.of());
        boolean good = true;
        for (Type type : List.copyOf(uses.keySet())) {
            Object converted = value == null ? null : convert(key, value, type);
            if (value == null || converted != null) {
                rejections.accept(type, key);
                uses.put(type, converted == null ? NONE : converted);
            }
            good &= converted != null;
        }
        if (value == null && byKey.size() > KeyReads.KEYS_MAX) {
            byKey.remove(key);
        }
        String fault = value == null ? null : value.fault;
        if (value != null && fault != null) {
            rejections.reject(ANY, key, value, fault);
        } else {
            rejections.accept(ANY, key);
        }
        if (value != null && fault == null && good) {
            value.accept();
        }
    }
}
