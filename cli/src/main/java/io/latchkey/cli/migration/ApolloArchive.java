package io.latchkey.cli.migration;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Json;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes an application in the import format of Apollo's portal.
 *
 * @param application its Apollo app ID
 * @param environment the environment as named in the portal
 * @param cluster the cluster in that environment
 * @param itemsByNamespace the items of each namespace, by name
 */
public record ApolloArchive(
        String application,
        String environment,
        String cluster,
        SortedMap<String, Map<String, String>> itemsByNamespace) {
    /** The default owner in a new portal. */
    private static final String OWNER = "apollo";

    /**
     * The destination of a namespace in Apollo.
     *
     * @param name empty for an application with all of its namespaces
     */
    public record ApolloLocation(String application, String environment, String cluster, String name) {
        public static ApolloLocation parse(String text) {
            List<String> parts = Arrays.asList(text.split("/", -1));
            if (parts.size() < 2 || parts.size() > 4 || parts.stream().anyMatch(part -> !part.matches("[\\w.-]+"))) {
                throw new CliException(
                        ExitCode.USAGE,
                        "invalid --as '" + text
                                + "'; expected APPLICATION/ENVIRONMENT[/CLUSTER[/NAMESPACE]], such as shop/PRO or shop/PRO/default/db");
            }
            return new ApolloLocation(
                    parts.get(0),
                    parts.get(1),
                    parts.size() > 2 ? parts.get(2) : "default",
                    parts.size() > 3 ? parts.get(3) : "");
        }
    }

    /** A document has a single item. */
    public static Map<String, String> document(byte[] text) {
        return Map.of(ApolloItems.CONTENT, new String(text, StandardCharsets.UTF_8));
    }

    /** Returns whether Apollo treats a key or namespace with this name as one document. */
    public static boolean isDocument(String name) {
        return ApolloItems.isDocument(name);
    }

    /** Returns the files of the archive. */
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
        itemsByNamespace.forEach((name, items) -> {
            boolean isDocument = isDocument(name);
            String format = isDocument ? name.substring(name.lastIndexOf('.') + 1) : "properties";
            put( // The portal rejects it without a comment.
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
        ArrayNode list = Json.array();
        items.forEach((key, value) -> list.addObject()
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
