package io.latchkey.spring.internal.beans;

import io.latchkey.spring.internal.origin.CodeOrigin;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * The values that were last bound to one bean. A value that differs from these was completed or replaced by the
 * application, for example in an initializer. The refresher cannot repeat that step, so it must not overwrite the
 * value. Thread-safe.
 */
final class BoundValues {
    private static final int DEPTH_MAX = 8;
    private static final int OBJECTS_MAX = 100_000;

    /** A field or property of one object, which is compared by identity. */
    private record Place(Object owner, Object member) {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object other) {
            return other instanceof Place that && owner == that.owner && member.equals(that.member);
        }

        @Override
        public int hashCode() {
            return 31 * System.identityHashCode(owner) + member.hashCode();
        }
    }

    private record Bound(
            Supplier<@Nullable Object> reader, @Nullable Object state) {
        Bound(Supplier<@Nullable Object> reader) {
            this(reader, stateOf(reader.get()));
        }

        boolean isIntact() {
            return Objects.equals(state, stateOf(reader.get()));
        }

        private static @Nullable Object stateOf(@Nullable Object value) {
            try {
                return new StateCopier().stateOf(value, 0);
            } catch (ConcurrentModificationException e) {
                return new Object(); // The application is modifying it, so it equals no other state.
            }
        }
    }

    private final Map<Place, Bound> places = new ConcurrentHashMap<>();

    /** Records the current value of a field. */
    void capture(Object owner, Field field) {
        if (field.trySetAccessible()) {
            places.put(new Place(owner, field), new Bound(() -> ReflectionUtils.getField(field, owner)));
        }
    }

    /** Records a value that a field had earlier. */
    void capture(Object owner, Field field, String injected) {
        if (field.trySetAccessible()) {
            places.put(new Place(owner, field), new Bound(() -> ReflectionUtils.getField(field, owner), injected));
        }
    }

    /** Records all fields of a properties bean and of the objects nested in it. */
    void captureAll(Object bean) {
        captureAll(bean, 0, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private void captureAll(Object owner, int depth, Set<Object> seen) {
        if (depth < DEPTH_MAX && seen.add(owner)) {
            for (Field field : fieldsOf(owner)) {
                capture(owner, field);
                Object nested = ReflectionUtils.getField(field, owner);
                if (nested != null && !(nested instanceof Enum<?>)) {
                    captureAll(nested, depth + 1, seen);
                }
            }
        }
    }

    /** Records the current value of a slot, unless an earlier one is known. */
    void captureIfAbsent(PropertySlot slot) {
        places.computeIfAbsent(placeOf(slot), same -> new Bound(slot::current));
    }

    private static Place placeOf(PropertySlot slot) {
        Field field = slot.property.field();
        return new Place(slot.owner, field == null ? slot.name : field);
    }

    boolean isModified(PropertySlot slot) {
        return isModified(placeOf(slot));
    }

    boolean isModified(Object owner, Field field) {
        return isModified(new Place(owner, field));
    }

    private boolean isModified(Place place) {
        Bound bound = places.get(place);
        return bound != null && !bound.isIntact();
    }

    /** Runs the refresher's writes. A setter may change other fields too, and those changes also count as bound. */
    void write(Runnable writes) {
        List<Place> intact =
                places.keySet().stream().filter(place -> !isModified(place)).toList();
        try {
            writes.run();
        } finally {
            intact.forEach(place -> places.computeIfPresent(place, (same, bound) -> new Bound(bound.reader())));
        }
    }

    /** Excludes collaborators and caches, which have no accessor and whose state changes for other reasons. */
    private static boolean isProperty(Field field) {
        Class<?> type = field.getDeclaringClass();
        String name = StringUtils.capitalize(field.getName());
        return !field.isSynthetic()
                && (type.isRecord()
                        ? !Modifier.isStatic(field.getModifiers())
                        : Stream.of(ReflectionUtils.getDeclaredMethods(type))
                                .map(Method::getName)
                                .anyMatch(method -> method.equals("get" + name) || method.equals("set" + name)));
    }

    private static List<Field> fieldsOf(Object owner) {
        List<Field> fields = new ArrayList<>();
        try {
            for (Class<?> type = owner.getClass(); !CodeOrigin.isFramework(type); type = type.getSuperclass()) {
                Stream.of(type.getDeclaredFields())
                        .filter(field -> isProperty(field) && field.trySetAccessible())
                        .forEach(fields::add);
            }
        } catch (LinkageError | IllegalStateException e) {
            return List.of(); // The class refers to a missing class, so its instances are compared by equality.
        }
        return fields;
    }

    /** Copies an object graph into nested lists, so that a change at any depth can be detected by equality. */
    private static final class StateCopier {
        private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

        @Nullable
        Object stateOf(@Nullable Object value, int depth) {
            if (value == null || value instanceof Enum<?> || depth == DEPTH_MAX || seen.size() == OBJECTS_MAX) {
                return value;
            }
            List<@Nullable Object> parts = partsOf(value);
            if (parts == null) {
                return value;
            }
            if (!seen.add(value)) {
                return value.getClass();
            }
            parts.replaceAll(part -> stateOf(part, depth + 1));
            parts.add(value instanceof Collection<?> || value instanceof Map<?, ?> ? null : value.getClass());
            return parts;
        }

        /** Returns null for a value of the JDK or Spring that is not a container. */
        private static @Nullable List<@Nullable Object> partsOf(Object value) {
            List<@Nullable Object> parts = new ArrayList<>();
            if (value instanceof Map<?, ?> map) {
                map.forEach((key, entry) -> Collections.addAll(parts, key, entry));
            } else if (value instanceof Collection<?> items) {
                parts.addAll(items);
            } else if (value.getClass().isArray()) {
                Collections.addAll(parts, ObjectUtils.toObjectArray(value));
            } else {
                fieldsOf(value).forEach(field -> parts.add(ReflectionUtils.getField(field, value)));
                return parts.isEmpty() ? null : parts;
            }
            return parts;
        }
    }
}
