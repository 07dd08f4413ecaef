package io.latchkey.testing.model;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** Pauses, resumes, repeats, aborts, promotes and retries rollouts. */
final class RolloutControlOperations {
    static final List<Operation> ALL = List.of(
            new Operation("control rollout", 28, RolloutControlOperations::control),
            new Operation("promote rollout", 8, RolloutControlOperations::promote),
            new Operation("retry rollout", 14, RolloutControlOperations::retry));

    private RolloutControlOperations() {}

    /** Predicts what all operations on an active rollout have in common. Returns null if it does not exist. */
    private static Namespace.Rollout controls(Attempt attempt, int number) {
        Namespace.Rollout rollout = attempt.namespace.rollouts.get(number);
        attempt.writes(rollout == null ? Set.of() : rollout.change().values().keySet())
                .rejectIf(rollout == null, Rejection.NOT_FOUND);
        return rollout;
    }

    private static boolean send(Attempt attempt, int number, String action) {
        return attempt.send("POST", attempt.namespace.path() + "/rollouts/" + number + "/" + action, new JsonObject());
    }

    private static void control(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        RolloutOperations.startIfNone(run, random, attempt.namespace);
        int number = Run.pickNumber(random, attempt.namespace.rollouts.keySet());
        Namespace.Rollout rollout = attempt.namespace.rollouts.get(number);
        // A rollout is rarely in a step, which is the only state that allows a repeat.
        List<String> actions = rollout == null || rollout.progress().step() == 0
                ? List.of("pause", "resume", "resume", "resume", "repeat", "abort", "abort")
                : rollout.state().equals("paused")
                        ? List.of("repeat", "repeat", "repeat", "resume", "abort")
                        : List.of("pause", "pause", "repeat", "abort");
        control(attempt, number, Run.pick(random, actions));
    }

    /** Repeats the step of a rollout that is in one, which random operations reach too rarely to cover. */
    static void pauseAndRepeat(Run run, Namespace namespace) {
        for (int number : List.copyOf(namespace.rollouts.keySet())) {
            Namespace.Rollout rollout = namespace.rollouts.get(number);
            if (rollout.state().equals("running") && rollout.progress().step() > 0) {
                control(new Attempt(run, Actor.ANN, namespace), number, "pause");
                control(new Attempt(run, Actor.ANN, namespace), number, "repeat");
                run.verify();
            }
        }
    }

    static void control(Attempt attempt, int number, String action) {
        Namespace namespace = attempt.namespace;
        Namespace.Rollout rollout = controls(attempt, number);
        if (rollout != null) {
            attempt.rejectIf(rollout.state().equals("scheduled") && !action.equals("abort"), Rejection.CONFLICT)
                    .rejectIf(action.equals("repeat") && rollout.progress().step() == 0, Rejection.CONFLICT)
                    // Repeating the request itself has no effect.
                    .mayRejectIf(action.equals("repeat") && rollout.state().equals("running"), Rejection.CONFLICT)
                    .rejectIf(
                            action.equals("resume")
                                    && rollout.isScheduled()
                                    && namespace
                                            .schedulesBefore(
                                                    rollout.plan().atMs(),
                                                    rollout.change().values().keySet())
                                            .anyMatch(earlier ->
                                                    earlier.state().equals(Namespace.Rollout.PAUSED_SCHEDULE)),
                            Rejection.OUT_OF_ORDER);
        }
        if (action.equals("pause") || action.equals("abort")) {
            attempt.withdraws();
        }
        if (!send(attempt, number, action)) {
            return;
        }
        String state = switch (action) {
            case "abort" -> "aborted";
            case "pause" -> "paused";
            default -> rollout.isScheduled() ? "scheduled" : "running";
        };
        Invariant.OUTCOMES.checkEquals(
                state, attempt.response().json().getString("state"), "the state after " + action);
        if (action.equals("abort")) {
            namespace.fail(number);
        } else {
            boolean unstarted = rollout.isScheduled() && action.equals("pause");
            namespace.rollouts.put(
                    number,
                    rollout.withState(unstarted ? Namespace.Rollout.PAUSED_SCHEDULE : state)
                            .withProgress(rollout.progress().leaveGate(action.equals("resume"))));
        }
    }

