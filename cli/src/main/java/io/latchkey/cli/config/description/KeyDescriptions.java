package io.latchkey.cli.config.description;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.KeyName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes descriptions on a server.
 *
 * @param prefix the namespace and key prefix, which the keys of all arguments and results omit
 */
public record KeyDescriptions(ApiClient client, KeyName prefix) {
    private static final int BATCH_KEYS = 200;

    /** Returns the descriptions by key, including those of deleted keys. The namespace need not exist. */
    public Map<String, String> read() throws InterruptedException {
        Map<String, String> byKey = new TreeMap<>();
        for (JsonNode one : client.getAll(path(), "descriptions").path("descriptions")) {
            String key = one.path("key").asText();
            if (key.startsWith(prefix.key())) {
                byKey.put(
                        key.substring(prefix.key().length()),
                        one.path("description").asText());
            }
        }
        return byKey;
    }

    /** Returns the description of one key, or an empty string. */
    String get(String key) throws InterruptedException {
        JsonNode page = client.get(path() + "?key=" + KeyName.encode(prefix.key() + key));
        return page.path("descriptions").path(0).path("description").asText("");
    }

    /** @param expected the descriptions that the keys must still have, or null to replace any */
    void write(Map<String, String> texts, @Nullable Map<String, String> expected) throws InterruptedException {
        List<String> keys = List.copyOf(texts.keySet());
        for (int from = 0; from < keys.size(); from += BATCH_KEYS) {
            ObjectNode body = ApiClient.object();
            ArrayNode changes = body.putArray("changes");
            for (String key : keys.subList(from, Math.min(keys.size(), from + BATCH_KEYS))) {
                ObjectNode change =
                        changes.addObject().put("key", prefix.key() + key).put("description", texts.get(key));
                if (expected != null) {
                    change.put("ifDescription", expected.getOrDefault(key, ""));
                }
            }
            client.sendJson("POST", path(), body);
        }
    }

    private String path() {
        return prefix.namespaceApiPath() + "/descriptions";
    }
}
