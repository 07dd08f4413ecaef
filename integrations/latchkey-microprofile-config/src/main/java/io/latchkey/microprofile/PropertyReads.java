package io.latchkey.microprofile;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds changes with which a new instance may fail to start. MicroProfile Config passes neither the type nor the default
 * of a read to a source, so the type is inferred from the previous value. Thread-safe.
 */
final class PropertyReads {
    private static final int NAMES_MAX = 10_000;

    /** Narrowest first. */
    private static final List<Map.Entry<String, Pattern>> TYPES = List.of(
            Map.entry("an integer", Pattern.compile("[+-]?\\d+")),
            Map.entry("a number", Pattern.compile("(?i)[+-]?(\\d++\\.?\\d*|\\.\\d+)(e[+-]?\\d+)?")),
            Map.entry("a boolean", Pattern.compile("(?i)true|false|yes|no|on|off|1|0")),
            Map.entry(
                    "a duration",
                    Pattern.compile("\\d+(ms|s|m|h|d)|(?i)P(?=.)(\\d+D)?(T(?=.)(\\d+H)?(\\d+M)?(\\d+(\\.\\d+)?S)?)?")));

    private final Set<String> names = ConcurrentHashMap.newKeySet();

    void add(String name) {
        if (!names.contains(name) && names.size() < NAMES_MAX) {
            names.add(name);
        }
    }

    /** Returns why the change of a property may break a reader. An empty value counts as a deletion. */
    Optional<String> doubt(String name, @Nullable String before, @Nullable String after) {
        if (before == null || before.isEmpty() || !names.contains(name)) {
            return Optional.empty();
        } else if (after == null || after.isEmpty()) {
            return Optional.of("'" + name + "' was read, and a new instance may require a value");
        }
        return TYPES.stream()
                .filter(type -> type.getValue().matcher(before.strip()).matches())
                .findFirst()
                .filter(type -> !type.getValue().matcher(after.strip()).matches())
                .map(type -> "'" + name + "' is no longer " + type.getKey() + ", which a new instance may require");
    }
}
