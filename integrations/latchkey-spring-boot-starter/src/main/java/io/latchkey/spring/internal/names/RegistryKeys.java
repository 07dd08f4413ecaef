package io.latchkey.spring.internal.names;

import java.io.Externalizable;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.util.UUIDConverter;
import org.springframework.util.ReflectionUtils;

/**
 * Converts the keys of a lock registry to text. An object is identified by its serialized form, unless equal objects can
 * serialize differently: collections have several implementations, and two equal parts may or may not be one instance.
 * Such a key is identified by its structure. Loaded only with Spring Integration.
 */
public final class RegistryKeys {
    private static final int NESTING_MAX = 32;

    private final Set<String> seen = new HashSet<>();
    private boolean serializationVaries;

    private RegistryKeys() {}

    /** @throws IllegalArgumentException if the key is not serializable, or refers to itself */
    public static KeyText of(Object key) {
        if (key instanceof CharSequence
                || key instanceof Number
                || key instanceof Boolean
                || key instanceof Character
                || key instanceof Enum<?>
                || key instanceof UUID) {
            return KeyText.of(key.toString());
        }
        String serialized = UUIDConverter.getUUID(key).toString();
        RegistryKeys walk = new RegistryKeys();
        String structure = walk.digest(key, 0);
        return new KeyText(walk.serializationVaries ? structure : serialized, serialized);
    }

    private String digest(@Nullable Object value, int depth) {
        if (value == null) {
            return "null";
        } else if (value instanceof Enum<?> constant) {
            return constant.getDeclaringClass().getName() + "." + constant.name();
        } else if (depth == NESTING_MAX) {
            throw new IllegalArgumentException("a lock key must not be cyclic or nested more than " + NESTING_MAX
                    + " levels deep, but " + value.getClass().getTypeName() + " is; use an ID instead");
        }
        String digest = LockNames.hash(structure(value, depth + 1));
        serializationVaries |= !seen.add(digest)
                || value instanceof Collection<?>
                || value instanceof Map<?, ?>
                || value instanceof Map.Entry<?, ?>
                || value instanceof Calendar;
        return digest;
    }

    private String structure(Object value, int depth) {
        if (value instanceof Set<?> set) {
            return "set"
                    + set.stream()
                            .map(element -> digest(element, depth))
                            .sorted()
                            .toList();
        } else if (value instanceof Collection<?> list) {
            return "list" + list.stream().map(element -> digest(element, depth)).toList();
        } else if (value instanceof Object[] array) {
            return "array" + structure(Arrays.asList(array), depth);
        } else if (value instanceof Map<?, ?> map) {
            return "map" + structure(map.entrySet(), depth);
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return digest(entry.getKey(), depth) + "=" + digest(entry.getValue(), depth);
        } else if (value instanceof Calendar calendar) {
            return calendar.toInstant().toString();
        } else if (value instanceof String text) {
            return "string " + text;
        }
        List<String> fields = new ArrayList<>();
        for (Field field : serializedFields(value)) {
            Object content = ReflectionUtils.getField(field, value);
            fields.add(field.getType().isPrimitive() ? String.valueOf(content) : digest(content, depth));
        }
        return value.getClass().getName() + (fields.isEmpty() ? UUIDConverter.getUUID(value) : fields);
    }

    /** Returns none if the class defines its own serialized form. */
    private static List<Field> serializedFields(Object value) {
        Class<?> type = value.getClass();
        if (value instanceof Externalizable
                || ReflectionUtils.findMethod(type, "writeReplace") != null
                || ReflectionUtils.findMethod(type, "writeObject", ObjectOutputStream.class) != null) {
            return List.of();
        }
        return KeyFields.of(type).stream()
                .filter(field -> !Modifier.isTransient(field.getModifiers())
                        && Serializable.class.isAssignableFrom(field.getDeclaringClass()))
                .toList();
    }
}
