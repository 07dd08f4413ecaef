package io.latchkey.server.config.format;

import io.latchkey.server.common.ExpansionBudget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;

/** Charges the tree that a library will build from a document, in advance, because the library cannot be stopped. */
final class DocumentTrees {
    private static final int VALUE_BYTES = 100;
    private static final int COLLECTION_BYTES = 250;

    /** SnakeYAML retains each node with its positions while it constructs the values. */
    private static final int YAML_NODE_BYTES = 250;

    private static final int MERGED_NODE_BYTES = 40;

    private record OpenCollection(NodeEvent start, long nodesBefore) {}

    private DocumentTrees() {}

    static void charge(ValueFormat format, String text) {
        switch (format) {
            case YAML -> chargeYaml(text);
            // The TOML parser builds its tree twice, and a dot in a key opens a table.
            case TOML -> ExpansionBudget.charge(2 * estimate(text, "{[.", "=,"));
            case PROPERTIES -> ExpansionBudget.charge(estimate(text, "", "\n\r"));
            default -> ExpansionBudget.charge(estimate(text, "{[", ","));
        }
    }

    /** Also counts the characters in strings and comments, because a second lexer could disagree with the library's. */
    private static long estimate(String text, String collectionStarts, String separators) {
        return text.chars()
                .mapToLong(c -> collectionStarts.indexOf(c) >= 0
                        ? COLLECTION_BYTES
                        : separators.indexOf(c) >= 0 ? VALUE_BYTES : 1)
                .sum();
    }

    /** A merge key copies the mapping to which its alias refers. */
    private static void chargeYaml(String text) {
        Map<Anchor, Long> sizes = new HashMap<>();
        Deque<OpenCollection> open = new ArrayDeque<>();
        long nodes = 0;
        for (Event event : YamlFlattener.events(text)) {
            switch (event) {
                case AliasEvent alias -> {
                    long size = sizes.getOrDefault(alias.getAlias(), 1L);
                    ExpansionBudget.charge(size * MERGED_NODE_BYTES);
                    nodes += size;
                }
                case CollectionEndEvent _ -> {
                    OpenCollection closed = open.pop();
                    long size = nodes - closed.nodesBefore();
                    closed.start().getAnchor().ifPresent(anchor -> sizes.put(anchor, size));
                }
                case NodeEvent node -> {
                    ExpansionBudget.charge(YAML_NODE_BYTES + YamlFlattener.tagLength(node));
                    if (node instanceof CollectionStartEvent) {
                        open.push(new OpenCollection(node, nodes));
                    }
                    nodes++;
                }
                default -> {}
            }
        }
    }
}
