package io.latchkey.server.config.split;

import java.util.List;
import java.util.Map;

/**
 * The keys of a split file.
 *
 * @param values the values by key
 * @param descriptions the comments by key
 * @param properties the number of properties in the file
 * @param warnings how some applications read the keys differently from the file
 */
public record SplitFile(
        Map<String, String> values, Map<String, String> descriptions, int properties, List<String> warnings) {}
