package io.latchkey.testing.model;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Saves, reads, approves, discards and publishes drafts. */
final class DraftOperations {
    static final List<Operation> ALL = List.of(
            new Operation("save draft", 45, DraftOperations::save),
            new Operation("save drafts", 12, DraftOperations::saveAll),
            new Operation("decline", 10, DraftOperations::decline),
            new Operation("read draft", 25, DraftOperations::read),
            new Operation("approve", 70, DraftOperations::approve),
            new Operation("discard draft", 12, DraftOperations::discard),
            new Operation("publish drafts", 45, DraftOperations::publish));

    private DraftOperations() {}

    private static String path(Namespace namespace, String key) {
        return namespace.path() + "/drafts/" + key;
    }

    private static String pickDrafted(Random random, Namespace namespace) {
        return Run.pick(random, namespace.drafts.isEmpty() ? namespace.keys : namespace.drafts.keySet());
    }

    private static void save(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = Run.pick(random, namespace.keys);
        String value = random.nextInt(10) == 0 ? null : run.values.next(random, namespace, key);
        int kind = random.nextInt(4);
        Audience audience = kind == 0 ? Run.pick(random, Audience.BY_LABELS) : null;
        Plan plan = kind == 1 ? RolloutOperations.plan(attempt, random, 60_000) : null;
        List<String> query = new ArrayList<>();
        if (value == null) {
            query.add("deletion");
        }
        if (audience != null) {
            query.add("first=" + Run.encode(audience.json()));
        } else if (plan != null) {
            query.add("plan=" + Run.encode(plan.json()));
        }
        String path = path(namespace, key) + (query.isEmpty() ? "" : "?" + String.join("&", query));
        if (attempt.writes(List.of(key)).send("PUT", path, "", Objects.requireNonNullElse(value, ""))) {
            Invariant.OUTCOMES.checkEquals(
                    namespace.drafts.containsKey(key) ? 200 : 201,
                    attempt.response().status(),
                    "the status");
            int version = attempt.response().json().getInteger("version");
            namespace.drafts.put(
                    key,
                    new Namespace.Draft(
                            run.nextId(),
                            version,
                            value,
                            namespace.liveVersion(key),
                            attempt.actor,
                            List.of(),
                            audience,
                            plan));
        }
    }

    private static void saveAll(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        Map<String, String> changes = run.changes(random, namespace);
        JsonObject replaced = new JsonObject();
        for (String key : changes.keySet()) {
            Namespace.Draft present = namespace.drafts.get(key);
            if (present != null && random.nextInt(4) > 0) {
                replaced.put(key, present.version());
            }
            attempt.rejectIf(present != null && !replaced.containsKey(key), Rejection.CONFLICT);
        }
        if (!attempt.writes(changes.keySet())
                .send("POST", namespace.path() + "/drafts", Run.body(changes).put("versions", replaced))) {
            return;
        }
        Set<String> requests = new TreeSet<>();
        for (JsonObject saved : attempt.response().list("drafts")) {
            String key = saved.getString("key");
            requests.add(saved.getString("request"));
            namespace.drafts.put(
                    key,
                    new Namespace.Draft(
                            run.nextId(),
                            saved.getInteger("version"),
                            changes.get(key),
                            namespace.liveVersion(key),
                            attempt.actor,
                            List.of(),
                            null,
                            null));
        }
        Invariant.OUTCOMES.checkEquals(1, requests.size(), "the number of review requests");
    }

    private static void decline(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = pickDrafted(random, namespace);
        Namespace.Draft draft = namespace.drafts.get(key);
        JsonObject reviewed = new JsonObject().put("key", key).put("version", draft == null ? 1 : draft.version());
        if (attempt.writes(List.of(key))
                .rejectIf(
                        attempt.actor == Actor.BOT
                                || (draft != null && draft.author().person() == attempt.actor),
                        Rejection.UNREVIEWED)
                .rejectIf(draft == null, Rejection.NOT_FOUND)
                .send(
                        "POST",
                        namespace.path() + "/declines",
                        new JsonObject()
                                .put("drafts", new JsonArray().add(reviewed))
                                .put("comment", "no"))) {
            namespace.drafts.put(key, draft.withApprovers(List.of()));
        }
    }

    private static void read(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        read(attempt, pickDrafted(random, attempt.namespace));
    }

    private static void read(Attempt attempt, String key) {
        Namespace.Draft draft = attempt.namespace.drafts.get(key);
        attempt.readsOnly()
                .rejectIf(!attempt.account.canRead(attempt.namespace, key), Rejection.FORBIDDEN)
                .rejectIf(draft == null, Rejection.NOT_FOUND);
        if (attempt.send("GET", path(attempt.namespace, key))) {
            Invariant.OUTCOMES.checkEquals(
                    draft.value(),
                    attempt.response().json().getJsonObject("after").getString("value"),
                    "the value of the draft");
            attempt.run.seenDrafts.put(List.of(attempt.actor, key), draft);
        }
    }

