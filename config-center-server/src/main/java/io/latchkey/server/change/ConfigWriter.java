package io.latchkey.server.change;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.common.ExpansionQueue;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.effect.ChangeEffects;
import io.latchkey.server.config.effect.Effect;
import io.latchkey.server.config.effect.PendingChange;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.format.ValidationIssue;
import io.latchkey.server.config.validation.ValueValidator;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The only way in which the server submits a {@link ConfigWrite}. Each attempt runs the same stages against one tree:
 * authorize, plan, review, validate, submit. If a precondition of the plan no longer holds, the transaction fails and
 * all stages run again on the tree in which it failed. A rejection or an empty plan never reaches the leader, so the
 * view must have synced since a client's request arrived. Confined to one event loop.
 */
public record ConfigWriter(
        LocalTreeView view, PendingStores stores, ExpansionQueue expansions, LongSupplier wallClockMs) {
    /** The maximum number of planning attempts. A change is planned again after a concurrent update of the same key. */
    private static final int ATTEMPTS_MAX = 50;

    /**
     * An applied change.
     *
     * @param before the tree that it was planned against
     * @param after the tree immediately after the change
     * @param warnings the issues in values that were accepted anyway
     */
    public record AppliedChange(ConfigTree before, ConfigTree after, List<ValidationIssue> warnings) {}

    /**
     * @param reviewNeeded whether the change is possible only through approved drafts
     * @param rolloutNeeded whether it is possible only as a rollout
     */
    public record Preview(boolean reviewNeeded, boolean rolloutNeeded, List<ValidationIssue> warnings) {}

    /**
     * Applies a change as one transaction.
     *
     * @return a future completed on the event loop; fails with {@link ConfigWriteException}, {@link
     *     io.latchkey.server.replica.NotServingException}, {@link io.latchkey.server.replica.ReadOnlyException} or
     *     {@link io.latchkey.server.replica.OverloadedException}
     */
    public Future<AppliedChange> perform(ConfigChange change) {
        view.catchUp();
        Promise<AppliedChange> result = Promise.promise();
        repeat(change, new ValueValidator(expansions), new ConfigTree(view.tree()), 1, result);
        return result.future();
    }

    /** Runs every stage except the submission. A missing review or rollout is an error only if the change publishes drafts. */
    public Future<Preview> preview(ConfigChange change) {
        view.catchUp();
        return plan(change, new ConfigTree(view.tree())).compose(plan -> {
            if (plan.hasSource(PendingChange.Kind.DRAFT)) {
                requirePolicies(plan);
            }
            return validate(plan, new ValueValidator(expansions))
                    .map(warnings ->
                            new Preview(plan.missingApproval() != null, plan.missingRollout() != null, warnings));
        });
    }

    private static Vertx vertx() {
        return Vertx.currentContext().owner();
    }

    private record Accepted(CheckedPlan plan, List<ValidationIssue> warnings) {}

    /** @param applied null if the change must be planned again, against {@code tree} */
    private record Outcome(@Nullable AppliedChange applied, ConfigTree tree) {
        static Outcome of(AppliedChange applied) {
            return new Outcome(applied, applied.after());
        }

        static Outcome retryOn(DataTree tree) {
            return new Outcome(null, new ConfigTree(tree));
        }
    }

    /**
     * The attempts complete one promise, because composed futures would retain the plan and the tree of every earlier
     * attempt, outside the memory that the request is charged for.
     *
     * @param validator shared by all attempts, so that they share its CPU budget
     */
    private void repeat(
            ConfigChange change,
            ValueValidator validator,
            ConfigTree before,
            int round,
            Promise<AppliedChange> result) {
        attempt(change, validator, before, round)
                .onComplete(
                        outcome -> {
                            AppliedChange applied = outcome.applied();
                            if (applied == null) {
                                repeat(change, validator, outcome.tree(), round + 1, result);
                            } else {
                                result.complete(applied);
                            }
                        },
                        result::fail);
    }

    private Future<Outcome> attempt(ConfigChange change, ValueValidator validator, ConfigTree before, int round) {
        return plan(change, before)
                .compose(plan -> {
                    requirePolicies(plan);
                    return validate(plan, validator).map(warnings -> new Accepted(plan, warnings));
                })
                .compose(accepted -> submit(accepted, round));
    }

    private Future<CheckedPlan> plan(ConfigChange change, ConfigTree before) {
        return change.write().isExpensive()
                ? expansions.run(
                        vertx(),
                        new ExpansionQueue.Job(
                                change.write().namespace(), before.tree().memoryBytes()),
                        () -> CheckedPlan.of(change, before, stores, wallClockMs.getAsLong()))
                : Future.succeededFuture(before)
                        .map(tree -> CheckedPlan.of(change, tree, stores, wallClockMs.getAsLong()));
    }

    private static void requirePolicies(CheckedPlan plan) {
        KeyedMessage missing = plan.missingApproval();
        String missingRollout = plan.missingRollout();
        if (missing != null) {
            throw new ConfigWriteException(ConfigFailureReason.REVIEW_NEEDED, missing);
        } else if (missingRollout != null) {
            throw new ConfigWriteException(ConfigFailureReason.ROLLOUT_NEEDED, missingRollout);
        }
    }

    /** Uses the formats as they will be after the change, which may itself declare or restore them. */
    private Future<List<ValidationIssue>> validate(CheckedPlan plan, ValueValidator validator) {
        ChangeEffects effects = plan.effects();
        if (effects == null) {
            return Future.succeededFuture(List.of());
        }
        return validator
                .validate(vertx(), effects.before(), effects.after(), plan.candidates())
                .map(verdict -> {
                    if (verdict.rejected()) {
                        throw ConfigWriteException.malformed(
                                verdict.errors(),
                                plan.hasSource(PendingChange.Kind.GRAY_RELEASE, PendingChange.Kind.ROLLOUT));
                    }
                    return verdict.issues();
                });
    }

    private Future<Outcome> submit(Accepted accepted, int round) {
        CheckedPlan plan = accepted.plan();
        if (plan.effects() == null) {
            return Future.succeededFuture(Outcome.of(new AppliedChange(plan.before(), plan.before(), List.of())));
        }
        return view.submit(plan.submission(), plan::isUrgent).compose(committed -> {
            ErrorCode error = committed.result().error();
            ConfigTree after = new ConfigTree(committed.tree());
            if (error == ErrorCode.OK) {
                return Future.succeededFuture(Outcome.of(new AppliedChange(plan.before(), after, accepted.warnings())));
            } else if (!isLostRace(error)) {
                return Future.failedFuture(rejection(error));
            } else if (round >= ATTEMPTS_MAX) {
                return Future.failedFuture(new ConfigWriteException(
                        ConfigFailureReason.TOO_CONTENDED,
                        "the write conflicted with concurrent updates " + ATTEMPTS_MAX + " times; retry"));
            }
            return Future.succeededFuture(Outcome.retryOn(committed.tree()));
        });
    }

    static ConfigWriteException rejection(ErrorCode error) {
        if (error == ErrorCode.NO_AUTH) { // The plan has already passed the ACLs.
            return new ConfigWriteException(ConfigFailureReason.REVIEW_NEEDED, ReviewCheck.advice(Effect.Kind.PUBLISH));
        }
        String message = switch (error) {
            case BAD_ARGUMENTS -> "the change exceeds the maximum transaction size; split it into several requests";
            case QUOTA_EXCEEDED ->
                "the change would exceed the memory limit of the namespace (by default half of the data limit,"
                        + " including history and drafts), a quota under /zookeeper/quota, or the data limit of the cluster."
                        + " Run 'latchkey memory' to see what uses the memory and 'latchkey memory free' to purge history, or"
                        + " raise the limit ('latchkey namespace NS --bytes N', or -Xmx in jvm.options)";
            default -> "the change was rejected with " + error;
        };
        return new ConfigWriteException(ConfigFailureReason.NOT_ACCEPTED, message);
    }

    private static boolean isLostRace(ErrorCode error) {
        return switch (error) {
            case BAD_VERSION, NO_NODE, NODE_EXISTS, NOT_EMPTY, NO_CHILDREN_FOR_EPHEMERALS -> true;
            default -> false;
        };
    }
}
