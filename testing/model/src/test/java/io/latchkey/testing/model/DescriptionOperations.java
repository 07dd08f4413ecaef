package io.latchkey.testing.model;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes and reads descriptions. The verifier finds any release, version or webhook event that this causes. */
final class DescriptionOperations {
    static final List<Operation> ALL = List.of(
            new Operation("describe keys", 12, DescriptionOperations::describe),
            new Operation("list descriptions", 4, DescriptionOperations::list));

    private DescriptionOperations() {}

    private static void describe(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        Map<String, String> texts = new TreeMap<>();
        for (int i = random.nextInt(2); i < 2; i++) {
            String key = Run.pick(random, namespace.keys);
            // The name of the key lets Disclosures recognize the text.
            texts.put(key, random.nextInt(5) == 0 ? "" : "about " + key + " " + random.nextInt(3));
        }
        JsonArray changes = new JsonArray();
        texts.forEach((key, text) -> changes.add(change(attempt, random, key, text)));
        if (attempt.writes(texts.keySet())
                .send("POST", namespace.path() + "/descriptions", JsonObject.of("changes", changes))) {
            namespace.descriptions.putAll(texts);
            namespace.descriptions.values().removeIf(String::isEmpty);
        }
    }

    private static JsonObject change(Attempt attempt, Random random, String key, String text) {
        Namespace namespace = attempt.namespace;
        JsonObject change = JsonObject.of("key", key, "description", text);
        attempt.rejectIf(!text.isEmpty() && !isPublishedOrPending(namespace, key), Rejection.NOT_FOUND);
        if (random.nextBoolean()) {
            return change;
        }
        String current = namespace.descriptions.getOrDefault(key, "");
        String expected = random.nextInt(3) == 0 ? "" : current;
        attempt.rejectIf(!attempt.account.canRead(namespace, key), Rejection.FORBIDDEN)
                .rejectIf(!current.equals(expected) && !current.equals(text), Rejection.CONFLICT);
        return change.put("ifDescription", expected);
    }

    static boolean isPublishedOrPending(Namespace namespace, String key) {
        return namespace.value(key) != null
                || namespace.drafts.containsKey(key)
                || namespace.isInGrayRelease(key)
                || Stream.concat(
                                namespace.rollouts.values().stream(),
                                namespace.retryable().stream().map(namespace.failed::get))
                        .anyMatch(rollout -> rollout.changesAny(Set.of(key)));
    }

    private static void list(Run run, Random random) {
        Attempt attempt = run.attempt(random).readsOnly();
        Namespace namespace = attempt.namespace;
        List<String> readable = namespace.keys.stream()
                .filter(key -> attempt.account.canRead(namespace, key))
                .toList();
        if (attempt.mayRejectIf(readable.isEmpty(), Rejection.FORBIDDEN)
                .send("GET", namespace.path() + "/descriptions")) {
            Map<String, String> expected = new TreeMap<>(namespace.descriptions);
            expected.keySet().retainAll(readable);
            Invariant.OUTCOMES.checkEquals(expected, texts(attempt.response()), "the readable descriptions");
        }
    }

    static void verify(Run run, Namespace namespace) {
        Invariant.OUTCOMES.checkEquals(
                namespace.descriptions,
                texts(run.inspect(namespace.path() + "/descriptions")),
                "the descriptions of " + namespace.name);
    }

    private static Map<String, String> texts(Response response) {
        return response.list("descriptions").stream()
                .collect(Collectors.toMap(one -> one.getString("key"), one -> one.getString("description")));
    }
}
