package io.latchkey.testing.model;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** Starts, schedules and previews rollouts, and runs instances that take part in them. */
final class RolloutOperations {
    static final List<Operation> ALL = List.of(
            new Operation("start rollout", 28, RolloutOperations::start),
            new Operation("schedule one key repeatedly", 5, RolloutOperations::scheduleSeries),
            new Operation("rollout dry run", 6, RolloutOperations::dryRun),
            new Operation("run instance", 10, RolloutOperations::runInstance));

    private static final int SCHEDULED_MAX = 20;
    private static final List<List<String>> GATE_RESPONSES =
            List.of(List.of("resume"), List.of("resume"), List.of("repeat"), List.of("pause", "resume"));

    private RolloutOperations() {}

    /** @param delayMsMax the latest start of a scheduled plan */
    static Plan plan(Attempt attempt, Random random, int delayMsMax) {
        long atMs = attempt.run.server.clock.wallMs() + 1 + random.nextInt(delayMsMax);
        if (random.nextInt(3) == 0) {
            return Plan.release(atMs);
        }
        return Plan.withSteps(random).at(random.nextInt(3) == 0 ? atMs : 0);
    }

    /** Removes some fields from the body, and returns the plan with those of the namespace instead. */
    private static Plan omitFields(Attempt attempt, Random random, Plan plan, JsonObject body) {
        Plan inherited = attempt.namespace.policy().plan();
        Plan effective = plan;
        if (inherited != null && !plan.steps().isEmpty()) {
            for (String field : List.of("steps", "holdMs", "onHarm", "exclude", "allowUnverified")) {
                if (random.nextInt(3) > 0) {
                    body.remove(field);
                    effective = effective.inherit(field, inherited);
                }
            }
        }
        return effective;
    }

    /** Predicts the start of a rollout from drafts or retained values, which never creates a namespace. */
    static void predictStart(Attempt attempt, Map<String, String> changes, Origin origin, Plan plan) {
        predictRequest(attempt.rejectIf(!attempt.namespace.exists, Rejection.NOT_FOUND), changes, origin, plan);
    }

    private static void predictRequest(Attempt attempt, Map<String, String> changes, Origin origin, Plan plan) {
        attempt.submits(changes, origin)
                .rejectIf(!origin.waived() && !attempt.namespace.policy().accepts(plan), Rejection.UNSTAGED);
        predictConflicts(attempt, changes, plan);
    }

    private static void predictConflicts(Attempt attempt, Map<String, String> changes, Plan plan) {
        Namespace namespace = attempt.namespace;
        attempt.rejectIf(!namespace.exists && !namespace.policy().rolloutRequired(), Rejection.NOT_FOUND);
        changes.forEach((key, value) -> attempt.rejectIf(
                value == null
                        && namespace.value(key) == null
                        && namespace
                                .schedulesBefore(plan.atMs(), Set.of(key))
                                .allMatch(earlier -> earlier.change().values().get(key) == null),
                Rejection.NOT_FOUND));
        if (plan.atMs() == 0) {
            attempt.rejectIf(namespace.blocksGrayRelease(changes.keySet(), true), Rejection.CONFLICT)
                    .rejectIf(namespace.grays.size() >= GrayOperations.RELEASES_MAX, Rejection.TOO_LARGE);
            return;
        }
        List<Namespace.Rollout> scheduled = namespace.rollouts.values().stream()
                .filter(Namespace.Rollout::isScheduled)
                .toList();
        attempt.rejectIf(scheduled.size() >= SCHEDULED_MAX, Rejection.CONFLICT);
        for (Namespace.Rollout other : scheduled) {
            boolean collides = other.plan().atMs() == plan.atMs() && other.changesAny(changes.keySet());
            attempt.rejectIf(collides && !other.rewritten(), Rejection.CONFLICT)
                    .mayRejectIf(collides, Rejection.CONFLICT);
        }
    }

