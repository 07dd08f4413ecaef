package io.latchkey.testing.model;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Saves, reads, approves, discards and publishes drafts. */
final class DraftOperations {
    static final List<Operation> ALL = List.of(
            new Operation("save draft", 45, DraftOperations::save),
            new Operation("save drafts", 12, DraftOperations::saveAll),
            new Operation("decline", 10, DraftOperations::decline),
            new Operation("read draft", 25, DraftOperations::read),
            new Operation("approve", 70, DraftOperations::approve),
            new Operation("discard draft", 12, DraftOperations::discard),
            new Operation("discard request", 5, DraftOperations::discardRequest),
            new Operation("publish drafts", 45, DraftOperations::publish));

    private DraftOperations() {}

    private static ReviewRequests requests(Attempt attempt) {
        return new ReviewRequests(attempt.run, attempt.namespace);
    }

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
        String companion = namespace.drafts.isEmpty() || random.nextInt(3) > 0 ? null : pickDrafted(random, namespace);
        if (companion != null) {
            query.add("request=" + namespace.drafts.get(companion).request());
        }
        Consumer<List<JsonObject>> apply = requests(attempt)
                .predictSave(
                        attempt,
                        Collections.singletonMap(key, value),
                        new ReviewRequests.Delivery(audience, plan),
                        companion);
        String path = path(namespace, key) + (query.isEmpty() ? "" : "?" + String.join("&", query));
        if (attempt.send("PUT", path, "", Objects.requireNonNullElse(value, ""))) {
            Invariant.OUTCOMES.checkEquals(
                    namespace.drafts.containsKey(key) ? 200 : 201,
                    attempt.response().status(),
                    "the status");
            apply.accept(List.of(attempt.response().json()));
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
        Consumer<List<JsonObject>> apply =
                requests(attempt).predictSave(attempt, changes, ReviewRequests.Delivery.DIRECT, null);
        if (attempt.send("POST", namespace.path() + "/drafts", Run.body(changes).put("versions", replaced))) {
            apply.accept(attempt.response().list("drafts"));
        }
    }

    private static void decline(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = pickDrafted(random, namespace);
        Namespace.Draft draft = namespace.drafts.get(key);
        JsonObject reviewed = new JsonObject().put("key", key).put("version", draft == null ? 1 : draft.version());
        if (attempt.writes(List.of(key))
                .rejectIf(
                        attempt.actor == Actor.BOT || requests(attempt).isAuthor(attempt.actor, key),
                        Rejection.UNREVIEWED)
                .rejectIf(draft == null, Rejection.NOT_FOUND)
                .send(
                        "POST",
                        namespace.path() + "/declines",
                        new JsonObject()
                                .put("drafts", new JsonArray().add(reviewed))
                                .put("comment", "no"))) {
            requests(attempt).clearReviews(List.of(key));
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
            requests(attempt).see(attempt.actor, key);
        }
    }

    /** Approves a request or one of its drafts, in the versions that the actor read last, which may have been replaced since. */
    private static void approve(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = pickDrafted(random, namespace);
        Set<String> members = requests(attempt).of(key).keySet();
        Set<String> listed = members.isEmpty() || random.nextInt(3) == 0 ? Set.of(key) : members;
        boolean reads = random.nextInt(4) > 0;
        JsonArray reviewed = new JsonArray();
        for (String each : listed) {
            if (reads) {
                read(new Attempt(run, attempt.actor, namespace), each);
            }
            Namespace.Draft seen = run.seenDrafts.get(List.of(attempt.actor, each));
            Namespace.Draft draft = namespace.drafts.get(each);
            attempt.rejectIf(draft != null && (seen == null || seen.id() != draft.id()), Rejection.UNREVIEWED);
            // Without having read the draft, the actor tries a wildcard.
            reviewed.add(new JsonObject().put("key", each).put("version", seen == null ? -1 : seen.version()));
        }
        if (attempt.writes(listed)
                .rejectIf(
                        !members.stream().allMatch(each -> attempt.account.canReview(namespace, each)),
                        Rejection.FORBIDDEN)
                .rejectIf(
                        attempt.actor == Actor.BOT || requests(attempt).isAuthor(attempt.actor, key),
                        Rejection.UNREVIEWED)
                .rejectIf(members.isEmpty(), Rejection.NOT_FOUND)
                .send("POST", namespace.path() + "/approvals", new JsonObject().put("drafts", reviewed))) {
            requests(attempt).approve(attempt.actor, listed);
        }
    }

    private static void discard(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = pickDrafted(random, namespace);
        if (attempt.writes(List.of(key))
                .rejectIf(!namespace.drafts.containsKey(key), Rejection.NOT_FOUND)
                .send("DELETE", path(namespace, key))) {
            requests(attempt).discard(attempt.actor, key);
        }
    }

    private static void discardRequest(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        if (namespace.drafts.isEmpty()) {
            return;
        }
        JsonObject draft =
                Run.pick(random, run.inspect(namespace.path() + "/drafts").list("drafts"));
        Set<String> members = requests(attempt).of(draft.getString("key")).keySet();
        if (attempt.writes(members)
                .send(
                        "DELETE",
                        path(namespace, draft.getString("key")) + "?requestRevision="
                                + draft.getString("requestRevision"))) {
            requests(attempt).remove(members);
        }
    }

    private static Origin origin(Collection<Namespace.Draft> drafts, boolean approved, Attempt attempt) {
        Set<String> authors = new TreeSet<>();
        Set<String> approvers = new TreeSet<>();
        for (Namespace.Draft draft : drafts) {
            ReviewRequests.authors(draft)
                    .forEach(author -> authors.add(author.person().userName()));
            draft.approvers().forEach(approver -> approvers.add(approver.userName()));
        }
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
        ReviewRequests requests = requests(attempt);
        List<String> listed = one == null
                ? List.copyOf(drafts.keySet())
                : drafts.isEmpty() || random.nextInt(3) == 0
                        ? List.of(one)
                        : List.copyOf(requests.of(one).keySet());
        drafts.keySet().retainAll(listed);
        JsonObject body = new JsonObject().put("drafts", one == null ? true : new JsonArray(listed));
        boolean whole = requests.of(listed).equals(drafts);
        attempt.writes(listed).rejectIf(!whole && namespace.policy().review(), Rejection.UNREVIEWED);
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
        Origin origin = origin(
                changes.keySet().stream().map(drafts::get).toList(),
                whole && changes.keySet().stream().allMatch(requests::isApproved),
                attempt);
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

        if (namespace.policy().review()) {
            requests.checkSeen(drafts.values());
        }
        requests.remove(drafts.keySet());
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
