package io.latchkey.client.internal.binding;

import java.io.IOException;
import java.io.StringReader;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Parses documents, choosing the format by the key's extension. Thread-safe. */
public enum DocumentParser {
    /** Parsed by {@link Properties}. */
    PROPERTIES(Pattern.compile("(?i).*\\.properties")) {
        @Override
        PropertyTree parse(String text) throws ValueConversionException {
            PropertyTree tree = new PropertyTree("");
            // Properties would lose the order of the file, which a bound map keeps.
            Properties all = new Properties() {
                @Override
                @SuppressWarnings("UnsynchronizedOverridesSynchronized") // Confined to this thread.
                public @Nullable Object put(Object name, Object value) {
                    tree.getOrCreate(PropertyTree.levels((String) name), (String) name)
                            .set((String) value);
                    return null;
                }
            };
            try {
                all.load(new StringReader(text));
            } catch (IOException | IllegalArgumentException e) {
                throw new ValueConversionException(
                        "", "contains a \\u that is not followed by four hexadecimal digits");
            }
            return tree;
        }
    },
    /** Parsed by SnakeYAML, if it is on the class path. */
    YAML(Pattern.compile("(?i).*\\.ya?ml")) {
        @Override
        PropertyTree parse(String text) throws ValueConversionException {
            return new YamlText().parse(text);
        }
    },
    /** Parsed as YAML, after adjusting one escape sequence and tabs, which JSON allows only as whitespace. */
    JSON(Pattern.compile("(?i).*\\.json")) {
        @Override
        PropertyTree parse(String text) throws ValueConversionException {
            String plain = text.replace('\t', ' ');
            return new YamlText()
                    .parse(ESCAPE.matcher(plain)
                            .replaceAll(found -> found.group().equals("\\/") ? "/" : "$0"));
        }
    };

    private static final Pattern ESCAPE = Pattern.compile("\\\\.");

    static {
        // Build tools leave SnakeYAML on the class path unless the application's module requires it.
        Module client = DocumentParser.class.getModule();
        if (client.isNamed()) {
            client.addReads(client.getClassLoader().getUnnamedModule());
        }
    }

    private final Pattern names;

    DocumentParser(Pattern names) {
        this.names = names;
    }

    /**
     * Returns the format for a key.
     *
     * @throws IllegalArgumentException if the extension is not supported
     * @throws IllegalStateException if the required library is missing
     */
    public static DocumentParser of(String key) {
        for (DocumentParser form : values()) {
            if (form.names.matcher(key).matches()) {
                form.check(key);
                return form;
            }
        }
        throw new IllegalArgumentException("document key " + key + " must end in .properties, .yaml, .yml or .json");
    }

    private void check(String key) {
        try {
            parse("");
        } catch (NoClassDefFoundError e) {
            throw new IllegalStateException(
                    "reading " + key + " requires org.yaml:snakeyaml 2.0 or later on the classpath", e);
        } catch (ValueConversionException e) {
            throw new IllegalStateException(e);
        }
    }

    abstract PropertyTree parse(String text) throws ValueConversionException;

    /**
     * Parses a document.
     *
     * @throws ValueConversionException on a syntax error; the message has the line number but none of the text
     */
    public PropertyTree read(String text) throws ValueConversionException {
        return parse(text);
    }

    /**
     * Parses one YAML document. The only class that depends on SnakeYAML. Scalars keep their text, so {@code 1.10}
     * becomes a number only on request.
     */
    private static final class YamlText {
        /** Limits the expansion of aliases. */
        private static final int NODES_MAX = 1_000_000;

        private final IdentityHashMap<Node, Subtree> done = new IdentityHashMap<>();

        /** @param nodeCount the number of nodes in the tree, or 0 while it is being built */
        private record Subtree(PropertyTree tree, int nodeCount) {}