    static void started(Run run, Namespace namespace, int number, Namespace.Pending change, Plan plan) {
        namespace.rollouts.put(
                number,
                new Namespace.Rollout(
                        change,
                        plan,
                        plan.atMs() == 0 ? "running" : "scheduled",
                        false,
                        false,
                        Namespace.Progress.NONE));
        JsonObject stored =
                run.inspect(namespace.path() + "/rollouts/" + number).json();
        plan.verify(stored, "rollout " + number);
        if (plan.atMs() == 0) {
            namespace.grays.put(stored.getInteger("gray"), new Namespace.Gray(change, Audience.NAMED, number));
        }
    }

    private static void start(Run run, Random random) {
        Attempt attempt = run.attempt(random).mayOverride(random).maySetCheck(random);
        start(attempt, random, run.changes(random, attempt.namespace), plan(attempt, random, 15_000));
    }

    /** Tries to start a rollout if the namespace has none, so that most operations on one have a target. */
    static void startIfNone(Run run, Random random, Namespace namespace) {
        if (namespace.rollouts.isEmpty()) {
            Actor actor = random.nextInt(4) == 0 ? Actor.EVE : Actor.ANN;
            Attempt attempt =
                    new Attempt(run, actor, namespace).mayOverride(random).maySetCheck(random);
            start(attempt, random, run.changes(random, namespace), Plan.withSteps(random));
            run.verify();
        }
    }

    private static void start(Attempt attempt, Random random, Map<String, String> changes, Plan requested) {
        Namespace namespace = attempt.namespace;
        JsonObject body = Run.body(changes).mergeIn(requested.json());
        Plan plan = omitFields(attempt, random, requested, body);
        predictRequest(attempt, changes, attempt.origin(), plan);
        if (attempt.send("POST", namespace.path() + "/rollouts", body)) {
            namespace.exists = true;
            started(
                    attempt.run,
                    namespace,
                    attempt.response().json().getInteger("number"),
                    namespace.pending(changes, attempt.origin()),
                    plan);
        }
    }

    /** The times are in any order, and so close that some are equal or are due in the same round. */
    private static void scheduleSeries(Run run, Random random) {
        Attempt first = run.attempt(random);
        Namespace namespace = first.namespace;
        String key = Run.pick(random, namespace.keys);
        for (int i = 0; i < 3; i++) {
            Map<String, String> changes =
                    new TreeMap<>(random.nextInt(3) == 0 ? run.changes(random, namespace) : Map.of());
            changes.putIfAbsent(
                    key,
                    random.nextInt(4) > 0
                            ? run.values.next(random, namespace, key)
                            : random.nextBoolean() ? namespace.value(key) : null);
            long atMs = run.server.clock.wallMs() + 1_000L * (1 + random.nextInt(8));
            Plan plan = random.nextInt(4) == 0 ? Plan.withSteps(random).at(atMs) : Plan.release(atMs);
            start(new Attempt(run, first.actor, namespace), random, changes, plan);
            run.verify();
        }
    }

    /** A dry run reports a missing review or missing steps, and otherwise fails like the request itself. */
    private static void dryRun(Run run, Random random) {
        Attempt attempt = run.attempt(random).maySetCheck(random).readsOnly();
        Namespace namespace = attempt.namespace;
        Namespace.Policy policy = namespace.policy();
        Map<String, String> changes = run.changes(random, namespace);
        Plan requested = plan(attempt, random, 15_000);
        JsonObject body = Run.body(changes).mergeIn(requested.json()).put("dryRun", true);
        Plan plan = omitFields(attempt, random, requested, body);
        attempt.writes(changes.keySet())
                .rejectIf(namespace.rejectsAny(changes, attempt.origin().check()), Rejection.MALFORMED)
                .rejectIf(!plan.steps().isEmpty() && !policy.accepts(plan), Rejection.UNSTAGED);
        predictConflicts(attempt, changes, plan);
        if (attempt.send("POST", namespace.path() + "/rollouts", body)) {
            JsonObject preview = attempt.response().json();
            plan.verify(preview, "the dry run");
            Invariant.OUTCOMES.checkEquals(
                    List.of(policy.review(), !policy.accepts(plan), plan.sizes()),
                    List.of(
                            preview.getBoolean("reviewNeeded", false),
                            preview.getBoolean("rolloutNeeded", false),
                            Response.objects(preview.getJsonObject("reach").getJsonArray("steps")).stream()
                                    .map(step -> step.getString("step"))
                                    .toList()),
                    "reviewNeeded, rolloutNeeded and the steps in the reach");
        }
    }

