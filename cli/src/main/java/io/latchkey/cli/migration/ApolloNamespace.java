package io.latchkey.cli.migration;

import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.format.ValueFormat;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An Apollo namespace.
 *
 * @param application empty if the export does not specify it, as are the next two
 * @param name the name that applications request
 * @param owner the application that shares the namespace of this name with all others, or empty
 */
public record ApolloNamespace(
        String application, String environment, String cluster, String name, String owner, ApolloItems items) {
    private static final String APPLICATION = "application";
    static final String DEFAULT_CLUSTER = "default";

    /** Returns the path used with {@code --prefix}. */
    String path() {
        return Stream.of(application, environment, cluster, name)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("/"));
    }

    /** Returns whether the namespace is shared with all applications. */
    boolean isShared() {
        return !owner.isEmpty() && owner.equals(application);
    }

    ApolloNamespace with(Map<String, String> others) {
        return new ApolloNamespace(
                application, environment, cluster, name, owner, new ApolloItems(others, items.comments()));
    }

    boolean isInDefaultCluster() {
        return cluster.isEmpty() || cluster.equals(DEFAULT_CLUSTER);
    }

    /**
     * Returns where its applications look for it.
     *
     * @param base the application's Latchkey namespace
     */
    String targetNamespace(String base) {
        return isShared()
                ? name
                : base + (isInDefaultCluster() ? "" : "-" + cluster) + (name.equals(APPLICATION) ? "" : "+" + name);
    }

    ImportBatch toImportBatch(String namespace, boolean keepOrder) {
        KeyName to = KeyName.parsePrefix(namespace);
        if (ApolloItems.isDocument(name)) {
            SortedMap<String, byte[]> document = new TreeMap<>();
            String text = items.values().get(ApolloItems.CONTENT);
            if (text != null) {
                document.put(name, text.getBytes(StandardCharsets.UTF_8));
            }
            String comment = items.comments().get(ApolloItems.CONTENT);
            return new ImportBatch(to, document, document.size(), List.of(), Map.of())
                    .withDescriptions(text == null || comment == null ? Map.of() : Map.of(name, comment));
        }
        ItemKeys keys = ItemKeys.of(items.values(), keepOrder);
        List<String> remarks = new ArrayList<>();
        if (!keys.inFile().isEmpty()) {
            remarks.add(keys.inFile().size() + " items are stored in " + ItemKeys.FILE
                    + " because keys cannot keep their names or order: " + Table.abbreviate(keys.inFile()));
        }
        if (!keys.leftOut().isEmpty()) {
            remarks.add("skipped because they have an effect only inside files: " + Table.abbreviate(keys.leftOut()));
        }
        return new ImportBatch(to, keys.values(), items.values().size(), remarks, Map.of(), descriptions(keys));
    }

    /** Returns the existing keys that would override items in the file of a batch, as after an earlier import. */
    public static List<String> overridingKeys(ImportBatch batch, Set<String> existingKeys) {
        String file = new String(batch.values().getOrDefault(ItemKeys.FILE, new byte[0]), StandardCharsets.UTF_8);
        Properties inFile = new Properties();
        try {
            inFile.load(new StringReader(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return existingKeys.stream()
                .filter(key -> inFile.containsKey(key) && ItemKeys.isKey(key, ""))
                .toList();
    }

    /** The items that share a file also share its description. */
    private Map<String, String> descriptions(ItemKeys keys) {
        Map<String, String> descriptions = new TreeMap<>();
        Set<String> inFile = Set.copyOf(keys.inFile());
        items.comments().forEach((item, comment) -> {
            if (inFile.contains(item)) {
                descriptions.merge(ItemKeys.FILE, item + ": " + comment, (first, next) -> first + "; " + next);
            } else if (keys.values().containsKey(item)) {
                descriptions.put(item, comment);
            }
        });
        return descriptions;
    }

    /**
     * Converts items to keys that give applications the same names and values. Not every name is a valid key or keeps
     * its meaning as one: {@code a/b} is a folder, and {@code quartz.properties} is a file. Such items are collected in
     * one file, which can hold any name, together with the {@link RouteMaps}.
     *
     * @param values the values by key
     * @param inFile the names of the items in {@link #FILE}
     * @param leftOut the names that no application would receive, because they are directives within files
     */
    static record ItemKeys(SortedMap<String, byte[]> values, List<String> inFile, List<String> leftOut) {
        static final String FILE = "application.properties";

        private static final Pattern FILE_DIRECTIVES =
                Pattern.compile("spring\\.config\\.activate\\..*|spring\\.profiles(\\[.*)?");
        /** Applications do not receive the line break of such a value. */
        private static final Pattern LINE = Pattern.compile("[^\\r\\n]*[\\r\\n]+");

        static ItemKeys of(Map<String, String> items, boolean keepOrder) {
            List<String> leftOut = items.keySet().stream()
                    .filter(name -> FILE_DIRECTIVES
                            .matcher(name.replaceAll("[-_]", "").toLowerCase(Locale.ROOT))
                            .matches())
                    .toList();
            Set<String> routes = RouteMaps.reorderedBySorting(items);
            // A list is read as a whole, either from the file or from keys.
            Set<String> lists = items.entrySet().stream()
                    .filter(item -> keepOrder
                            || !isKey(item.getKey(), item.getValue())
                            || routes.stream().anyMatch(item.getKey()::startsWith))
                    .map(item -> list(item.getKey()))
                    .collect(Collectors.toSet());
            SortedMap<String, byte[]> values = new TreeMap<>();
            List<String> inFile = new ArrayList<>();
            StringBuilder file = new StringBuilder();
            Set<String> names = new LinkedHashSet<>(items.keySet());
            leftOut.forEach(names::remove);
            for (String name : names) {
                String value = items.getOrDefault(name, "");
                if (lists.contains(list(name))) {
                    inFile.add(name);
                    file.append(line(name, value));
                } else {
                    values.put(name, value.getBytes(StandardCharsets.UTF_8));
                }
            }
            if (!inFile.isEmpty()) {
                values.put(FILE, file.toString().getBytes(StandardCharsets.UTF_8));
            }
            return new ItemKeys(values, inFile, leftOut);
        }

        private static String list(String name) {
            int place = name.indexOf('[');
            return place < 0 ? name : name.substring(0, place);
        }

        private static boolean isKey(String name, String value) {
            return !name.contains("/")
                    && !name.equals(".value") // Stands for a folder when keys are stored as files.
                    && new ConfigKey("n", name).validationError() == null
                    && ValueFormat.ofKey(name) == ValueFormat.ANY
                    && !LINE.matcher(value).matches()
                    && !value.startsWith("\uFEFF")
                    && new String(value.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8).equals(value);
        }

        /** Formats a line of a UTF-8 properties file. */
        private static String line(String name, String value) {
            StringBuilder line = new StringBuilder();
            escape(name, true, line);
            line.append('=');
            escape(value, false, line);
            return line.append('\n').toString();
        }

        private static void escape(String text, boolean isName, StringBuilder line) {
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                switch (c) {
                    case '\\' -> line.append("\\\\");
                    case '\n' -> line.append("\\n");
                    case '\r' -> line.append("\\r");
                    case '\t' -> line.append("\\t");
                    case ' ' -> line.append(isName || i == 0 ? "\\ " : " ");
                    case '=', ':', '#', '!' -> line.append(isName ? "\\" : "").append(c);
                    default -> {
                        if (c < ' ' || c == '\uFEFF' || Character.isSurrogate(c)) {
                            line.append(String.format("\\u%04x", (int) c));
                        } else {
                            line.append(c);
                        }
                    }
                }
            }
        }
    }
}