    /** Neither the approval nor the override of the rollout covers skipping its steps or its time. */
    private static void promote(Run run, Random random) {
        Attempt attempt = run.attempt(random).mayOverride(random);
        Namespace namespace = attempt.namespace;
        RolloutOperations.startIfNone(run, random, namespace);
        int number = Run.pickNumber(random, namespace.rollouts.keySet());
        Namespace.Rollout rollout = controls(attempt, number);
        if (rollout == null) {
            send(attempt, number, "promote");
            return;
        }
        Namespace.Pending change = rollout.change();
        Origin origin = change.origin().continuedBy(attempt.origin());
        attempt.reviews(change.values(), attempt.origin())
                .skipsSteps(change.values(), attempt.origin())
                .rejectIf(namespace.rejectsAny(change.values(), origin.check()), Rejection.MALFORMED)
                .rejectIf(rollout.rewritten(), Rejection.CONFLICT);
        if (send(attempt, number, "promote")) {
            Invariant.OUTCOMES.checkEquals(
                    "completed", attempt.response().json().getString("state"), "the state after promote");
            namespace.complete(number, origin, false);
        }
    }

    private static void retry(Run run, Random random) {
        Attempt attempt = run.attempt(random).mayOverride(random).maySetCheck(random);
        Namespace namespace = attempt.namespace;
        if (namespace.retryable().isEmpty()) {
            RolloutOperations.startIfNone(run, random, namespace);
            control(
                    new Attempt(run, Actor.ANN, namespace),
                    Run.pickNumber(random, namespace.rollouts.keySet()),
                    "abort");
            run.verify();
        }
        if (namespace.failed.isEmpty()) {
            send(attempt.writes(Set.of()).rejectIf(true, Rejection.NOT_FOUND), 99_999, "retry");
            return;
        }
        int number = random.nextInt(6) == 0 || namespace.retryable().isEmpty()
                ? Run.pick(random, namespace.failed.keySet())
                : Run.pick(random, namespace.retryable());
        Namespace.Rollout failed = namespace.failed.get(number);
        Map<String, String> changes = failed.change().values();
        boolean cancelled = namespace.cancelled.contains(number);
        boolean overwrite = random.nextBoolean();
        long nowMs = run.server.clock.wallMs();
        Plan plan = cancelled && failed.plan().atMs() > nowMs
                ? failed.plan()
                : failed.plan().at(failed.plan().steps().isEmpty() ? nowMs : 0);
        Origin origin = failed.change()
                .origin()
                .retriedBy(
                        attempt.origin(),
                        failed.plan().atMs() == 0
                                && new ReviewRequests(run, namespace).approversRemain(failed.change()));
        attempt.rejectIf(
                        !namespace.retryable().contains(number)
                                || (namespace.isOutdated(failed.change()) && !(cancelled && overwrite)),
                        Rejection.CONFLICT)
                .mayRejectIf(namespace.purgedUpTo >= 0 && !namespace.retryable().contains(number), Rejection.NOT_FOUND);
        RolloutOperations.predictStart(attempt, changes, origin, plan);
        if (attempt.send(
                "POST",
                namespace.path() + "/rollouts/" + number + "/retry",
                new JsonObject().put("overwrite", overwrite))) {
            namespace.retained = cancelled ? namespace.retained : 0;
            namespace.cancelled.remove(number);
            RolloutOperations.started(
                    run,
                    namespace,
                    attempt.response().json().getInteger("number"),
                    namespace.pending(changes, origin),
                    plan);
        }
    }

    /** Checks that only the latest failed rollout and cancelled schedules retain values, and that they are the ones it had. */
    static void verifyRetained(Run run, Namespace namespace) {
        for (JsonObject listed : run.inspect(namespace.path() + "/rollouts").list("rollouts")) {
            int number = listed.getInteger("number");
            Invariant.RETAINED.checkEquals(
                    namespace.retryable().contains(number),
                    listed.getBoolean("retryable", false),
                    "retryable in rollout " + number + " of " + namespace.name);
        }
        for (int number : namespace.retryable()) {
            Map<String, String> values = new TreeMap<>();
            for (JsonObject change :
                    run.inspect(namespace.path() + "/rollouts/" + number).list("changes")) {
                values.put(
                        change.getString("key"), change.getJsonObject("after").getString("value"));
            }
            Invariant.RETAINED.checkEquals(
                    namespace.failed.get(number).change().values(), values, "the retained values");
        }
    }
}
