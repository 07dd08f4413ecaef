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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records how the application reads each key, and checks changes against that before they become visible. A new use and
 * a commit exclude each other, and a new use voids an earlier check, so every value that arrives after a successful read
 * is checked. Thread-safe.
 */
final class ReleaseChecks {
    /** A live value that is computed from keys. */
    interface Binding {
        boolean dependsOn(String key);

        /** Returns whether {@link #prepare} can run the application's code. */
        default boolean mayBlock() {
            return true;
        }

        /**
         * Computes the value after these changes, all of which it depends on.
         *
         * @return the action that makes the new value visible
         */
        Runnable prepare(List<Update> changes) throws ValueConversionException;
    }

    /**
     * @param faults the reason for each unusable key
     * @param updates the actions that update the bindings
     * @param uses the number of uses that the changes were checked against
     */
    record Verdict(SortedMap<String, String> faults, List<Runnable> updates, long uses) {}

    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Set<Type>> types = new ConcurrentHashMap<>();

    private final List<Binding> bindings = new CopyOnWriteArrayList<>();

    /** Counts the bindings and their parts. Guarded by the lock. */
    private long bound;

    private volatile boolean allAsText;

    /**
     * Requires that further values of a key convert to a type.
     *
     * @param exists whether the key exists; the number of other keys is bounded, because a caller may invent names
     */
    void require(String key, Type type, boolean exists) {
        Set<Type> known = types.get(key);
        if ((known == null ? exists || types.size() < KeyReads.KEYS_MAX : !known.contains(type))
                && ScalarConverter.supports(scalarOf(type))) {
            exclusively(() -> types.computeIfAbsent(key, _ -> ConcurrentHashMap.newKeySet())
                    .add(type));
        }
    }

    private static Class<?> scalarOf(Type type) {
        return type instanceof ListParser list ? list.element() : (Class<?>) type;
    }

    /** Requires that every key with a text keeps one, because it would otherwise look deleted. */
    void requireAllAsText() {
        allAsText = true;
    }

    /** Creates a binding from the current values, and checks all later ones with it. */
    <B extends Binding> B add(Supplier<B> create) {
        return extend(() -> {
            B binding = create.get();
            bindings.add(binding);
            return binding;
        });
    }

    /** Runs an action that adds to what the bindings check, while no values change. */
    <T> T extend(Supplier<T> action) {
        return exclusively(() -> {
            T result = action.get();
            bound++;
            return result;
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
     * Checks changes, which can block.
     *
     * @param current the values that the changes replace
     */
    Verdict check(List<Update> changes, Map<String, StoredValue> current) {
        long uses = exclusively(() -> uses(changes));
        SortedMap<String, String> faults = new TreeMap<>();
        for (Update change : changes) {
            StoredValue value = change.value();
            String fault = value == null ? null : fault(change.key(), value, current.get(change.key()));
            if (fault != null) {
                faults.put(change.key(), fault);
            }
        }
        List<Runnable> updates = new ArrayList<>();
        bindings.forEach(binding -> prepare(binding, changes, updates, faults));
        return new Verdict(faults, updates, uses);
    }

    /**
     * Passes the actions that update the bindings to {@code commit} if all changes are usable. Never blocks.
     *
     * @param earlier the result of {@link #check} for these changes, or null
     * @return the reason for each unusable key, or null if another thread must check the changes first
     */
    @Nullable
    SortedMap<String, String> tryCommit(
            List<Update> changes,
            Map<String, StoredValue> current,
            @Nullable Verdict earlier,
            Consumer<List<Runnable>> commit) {
        if (!lock.tryLock()) {
            return null; // The holder may be in a record's constructor.
        }
        try {
            Verdict verdict = earlier != null && earlier.uses() == uses(changes) ? earlier : null;
            if (verdict == null && changes.stream().anyMatch(change -> mayBlock(change.key()))) {
                return null;
            }
            verdict = verdict == null ? check(changes, current) : verdict;
            if (verdict.faults().isEmpty()) {
                commit.accept(verdict.updates());
                changes.stream()
                        .filter(change -> change.value() == null && types.size() > KeyReads.KEYS_MAX)
                        .forEach(change -> types.remove(change.key()));
            }
            return verdict.faults();
        } finally {
            lock.unlock();
        }
    }

    /** Only increases between two commits. First reads of other keys do not count, because they may never end. */
    private long uses(List<Update> changes) {
        return bound
                + changes.stream()
                        .mapToLong(change -> typesOf(change.key()).size())
                        .sum();
    }

    private Set<Type> typesOf(String key) {
        return types.getOrDefault(key, Set.of());
    }

    private boolean mayBlock(String key) {
        return typesOf(key).stream().anyMatch(type -> !ScalarConverter.isBuiltIn(scalarOf(type)))
                || bindings.stream().anyMatch(binding -> binding.mayBlock() && binding.dependsOn(key));
    }

    private @Nullable String fault(String key, StoredValue value, @Nullable StoredValue before) {
        boolean undecryptable = value.secret && value.text == null;
        if (undecryptable || (allAsText && value.text == null && before != null && before.text != null)) {
            return value.whyNot(String.class);
        }
        for (Type type : typesOf(key)) {
            try {
                if (value.convertTo(type) == null) {
                    return value.whyNot(type);
                }
            } catch (IllegalArgumentException e) {
                return e.getMessage(); // The type's own method is not accessible.
            } catch (LinkageError e) {
                return "cannot be converted: " + e.getClass().getName();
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
