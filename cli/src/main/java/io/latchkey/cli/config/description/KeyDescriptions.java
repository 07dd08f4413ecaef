package io.latchkey.cli.config.description;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.NoContent;
import io.latchkey.server.api.config.DescriptionList;
import io.latchkey.server.api.config.DescriptionRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes descriptions on a server.
 *
 * @param prefix the namespace and key prefix, which the keys of all arguments and results omit
 */
public record KeyDescriptions(ApiClient client, KeyName prefix) {

    /** Returns the descriptions by key, including those of deleted keys. The namespace need not exist. */
    public Map<String, String> read() throws InterruptedException {
        Map<String, String> byKey = new TreeMap<>();
        for (DescriptionList.Entry one :
                client.getAll(path(), DescriptionList.class).descriptions()) {
            if (one.key().startsWith(prefix.key())) {
                byKey.put(one.key().substring(prefix.key().length()), one.description());
            }
        }
        return byKey;
    }

    /** Returns the description of one key, or an empty string. */
    String get(String key) throws InterruptedException {
        List<DescriptionList.Entry> found = client.get(
                        path() + "?key=" + KeyName.encode(prefix.key() + key), DescriptionList.class)
                .descriptions();
        return found.isEmpty() ? "" : found.getFirst().description();
    }

    /** @param expected the descriptions that the keys must still have, or null to replace any */
    void write(Map<String, String> texts, @Nullable Map<String, String> expected) throws InterruptedException {
        List<List<DescriptionRequest.Edit>> batches = texts.entrySet().stream()
                .map(text -> new DescriptionRequest.Edit(
                        prefix.key() + text.getKey(),
                        text.getValue(),
                        expected == null ? null : expected.getOrDefault(text.getKey(), "")))
                .gather(Gatherers.windowFixed(DescriptionRequest.CHANGES_MAX))
                .toList();
        for (List<DescriptionRequest.Edit> batch : batches) {
            client.send("POST", path(), new DescriptionRequest(batch), NoContent.class);
        }
    }

    private String path() {
        return prefix.namespaceApiPath() + "/descriptions";
    }
}
