package io.latchkey.testing.architecture.reference;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The table rows that many sections share. A page describes each once, and its sections refer to it by name. */
final class CommonRows {
    private final Map<String, List<String>> byName = new LinkedHashMap<>();
    private final Function<List<String>, String> name;

    /** If several rows have the same name, only the most frequent one is common, so that a name is unambiguous. */
    CommonRows(Stream<List<String>> rows, int minUses, Function<List<String>, String> name) {
        this.name = name;
        Map<List<String>, Integer> uses = new LinkedHashMap<>();
        rows.forEach(row -> uses.merge(row, 1, Integer::sum));
        Comparator<List<String>> byUses = Comparator.comparing(row -> uses.getOrDefault(row, 0));
        uses.forEach((row, count) -> {
            if (count >= minUses) {
                byName.merge(name.apply(row), row, (first, next) -> byUses.compare(first, next) >= 0 ? first : next);
            }
        });
    }

    List<List<String>> all() {
        return List.copyOf(byName.values());
    }

    /** Returns the rows that a section must describe itself. */
    List<List<String>> without(List<List<String>> rows) {
        return rows.stream().filter(row -> !byName.containsValue(row)).toList();
    }

    /** Returns the names of the common ones among the rows. */
    List<String> namesIn(List<List<String>> rows) {
        return rows.stream().filter(byName::containsValue).map(name).toList();
    }
}
