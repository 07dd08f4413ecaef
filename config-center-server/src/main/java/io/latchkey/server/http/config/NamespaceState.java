package io.latchkey.server.http.config;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.config.release.PointInTime;
import io.latchkey.server.config.release.PointInTimeView;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a namespace, for reading in pages whose cost does not depend on the other pages. Checks no permissions.
 *
 * @param past null for the present
 */
record NamespaceState(
        ConfigTree config, String namespace, @Nullable PointInTimeView past) {
    static NamespaceState of(ConfigTree config, String namespace, @Nullable PointInTime moment) {
        return new NamespaceState(
                config, namespace, moment == null ? null : PointInTimeView.of(config, namespace, moment));
    }

    /**
     * Returns null if the key is absent.
     *
     * @throws ConfigWriteException if the history no longer covers it
     */
    @Nullable
    ConfigKeyEntry get(String name) {
        ConfigKey key = new ConfigKey(namespace, name);
        return past == null ? config.get(key) : past.get(key);
    }

    /**
     * Lazily returns the sorted names under a prefix that follow a cursor. For the past, they include those of later keys.
     *
     * @param more further names to include
     */
    Stream<String> names(KeyIndex index, String prefix, String after, Collection<String> more) {
        List<String> live = index.under(config, namespace, "");
        NavigableSet<String> others = new TreeSet<>(more);
        if (past != null) {
            others.addAll(past.deletedSince());
        }
        UnaryOperator<@Nullable String> next = name -> {
            int found = Collections.binarySearch(live, name);
            int place = found < 0 ? -found - 1 : found + 1;
            String other = others.higher(name);
            return place < live.size() && (other == null || live.get(place).compareTo(other) < 0)
                    ? live.get(place)
                    : other;
        };
        boolean startsAtPrefix = after.compareTo(prefix) < 0;
        return Stream.iterate(startsAtPrefix ? prefix : next.apply(after), Objects::nonNull, next)
                .takeWhile(name -> name.startsWith(prefix))
                .filter(name ->
                        !name.equals(prefix) || others.contains(name) || Collections.binarySearch(live, name) >= 0);
    }
}
