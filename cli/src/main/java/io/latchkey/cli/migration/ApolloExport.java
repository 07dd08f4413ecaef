package io.latchkey.cli.migration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.Json;
import io.latchkey.server.common.NotTextException;
import io.latchkey.server.common.TextFile;
import io.latchkey.server.config.format.MalformedValueException;
import io.latchkey.server.config.format.Property;
import io.latchkey.server.config.format.PropertyParser;
import io.latchkey.server.config.format.ValueFormat;
import io.latchkey.server.config.split.Comments;
import io.latchkey.server.config.split.FileFormat;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an export from Apollo's portal: everything, one application or one namespace. */
public final class ApolloExport {
    private static final String METADATA = ".metadata";
    /**
     * Matches {@code OWNER/APPLICATION/ENVIRONMENT/APPLICATION+CLUSTER+NAMESPACE}. A single file has no directories.
     */
    private static final Pattern FILE = Pattern.compile("(?:(?:.*/)?([^/]+)/)?([^/+]+)\\+([^/+]+)\\+([^/]+)");

    private static final Pattern IN_FOLDERS = Pattern.compile("(?:.*/)?([^/+]+)/[^/+]+/\\1\\+[^/+]+\\+[^/]+");
    private static final String PROPERTIES = ".properties";
    /** Matches the start of an item list, allowing for a prefix that an editor or chat tool may have added. */
    private static final Pattern CORRUPT_ITEM_LIST = Pattern.compile("(?:\\s|`|json|//.*+)*+\\[\\s*+\\{");

    private ApolloExport() {}

    /** Returns whether the files can only be an Apollo export. */
    public static boolean isExport(SortedMap<String, byte[]> files) {
        return files.keySet().stream().anyMatch(path -> IN_FOLDERS.matcher(path).matches())
                || (!files.isEmpty()
                        && files.entrySet().stream()
                                .allMatch(file -> ApolloItems.read(file.getKey(), file.getValue()) != null));
    }

    /** @param leftOut receives the files that are not namespaces */
    public static List<ApolloNamespace> read(SortedMap<String, byte[]> files, Consumer<String> leftOut) {
        Map<String, String> owners = owners(files);
        List<ApolloNamespace> namespaces = new ArrayList<>();
        files.forEach((path, content) -> {
            Matcher parts = FILE.matcher(path);
            if (path.endsWith(METADATA)) {
                return;
            } else if (parts.matches()) {
                String name = name(parts.group(4));
                String environment = parts.group(1) == null ? "" : parts.group(1);
                String owner = owners.getOrDefault(parts.group(2) + "+" + name, owners.getOrDefault(name, ""));
                namespaces.add(new ApolloNamespace(
                        parts.group(2), environment, parts.group(3), name, owner, items(path, name, content)));
            } else if (files.size() == 1 || ApolloItems.read(path, content) != null) {
                String name = name(path.substring(path.lastIndexOf('/') + 1));
                namespaces.add(new ApolloNamespace("", "", "", name, "", items(path, name, content)));
            } else {
                leftOut.accept(path);
            }
        });
        return namespaces;
    }

    private static String name(String file) {
        return file.endsWith(PROPERTIES) ? file.substring(0, file.length() - PROPERTIES.length()) : file;
    }

    /**
     * Returns the owner of each shared namespace, by name. The owner is empty for {@code APPLICATION+NAMESPACE}, which
     * is private to that application.
     */
    private static Map<String, String> owners(SortedMap<String, byte[]> files) {
        Map<String, String> owners = new TreeMap<>();
        files.forEach((path, content) -> {
            if (path.endsWith(".appnamespace" + METADATA)) {
                try {
                    JsonNode one = Json.mapper().readTree(content);
                    String application = one.path("appId").asText();
                    String name = one.path("name").asText();
                    boolean isShared = one.path("isPublic").asBoolean();
                    owners.put(isShared ? name : application + "+" + name, isShared ? application : "");
                } catch (IOException e) {
                    throw unreadable(
                            path, e instanceof JsonProcessingException json ? json.getOriginalMessage() : "" + e);
                }
            }
        });
        return owners;
    }

    private static ApolloItems items(String path, String name, byte[] content) {
        String text;
        try {
            text = TextFile.decode(content);
        } catch (NotTextException e) {
            throw unreadable(path, e.getMessage());
        }
        ApolloItems items = ApolloItems.read(path, content);
        if (items != null) {
            return items;
        }
        // Before version 2, a file's content matches its extension.
        if (!ApolloItems.isDocument(name) && CORRUPT_ITEM_LIST.matcher(text).lookingAt()) {
            throw unreadable(path, "the item list is not valid JSON; export it again");
        }
        if (ApolloItems.isDocument(name)) {
            return new ApolloItems(text.isEmpty() ? Map.of() : Map.of(ApolloItems.CONTENT, text), Map.of());
        }
        Properties read = new Properties();
        List<Property> lines = new ArrayList<>();
        try {
            read.load(new StringReader(text));
            PropertyParser.parse(ValueFormat.PROPERTIES, text.getBytes(StandardCharsets.UTF_8))
                    .forEach(part -> lines.addAll(part.properties()));
        } catch (IOException | IllegalArgumentException | MalformedValueException e) {
            throw unreadable(path, String.valueOf(e.getMessage()));
        }
        Map<String, String> properties = new LinkedHashMap<>();
        lines.forEach(line -> properties.put(line.name(), "")); // Only for the order: Apollo does not expand lists.
        properties.keySet().retainAll(read.keySet());
        read.stringPropertyNames().forEach(key -> properties.put(key, read.getProperty(key, "")));
        return new ApolloItems(properties, Comments.read(FileFormat.PROPERTIES, text, lines));
    }

    private static CliException unreadable(String path, String reason) {
        return new CliException("cannot read " + path + ": " + reason + "; nothing was changed");
    }
}