        PropertyTree parse(String text) throws ValueConversionException {
            LoaderOptions options = new LoaderOptions();
            options.setMaxAliasesForCollections(Integer.MAX_VALUE); // Alias expansion is limited here instead.
            Node root;
            try {
                root = new Yaml(options).compose(new StringReader(text));
            } catch (MarkedYAMLException e) {
                int line = e.getProblemMark() == null ? 0 : e.getProblemMark().getLine();
                int column = e.getProblemMark() == null ? 0 : e.getProblemMark().getColumn();
                throw new ValueConversionException(
                        "",
                        "has a syntax error at line " + (line + 1) + ", column " + (column + 1) + ": "
                                + e.getProblem());
            } catch (YAMLException e) {
                String message = String.valueOf(e.getMessage());
                throw new ValueConversionException(
                        "", "cannot be parsed: " + message.lines().findFirst().orElse(""));
            }
            return root == null ? new PropertyTree("") : part(root, "").tree();
        }

        private Subtree part(Node node, String path) throws ValueConversionException {
            Subtree known = done.get(node);
            if (known != null && known.nodeCount() == 0) {
                throw new ValueConversionException("", "contains a recursive alias" + line(node));
            }
            if (known != null) {
                return known;
            }
            PropertyTree tree = new PropertyTree(path + line(node));
            done.put(node, new Subtree(tree, 0));
            int nodeCount = 1;
            switch (node) {
                case ScalarNode scalar when !scalar.getTag().equals(Tag.NULL) -> tree.set(scalar.getValue());
                case SequenceNode sequence -> {
                    List<Node> items = sequence.getValue();
                    for (int i = 0; i < items.size(); i++) {
                        nodeCount = add(tree, String.valueOf(i), part(items.get(i), path + "[" + i + "]"), nodeCount);
                    }
                }
                case MappingNode mapping -> nodeCount = fill(tree, mapping, path, nodeCount);
                default -> {} // A null has no value.
            }
            Subtree created = new Subtree(tree, nodeCount);
            done.put(node, created);
            return created;
        }

        private int fill(PropertyTree tree, MappingNode mapping, String path, int before)
                throws ValueConversionException {
            int nodeCount = before;
            for (NodeTuple each : mapping.getValue()) {
                if (!(each.getKeyNode() instanceof ScalarNode name)) {
                    throw new ValueConversionException(
                            "", "contains a mapping key that is not a scalar" + line(each.getKeyNode()));
                }
                if (name.getTag().equals(Tag.MERGE)) {
                    continue;
                }
                if (tree.children.containsKey(name.getValue())) {
                    throw new ValueConversionException(
                            "", "contains the duplicate key " + name.getValue() + line(name));
                }
                String below = path.isEmpty() ? name.getValue() : path + "." + name.getValue();
                nodeCount = add(tree, name.getValue(), part(each.getValueNode(), below), nodeCount);
            }
            for (NodeTuple each : mapping.getValue()) {
                if (each.getKeyNode().getTag().equals(Tag.MERGE)) {
                    nodeCount = merge(tree, each.getValueNode(), path, nodeCount);
                }
            }
            return nodeCount;
        }

        /** Merges the target of {@code <<}. Existing names take precedence. */
        private int merge(PropertyTree tree, Node from, String path, int before) throws ValueConversionException {
            int nodeCount = before;
            if (from instanceof SequenceNode several) {
                for (Node each : several.getValue()) {
                    nodeCount = merge(tree, each, path, nodeCount);
                }
                return nodeCount;
            }
            Subtree part = part(from, path);
            for (Map.Entry<String, PropertyTree> each : part.tree().children.entrySet()) {
                if (!tree.children.containsKey(each.getKey())) {
                    tree.children.put(each.getKey(), each.getValue());
                }
            }
            return bounded(nodeCount, part.nodeCount());
        }

        private static int add(PropertyTree tree, String name, Subtree part, int nodeCount)
                throws ValueConversionException {
            tree.children.put(name, part.tree());
            return bounded(nodeCount, part.nodeCount());
        }

        private static int bounded(int nodeCount, int more) throws ValueConversionException {
            if (nodeCount + more > NODES_MAX) {
                throw new ValueConversionException("", "expands to more than " + NODES_MAX + " values through aliases");
            }
            return nodeCount + more;
        }

        private static String line(@Nullable Node node) {
            return node == null || node.getStartMark() == null
                    ? ""
                    : " (line " + (node.getStartMark().getLine() + 1) + ")";
        }
    }
}
