package io.latchkey.cli.migration;

import io.latchkey.cli.support.KeyName;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a namespace is to get.
 *
 * @param to      the namespace, and what all keys begin with
 * @param values  by key
 * @param items   how many things were read, as who has written them counts
 * @param remarks why there are more items than keys, for people
 * @param formats of keys whose names don't tell it
 */
public record ImportBatch(
        KeyName to, SortedMap<String, byte[]> values, int items, List<String> remarks, Map<String, String> formats) {
    public ImportBatch {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        remarks = List.copyOf(remarks);
        formats = Map.copyOf(formats);
    }
}
