package io.latchkey.server.settings;

import io.latchkey.server.config.format.SyntaxFault;
import io.latchkey.server.config.format.YamlAmbiguityCheck;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Parses Latchkey's YAML configuration file, rejecting unknown keys. */
final class YamlFile {
    private static final int CHARS_MAX = 1 << 20;
    private static final int ALIASES_MAX = 10;

    private final String file;
    private final ValidationErrors problems;
    private final Map<Setting<?>, SourcedValue> found = new LinkedHashMap<>();
    /**
     * The number of lists and sections found where a scalar belongs. They are reported immediately, so the
     * enclosing value is skipped without a second error.
     */
    private int misplaced;

    private YamlFile(String file, ValidationErrors problems) {
        this.file = file;
        this.problems = problems;
    }

    /** @param file the file name, for messages */
    static Map<Setting<?>, SourcedValue> parse(String file, String text, ValidationErrors problems) {
        YamlFile yaml = new YamlFile(file, problems);
        for (SyntaxFault fault : YamlAmbiguityCheck.mistypedSeparators(text)) {
            problems.add(file + ", line " + fault.line() + ": " + fault.message());
        }
        LoaderOptions limits = new LoaderOptions();
        limits.setCodePointLimit(CHARS_MAX);
        limits.setMaxAliasesForCollections(ALIASES_MAX);
        try {
            Node root = new Composer(new ParserImpl(new StreamReader(text), limits), new Resolver(), limits)
                    .getSingleNode();
            if (root != null) {
                yaml.readRoot(root);
            }
        } catch (MarkedYAMLException e) {
            int line = e.getProblemMark().getLine() + 1;
            problems.add(file + ", line " + line + ": invalid YAML: " + problem(e));
        } catch (YAMLException e) {
            problems.add(file + ": invalid YAML: " + e.getMessage());
        }
        return yaml.found;
    }

    /** YAML treats a leading asterisk as an alias, but a password may also start with one. */
    private static String problem(MarkedYAMLException e) {
        String problem = String.valueOf(e.getProblem());
        return problem.contains("undefined alias") ? "a value that starts with * must be quoted" : problem;
    }

    private void readRoot(Node root) {
        if (root instanceof MappingNode mapping) {
            readSection("", mapping);
        } else if (!isNull(root)) {
            problems.add(at(root) + ": the configuration must be a mapping of \"key: value\" lines");
        }
    }

    private void readSection(String prefix, MappingNode section) {
        Set<String> seen = new HashSet<>();
        for (NodeTuple entry : section.getValue()) {
            String name = prefix + scalar(entry.getKeyNode());
            Setting<?> setting = Settings.byName(name);
            if (!seen.add(name)) {
                problems.add(at(entry.getKeyNode()) + ": duplicate key \"" + name + "\"");
            }
            Node value = entry.getValueNode();
            if (setting != null) {
                readValue(setting, entry.getKeyNode(), value);
            } else if (isSection(name) && value instanceof MappingNode mapping) {
                readSection(name + ".", mapping);
            } else if (isSection(name)) {
                if (!isNull(value)) {
                    problems.add(at(value) + ": \"" + name + "\" must be a section of \"key: value\" lines");
                }
            } else {
                // Omit whatever follows a colon or equals sign that lacks its space, because it may be a secret.
                String shown = name.replaceFirst("[:=].*", "");
                problems.add(at(entry.getKeyNode()) + ": \"" + shown + "\" is not a setting"
                        + (shown.contains(".") || !(value instanceof MappingNode)
                                ? SimilarSettings.suggest(shown, Setting::name)
                                : NameSuggester.suggest(names(), shown)));
            }
        }
    }

    /** Reads one value. A key without a value is ignored, like a commented-out line. */
    private void readValue(Setting<?> setting, Node key, Node value) {
        String text = isNull(value) ? null : text(setting, value);
        if (text != null) {
            found.put(setting, new SourcedValue(text, SourcedValue.Source.FILE, setting.name() + " in " + at(key)));
        }
    }

    private @Nullable String text(Setting<?> setting, Node value) {
        SettingType.Form form = setting.kind().form();
        if (value instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        int before = misplaced;
        List<String> items = null;
        if (value instanceof SequenceNode list && form == SettingType.Form.LIST) {
            items = list.getValue().stream().map(this::scalar).toList();
        } else if (value instanceof MappingNode map && form == SettingType.Form.MAP) {
            items = map.getValue().stream()
                    .map(e -> scalar(e.getKeyNode()) + "=" + scalar(e.getValueNode()))
                    .toList();
        }
        if (items != null) {
            return misplaced > before ? null : String.join(",", items);
        }
        problems.add(at(value) + ": " + setting.name() + " must be " + setting.expected());
        return null;
    }

    private String scalar(Node node) {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        misplaced++;
        problems.add(at(node) + ": expected a single value");
        return "?";
    }

    private static boolean isNull(Node node) {
        return node.getTag().equals(Tag.NULL);
    }

    private static boolean isSection(String name) {
        return Settings.ALL.stream().anyMatch(setting -> setting.name().startsWith(name + "."));
    }

    private static Set<String> names() {
        Set<String> names = new TreeSet<>();
        for (Setting<?> setting : Settings.ALL) {
            names.add(setting.name());
            int dot = setting.name().indexOf('.');
            if (dot > 0) {
                names.add(setting.name().substring(0, dot));
            }
        }
        return names;
    }

    private String at(Node node) {
        return file + ", line " + (node.getStartMark().getLine() + 1);
    }
}
