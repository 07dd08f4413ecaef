package io.latchkey.server.config.split;

import java.util.List;

/**
 * The keys of a namespace as one file.
 *
 * @param properties the number of properties in the file
 * @param warnings the values that are omitted, and the names that some readers reject
 */
public record JoinedFile(String text, int properties, List<String> warnings) {}
