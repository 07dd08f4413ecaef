package io.latchkey.cli.migration;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes an application as Apollo's portal imports it.
 *
 * @param application  its id there
 * @param environment  as the portal has it
 * @param cluster      of that environment
 * @param ofNamespaces the items of each namespace, by its name
 */
public record ApolloArchive(
        String application, String environment, String cluster, SortedMap<String, Map<String, String>> ofNamespaces) {
    /** Who owns all in a portal that is new. */
    private static final String OWNER = "apollo";

    /**
     * Where to put a namespace in Apollo.
     *
     * @param name empty for an application with all its namespaces
     */
    public record Place(String application, String environment, String cluster, String name) {
        public static Place parse(String text) {
            List<String> parts = Arrays.asList(text.split("/", -1));
            if (parts.size() < 2 || parts.size() > 4 || parts.stream().anyMatch(part -> !part.matches("[\\w.-]+"))) {
                throw new CliException(
                        ExitCode.USAGE,
                        "invalid --as '" + text
                                + "'; expected APPLICATION/ENVIRONMENT[/CLUSTER[/NAMESPACE]], such as shop/PRO or shop/PRO/default/db");
            }
            return new Place(
                    parts.get(0),
                    parts.get(1),
                    parts.size() > 2 ? parts.get(2) : "default",
                    parts.size() > 3 ? parts.get(3) : "");
        }
    }

    /** A document has one item. */
    public static Map<String, String> document(byte[] text) {
        return Map.of(ApolloExport.ApolloItems.CONTENT, new String(text, StandardCharsets.UTF_8));
    }

    /** Whether a key or namespace of that name is one document to Apollo. */
    public static boolean isDocument(String name) {
        return ApolloExport.ApolloItems.isDocument(name);
    }

    /** The files of the archive. */
    public SortedMap<String, byte[]> files() {
        SortedMap<String, byte[]> files = new TreeMap<>();
        String folder = OWNER + "/" + application + "/";
        put(
                files,
                folder + "app.metadata",
                named(application)
                        .put("orgId", "TEST1")
                        .put("orgName", "TEST1")
                        .put("ownerName", OWNER)
                        .put("ownerEmail", OWNER + "@" + application + ".invalid"));
        put(files, folder + environment + "/" + cluster + ".cluster.metadata", named(cluster));
        ofNamespaces.forEach((name, items) -> {
            boolean isDocument = isDocument(name);
            String format = isDocument ? name.substring(name.lastIndexOf('.') + 1) : "properties";
            put( // without a comment, the portal refuses it
                    files,
                    application + "+" + name + ".appnamespace.metadata",
                    named(name).put("format", format).put("isPublic", false).put("comment", ""));
            String file = application + "+" + cluster + "+" + name + (isDocument ? "" : ".properties");
            files.put(folder + environment + "/" + file, list(items).toString().getBytes(StandardCharsets.UTF_8));
        });
        return files;
    }

    private ObjectNode named(String name) {
        return ApiClient.object().put("name", name).put("appId", application);
    }

    private static void put(SortedMap<String, byte[]> files, String path, ObjectNode content) {
        files.put(path, content.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static ArrayNode list(Map<String, String> items) {
        ArrayNode list = ApiClient.JSON.createArrayNode();
        new TreeMap<>(items)
                .forEach((key, value) -> list.addObject()
                        .put("id", 0)
                        .put("namespaceId", 0)
                        .put("key", key)
                        .put("type", 0)
                        .put("value", value)
                        .put("comment", "")
                        .put("lineNum", list.size()));
        return list;
    }
}
