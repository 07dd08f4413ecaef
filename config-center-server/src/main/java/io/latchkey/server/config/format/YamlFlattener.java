package io.latchkey.server.config.format;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.format.PropertyParser.Document;
import io.latchkey.server.config.format.PropertyParser.Shape;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.LoadSettingsBuilder;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Flattens well-formed YAML. Works on parser events, so that every alias and merge is charged to the budget. */
final class YamlFlattener {
    /** The maximum size of a document after alias expansion. Beyond it, a document is malformed on every heap. */
    private static final int NODES_MAX = 100_000;

    private static final int DEPTH_MAX = 250;

    /** The parser copies a long scalar each time that it refills its buffer. */
    private static final int BUFFER_CHARACTERS_MAX = 64 << 10;

    private static final int NODE_BYTES = 80;

    /** What a collection or a key needs while it is flattened. */
    private static final int VISIT_BYTES = 40;

    private final List<Property> properties = new ArrayList<>();
    private int nodeCount;

    /**
     * Holds no event, which would retain its positions and the parser's buffer.
     *
     * @param literal the text of a scalar
     * @param children the items of a sequence, or the alternating keys and values of a mapping; may form a cycle
     */
    private record Node(Shape shape, Tag tag, String literal, List<Node> children, int line) {
        static Node of(NodeEvent start, int line) {
            return switch (start) {
                case ScalarEvent scalar -> new Node(Shape.SCALAR, tagOf(scalar), scalar.getValue(), List.of(), line);
                case MappingStartEvent _ -> new Node(Shape.MAPPING, Tag.MAP, "", new ArrayList<>(), line);
                default -> new Node(Shape.SEQUENCE, Tag.SEQ, "", new ArrayList<>(), line);
            };
        }

        Node at(int other) {
            return new Node(shape, tag, literal, children, other);
        }

        String text() {
            return Objects.toString(Yaml11Schema.value(tag, literal), "");
        }
    }

    private YamlFlattener() {}

    static LoadSettingsBuilder settings(String text) {
        return LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(Math.min(text.length() + 2, BUFFER_CHARACTERS_MAX));
    }

    static Iterable<Event> events(String text) {
        return new Parse(settings(text).build()).parseString(text);
    }

    /** A {@code %TAG} directive adds its prefix to each tag that uses it. */
    static long tagLength(NodeEvent node) {
        return switch (node) {
            case ScalarEvent scalar -> scalar.getTag().orElse("").length();
            case CollectionStartEvent start -> start.getTag().orElse("").length();
            default -> 0;
        };
    }

    static List<Document> parse(String text) throws MalformedValueException {
        List<Document> documents = ExpansionBudget.temporary(() -> flatten(text));
        for (Document document : documents) {
            document.properties().forEach(each -> ExpansionBudget.chargeEntry(each.name(), each.literal()));
        }
        return documents;
    }

    private static List<Document> flatten(String text) throws MalformedValueException {
        List<Document> documents = new ArrayList<>();
        for (Node root : roots(text)) {
            if (!root.tag().equals(Tag.NULL)) {
                YamlFlattener document = new YamlFlattener();
                document.add(root.shape() == Shape.MAPPING ? "" : PropertyParser.ROOT, root, 0);
                documents.add(new Document(root.shape(), document.properties));
            }
        }
        return documents;
    }

    private static List<Node> roots(String text) {
        Deque<List<Node>> open = new ArrayDeque<>();
        open.push(new ArrayList<>());
        Map<Anchor, Node> anchors = new HashMap<>();
        for (Event event : events(text)) {
            int line = event.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
            switch (event) {
                case CollectionEndEvent _ -> open.pop();
                case AliasEvent alias -> {
                    ExpansionBudget.charge(NODE_BYTES);
                    open.element()
                            .add(Objects.requireNonNull(anchors.get(alias.getAlias()))
                                    .at(line));
                }
                case NodeEvent start -> {
                    ExpansionBudget.charge(NODE_BYTES + tagLength(start));
                    Node node = Node.of(start, line);
                    start.getAnchor().ifPresent(anchor -> anchors.put(anchor, node));
                    open.element().add(node);
                    if (start instanceof CollectionStartEvent) {
                        open.push(node.children());
                    }
                }
                default -> {}
            }
        }
        return open.element();
    }

    private void visit(Node node, String path, int depth) throws MalformedValueException {
        if (++nodeCount > NODES_MAX || depth > DEPTH_MAX) {
            throw new MalformedValueException(
                    node.line(),
                    "the document must not expand to more than " + NODES_MAX
                            + " values through aliases, or be nested more than " + DEPTH_MAX + " levels deep");
        }
        if (node.children().isEmpty()) {
            ExpansionBudget.chargeEntry(path, node.literal());
        } else {
            ExpansionBudget.charge(VISIT_BYTES + ExpansionBudget.bytes(path));
        }
    }

    private void add(String path, Node node, int depth) throws MalformedValueException {
        visit(node, path, depth);
        if (node.shape() == Shape.SCALAR) {
            properties.add(new Property(path, node.text(), node.literal(), node.line()));
        } else if (node.shape() == Shape.MAPPING) {
            Map<String, Node> entries = new LinkedHashMap<>();
            collect(node, entries, depth);
            for (Map.Entry<String, Node> each : entries.entrySet()) {
                add(PropertyParser.childName(path, each.getKey()), each.getValue(), depth + 1);
            }
        } else if (node.children().isEmpty()) {
            properties.add(new Property(path, "", "", node.line()));
        } else {
            for (int i = 0; i < node.children().size(); i++) {
                add(path + "[" + i + "]", node.children().get(i), depth + 1);
            }
        }
    }

    /** Adds the entries of a mapping, including those merged with {@code <<}. Existing keys take precedence. */
    private void collect(Node mapping, Map<String, Node> entries, int depth) throws MalformedValueException {
        List<Node> merged = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < mapping.children().size(); i += 2) {
            Node key = mapping.children().get(i);
            int line = key.line();
            if (key.shape() != Shape.SCALAR) {
                throw new MalformedValueException(line, "mapping keys must be scalars");
            }
            ExpansionBudget.charge(VISIT_BYTES);
            Node value = mapping.children().get(i + 1).at(line);
            String name = key.tag().equals(Tag.STR) ? key.literal() : "[" + key.text() + "]";
            ExpansionBudget.charge(key.tag().equals(Tag.STR) ? 0 : name.length());
            if (key.tag().equals(Tag.MERGE)) {
                merged.add(value);
            } else if (names.add(name)) {
                entries.putIfAbsent(name, value);
            } else {
                throw new MalformedValueException(line, "duplicate key '" + name + "'");
            }
        }
        for (Node from : merged) {
            merge(from, entries, depth + 1);
        }
    }

    private void merge(Node from, Map<String, Node> entries, int depth) throws MalformedValueException {
        visit(from, "", depth);
        if (from.shape() == Shape.SCALAR) {
            throw new MalformedValueException(from.line(), "<< must be followed by a mapping or a list of mappings");
        } else if (from.shape() == Shape.MAPPING) {
            collect(from, entries, depth);
        } else {
            for (Node each : from.children()) {
                merge(each, entries, depth + 1);
            }
        }
    }

    private static Tag tagOf(ScalarEvent scalar) {
        String explicit = scalar.getTag().orElse("!").trim();
        if (!explicit.equals("!")) {
            return new Tag(explicit);
        }
        return scalar.getImplicit().canOmitTagInPlainScalar() ? Yaml11Schema.tag(scalar.getValue()) : Tag.STR;
    }
}
