package io.latchkey.cli.migration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.Json;
import io.latchkey.server.common.TextFile;
import io.latchkey.server.config.description.DescriptionText;
import io.latchkey.server.config.format.Property;
import io.latchkey.server.config.split.Comments;
import io.latchkey.server.config.split.FileFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The items of a namespace. Since version 2, Apollo's portal writes them as a JSON list, even in a file named
 * {@code application.properties} or {@code rules.yml}.
 *
 * @param values the values by name; a document has only {@code content}
 * @param comments the comments of the items that have one, by name
 */
public record ApolloItems(Map<String, String> values, Map<String, String> comments) {
    /** The single item of a document namespace. */
    static final String CONTENT = "content";

    private static final String PROPERTIES = ".properties";
    private static final Pattern DOCUMENT = Pattern.compile("(?i).*\\.(ya?ml|json|xml|txt)");

    /** Returns whether a namespace with this name is one document. */
    static boolean isDocument(String name) {
        return DOCUMENT.matcher(name).matches();
    }

    /** Returns null if the file is not a list of items. */
    public static @Nullable ApolloItems read(String file, byte[] content) {
        String text = TextFile.decodeReplacing(content);
        if (!text.stripLeading().startsWith("[")) {
            return null;
        }
        try {
            JsonNode list = Json.mapper().readTree(text);
            return isItems(file, list) ? items(list) : null;
        } catch (JsonProcessingException e) {
            return null;
        }
    }

    /** A JSON document may itself be such a list, so keys alone do not identify a list of items. */
    private static boolean isItems(String file, JsonNode list) {
        boolean hasKeys = true;
        boolean isOfApollo = file.endsWith(PROPERTIES);
        for (JsonNode item : list) {
            hasKeys &= item.has("key");
            isOfApollo |= item.has("namespaceId")
                    || (list.size() == 1 && item.path("key").asText().equals(CONTENT) && !file.endsWith(".json"));
        }
        return hasKeys && isOfApollo;
    }

    /** Items without a key are comments and blank lines, which describe the next item unless it has a comment. */
    private static ApolloItems items(JsonNode list) {
        Map<String, String> values = new LinkedHashMap<>();
        Map<String, String> comments = new TreeMap<>();
        List<Property> properties = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (JsonNode item : list) {
            String key = item.path("key").asText("");
            String comment = DescriptionText.oneLine(item.path("comment").asText(""));
            lines.add((key.isEmpty() ? comment : "") + "\n");
            if (!key.isEmpty()) {
                values.put(key, item.path("value").asText(""));
                comments.put(key, comment);
                properties.add(new Property(key, "", "", lines.size()));
            }
        }
        comments.values().removeIf(String::isEmpty);
        Comments.read(FileFormat.PROPERTIES, String.join("", lines), properties).forEach(comments::putIfAbsent);
        return new ApolloItems(values, comments);
    }
}
