package io.latchkey.cli.migration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds maps of overlapping path patterns, such as {@code zuul.routes}, in which the first matching entry wins. Keys
 * are sorted by name, so only a file can keep the order of such a map.
 */
final class RouteMaps {
    /** The part of the names {@code MAP.ENTRY} or {@code MAP.ENTRY.FIELD} that all entries share. */
    private record Column(String map, String field) {}

    private RouteMaps() {}

    /** Returns the prefixes, each with its final dot, of the maps whose meaning would change if they were sorted. */
    static Set<String> reorderedBySorting(Map<String, String> items) {
        Map<Column, List<Map.Entry<String, String>>> columns = new HashMap<>();
        for (Map.Entry<String, String> item : items.entrySet()) {
            String name = item.getKey();
            int last = name.lastIndexOf('.');
            if (last > 0 && item.getValue().startsWith("/")) {
                for (Column column : List.of(
                        new Column(name.substring(0, last + 1), ""),
                        new Column(name.substring(0, name.lastIndexOf('.', last - 1) + 1), name.substring(last)))) {
                    columns.computeIfAbsent(column, first -> new ArrayList<>()).add(item);
                }
            }
        }
        Set<String> maps = new TreeSet<>();
        columns.forEach((column, routes) -> {
            if (!column.map().isEmpty() && isReordered(routes)) {
                maps.add(column.map());
            }
        });
        return maps;
    }

    private static boolean isReordered(List<Map.Entry<String, String>> routes) {
        for (int i = 0; i < routes.size(); i++) {
            Map.Entry<String, String> route = routes.get(i);
            for (Map.Entry<String, String> earlier : routes.subList(0, i)) {
                if (earlier.getKey().compareTo(route.getKey()) > 0
                        && (mayCover(route.getValue(), earlier.getValue())
                                || mayCover(earlier.getValue(), route.getValue()))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean mayCover(String pattern, String path) {
        int wildcard = pattern.indexOf('*');
        return wildcard >= 0 && path.regionMatches(0, pattern, 0, wildcard);
    }
}
