package io.latchkey.server.config.split;

import io.latchkey.server.config.format.Yaml11Schema;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes properties as nested YAML or JSON. A value is unquoted only if all YAML versions preserve its text. */
final class NestedWriter {
    private static final String INDENT = "  ";
    /** Booleans, and the numbers that a double prints unchanged. */
    private static final Pattern TYPED =
            Pattern.compile("true|false|0|-?[1-9]\\d{0,14}|-?(?:0|[1-9]\\d{0,5})\\.(?:0|\\d{0,2}[1-9])");

    private static final Pattern PLAIN = Pattern.compile("(?![yYnN]$)[\\p{L}/][\\p{L}\\w./-]*+");
    private static final Pattern NEEDS_ESCAPE = Pattern.compile("[\"\\\\\\p{Cc}\\p{Zl}\\p{Zp}\\uFEFF\\uFFFE\\uFFFF]");

    private final Map<String, String> properties;
    private final Map<String, String> comments;
    private final StringBuilder file = new StringBuilder();

    private NestedWriter(Map<String, String> properties, Map<String, String> comments) {
        this.properties = properties;
        this.comments = comments;
    }

    static String yaml(Map<String, String> properties, Map<String, String> comments) {
        NestedWriter writer = new NestedWriter(properties, comments);
        writer.yamlMapping(PropertyNode.of(properties.keySet()), "");
        return writer.file.toString();
    }

    static String json(Map<String, String> properties) {
        NestedWriter writer = new NestedWriter(properties, Map.of());
        return writer.jsonObject(PropertyNode.of(properties.keySet()), "") + "\n";
    }

    /** @param lead the start of the node's first line: indentation, list dashes and, for a leaf, its name */
    private void yamlNode(PropertyNode node, String lead) {
        String property = node.property();
        List<PropertyNode> items = node.items();
        if (property != null) {
            String value = properties.getOrDefault(property, "");
            file.append(
                    Comments.line(" ".repeat(lead.length() - lead.stripLeading().length()), comments.get(property)));
            file.append(lead)
                    .append(TYPED.matcher(value).matches() ? value : yamlString(value))
                    .append('\n');
        } else if (items.isEmpty()) {
            yamlMapping(node, lead);
        } else {
            for (int i = 0; i < items.size(); i++) {
                yamlNode(items.get(i), (i == 0 ? lead : " ".repeat(lead.length())) + "- ");
            }
        }
    }

    private void yamlMapping(PropertyNode node, String lead) {
        String indent = " ".repeat(lead.length());
        String start = lead;
        for (Map.Entry<String, PropertyNode> child : node.children().entrySet()) {
            String head = start + yamlString(child.getKey()) + ":";
            if (child.getValue().property() != null) {
                yamlNode(child.getValue(), head + " ");
            } else {
                file.append(head).append('\n');
                yamlNode(child.getValue(), indent + INDENT);
            }
            start = indent;
        }
    }

    private static String yamlString(String text) {
        if (!PLAIN.matcher(text).matches() || !Yaml11Schema.isString(text)) {
            return quote(text);
        }
        FileText.chargeOutput(text, Character.MAX_VALUE);
        return text;
    }

    private String jsonNode(PropertyNode node, String indent) {
        String property = node.property();
        if (property != null) {
            String value = properties.getOrDefault(property, "");
            return TYPED.matcher(value).matches() ? value : quote(value);
        }
        List<PropertyNode> items = node.items();
        return items.isEmpty()
                ? jsonObject(node, indent)
                : "[" + members(items.stream().map(item -> jsonNode(item, indent + INDENT)), indent) + "]";
    }

    private String jsonObject(PropertyNode node, String indent) {
        Stream<String> fields = node.children().entrySet().stream()
                .map(child -> quote(child.getKey()) + ": " + jsonNode(child.getValue(), indent + INDENT));
        return "{" + members(fields, indent) + "}";
    }

    private static String members(Stream<String> members, String indent) {
        return members.map(member -> "\n" + indent + INDENT + member)
                .collect(Collectors.joining(",", "", "\n" + indent));
    }

    /** Returns a string that is valid in both JSON and YAML. */
    private static String quote(String text) {
        FileText.chargeOutput(text, Character.MAX_VALUE);
        return '"'
                + NEEDS_ESCAPE
                        .matcher(text)
                        .replaceAll(found ->
                                Matcher.quoteReplacement(escape(found.group().charAt(0))))
                + '"';
    }

    private static String escape(char c) {
        return switch (c) {
            case '"', '\\' -> "\\" + c;
            case '\n' -> "\\n";
            default -> "\\u" + HexFormat.of().toHexDigits(c);
        };
    }
}
