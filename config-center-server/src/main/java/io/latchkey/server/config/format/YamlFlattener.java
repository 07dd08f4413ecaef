package io.latchkey.server.config.format;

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
    /** The maximum size of a document after alias expansion. */
    private static final int NODES_MAX = 100_000;

    private static final int DEPTH_MAX = 250;

    private final ExpansionBudget budget;
    private final List<Property> properties = new ArrayList<>();
    private int nodeCount;

    /** @param children the items of a sequence, or the alternating keys and values of a mapping; may form a cycle */
    private record Node(Event start, List<Node> children, int line) {
        Node at(int other) {
            return new Node(start, children, other);
        }

        Shape shape() {
            return start instanceof ScalarEvent
                    ? Shape.SCALAR
                    : start instanceof MappingStartEvent ? Shape.MAPPING : Shape.SEQUENCE;
        }
    }

    private YamlFlattener(ExpansionBudget budget) {
        this.budget = budget;
    }

    static Iterable<Event> events(String text) {
        return new Parse(LoadSettings.builder()
                        .setCodePointLimit(Integer.MAX_VALUE)
                        .build())
                .parseString(text);
    }

    static List<Document> parse(String text) throws MalformedValueException {
        ExpansionBudget budget = new ExpansionBudget();
        List<Document> documents = new ArrayList<>();
        for (Node root : roots(text, budget)) {
            if (!(root.start() instanceof ScalarEvent scalar && tag(scalar).equals(Tag.NULL))) {
                YamlFlattener document = new YamlFlattener(budget);
                document.add(root.shape() == Shape.MAPPING ? "" : PropertyParser.ROOT, root, 0);
                documents.add(new Document(root.shape(), document.properties));
            }
        }
        return documents;
    }

    private static List<Node> roots(String text, ExpansionBudget budget) throws MalformedValueException {
        Deque<List<Node>> open = new ArrayDeque<>();
        open.push(new ArrayList<>());
        Map<Anchor, Node> anchors = new HashMap<>();
        for (Event event : events(text)) {
            int line = event.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
            if (event instanceof CollectionEndEvent) {
                open.pop();
            } else if (event instanceof AliasEvent alias) {
                open.element()
                        .add(Objects.requireNonNull(anchors.get(alias.getAlias()))
                                .at(line));
            } else if (event instanceof NodeEvent start) {
                budget.charge(0, line);
                Node node = new Node(start, new ArrayList<>(), line);
                start.getAnchor().ifPresent(anchor -> anchors.put(anchor, node));
                open.element().add(node);
                if (start instanceof CollectionStartEvent) {
                    open.push(node.children());
                }
            }
        }
        return open.element();
    }

    private void visit(Node node, int characters, int depth) throws MalformedValueException {
        if (++nodeCount > NODES_MAX || depth > DEPTH_MAX) {
            throw new MalformedValueException(
                    node.line(),
                    "the document must not expand to more than " + NODES_MAX
                            + " values through aliases, or be nested more than " + DEPTH_MAX + " levels deep");
        }
        budget.charge(characters, node.line());
    }

    private void add(String path, Node node, int depth) throws MalformedValueException {
        if (node.start() instanceof ScalarEvent scalar) {
            visit(node, path.length() + scalar.getValue().length(), depth);
            properties.add(new Property(path, text(scalar), scalar.getValue(), node.line()));
            return;
        }
        visit(node, path.length(), depth);
        if (node.shape() == Shape.MAPPING) {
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
            int line = mapping.children().get(i).line();
            if (!(mapping.children().get(i).start() instanceof ScalarEvent key)) {
                throw new MalformedValueException(line, "mapping keys must be scalars");
            }
            budget.charge(key.getValue().length(), line);
            Node value = mapping.children().get(i + 1).at(line);
            Tag tag = tag(key);
            String name = tag.equals(Tag.STR) ? key.getValue() : "[" + text(key) + "]";
            if (tag.equals(Tag.MERGE)) {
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
        visit(from, 0, depth);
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

    private static Tag tag(ScalarEvent scalar) {
        String explicit = scalar.getTag().orElse("!").trim();
        if (!explicit.equals("!")) {
            return new Tag(explicit);
        }
        return scalar.getImplicit().canOmitTagInPlainScalar() ? Yaml11Schema.tag(scalar.getValue()) : Tag.STR;
    }

    private static String text(ScalarEvent scalar) {
        return Objects.toString(Yaml11Schema.value(tag(scalar), scalar.getValue()), "");
    }
}
