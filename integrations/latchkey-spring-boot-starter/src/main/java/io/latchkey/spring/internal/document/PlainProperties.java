package io.latchkey.spring.internal.document;

import io.latchkey.client.internal.config.SharedMap;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The properties of the keys that are not files, in the order of their names. Immutable. */
final class PlainProperties extends AbstractMap<String, Object> {
    static final PlainProperties EMPTY = new PlainProperties(SharedMap.empty(), new String[0]);

    /** The values of each property by key. Of {@code pool/max} and {@code pool.max}, the first takes precedence. */
    final SharedMap<String, SortedMap<String, Object>> values;

    /** The same array for as long as only values change, because Spring Boot indexes every new one. */
    final String[] names;

    private PlainProperties(SharedMap<String, SortedMap<String, Object>> values, String[] names) {
        this.values = values;
        this.names = names;
    }

    /** Returns the name of the property that a key defines. */
    static String propertyOf(String key) {
        return key.replace('/', '.');
    }

    /** @param changes the values by key, with null for a deletion */
    PlainProperties with(Map<String, @Nullable Object> changes) {
        Map<String, @Nullable SortedMap<String, Object>> edited = new HashMap<>();
        changes.forEach((key, value) -> {
            String name = propertyOf(key);
            SortedMap<String, Object> before = edited.getOrDefault(name, values.get(name));
            SortedMap<String, Object> byKey =
                    before == null ? new TreeMap<>(Collections.reverseOrder()) : new TreeMap<>(before);
            byKey.compute(key, (_, _) -> value);
            edited.put(name, byKey.isEmpty() ? null : byKey);
        });
        SharedMap<String, SortedMap<String, Object>> next = values.with(edited);
        if (edited.keySet().stream().allMatch(name -> values.containsKey(name) == next.containsKey(name))) {
            return new PlainProperties(next, names);
        }
        Stream<String> added = edited.keySet().stream().filter(name -> !values.containsKey(name));
        return new PlainProperties(
                next,
                Stream.concat(Arrays.stream(names), added)
                        .filter(next::containsKey)
                        .sorted()
                        .toArray(String[]::new));
    }

    @Override
    public @Nullable Object get(Object name) {
        SortedMap<String, Object> byKey = values.get(name);
        return byKey == null ? null : byKey.get(byKey.firstKey());
    }

    @Override
    public boolean containsKey(Object name) {
        return values.containsKey(name);
    }

    @Override
    public int size() {
        return names.length;
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        Map<String, Object> all = LinkedHashMap.newLinkedHashMap(names.length);
        Arrays.stream(names).forEach(name -> all.computeIfAbsent(name, this::get));
        return Collections.unmodifiableMap(all).entrySet();
    }
}
