package io.latchkey.cli.config;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How the changes to one namespace reach its instances, and what happens to a rollout that is already in progress.
 *
 * @param rolloutPlan null to publish directly
 * @param active the rollout in progress, or null
 */
record PlanRoute(
        ChangePlan plan,
        @Nullable RolloutPlan rolloutPlan,
        @Nullable Rollout active) {
    /** @param options null for a command that never starts a rollout */
    static PlanRoute of(Publisher publisher, ChangePlan plan, @Nullable RolloutOptions options)
            throws InterruptedException {
        if (options == null) {
            return new PlanRoute(plan, null, null);
        }
        RolloutPlan rolloutPlan = plan.changes().isEmpty() ? null : options.planFor(publisher, plan.to());
        if (rolloutPlan != null && plan.createsNamespace()) {
            publisher
                    .notes()
                    .accept(plan.to().namespace()
                            + ": the namespace is new, so its keys are published without a rollout");
            return new PlanRoute(plan, null, null);
        }
        return new PlanRoute(
                plan, rolloutPlan, plan.createsNamespace() ? null : Rollout.inProgress(publisher.client(), plan.to()));
    }

    ChangeRequest request(List<ChangePlan.Step> part) {
        return new ChangeRequest(
                plan.to(), part.stream().map(ChangePlan.Step::change).toList(), rolloutPlan);
    }

    /** Returns whether the rollout in progress already makes the changes with the same plan, as after an interrupted command. */
    boolean joinsActive() {
        return rolloutPlan != null
                && active != null
                && active.delivers(plan.changes())
                && active.plan().satisfies(rolloutPlan);
    }

    /** Returns whether the rollout in progress would overwrite the declared state. A direct publish supersedes it anyway. */
    boolean abortsActive() {
        if (active == null || joinsActive()) {
            return false;
        }
        Set<String> keys = Set.copyOf(active.keys());
        boolean superseded = rolloutPlan == null && plan.changes().stream().anyMatch(step -> keys.contains(step.key()));
        return !superseded && keys.stream().anyMatch(plan.declares());
    }

    /** Describes the rollout in progress and its fate. */
    List<String> describe(boolean dryRun) {
        if (active == null) {
            return List.of();
        }
        String consequence = joinsActive()
                ? "; it already makes these changes"
                : abortsActive() ? (dryRun ? "; it would be aborted" : "; it is to be aborted") : "";
        return List.of("  " + active.describe() + consequence);
    }
}
