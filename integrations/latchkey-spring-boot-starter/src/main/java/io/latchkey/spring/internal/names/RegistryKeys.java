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
    public static String of(Object key) {
        if (key instanceof CharSequence
                || key instanceof Number
                || key instanceof Boolean
                || key instanceof Character
                || key instanceof Enum<?>
                || key instanceof UUID) {
            return key.toString();
        }
        String serialized = UUIDConverter.getUUID(key).toString();
        RegistryKeys walk = new RegistryKeys();
        String structure = walk.digest(key, 0);
        return walk.serializationVaries ? structure : serialized;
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
        String digest = LockName.hash(structure(value, depth + 1));
        serializationVaries |= !seen.add(digest)
                || value instanceof Collection<?>
                || value instanceof Map<?, ?>
                || value instanceof Map.Entry<?, ?>
                || value instanceof Calendar;
        return digest;
    }

    private String structure(Object value, int depth) {
        return switch (value) {
            case Set<?> set ->
                "set"
                        + set.stream()
                                .map(element -> digest(element, depth))
                                .sorted()
                                .toList();
            case Collection<?> list ->
                "list" + list.stream().map(element -> digest(element, depth)).toList();
            case Object[] array -> "array" + structure(Arrays.asList(array), depth);
            case Map<?, ?> map -> "map" + structure(map.entrySet(), depth);
            case Map.Entry<?, ?> entry -> digest(entry.getKey(), depth) + "=" + digest(entry.getValue(), depth);
            case Calendar calendar -> calendar.toInstant().toString();
            case String text -> "string " + text;
            default -> structureOfFields(value, depth);
        };
    }

    private String structureOfFields(Object value, int depth) {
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
