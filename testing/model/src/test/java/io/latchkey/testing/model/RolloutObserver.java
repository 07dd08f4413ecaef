package io.latchkey.testing.model;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Observes the transitions that the server makes automatically. The model does not predict when a rollout advances. It
 * checks that every transition was allowed, and that no required one is missing.
 */
final class RolloutObserver {
    private static final long LATE_MS_MAX = 10 * 60_000;
    private static final long WARNING_MS = 60 * 60_000;

    private final Run run;
    private final Namespace namespace;

    /** The namespace before this round, on which the server based its decisions. */
    private final Namespace before;

    /** The schedules that have not started after this round. */
    private final Set<Integer> stillScheduled = new HashSet<>();

    private RolloutObserver(Run run, Namespace namespace) {
        this.run = run;
        this.namespace = namespace;
        this.before = namespace.copy();
    }

    /** Lets time pass, which runs one round of the server's rollout driver. */
    static void advance(Run run, long ms) {
        run.trace.add("    " + ms + " ms pass");
        run.server.clock.advance(ms);
        for (Namespace namespace : run.namespaces) {
            namespace.warnings.forEach(warning -> checkWarning(run, namespace, warning));
            if (!namespace.rollouts.isEmpty()) {
                new RolloutObserver(run, namespace).observe();
            }
            namespace.restored = false;
            namespace.endings.clear(); // No response reports what a round has ended.
        }
        run.verify();
    }

    static void end(Namespace namespace, int number) {
        namespace.rollouts.remove(number);

        namespace.grays.values().removeIf(gray -> gray.rollout() == number);
    }

    /** The server updates its warnings at the start of a round. */
    private static void checkWarning(Run run, Namespace namespace, Namespace.Warning warning) {
        if (run.server.clock.wallMs() - warning.sinceMs() < WARNING_MS) {
            String cluster = run.inspect("/api/v1/cluster").text();
            Invariant.WARNED.check(
                    cluster.contains(
                            "rollout " + warning.rollout() + " of namespace '" + namespace.name + "' was rolled back"),
                    () -> "the cluster status lacks the rollback of rollout " + warning.rollout());
        }
    }

    private void observe() {
        List<JsonObject> observed = new ArrayList<>();
        for (int number : namespace.rollouts.keySet()) {
            observed.add(run.inspect(namespace.path() + "/rollouts/" + number).json());
        }
        observed.stream()
                .filter(rollout -> rollout.getString("state").equals("scheduled"))
                .forEach(rollout -> stillScheduled.add(rollout.getInteger("number")));
        // A schedule can be cancelled because of a rollout that started or completed in the same round.
        observed.sort(Comparator.comparing(
                        (JsonObject rollout) -> rollout.getString("state").equals("cancelled"))
                .thenComparing(rollout -> rollout.getInteger("release", 0)));
        for (JsonObject rollout : observed) {
            follow(rollout.getInteger("number"), rollout);
        }
    }

    private void follow(int number, JsonObject observed) {
        Namespace.Rollout rollout = before.rollouts.get(number);
        String state = observed.getString("state").equals("paused") && !observed.containsKey("gray")
                ? Namespace.Rollout.PAUSED_SCHEDULE
                : observed.getString("state");
        String what =
                "rollout " + number + " of " + namespace.name + " is " + state + " " + observed.getValue("outcome", "");
        if (!state.equals(rollout.state())) {
            run.trace.add("    " + what);
        }
        checkRequired(number, rollout, observed.getBoolean("active") || state.equals("completed"), state, what);
        checkVerification(rollout, observed, what);
        switch (state) {
            case "completed" -> {
                checkStart(rollout, what);
                checkDelivery(rollout, what);
                checkGates(rollout, Integer.MAX_VALUE, what);
                namespace.complete(
                        number,
                        rollout.change().origin(),
                        !rollout.plan().steps().isEmpty());
            }
            case "rolled-back" -> {
                Invariant.REPORTS_TRUSTED.check(
                        rollout.harmed(), () -> what + ", but no instance with its values rejected them");
                Invariant.OUTCOMES.check(!rollout.plan().pausesOnHarm(), () -> what + ", but must pause on harm");
                namespace.fail(number);
                namespace.warnings.add(new Namespace.Warning(number, run.server.clock.wallMs()));
            }
            case "superseded", "aborted", "cancelled" -> {
                // One round can start a schedule, and then the successor that supersedes it.
                boolean started = !rollout.isScheduled() || state.equals("superseded");
                Invariant.OUTCOMES.check(
                        isObsolete(number, rollout) || (started ? hasDueSuccessor(rollout) : mayFail(rollout)),
                        () -> what + " without a reason");
                if (started && rollout.isScheduled()) {
                    checkStart(rollout, what);
                    checkDelivery(rollout, what);
                } else if (!started) {
                    namespace.failed.put(number, namespace.rollouts.get(number));
                    namespace.cancelled.add(number);
                }
                end(namespace, number);
            }
            case "running", "paused" -> followProgress(number, rollout, observed, what);
            case Namespace.Rollout.PAUSED_SCHEDULE -> {
                Invariant.OUTCOMES.check(
                        before.restored || rollout.state().equals(state), () -> what + " without a reason");
                namespace.rollouts.put(number, namespace.rollouts.get(number).withState(state));
            }
            default -> Invariant.OUTCOMES.checkEquals(rollout.state(), state, "the state of rollout " + number);
        }
    }

