package io.latchkey.microprofile;

import io.latchkey.protocol.DurationText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds changes with which a new instance may fail to start. A type that {@link TypedReads} has observed is certain.
 * MicroProfile Config reveals neither other types nor the default of a read, so those are inferred from the previous
 * value. Thread-safe.
 */
final class PropertyReads {
    private static final int NAMES_MAX = 10_000;

    /** Narrowest first. */
    private static final List<Map.Entry<String, Predicate<String>>> TYPES = List.of(
            Map.entry("an integer", Pattern.compile("[+-]?\\d+").asMatchPredicate()),
            Map.entry(
                    "a number",
                    Pattern.compile("(?i)[+-]?(\\d++\\.?\\d*|\\.\\d+)(e[+-]?\\d+)?")
                            .asMatchPredicate()),
            Map.entry(
                    "a boolean",
                    Pattern.compile("(?i)true|false|yes|no|on|off|1|0").asMatchPredicate()),
            Map.entry("a duration", text -> DurationText.parse(text) != null));

    /** The properties that were read, with their observed types. */
    private final Map<String, Set<Class<?>>> names = new ConcurrentHashMap<>();

    void add(String name, String value) {
        if (names.containsKey(name) || names.size() < NAMES_MAX) {
            TypedReads.onLookup(value, names.computeIfAbsent(name, _ -> ConcurrentHashMap.newKeySet()));
        }
    }

    /** Returns why a read that has succeeded would fail with this value. Expressions are not evaluated. */
    Optional<String> fault(String name, String value) {
        return names.getOrDefault(name, Set.of()).stream()
                .filter(type -> !value.contains("${") && !TypedReads.converts(type, value))
                .findFirst()
                .map(type -> "'" + name + "' cannot be converted to " + type.getSimpleName());
    }

    /** Returns why the change of a property may break a reader. An empty value counts as a deletion. */
    Optional<String> doubt(String name, @Nullable String before, @Nullable String after) {
        if (before == null || before.isEmpty() || !names.containsKey(name)) {
            return Optional.empty();
        } else if (after == null || after.isEmpty()) {
            return Optional.of("'" + name + "' was read, and a new instance may require a value");
        }
        return TYPES.stream()
                .filter(type -> type.getValue().test(before.strip()))
                .findFirst()
                .filter(type -> !type.getValue().test(after.strip()))
                .map(type -> "'" + name + "' is no longer " + type.getKey() + ", which a new instance may require");
    }
}
