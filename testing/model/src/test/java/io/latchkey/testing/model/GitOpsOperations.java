package io.latchkey.testing.model;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Runs overlapping deployment jobs, and tries to bypass a rollout policy through a new overlay. */
final class GitOpsOperations {
    static final List<Operation> ALL = List.of(
            new Operation("overlapping jobs", 6, GitOpsOperations::overlappingJobs),
            new Operation("new overlay", 6, GitOpsOperations::newOverlay));

    private GitOpsOperations() {}

    /** Returns the number of the claim, or 0 if it was rejected. */
    private static int claim(Run run, Actor actor, Namespace namespace, JsonObject body) {
        Attempt attempt =
                new Attempt(run, actor, namespace).writes(Set.of()).rejectIf(!namespace.exists, Rejection.NOT_FOUND);
        return attempt.send("POST", namespace.path() + "/claims", body)
                ? attempt.response().json().getInteger("claim")
                : 0;
    }

    private static void overlappingJobs(Run run, Random random) {
        Attempt older = run.attempt(random).mayOverride(random);
        Namespace namespace = older.namespace;
        Map<String, String> changes = run.changes(random, namespace);
        int claim = claim(run, older.actor, namespace, new JsonObject());
        String key = Run.pick(random, namespace.keys);
        boolean superseded = claim(run, Actor.ANN, namespace, JsonObject.of("keys", JsonArray.of(key))) != 0
                && changes.containsKey(key);
        if (claim != 0
                && older.delivers(changes, older.origin())
                        .rejectIf(superseded, Rejection.CONFLICT)
                        .send(
                                "POST",
                                namespace.path() + "/releases",
                                Run.body(changes).put("ifClaim", claim))) {
            namespace.publish(changes, older.origin(), false);
        }
    }

    /** The overlay is never created, so the model needs no state for it. */
    private static void newOverlay(Run run, Random random) {
        Namespace base = run.attempt(random).namespace;
        if (!base.exists || base.settings == null || run.isTight(base)) {
            return;
        }
        Namespace.Policy policy = base.policy();
        String path = base.path() + "/settings";
        JsonObject settings = run.inspect(path).json();
        if (policy.reviewDisableRequestedBy() == null) { // Saving the settings would withdraw that request.
            settings.put("rolloutOverlays", random.nextInt(4) > 0);
            Invariant.OUTCOMES.checkEquals(
                    200, run.inspect("PUT", path, settings).status(), "saving the overlay rule");
        }
        boolean covered = policy.rolloutRequired() && settings.getBoolean("rolloutOverlays", true);
        String overlay = base.path() + Run.pick(random, List.of("-prod", "-prod-eu", "%2Bdb"));
        JsonObject change = Run.body(Map.of("added", "1"));
        JsonObject dryRun = change.copy().put("dryRun", true);
        Invariant.STAGED.checkEquals(
                covered,
                run.inspect("POST", overlay + "/releases", dryRun).json().getBoolean("rolloutNeeded", false),
                "rolloutNeeded in " + overlay);
        if (covered) {
            Plan plan = Plan.withSteps(random);
            Invariant.STAGED.checkEquals(
                    409, run.inspect("POST", overlay + "/releases", change).status(), "a release in " + overlay);
            Invariant.STAGED.checkEquals(
                    policy.accepts(plan),
                    run.inspect("POST", overlay + "/rollouts", dryRun.mergeIn(plan.json()))
                            .isSuccess(),
                    "accepting " + plan + " in " + overlay);
        }
    }
}