    private static void checkVerification(Namespace.Rollout rollout, JsonObject observed, String what) {
        boolean unverified = observed.getBoolean("unverified", false);
        Invariant.OUTCOMES.check(
                !unverified
                        || rollout.plan().allowsUnverified()
                        || has(observed, "events", "type", Set.of("resumed", "repeated")),
                () -> what + " and unverified, although neither its plan nor a user allowed that");
        Invariant.OUTCOMES.check(
                unverified || observed.getInteger("step") == 0 || has(observed, "coverage", "role", Set.of("required")),
                () -> what + " without a required application, but is not marked as unverified");
    }

    private static boolean has(JsonObject json, String array, String field, Set<String> values) {
        return json.getJsonArray(array).stream()
                .anyMatch(each -> values.contains(((JsonObject) each).getString(field)));
    }

    private void checkRequired(int number, Namespace.Rollout rollout, boolean active, String state, String what) {
        boolean due = rollout.plan().atMs() <= run.server.clock.wallMs();
        Invariant required = run.isTight(namespace) ? Invariant.WITHDRAWABLE : Invariant.OUTCOMES;
        required.check(
                !active || !rollout.harmed() || (rollout.plan().pausesOnHarm() && state.equals("paused")),
                () -> what + ", although an instance rejected its values");
        required.check(!active || !wasObsolete(number, rollout), () -> what + ", although its keys changed");
        if (before.restored || rollout.state().equals(Namespace.Rollout.PAUSED_SCHEDULE)) {
            Invariant.PAUSED_AFTER_BACKUP.check(
                    isObsolete(number, rollout)
                            || state.equals(rollout.isScheduled() ? Namespace.Rollout.PAUSED_SCHEDULE : "paused"),
                    () -> what + ", although a backup was restored and no user has resumed it");
        } else if (rollout.isScheduled()) {
            required.check(!due || !state.equals("scheduled") || changedConcurrently(), () -> what + " after its time");
            Invariant.OUTCOMES.check(due || state.equals("scheduled") || !active, () -> what + " before its time");
        }
    }

    /** With several rollouts in one round, a decision can lose to another and is then repeated in the next round. */
    private boolean changedConcurrently() {
        return before.rollouts.size() > 1;
    }

    private boolean isObsolete(int number, Namespace.Rollout rollout) {
        return wasObsolete(number, rollout) || namespace.rollouts.get(number).rewritten();
    }

    /** Returns whether it was scheduled, and a later schedule of one of its keys is due. */
    private boolean hasDueSuccessor(Namespace.Rollout rollout) {
        return rollout.plan().atMs() != 0
                && before.rollouts.values().stream()
                        .anyMatch(other -> other.isScheduled()
                                && other.plan().atMs() > rollout.plan().atMs()
                                && other.plan().atMs() <= run.server.clock.wallMs()
                                && !Collections.disjoint(
                                        other.change().values().keySet(),
                                        rollout.change().values().keySet()));
    }

    private boolean wasObsolete(int number, Namespace.Rollout rollout) {
        return before.isOutdated(rollout.change())
                || rollout.rewritten()
                || (!rollout.isScheduled()
                        && before.grays.values().stream().noneMatch(gray -> gray.rollout() == number));
    }

