package io.latchkey.server.config.split;

import io.latchkey.server.common.ExpansionBudget;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Properties nested into mappings and lists, such that flattening them restores exactly their names. */
final class PropertyNode {
    /** SnakeYAML rejects more than 50 levels. */
    private static final int DEPTH_MAX = 32;

    /** Includes the nodes from which SnakeYAML writes it. */
    private static final int NODE_BYTES = 500;

    /** Booleans, and the numbers that a double prints unchanged. */
    private static final Pattern TYPED =
            Pattern.compile("true|false|0|-?[1-9]\\d{0,14}|-?(?:0|[1-9]\\d{0,5})\\.(?:0|\\d{0,2}[1-9])");

    private final Map<String, PropertyNode> children = new LinkedHashMap<>();
    private final @Nullable String property;
    private final String value;

    private PropertyNode(@Nullable String property, String value, int depth) {
        // The file has up to two lines for a node, indented by two spaces per level.
        ExpansionBudget.charge(NODE_BYTES + FileText.OUTPUT_COPIES * 4L * depth);
        this.property = property;
        this.value = value;
    }

    static PropertyNode of(Map<String, String> properties) {
        PropertyNode root = new PropertyNode(null, "", 0);
        properties.forEach((name, value) -> root.add(name, value, properties.keySet()));
        return root;
    }

    private void add(String name, String value, Set<String> names) {
        PropertyNode node = this;
        int start = 0;
        int depth = 0;
        boolean bracketed = false;
        for (int i = 0; i < name.length() - 1 && depth < DEPTH_MAX; i++) {
            char c = name.charAt(i);
            // Flattening adds no dot before a bracket, so "a.[b]" must stay in one piece.
            boolean boundary = !bracketed
                    && i > start
                    && ((c == '.' && name.charAt(i + 1) != '[') || (c == '[' && name.charAt(i - 1) != '.'));
            depth += boundary ? 1 : 0;
            // A property cannot also be a mapping, so "a.b" becomes a sibling of the property "a".
            if (boundary && !names.contains(name.substring(0, i))) {
                int level = depth;
                node = node.children.computeIfAbsent(
                        name.substring(start, i), key -> new PropertyNode(null, "", level));
                start = c == '.' ? i + 1 : i;
            }
            bracketed = c == '[' || (bracketed && c != ']');
        }
        node.children.put(name.substring(start), new PropertyNode(name, value, depth));
    }

    /** Returns the full name of a leaf, or null for a mapping or list. */
    @Nullable
    String property() {
        return property;
    }

    String value() {
        return value;
    }

    /** Returns whether the value is written without quotes. */
    boolean isTyped() {
        return TYPED.matcher(value).matches();
    }

    Map<String, PropertyNode> children() {
        return children;
    }

    /** Returns the items in index order, or none unless the children are the indexes from 0 without gaps. */
    List<PropertyNode> items() {
        List<PropertyNode> items = new ArrayList<>();
        for (int i = 0; i < children.size(); i++) {
            PropertyNode item = children.get("[" + i + "]");
            if (item == null) {
                return List.of();
            }
            items.add(item);
        }
        return items;
    }
}
