package io.latchkey.cli.migration;

import io.latchkey.cli.support.KeyName;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The values to import into a namespace.
 *
 * @param to the namespace and key prefix
 * @param values the values by key
 * @param items the number of items read, as the source system counts them
 * @param remarks explanations of why there are more items than keys
 * @param formats the formats of keys whose names do not imply one
 * @param descriptions the text that explains each of {@code values}, in any length and with any line breaks
 */
public record ImportBatch(
        KeyName to,
        SortedMap<String, byte[]> values,
        int items,
        List<String> remarks,
        Map<String, String> formats,
        Map<String, String> descriptions) {
    public ImportBatch {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        remarks = List.copyOf(remarks);
        formats = Map.copyOf(formats);
        descriptions = Map.copyOf(descriptions);
    }

    public ImportBatch(
            KeyName to,
            SortedMap<String, byte[]> values,
            int items,
            List<String> remarks,
            Map<String, String> formats) {
        this(to, values, items, remarks, formats, Map.of());
    }

    public ImportBatch withDescriptions(Map<String, String> byKey) {
        return new ImportBatch(to, values, items, remarks, formats, byKey);
    }
}