    /** Returns whether the server has a reason to reject the rollout's next step. */
    private boolean mayFail(Namespace.Rollout rollout) {
        Namespace.Pending change = rollout.change();
        return run.isTight(namespace)
                || (before.policy().review() && !change.origin().approved())
                || before.rejectsAny(change.values(), change.origin().check())
                || (rollout.isScheduled()
                        && (run.server.clock.wallMs() - rollout.plan().atMs() > LATE_MS_MAX
                                || !(change.origin().waived() || before.policy().accepts(rollout.plan()))
                                || (!rollout.plan().steps().isEmpty()
                                        && namespace.grays.size() >= GrayOperations.RELEASES_MAX)
                                || before.grays.values().stream()
                                        .anyMatch(gray -> gray.rollout() == 0
                                                && rollout.changesAny(
                                                        gray.change().values().keySet()))));
    }

    /** A schedule is checked again at its time. A rollout in progress keeps its plan. */
    private void checkStart(Namespace.Rollout rollout, String what) {
        if (!rollout.isScheduled()) {
            return;
        }
        boolean deletesOnlyAbsentKeys = rollout.plan().steps().isEmpty()
                && rollout.change().values().entrySet().stream()
                        .allMatch(change -> change.getValue() == null && namespace.value(change.getKey()) == null);
        Invariant.STAGED.check(
                rollout.change().origin().waived()
                        || deletesOnlyAbsentKeys
                        || before.policy().accepts(rollout.plan()),
                () -> what + ", although the namespace now rejects its plan");
        namespace.rollouts.forEach((each, other) -> Invariant.ORDERED.check(
                !stillScheduled.contains(each)
                        || other.rewritten()
                        || other.plan().atMs() >= rollout.plan().atMs()
                        || !other.changesAny(rollout.change().values().keySet()),
                () -> what + " before the earlier schedule " + each));
    }

    /** @param step the position that the rollout has reached */
    private static void checkGates(Namespace.Rollout rollout, int step, String what) {
        List<String> steps = rollout.plan().steps();
        int lastPassed =
                steps.subList(0, Math.min(steps.size(), Math.max(0, step - 1))).lastIndexOf(Plan.GATE) + 1;
        Invariant.GATED.check(
                lastPassed <= rollout.progress().opened(),
                () -> what + " after the gate in step " + lastPassed + ", where no user has resumed it");
    }

    private void checkDelivery(Namespace.Rollout rollout, String what) {
        Namespace.Pending change = rollout.change();
        // A schedule that only deletes absent keys delivers nothing.
        boolean empty = rollout.plan().steps().isEmpty()
                && change.values().entrySet().stream()
                        .allMatch(each -> each.getValue() == null && before.value(each.getKey()) == null);
        Invariant.REVIEWED.check(
                empty || !before.policy().review() || change.origin().approved(), () -> what + " without an approval");
        Invariant.VALIDATED.check(
                !before.rejectsAny(change.values(), change.origin().check()), () -> what + " with an invalid value");
    }

    private void followProgress(int number, Namespace.Rollout rollout, JsonObject observed, String what) {
        String state = observed.getString("state");
        if (state.equals("paused")
                && !rollout.state().equals(state)
                && "failed".equals(observed.getJsonObject("outcome").getString("cause"))) {
            Invariant.OUTCOMES.check(before.restored || mayFail(rollout), () -> what + " without a reason");
        }
        checkStart(rollout, what);
        int step = observed.getInteger("step");
        checkGates(rollout, step, what);
        int grayNumber = observed.getInteger("gray");
        Audience audience = Audience.of(
                run.inspect(namespace.path() + "/gray/" + grayNumber).json());
        Namespace.Gray gray = before.grays.get(grayNumber);
        if (gray == null || gray.audience() != audience) {
            checkDelivery(rollout, what);
        }

        Invariant.GATED.check(
                audience != Audience.ALL || step == rollout.plan().steps().size(),
                () -> what + " and reaches all instances in step " + step);

        Namespace.Rollout current = namespace.rollouts.get(number);
        String cause =
                state.equals("paused") ? observed.getJsonObject("outcome").getString("cause", "") : "";
        boolean isGate = step > 0 && rollout.plan().steps().get(step - 1).equals(Plan.GATE);
        Invariant.GATED.check(isGate || !cause.equals("gate"), () -> what + " without a gate");
        Namespace.Progress progress =
                rollout.progress().reach(step, isGate && (cause.equals("gate") || cause.equals("rejected")));
        namespace.grays.put(grayNumber, new Namespace.Gray(current.change(), audience, number));
        namespace.rollouts.put(number, current.withState(state).withHarm(false).withProgress(progress));
    }
}
