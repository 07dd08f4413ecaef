package io.latchkey.cli.config.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.KeyName;
import java.util.Collection;
import java.util.List;

/**
 * What a command has published in one namespace.
 *
 * @param what describes the change, for example {@code version 5}
 * @param query the body of the delivery request
 */
public record AwaitedChange(KeyName target, String what, ObjectNode query) {
    /**
     * Returns a change to these keys and to those of the releases. Without either, it covers the whole namespace.
     *
     * @param keys includes the unchanged ones, so that repeating a failed command does not succeed
     * @param releases the numbers in the responses, which have none if nothing changed
     */
    public static AwaitedChange of(KeyName target, Collection<String> keys, Collection<JsonNode> releases) {
        ObjectNode query = ApiClient.object();
        keys.forEach(query.putArray("keys")::add);
        releases.stream().filter(number -> number.asInt() > 0).forEach(query.putArray("releases")::add);
        return new AwaitedChange(target, "the change to " + target.namespace(), query);
    }

    /** @param response a key's version, a release or a rollout; for a deleted key, it can be empty */
    public static AwaitedChange ofResponse(KeyName target, Collection<String> keys, JsonNode response) {
        if (response.has("key")) {
            ObjectNode query = of(target, keys, List.of()).query();
            return new AwaitedChange(
                    target,
                    "version " + response.path("version").asText(),
                    query.put("zxid", response.path("zxid").asText("0")));
        }
        return of(target, keys, List.of(response.path(response.has("state") ? "release" : "number")));
    }

    public static AwaitedChange ofGray(KeyName target, int number) {
        return new AwaitedChange(
                target, "gray release " + number, ApiClient.object().put("gray", number));
    }
}