    /** Approves the version that the actor read last, which may have been replaced since. */
    private static void approve(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = pickDrafted(random, namespace);
        if (random.nextInt(4) > 0) {
            read(new Attempt(run, attempt.actor, namespace), key);
        }
        Namespace.Draft seen = run.seenDrafts.get(List.of(attempt.actor, key));
        Namespace.Draft draft = namespace.drafts.get(key);
        attempt.writes(List.of(key))
                .rejectIf(attempt.actor == Actor.BOT, Rejection.UNREVIEWED)
                .rejectIf(draft == null, Rejection.NOT_FOUND)
                .rejectIf(
                        draft != null
                                && (seen == null
                                        || seen.id() != draft.id()
                                        || draft.author().person() == attempt.actor),
                        Rejection.UNREVIEWED);
        // Without having read the draft, the actor tries a wildcard.
        JsonObject reviewed = new JsonObject().put("key", key).put("version", seen == null ? -1 : seen.version());
        if (attempt.send(
                "POST",
                namespace.path() + "/approvals",
                new JsonObject().put("drafts", new JsonArray().add(reviewed)))) {
            List<Actor> all = new ArrayList<>(draft.approvers());
            all.remove(attempt.actor);
            all.add(attempt.actor);
            namespace.drafts.put(
                    key,
                    draft.withApprovers(all.subList(Math.max(0, all.size() - draft.requiredApprovals()), all.size())));
        }
    }

    private static void discard(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = pickDrafted(random, namespace);
        if (attempt.writes(List.of(key))
                .rejectIf(!namespace.drafts.containsKey(key), Rejection.NOT_FOUND)
                .send("DELETE", path(namespace, key))) {
            namespace.drafts.remove(key);
        }
    }

    private static Origin origin(Collection<Namespace.Draft> drafts, Attempt attempt) {
        Set<String> authors = new TreeSet<>();
        Set<String> approvers = new TreeSet<>();
        for (Namespace.Draft draft : drafts) {
            authors.add(draft.author().person().userName());
            draft.approvers().forEach(approver -> approvers.add(approver.userName()));
        }
        boolean approved = drafts.stream().allMatch(draft -> draft.approvers().size() >= draft.requiredApprovals());
        return new Origin("", authors, approvers, approved, false, false, null).continuedBy(attempt.origin());
    }

    /** Sometimes sets {@code rollout} in the body, and returns the plan that drafts without one then follow, or null. */
    private static Plan defaultPlan(Attempt attempt, Random random, JsonObject body) {
        if (random.nextInt(3) == 0) {
            body.put("rollout", random.nextBoolean());
        }
        Namespace.Policy policy = attempt.namespace.policy();
        if (!body.getBoolean("rollout", !attempt.requestsOverride())) {
            return null;
        }
        return policy.plan() == null && policy.rolloutRequired() ? Plan.DEFAULT : policy.plan();
    }

    private static void publish(Run run, Random random) {
        Attempt attempt = run.attempt(random).mayOverride(random).maySetCheck(random);
        Namespace namespace = attempt.namespace;
        String one = random.nextInt(5) == 0 ? null : pickDrafted(random, namespace);
        TreeMap<String, Namespace.Draft> drafts = new TreeMap<>(namespace.drafts);
        drafts.keySet().removeIf(key -> one != null && !key.equals(one));
        JsonObject body = new JsonObject().put("drafts", one == null ? true : new JsonArray().add(one));
        attempt.writes(one == null ? drafts.keySet() : List.of(one));
        if (drafts.isEmpty()) {
            attempt.rejectIf(true, Rejection.NOT_FOUND).send("POST", namespace.path() + "/releases", body);
            return;
        }

        Namespace.Draft first = drafts.firstEntry().getValue();
        Plan plan =
                first.audience() == null && first.plan() == null ? defaultPlan(attempt, random, body) : first.plan();
        boolean direct = first.audience() == null && plan == null;
        Map<String, String> changes = new TreeMap<>();
        drafts.forEach((key, draft) -> {
            attempt.rejectIf(draft.base() != namespace.liveVersion(key), Rejection.CONFLICT)
                    .rejectIf(
                            draft.audience() != first.audience() || !Objects.equals(draft.plan(), first.plan()),
                            Rejection.CONFLICT);
            if (!direct || draft.value() != null || namespace.value(key) != null) {
                changes.put(key, draft.value());
            }
        });
        // A draft that deletes an absent key changes nothing, so it is immaterial whether it is approved.
        attempt.mayRejectIf(changes.size() < drafts.size() && namespace.policy().review(), Rejection.UNREVIEWED);
        Origin origin = origin(changes.keySet().stream().map(drafts::get).toList(), attempt);
        if (first.audience() != null) {
            GrayOperations.predictStart(attempt.delivers(changes, origin), changes);
        } else if (plan != null) {
            RolloutOperations.predictStart(attempt, changes, origin, plan);
            attempt.rejectIf(plan.atMs() != 0 && plan.atMs() <= attempt.run.server.clock.wallMs(), Rejection.CONFLICT);
        } else {
            attempt.delivers(changes, origin);
        }
        if (!attempt.send("POST", namespace.path() + "/releases", body)) {
            return;
        }

        namespace.drafts.keySet().removeAll(drafts.keySet());
        JsonObject result = attempt.response().json();
        if (first.audience() != null) {
            namespace.grays.put(
                    result.getInteger("gray"),
                    new Namespace.Gray(namespace.pending(changes, origin), first.audience(), 0));
        } else if (plan != null) {
            RolloutOperations.started(
                    run, namespace, result.getInteger("rollout"), namespace.pending(changes, origin), plan);
        } else {
            namespace.publish(changes, origin, false);
        }
    }
}
