package io.latchkey.cli.config.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.KeyName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The keys of a command whose current values come from one transaction. That transaction may also have changed other
 * keys, which must not affect the command.
 *
 * @param what describes the change, for example {@code version 5}
 * @param earlier whether an earlier command published it
 * @param latest whether none of the command's other keys has changed since
 */
record AwaitedChange(KeyName target, long zxid, List<String> keys, String what, boolean earlier, boolean latest) {
    /**
     * Returns the changes, newest first.
     *
     * @param published the response to the write: a key, or a release that omits the unchanged keys
     */
    static List<AwaitedChange> of(ApiClient client, KeyName target, List<String> keys, JsonNode published)
            throws InterruptedException {
        long own = published.path("zxid").asLong();
        if (published.has("version") || published.path("changed").asInt() == keys.size()) {
            String what = published.has("version")
                    ? "version " + published.path("version").asText()
                    : "the release";
            return List.of(new AwaitedChange(target, own, keys, what, false, true));
        }
        SortedMap<Long, List<String>> byZxid = new TreeMap<>(Comparator.reverseOrder());
        for (String key : keys) {
            JsonNode current = client.get(new KeyName(target.namespace(), key).apiPath("keys"));
            byZxid.computeIfAbsent(current.path("zxid").asLong(), any -> new ArrayList<>())
                    .add(key);
        }
        List<AwaitedChange> changes = new ArrayList<>();
        byZxid.forEach((zxid, names) -> changes.add(new AwaitedChange(
                target,
                zxid,
                names,
                zxid == own ? "the release" : String.join(", ", names),
                zxid != own,
                changes.isEmpty())));
        return changes;
    }

    /** Requests the delivery report, limited to these keys. */
    JsonNode fetch(ApiClient client, String query) throws InterruptedException {
        ObjectNode report = (ObjectNode)
                DeliveryCommand.fetch(client, target.namespaceApiPath() + "/delivery?zxid=" + zxid + query);
        if (report.path("keys").valueStream().allMatch(this::isAwaited)) {
            return report;
        }
        List<JsonNode> subscribed = new ArrayList<>();
        for (JsonNode instance : report.path("clients")) {
            count(report, instance, -1);
            String prefix = instance.path("prefix").asText();
            if (prefix.isEmpty() || keys.stream().anyMatch(key -> (key + "/").startsWith(prefix + "/"))) {
                removeOtherKeys((ObjectNode) instance);
                count(report, instance, 1);
                subscribed.add(instance);
            }
        }
        report.putArray("clients").addAll(subscribed);
        return report;
    }

    private boolean isAwaited(JsonNode entry) {
        return keys.contains(entry.path("key").asText());
    }

    private static void count(ObjectNode report, JsonNode instance, int difference) {
        String state = instance.path("state").asText();
        report.put(state, report.path(state).asInt() + difference);
    }

    private void removeOtherKeys(ObjectNode instance) {
        for (String list : List.of("refused", "grayValues", "unconfirmed", "unread")) {
            List<JsonNode> awaited =
                    instance.path(list).valueStream().filter(this::isAwaited).toList();
            instance.putArray(list).addAll(awaited);
        }
        String state = instance.path("state").asText();
        if (!state.equals("offline")
                && !state.equals("pending")
                && instance.path("refused").isEmpty()) {
            boolean confirmed = instance.path("unconfirmed").isEmpty()
                    && !instance.path("incomplete").asBoolean();
            instance.put(
                    "state", !instance.path("grayValues").isEmpty() ? "gray" : confirmed ? "applied" : "unconfirmed");
        }
    }
}
