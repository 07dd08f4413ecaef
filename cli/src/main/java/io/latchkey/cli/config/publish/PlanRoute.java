package io.latchkey.cli.config.publish;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.api.rollout.RolloutEvent;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How the changes to one namespace reach its instances, and what happens to a rollout that is already in progress.
 *
 * @param rolloutPlan null to publish directly
 * @param active the rollout in progress, or null
 * @param override whether the command bypasses the namespace's controls, including a user's pause
 * @param delayed whether the changes must wait for the rollout of an earlier namespace
 */
record PlanRoute(
        ChangePlan plan,
        @Nullable RolloutPlan rolloutPlan,
        @Nullable Rollout active,
        boolean override,
        boolean delayed) {
    /** What the command does about the rollout in progress. */
    enum Action {
        /** There is none, it is unrelated, or a direct publish is about to supersede it. */
        NONE,
        /** It already makes the changes with the same plan, as after an interrupted command. */
        JOIN,
        /** It would overwrite the declared state. */
        ABORT,
        /** A user has paused it, and the plan changes one of its keys. An edited file may still contain the suspect part. */
        STOP
    }

    /** @param options null for a command that never starts a rollout */
    static PlanRoute of(Publisher publisher, ChangePlan plan, @Nullable RolloutOptions options, boolean delayed)
            throws InterruptedException {
        boolean override = publisher.by().override();
        if (options == null) {
            return new PlanRoute(plan, null, null, override, delayed);
        }
        RolloutPlan rolloutPlan = plan.changes().isEmpty() ? null : options.planFor(publisher, plan.to());
        if (rolloutPlan != null
                && plan.createsNamespace()
                && !NamespacePlan.read(publisher.client(), plan.to()).isRequired()) {
            publisher
                    .notes()
                    .accept(plan.to().namespace()
                            + ": the namespace is new, so its keys are published without a rollout");
            rolloutPlan = null;
        }
        Declaration declared = plan.declaration();
        Rollout active = plan.createsNamespace()
                ? null
                : declared != null ? declared.active() : Rollout.inProgress(publisher.client(), plan.to());
        return new PlanRoute(plan, rolloutPlan, active, override, delayed);
    }

    ChangeRequest request(List<ChangePlan.Step> part) {
        return new ChangeRequest(
                plan.to(),
                part.stream().map(ChangePlan.Step::change).toList(),
                rolloutPlan,
                plan.claim().number());
    }

    Action action() {
        if (active == null) {
            return Action.NONE;
        } else if (rolloutPlan != null
                && active.delivers(plan.changes())
                && active.plan().satisfies(rolloutPlan)) {
            return Action.JOIN;
        }
        Set<String> keys = Set.copyOf(active.keys());
        boolean changesItsKeys = plan.changes().stream().anyMatch(step -> keys.contains(step.key()));
        if (keys.stream().noneMatch(plan.claim()::covers)) {
            return Action.NONE;
        } else if (changesItsKeys && active.isPausedByUser() && !override) {
            return Action.STOP;
        }
        return changesItsKeys && rolloutPlan == null && !delayed ? Action.NONE : Action.ABORT;
    }

    /** Aborts the rollout in progress if it is obsolete, and returns the route, which a concurrent pause can change. */
    PlanRoute abortObsolete(Publisher publisher) throws InterruptedException {
        if (active == null || action() != Action.ABORT) {
            return this;
        }
        plan.claim().verify(publisher.client()); // The rollout may belong to a newer job.
        Attribution by = publisher.by().withComment("its keys were applied with other values");
        int version = active.summary().version();
        try {
            active.control(publisher.client(), "abort", by, version);
        } catch (CliException e) {
            Rollout now = e.exitCode() == ExitCode.CONFLICT ? active.reload(publisher.client()) : active;
            if (now.summary().version() == version) {
                throw e;
            } else if (now.release() != 0) {
                throw new CliException(
                        ExitCode.CONFLICT, now.name() + " completed before it could be aborted; run the command again");
            }
            return new PlanRoute(plan, rolloutPlan, now.isActive() ? now : null, override, delayed)
                    .abortObsolete(publisher);
        }
        publisher.out().println(active.name() + " aborted");
        return this;
    }

    /** Describes the rollout in progress and its fate. */
    List<String> describe(boolean dryRun) {
        if (active == null) {
            return List.of();
        }
        String consequence = switch (action()) {
            case NONE -> "";
            case JOIN -> "; it already makes these changes";
            case ABORT -> dryRun ? "; it would be aborted" : "; it is to be aborted";
            case STOP -> "; a user must resume or abort it first";
        };
        return List.of("  " + active.describe() + consequence);
    }

    /** Reports {@link Action#STOP}. */
    static CommandResult stoppedBy(Rollout paused) {
        RolloutEvent pause = paused.outcome();
        return new CommandResult(
                        paused.status(),
                        List.of(
                                paused.namespace() + ": not changed, because rollout " + paused.number()
                                        + " is paused (" + pause.summary()
                                        + (pause.reason().isEmpty() ? "" : ": " + pause.reason()) + ")",
                                "to withdraw its values, revert its keys in the directory. To publish the directory as it is, run"
                                        + " 'latchkey rollout abort " + paused.arguments()
                                        + "', then this command again"))
                .with(ExitCode.ROLLOUT_PAUSED);
    }
}
