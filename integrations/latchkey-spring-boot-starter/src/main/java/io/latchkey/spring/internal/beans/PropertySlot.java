package io.latchkey.spring.internal.beans;

import io.latchkey.spring.internal.environment.Lookups;
import io.latchkey.spring.internal.environment.PropertyChanges;
import io.latchkey.spring.internal.environment.PropertySnapshot;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.CollectionFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** One writable property of a {@code @ConfigurationProperties} bean or of an object nested in it. */
final class PropertySlot {
    /** Stands for the value of a property that cannot be read. */
    static final Object UNKNOWN = new Object();

    final ConfigurationPropertyName name;
    final Object owner;

    /** The properties that lead from the bean to this one, inclusive. */
    final List<BeanProperty> path;

    final BeanProperty property;

    /** The value before any property was bound, which is restored when the key is deleted. */
    final @Nullable Object unbound;

    /** The snapshot from which the slot was last written. */
    PropertySnapshot snapshot;

    /** The lookups of the last evaluation. */
    Lookups lookups = new Lookups();

    /** Why the slot cannot be written while the application runs; null if it can. */
    @Nullable
    String blocked;

    private boolean written;
    private @Nullable Object atCreation;

    PropertySlot(ConfigurationPropertyName name, Object owner, List<BeanProperty> path, PropertySnapshot snapshot) {
        this.name = name;
        this.owner = owner;
        this.path = path;
        this.property = path.getLast();
        this.snapshot = snapshot;
        this.unbound = copy(current());
    }

    Set<ConfigurationPropertyName> inputs(PropertyChanges changes) {
        return changes.affecting(name, lookups);
    }

    boolean isReorderedIn(PropertySnapshot desired) {
        return Map.class.isAssignableFrom(property.type().toClass()) && desired.isReorderedSince(snapshot, name);
    }

    @Nullable
    Object current() {
        try {
            return property.isReadable() ? property.read(owner) : UNKNOWN;
        } catch (RuntimeException e) {
            return UNKNOWN; // For example, an uninitialized Kotlin lateinit property.
        }
    }

    boolean has(@Nullable Object value) {
        return isKnown(value) && Objects.deepEquals(current(), value) && hasSameOrder(current(), value);
    }

    private static boolean hasSameOrder(@Nullable Object first, @Nullable Object second) {
        if (first instanceof Map<?, ?> a && second instanceof Map<?, ?> b) {
            return hasSameOrder(a.keySet(), b.keySet());
        }
        return !(first instanceof Set<?> a && second instanceof Set<?> b)
                || Objects.deepEquals(a.toArray(), b.toArray());
    }

    static boolean isKnown(@Nullable Object value) {
        return !UNKNOWN.equals(value);
    }

    /** Returns whether the slot has the value that it had when its bean had been created. */
    boolean isAsCreated() {
        return !written || has(atCreation);
    }

    boolean wasWritten() {
        return written;
    }

    /**
     * Returns the value that a new instance of the bean would get. No setter of the bean is called.
     *
     * @throws RuntimeException if the value cannot be converted
     */
    @Nullable
    Object desired(ReconciliationRound round, BindHandler handler) {
        Object fallback = copy(unbound);
        Bindable<Object> bindable = Bindable.of(property.type()).withAnnotations(property.annotations());
        if (fallback instanceof Map<?, ?> || fallback instanceof Collection<?>) {
            bindable = bindable.withSuppliedValue(() -> fallback);
        }
        return round.binder().bind(name, bindable, handler).orElse(fallback);
    }

    /** Writes through the setter, or in place for a collection or map without one. */
    @SuppressWarnings("unchecked") // The value was bound to the type of this property.
    void write(@Nullable Object value) {
        if (!written) {
            atCreation = copy(current());
            written = true;
        }
        Method setter = property.setter();
        if (setter != null) {
            set(setter, value);
        } else if (property.get(owner) instanceof Map<?, ?> map && value instanceof Map<?, ?> entries) {
            map.keySet().retainAll(entries.keySet());
            ((Map<Object, Object>) map).putAll(entries);
            if (!hasSameOrder(map, entries)) {
                map.clear();
                ((Map<Object, Object>) map).putAll(entries);
            }
        } else if (property.get(owner) instanceof Collection<?> collection && value instanceof Collection<?> items) {
            collection.clear();
            ((Collection<Object>) collection).addAll(items);
        } else {
            throw new IllegalArgumentException("no setter for " + name);
        }
    }

    private void set(Method setter, @Nullable Object value) {
        ReflectionUtils.makeAccessible(setter);
        try {
            ReflectionUtils.invokeMethod(setter, owner, new Object[] {value});
        } catch (RuntimeException e) {
            Field field = property.field();
            if (field == null || value != null || unbound != null || e instanceof IllegalStateException) {
                throw e;
            }
            // Many setters reject null, although that is what the field holds in a new instance.
            ReflectionUtils.setField(field, owner, null);
        }
    }

    /** Copies maps, collections and arrays, because binding and in-place writes modify them. */
    static @Nullable Object copy(@Nullable Object value) {
        if (value instanceof Map<?, ?> || value instanceof Collection<?>) {
            boolean ordered = (value instanceof SortedMap<?, ?> map && map.comparator() != null)
                    || (value instanceof SortedSet<?> set && set.comparator() != null);
            try {
                return copyAggregate(value, !ordered && ClassUtils.hasConstructor(value.getClass()));
            } catch (RuntimeException e) {
                return copyAggregate(value, false); // Its own class cannot be instantiated or filled.
            }
        }
        if (value != null && value.getClass().isArray()) {
            int length = Array.getLength(value);
            Object copy = Array.newInstance(value.getClass().getComponentType(), length);
            System.arraycopy(value, 0, copy, 0, length);
            return copy;
        }
        return value;
    }

    private static Object copyAggregate(Object value, boolean sameClass) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = sameClass
                    ? CollectionFactory.createMap(map.getClass(), map.size())
                    : CollectionFactory.createApproximateMap(map, map.size());
            copy.putAll(map);
            return copy;
        }
        Collection<?> items = (Collection<?>) value;
        Collection<Object> copy = sameClass
                ? CollectionFactory.createCollection(items.getClass(), items.size())
                : CollectionFactory.createApproximateCollection(items, items.size());
        copy.addAll(items);
        return copy;
    }
}
