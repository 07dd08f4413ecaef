package io.latchkey.cli.config.publish;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.plan.PlanStep;
import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Warns if a plan undoes an override, a rollback or the withdrawal of a rollout, which its source may not contain yet. A
 * declared plan must not undo a rollback, because it runs unattended after every commit.
 */
record EmergencyWarnings(ApiClient client, ChangePlan plan, boolean dryRun, Consumer<String> notes) {
    void check() throws InterruptedException {
        if (plan.changes().isEmpty()) {
            return;
        }
        checkReleases();
        try {
            checkRollouts();
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.UNAVAILABLE) {
                throw e;
            } else if (e.exitCode() != ExitCode.NOT_FOUND) { // A new namespace has no history.
                warn("cannot check whether the plan repeats a withdrawn rollout: " + e.getMessage());
            }
        }
    }

    private void checkReleases() {
        Map<PlanStep.Undone, List<String>> keys =
                new TreeMap<>(Comparator.comparingInt(PlanStep.Undone::release).reversed());
        for (ChangePlan.Step step : plan.steps()) {
            PlanStep.Undone undone = step.undoes();
            if (undone != null) {
                keys.computeIfAbsent(undone, _ -> new ArrayList<>()).add(step.key());
            }
        }
        keys.forEach(this::report);
    }

    private void report(PlanStep.Undone undone, List<String> keys) {
        String message = "changing " + Table.abbreviate(keys) + " undoes the "
                + (undone.rollback() ? "rollback" : "override") + " by " + undone.author() + " in release "
                + undone.release() + reason(undone.comment());
        if (undone.rollback() && plan.declaration() != null) {
            String namespace = plan.to().namespace();
            // Undoing the whole rollback would also publish the bad values of its other keys.
            message += ". Revert the change in the source. If it is intended, first make it with 'latchkey put' or"
                    + " 'latchkey rm'";
            if (!dryRun) {
                throw new CliException(ExitCode.CONFLICT, namespace + ": " + message + ". Nothing was changed");
            }
        }
        warn(message);
    }

    /** Only the latest rollout that a user has aborted, or that was rolled back, retains its values. */
    private void checkRollouts() throws InterruptedException {
        for (Rollout listed : Rollout.list(client, plan.to())) {
            Set<String> keys = Set.copyOf(listed.keys());
            if (!listed.summary().retryable()
                    || listed.summary().state() == RolloutState.CANCELLED
                    || plan.changes().stream().noneMatch(step -> keys.contains(step.key()))) {
                continue;
            }
            List<String> repeated = listed.reload(client).keysWithValuesOf(plan.changes());
            RolloutEvent end = listed.outcome();
            if (!repeated.isEmpty()) {
                // An instance's reason can quote the value.
                warn("changing " + Table.abbreviate(repeated) + " repeats rollout " + listed.number() + ", which was "
                        + end.verb() + " (" + end.summary() + ")"
                        + reason(end.cause() == null ? end.reason() : ""));
            }
        }
    }

    private static String reason(String comment) {
        return comment.isEmpty() ? "" : ": " + comment;
    }

    private void warn(String text) {
        notes.accept("WARNING: " + plan.to().namespace() + ": " + text);
    }
}