    /** Responds to a gate as an operator or a check command does. */
    private static void attendGate(Run run, Random random, Namespace namespace) {
        new TreeMap<>(namespace.rollouts).forEach((number, rollout) -> {
            if (rollout.progress().waiting() != 0 && !rollout.harmed() && random.nextInt(3) > 0) {
                for (String action : Run.pick(random, GATE_RESPONSES)) {
                    RolloutControlOperations.control(new Attempt(run, Actor.ANN, namespace), number, action);
                    run.verify();
                }
            }
        });
    }

    private static Namespace.Rollout rollout(Namespace namespace, Namespace.Gray gray) {
        return namespace.rollouts.get(gray.rollout());
    }

    private static void checkRejectedValuesCannotBePromoted(Run run, Namespace namespace, Instance instance) {
        namespace.grays.forEach((number, gray) -> {
            if (gray.change().values().keySet().stream()
                    .anyMatch(key -> instance.hasGrayValue(key, number) && instance.hasRejected(key, number))) {
                String path = namespace.path() + "/rollouts/" + gray.rollout() + "/promote";
                Invariant.OUTCOMES.checkEquals(
                        409, run.inspect("POST", path, new JsonObject()).status(), "promoting rejected values");
            }
        });
    }

    /** Runs an instance for a while. It is healthy, rejects the gray values that it receives, or rejects them unseen. */
    private static void runInstance(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        startIfNone(run, random, namespace);
        int behavior = random.nextInt(4);
        Instance instance = new Instance(run, attempt.actor, namespace, Map.of());
        for (int round = 2 + random.nextInt(12);
                round > 0 && !namespace.rollouts.isEmpty() && instance.poll();
                round--) {
            namespace.grays.forEach((number, gray) -> gray.change().values().forEach((key, value) -> {
                boolean received = instance.hasGrayValue(key, number);
                Invariant.OUTCOMES.check(
                        !received
                                || gray.rollout() == 0
                                || gray.audience() == Audience.ALL
                                || !rollout(namespace, gray).plan().exclude().contains(Instance.APPLICATION),
                        () -> "an excluded application received the values of rollout " + gray.rollout()
                                + " before its last step");
                if (gray.rollout() != 0
                        && value != null
                        && (received
                                ? behavior == 0 || instance.hasRejected(key, number)
                                : behavior == 1
                                        && (!attempt.account.canRead(namespace, key)
                                                || (gray.audience() == Audience.NAMED
                                                        && rollout(namespace, gray)
                                                                .state()
                                                                .equals("paused"))))) {
                    instance.reject(key, number);
                    Namespace.Rollout rollout = rollout(namespace, gray);
                    namespace.rollouts.put(gray.rollout(), rollout.withHarm(rollout.harmed() || received));
                }
            }));
            if (instance.poll()) {
                checkRejectedValuesCannotBePromoted(run, namespace, instance);
            }
            RolloutObserver.advance(run, 3_000);
            if (behavior > 1) {
                attendGate(run, random, namespace);
            }
            if (random.nextInt(4) == 0) {
                RolloutControlOperations.pauseAndRepeat(run, namespace);
            }
        }
        instance.close();
    }
}
