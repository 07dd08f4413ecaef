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

/** Reads documents. The end of a key says of which form its value is. Any thread. */
public enum DocumentText {
    /** As {@link Properties} reads it. */
    PROPERTIES(Pattern.compile("(?i).*\\.properties")) {
        @Override
        TextTree parse(String text) throws UnfitValueException {
            Properties all = new Properties();
            try {
                all.load(new StringReader(text));
            } catch (IOException | IllegalArgumentException e) {
                throw new UnfitValueException("", "contains a \\u that is not followed by four hexadecimal digits");
            }
            TextTree tree = new TextTree("");
            all.stringPropertyNames()
                    .forEach(name -> tree.at(TextTree.levels(name), name).set(all.getProperty(name)));
            return tree;
        }
    },
    /** With SnakeYAML, if the application has that. */
    YAML(Pattern.compile("(?i).*\\.ya?ml")) {
        @Override
        TextTree parse(String text) throws UnfitValueException {
            return new YamlText().parse(text);
        }
    },
    /** YAML, but for one escape, and for tabs, which JSON has only where spaces may be. */
    JSON(Pattern.compile("(?i).*\\.json")) {
        @Override
        TextTree parse(String text) throws UnfitValueException {
            String plain = text.replace('\t', ' ');
            return new YamlText()
                    .parse(ESCAPE.matcher(plain)
                            .replaceAll(found -> found.group().equals("\\/") ? "/" : "$0"));
        }
    };

    private static final Pattern ESCAPE = Pattern.compile("\\\\.");

    private final Pattern names;

    DocumentText(Pattern names) {
        this.names = names;
    }

    /**
     * By the name of a key.
     *
     * @throws IllegalArgumentException if it does not tell
     * @throws IllegalStateException    if the application lacks the library for this form
     */
    public static DocumentText of(String key) {
        for (DocumentText form : values()) {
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
        } catch (UnfitValueException e) {
            throw new IllegalStateException(e);
        }
    }

    abstract TextTree parse(String text) throws UnfitValueException;

    /**
     * Reads one.
     *
     * @throws UnfitValueException if it has an error; the message has the line, and nothing of the text
     */
    public TextTree read(String text) throws UnfitValueException {
        return parse(text);
    }

    /**
     * Reads YAML, for applications that have SnakeYAML; only this class knows it. Scalars stay the texts that they are:
     * {@code 1.10} is no number before somebody asks for one. For one document.
     */
    private static final class YamlText {
        /** What aliases may make of a document. */
        private static final int PLACES_MAX = 1_000_000;

        private final IdentityHashMap<Node, Part> done = new IdentityHashMap<>();

        /** @param places in the tree; 0 while it is being made */
        private record Part(TextTree tree, int places) {}

        TextTree parse(String text) throws UnfitValueException {
            LoaderOptions options = new LoaderOptions();
            options.setMaxAliasesForCollections(Integer.MAX_VALUE); // what they make is counted here
            Node root;
            try {
                root = new Yaml(options).compose(new StringReader(text));
            } catch (MarkedYAMLException e) {
                int line = e.getProblemMark() == null ? 0 : e.getProblemMark().getLine();
                int column = e.getProblemMark() == null ? 0 : e.getProblemMark().getColumn();
                throw new UnfitValueException(
                        "",
                        "has a syntax error at line " + (line + 1) + ", column " + (column + 1) + ": "
                                + e.getProblem());
            } catch (YAMLException e) {
                String message = String.valueOf(e.getMessage());
                throw new UnfitValueException(
                        "", "cannot be parsed: " + message.lines().findFirst().orElse(""));
            }
            return root == null ? new TextTree("") : part(root, "").tree();
        }

        private Part part(Node node, String path) throws UnfitValueException {
            Part known = done.get(node);
            if (known != null && known.places() == 0) {
                throw new UnfitValueException("", "contains a recursive alias" + line(node));
            }
            if (known != null) {
                return known;
            }
            TextTree tree = new TextTree(path + line(node));
            done.put(node, new Part(tree, 0));
            int places = 1;
            if (node instanceof ScalarNode scalar && !scalar.getTag().equals(Tag.NULL)) {
                tree.set(scalar.getValue());
            } else if (node instanceof SequenceNode sequence) {
                List<Node> items = sequence.getValue();
                for (int i = 0; i < items.size(); i++) {
                    places = add(tree, String.valueOf(i), part(items.get(i), path + "[" + i + "]"), places);
                }
            } else if (node instanceof MappingNode mapping) {
                places = fill(tree, mapping, path, places);
            }
            Part made = new Part(tree, places);
            done.put(node, made);
            return made;
        }

        private int fill(TextTree tree, MappingNode mapping, String path, int before) throws UnfitValueException {
            int places = before;
            for (NodeTuple each : mapping.getValue()) {
                if (!(each.getKeyNode() instanceof ScalarNode name)) {
                    throw new UnfitValueException(
                            "", "contains a mapping key that is not a scalar" + line(each.getKeyNode()));
                }
                if (name.getTag().equals(Tag.MERGE)) {
                    continue;
                }
                if (tree.below.containsKey(name.getValue())) {
                    throw new UnfitValueException("", "contains the duplicate key " + name.getValue() + line(name));
                }
                String below = path.isEmpty() ? name.getValue() : path + "." + name.getValue();
                places = add(tree, name.getValue(), part(each.getValueNode(), below), places);
            }
            for (NodeTuple each : mapping.getValue()) {
                if (each.getKeyNode().getTag().equals(Tag.MERGE)) {
                    places = merge(tree, each.getValueNode(), path, places);
                }
            }
            return places;
        }

        /** What {@code <<} names; the names that are there already win. */
        private int merge(TextTree tree, Node from, String path, int before) throws UnfitValueException {
            int places = before;
            if (from instanceof SequenceNode several) {
                for (Node each : several.getValue()) {
                    places = merge(tree, each, path, places);
                }
                return places;
            }
            Part part = part(from, path);
            for (Map.Entry<String, TextTree> each : part.tree().below.entrySet()) {
                if (!tree.below.containsKey(each.getKey())) {
                    tree.below.put(each.getKey(), each.getValue());
                }
            }
            return bounded(places, part.places());
        }

        private static int add(TextTree tree, String name, Part part, int places) throws UnfitValueException {
            tree.below.put(name, part.tree());
            return bounded(places, part.places());
        }

        private static int bounded(int places, int more) throws UnfitValueException {
            if (places + more > PLACES_MAX) {
                throw new UnfitValueException("", "expands to more than " + PLACES_MAX + " values through aliases");
            }
            return places + more;
        }

        private static String line(@Nullable Node node) {
            return node == null || node.getStartMark() == null
                    ? ""
                    : " (line " + (node.getStartMark().getLine() + 1) + ")";
        }
    }
}
