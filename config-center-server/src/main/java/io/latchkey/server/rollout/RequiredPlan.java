package io.latchkey.server.rollout;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.RolloutSettings;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The plan of a namespace that requires rollouts. A less careful plan would make the requirement meaningless. */
record RequiredPlan(RolloutPlan required) {
    /**
     * Checks a rollout that is being created or started. The pipeline rejects a plan without steps.
     *
     * @throws ConfigWriteException if its plan is less careful than required
     */
    static void check(ConfigTree config, Rollout rollout) {
        RolloutSettings policy = NamespaceSettings.rolloutPolicy(config.tree(), rollout.namespace());
        RolloutSpec spec = rollout.spec();
        boolean applies = policy.required()
                && policy.plan() != null
                && !spec.plan().steps().isEmpty()
                && !spec.provenance().approval().rolloutWaived();
        String violation = applies ? new RequiredPlan(RolloutPlan.defaultOf(policy)).violation(spec.plan()) : null;
        if (violation != null) {
            throw new ConfigWriteException(
                    ConfigFailureReason.ROLLOUT_NEEDED,
                    "this namespace requires a rollout that is as careful as its plan: " + violation
                            + ". Users with administer permission can override this with a reason");
        }
    }

    /** Returns the first rule that a plan breaks, or null. */
    @Nullable
    String violation(RolloutPlan plan) {
        if (!hasEveryStep(plan.steps())) {
            return "the steps must include " + text(required.steps()) + " or smaller ones, but are "
                    + text(plan.steps());
        } else if (plan.holdMs() < required.holdMs()) {
            return "the hold must be at least " + required.holdMs() + " ms, but is " + plan.holdMs() + " ms";
        } else if (plan.pauseOnHarm() && !required.pauseOnHarm()) {
            return "harm must cause a rollback, not a pause";
        } else if (plan.allowUnverified() && !required.allowUnverified()) {
            return "it must not allow unverified completion; start it without that option, and resume it if it pauses";
        }
        return plan.exclude().stream()
                .filter(name -> !required.exclude().contains(name))
                .map(name -> "application '" + name + "' must not be excluded")
                .findFirst()
                .orElse(null);
    }

    /** Each required step needs a separate step of at most its size, and each gate must come before any larger step. */
    private boolean hasEveryStep(List<RolloutStep> steps) {
        int next = 0;
        RolloutStep limit = RolloutStep.ALL;
        for (RolloutStep needed : required.steps()) {
            limit = needed.isGate() ? limit : needed;
            RolloutStep step;
            do {
                if (next == steps.size()) {
                    return false;
                }
                step = steps.get(next++);
                if (!step.isGate() && !step.isWithin(limit)) {
                    return false;
                }
            } while (step.isGate() != needed.isGate());
        }
        return true;
    }

    private static String text(List<RolloutStep> steps) {
        return steps.stream().map(RolloutStep::toString).collect(Collectors.joining(","));
    }
}
