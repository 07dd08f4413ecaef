package io.latchkey.client.internal.config;

import io.latchkey.client.internal.binding.ListParser;
import io.latchkey.client.internal.binding.ScalarConverter;
import io.latchkey.client.internal.binding.ValueConversionException;
import io.latchkey.client.internal.config.LocalKeyTable.Update;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records how the application reads each key, and checks changes against that before they become visible. A new use and
 * a check exclude each other, so every value that arrives after a successful read is checked. Thread-safe.
 */
final class ReleaseChecks {
    /** A live value that is computed from keys. */
    interface Binding {
        boolean dependsOn(String key);

        /**
         * Computes the value after these changes, all of which it depends on.
         *
         * @return the action that makes the new value visible
         */
        Runnable prepare(List<Update> changes) throws ValueConversionException;
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Set<Type>> types = new ConcurrentHashMap<>();

    /** Guarded by the lock. */
    private final List<Binding> bindings = new ArrayList<>();

    private volatile boolean allAsText;

    /**
     * Requires that further values of a key convert to a type.
     *
     * @param exists whether the key exists; the number of other keys is bounded, because a caller may invent names
     */
    void require(String key, Type type, boolean exists) {
        Set<Type> known = types.get(key);
        if ((known == null ? exists || types.size() < KeyReads.KEYS_MAX : !known.contains(type))
                && ScalarConverter.supports(type instanceof ListParser list ? list.element() : (Class<?>) type)) {
            exclusively(() -> types.computeIfAbsent(key, _ -> ConcurrentHashMap.newKeySet())
                    .add(type));
        }
    }

    /** Requires that every key with a text keeps one, because it would otherwise look deleted. */
    void requireAllAsText() {
        allAsText = true;
    }

    /** Creates a binding from the current values, and checks all later ones with it. */
    <B extends Binding> B add(Supplier<B> create) {
        return exclusively(() -> {
            B binding = create.get();
            bindings.add(binding);
            return binding;
        });
    }

    /** Runs an action while no values change. */
    <T> T exclusively(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Checks changes, and passes the actions that update the bindings to {@code commit} if all are usable.
     *
     * @param current the values that the changes replace
     * @return the reason for each unusable key
     */
    SortedMap<String, String> check(
            List<Update> changes, Map<String, StoredValue> current, Consumer<List<Runnable>> commit) {
        return exclusively(() -> {
            SortedMap<String, String> faults = new TreeMap<>();
            for (Update change : changes) {
                StoredValue value = change.value();
                String fault = value == null ? null : fault(change.key(), value, current.get(change.key()));
                if (fault != null) {
                    faults.put(change.key(), fault);
                }
            }
            List<Runnable> updates = new ArrayList<>();
            List.copyOf(bindings).forEach(binding -> prepare(binding, changes, updates, faults));
            if (faults.isEmpty()) {
                commit.accept(updates);
                changes.stream()
                        .filter(change -> change.value() == null && types.size() > KeyReads.KEYS_MAX)
                        .forEach(change -> types.remove(change.key()));
            }
            return faults;
        });
    }

    private @Nullable String fault(String key, StoredValue value, @Nullable StoredValue before) {
        boolean undecryptable = value.secret && value.text == null;
        if (undecryptable || (allAsText && value.text == null && before != null && before.text != null)) {
            return value.whyNot(String.class);
        }
        for (Type type : types.getOrDefault(key, Set.of())) {
            try {
                if (value.convertTo(type) == null) {
                    return value.whyNot(type);
                }
            } catch (IllegalArgumentException e) {
                return e.getMessage(); // The type's own method is not accessible.
            }
        }
        return null;
    }

    private static void prepare(
            Binding binding, List<Update> changes, List<Runnable> updates, Map<String, String> faults) {
        List<Update> inputs = changes.stream()
                .filter(change -> binding.dependsOn(change.key()))
                .toList();
        try {
            if (!inputs.isEmpty()) {
                updates.add(binding.prepare(inputs));
            }
        } catch (ValueConversionException e) {
            inputs.forEach(input -> faults.putIfAbsent(input.key(), e.getMessage()));
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
            // Only the class, because the message may contain a value.
            inputs.forEach(input -> faults.putIfAbsent(
                    input.key(), "cannot be bound: " + e.getClass().getName()));
        }
    }
}
