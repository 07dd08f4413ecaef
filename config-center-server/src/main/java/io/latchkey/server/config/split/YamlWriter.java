package io.latchkey.server.config.split;

import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.comments.CommentLine;
import org.yaml.snakeyaml.comments.CommentType;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/** Writes properties as nested YAML. A value is unquoted only if all YAML versions preserve its text. */
final class YamlWriter {
    private static final Pattern WORD = Pattern.compile("(?![yYnN]$)[\\p{L}/][\\p{L}\\w./-]*+");
    private static final Resolver RESOLVER = new Resolver();

    /** Without this position, the emitter writes the comment of a list item after its dash. */
    private static final Mark LINE_START = new Mark("", 0, 0, 0, new int[0], 0);

    private YamlWriter() {}

    static String write(Map<String, String> properties, Map<String, String> comments) {
        DumperOptions options = new DumperOptions();
        options.setProcessComments(true);
        options.setSplitLines(false);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        StringWriter file = new StringWriter();
        new Yaml(options).serialize(node(PropertyNode.of(properties), comments), file);
        return file.toString();
    }

    private static Node node(PropertyNode node, Map<String, String> comments) {
        if (node.property() != null) {
            return scalar(node.value(), node.isTyped());
        } else if (!node.items().isEmpty()) {
            List<Node> items =
                    node.items().stream().map(item -> item(item, comments)).toList();
            return new SequenceNode(Tag.SEQ, items, FlowStyle.BLOCK);
        }
        List<NodeTuple> entries = new ArrayList<>();
        node.children()
                .forEach((name, child) -> entries.add(
                        new NodeTuple(commented(scalar(name, false), child, comments), node(child, comments))));
        return new MappingNode(Tag.MAP, entries, FlowStyle.BLOCK);
    }

    /** The comment of an item's first line belongs above its dash. */
    private static Node item(PropertyNode property, Map<String, String> comments) {
        Node item = commented(node(property, comments), property, comments);
        Node first = switch (item) {
            case MappingNode mapping -> mapping.getValue().get(0).getKeyNode();
            case SequenceNode list -> list.getValue().get(0);
            default -> item;
        };
        List<CommentLine> above = first.getBlockComments();
        first.setBlockComments(null);
        item.setBlockComments(above);
        return item;
    }

    private static Node scalar(String text, boolean typed) {
        FileText.chargeOutput(text, Character.MAX_VALUE);
        Tag tag = RESOLVER.resolve(NodeId.scalar, text, true);
        return typed || (tag.equals(Tag.STR) && WORD.matcher(text).matches())
                ? new ScalarNode(tag, text, null, null, ScalarStyle.PLAIN)
                : new ScalarNode(Tag.STR, text, null, null, ScalarStyle.DOUBLE_QUOTED);
    }

    private static Node commented(Node target, PropertyNode node, Map<String, String> comments) {
        String comment = node.property() == null ? "" : Comments.oneLine(comments.get(node.property()));
        if (!comment.isEmpty()) {
            target.setBlockComments(List.of(new CommentLine(LINE_START, null, " " + comment, CommentType.BLOCK)));
        }
        return target;
    }
}
