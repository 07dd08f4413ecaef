package io.latchkey.testing.model;

import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares what the server reports with the model. A part is read again only if its znodes or its model have changed. */
final class Verifier {
    private final Run run;
    private final Map<String, Compared> compared = new HashMap<>();

    private record Compared(ZNode node, Object model) {}

    Verifier(Run run) {
        this.run = run;
    }

    void verify(DataTree tree) {
        for (Namespace namespace : run.namespaces) {
            Map<String, String> values = new TreeMap<>();
            namespace.values().forEach((key, value) -> values.put(key, namespace.version(key) + " " + value));
            if (hasChanged(tree, "/config/" + namespace.name, List.of(namespace.exists, values))) {
                verifyValues(namespace, values);
            }
            if (hasChanged(
                    tree,
                    ReservedPath.DRAFTS + "/" + namespace.name,
                    List.of(new TreeMap<>(namespace.drafts), Map.copyOf(run.accounts)))) {
                verifyDrafts(namespace);
            }
            if (hasChanged(
                    tree, ReservedPath.DESCRIPTIONS + "/" + namespace.name, Map.copyOf(namespace.descriptions))) {
                DescriptionOperations.verify(run, namespace);
            }
            if (namespace.exists
                    && hasChanged(
                            tree, ReservedPath.GRAY_RELEASES + "/" + namespace.name, new TreeMap<>(namespace.grays))) {
                verifyGrayReleases(namespace);
            }
            if (namespace.exists
                    && hasChanged(tree, ReservedPath.ROLLOUTS + "/" + namespace.name, namespace.retryable())) {
                RolloutControlOperations.verifyRetained(run, namespace);
            }
        }
        verifyReleases();
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged subtree is the same object.
    private boolean hasChanged(DataTree tree, String path, Object model) {
        ZNode node = tree.node(path);
        Compared last = compared.put(path, new Compared(node, model));
        return last == null || last.node() != node || !last.model().equals(model);
    }

    private void verifyValues(Namespace namespace, Map<String, String> expected) {
        Response response = run.inspect(namespace.path() + "/values");
        Invariant.OUTCOMES.checkEquals(namespace.exists, response.isSuccess(), "the existence of " + namespace.name);
        Map<String, String> actual = new TreeMap<>();
        if (namespace.exists) {
            response.list("entries")
                    .forEach(entry -> actual.put(
                            entry.getString("key"), entry.getInteger("version") + " " + entry.getString("value")));
        }
        Invariant.OUTCOMES.checkEquals(expected, actual, "the values of " + namespace.name);
    }

    private void verifyDrafts(Namespace namespace) {
        Response response = run.inspect(namespace.path() + "/drafts");
        Map<String, List<Object>> actual = new TreeMap<>();
        Map<String, List<Object>> expected = new TreeMap<>();
        if (response.isSuccess()) {
            response.list("drafts")
                    .forEach(draft -> actual.put(
                            draft.getString("key"),
                            List.of(
                                    draft.getInteger("version"),
                                    draft.getString("request"),
                                    draft.getValue("approvedBy") != null)));
        }
        namespace.drafts.forEach((key, draft) -> expected.put(
                key, List.of(draft.version(), draft.request(), new ReviewRequests(run, namespace).isApproved(key))));
        Invariant.REVIEWED.checkEquals(
                expected, actual, "the version, request and approval of each draft in " + namespace.name);
    }

    private void verifyGrayReleases(Namespace namespace) {
        Map<Integer, List<Object>> actual = new TreeMap<>();
        Map<Integer, List<Object>> expected = new TreeMap<>();
        for (JsonObject gray : run.inspect(namespace.path() + "/gray").list("gray")) {
            actual.put(gray.getInteger("number"), List.of(Audience.of(gray), keys(gray.getJsonArray("keys"))));
        }
        namespace.grays.forEach((number, gray) -> expected.put(
                number, List.of(gray.audience(), gray.change().values().keySet())));
        Invariant.OUTCOMES.checkEquals(expected, actual, "the gray releases of " + namespace.name);
    }

    private static Set<String> keys(JsonArray items) {
        return Response.objects(items).stream()
                .map(item -> item.getString("key"))
                .collect(Collectors.toSet());
    }

    private void verifyReleases() {
        if (run.namespaces.stream().allMatch(namespace -> namespace.verifiedUpTo == namespace.releases.size())) {
            return;
        }
        List<JsonObject> events = run.webhook.drain(run.server);
        for (Namespace namespace : run.namespaces) {
            while (namespace.verifiedUpTo < namespace.releases.size()) {
                int number = ++namespace.verifiedUpTo;
                Namespace.Release expected = namespace.releases.get(number - 1);
                JsonObject release = verifyHistory(namespace, number, expected);
                verifyEvent(namespace, number, expected, events);
                expected.before()
                        .keySet()
                        .forEach(key -> verifyAudit(namespace, key, release.getString("zxid"), expected));
            }
        }
        Invariant.ATTRIBUTED.checkEquals(List.of(), events, "the webhook events without a release");
    }

    private static String kind(Namespace.Release release) {
        return release.rollback() ? "ROLLBACK" : release.origin().overridden() ? "OVERRIDE" : "CHANGE";
    }

    /** Compares the fields that the history, the webhook and the audit log have in common. */
    private static void verifyProvenance(
            Invariant invariant, String where, Namespace.Release expected, JsonObject actual, String kindField) {
        Origin origin = expected.origin();
        invariant.checkEquals(kind(expected), actual.getString(kindField), "the kind in " + where);
        invariant.checkEquals(origin.approvedBy(), names(actual, "approvedBy"), "the approvers in " + where);
        invariant.checkEquals(origin.draftedBy(), names(actual, "draftedBy"), "the draft authors in " + where);
        invariant.checkEquals(origin.overridden(), actual.containsKey("overriddenBy"), "the override in " + where);
    }

    private static Set<Object> names(JsonObject json, String field) {
        return json.getJsonArray(field, new JsonArray()).stream().collect(Collectors.toSet());
    }

    private JsonObject verifyHistory(Namespace namespace, int number, Namespace.Release expected) {
        String where = "release " + number + " of " + namespace.name;
        Response response = run.inspect(namespace.path() + "/releases/" + number);
        Invariant.OUTCOMES.check(response.isSuccess(), () -> where + " is missing: " + response);
        JsonObject release = response.json();
        Invariant.OUTCOMES.checkEquals(
                expected.before().keySet(), keys(release.getJsonArray("changes")), "the keys of " + where);
        Invariant.ATTRIBUTED.checkEquals(
                expected.origin().author(), release.getString("author"), "the author of " + where);
        verifyProvenance(Invariant.ATTRIBUTED, where, expected, release, "kind");
        return release;
    }

    private static void verifyEvent(
            Namespace namespace, int number, Namespace.Release expected, List<JsonObject> events) {
        String where = "the webhook event of release " + number + " of " + namespace.name;
        JsonObject event = events.stream()
                .filter(each ->
                        each.getJsonObject("data").getString("namespace").equals(namespace.name)
                                && each.getJsonObject("data").getInteger("release") == number)
                .findFirst()
                .orElseThrow(() -> new Violation(Invariant.ATTRIBUTED, where + " is missing"));
        events.remove(event);
        JsonObject data = event.getJsonObject("data");
        Invariant.ATTRIBUTED.checkEquals(
                expected.rollback() ? "release.rolled_back" : "release.published",
                event.getString("type"),
                "the type of " + where);
        Invariant.ATTRIBUTED.checkEquals(
                expected.origin().author(), data.getString("author"), "the author of " + where);
        Origin origin = expected.origin();
        // Whether approvals that no policy requires count as a review depends on how their drafts are published.
        if (!origin.waived() || origin.approvedBy().isEmpty()) {
            Invariant.ATTRIBUTED.checkEquals(
                    origin.overridden() && origin.approved(),
                    data.getBoolean("reviewBypassed"),
                    "reviewBypassed in " + where);
        }
        verifyProvenance(Invariant.ATTRIBUTED, where, expected, data, "kind");
    }

    private void verifyAudit(Namespace namespace, String key, String zxid, Namespace.Release expected) {
        String where = "the audit record of " + namespace.name + "/" + key;
        JsonObject record =
                run.inspect("/api/v1/access/audit?limit=30&key=" + namespace.name + "/" + key).list("records").stream()
                        .filter(each -> each.getString("zxid").equals(zxid)
                                && each.getString("target").startsWith("config:"))
                        .findFirst()
                        .orElseThrow(() -> new Violation(Invariant.AUDITED, where + " is missing"));
        Invariant.AUDITED.checkEquals(expected.origin().author(), record.getString("who"), "the actor in " + where);
        verifyProvenance(Invariant.AUDITED, where, expected, record, "releaseKind");
    }
}
