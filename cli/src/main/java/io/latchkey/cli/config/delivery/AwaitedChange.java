package io.latchkey.cli.config.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.delivery.DeliveryRequest;
import java.util.Collection;
import java.util.List;

/**
 * What a command has published in one namespace.
 *
 * @param what describes the change, for example {@code version 5}
 * @param query the body of the delivery request
 */
public record AwaitedChange(KeyName target, String what, DeliveryRequest query) {
    /**
     * Returns a change to these keys and to those of the releases. Without either, it covers the whole namespace.
     *
     * @param keys includes the unchanged ones, so that repeating a failed command does not succeed
     * @param releases the numbers in the responses, which have none if nothing changed
     */
    public static AwaitedChange ofReleases(KeyName target, Collection<String> keys, Collection<Integer> releases) {
        List<Integer> created = releases.stream().filter(number -> number > 0).toList();
        return new AwaitedChange(
                target,
                "the change to " + target.namespace(),
                new DeliveryRequest(List.copyOf(keys), created, null, 0));
    }

    public static AwaitedChange of(KeyName target, Collection<String> keys, Collection<JsonNode> releases) {
        return ofReleases(target, keys, releases.stream().map(JsonNode::asInt).toList());
    }

    /** @param response a key's version, a release or a rollout; for a deleted key, it can be empty */
    public static AwaitedChange ofResponse(KeyName target, Collection<String> keys, JsonNode response) {
        if (response.has("key")) {
            return new AwaitedChange(
                    target,
                    "version " + response.path("version").asText(),
                    new DeliveryRequest(
                            List.copyOf(keys), List.of(), response.path("zxid").asText("0"), 0));
        }
        return of(target, keys, List.of(response.path(response.has("state") ? "release" : "number")));
    }

    public static AwaitedChange ofGray(KeyName target, int number) {
        return new AwaitedChange(
                target, "gray release " + number, new DeliveryRequest(List.of(), List.of(), null, number));
    }
}
