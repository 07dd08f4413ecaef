package io.latchkey.server.config;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Submission.Note;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;

/**
 * Applies configuration changes on one event loop, each as one transaction. If a precondition of the plan no longer
 * holds, the transaction fails and the change is planned again on the tree in which it failed. Because this server may
 * lag, it catches up with everything committed before the request arrived before it rejects a change.
 */
public record ConfigWriter(LocalTreeView view) {
    /** The maximum number of planning attempts. A change is planned again after a concurrent update of the same key. */
    private static final int ATTEMPTS_MAX = 50;

    /**
     * An applied change.
     *
     * @param before the tree that it was planned against
     * @param after the tree immediately after the change
     */
    public record AppliedChange(ConfigTree before, ConfigTree after) {}

    /**
     * Applies a change. Confined to the event loop.
     *
     * @param caller the author of the change; must be trusted
     * @return a future completed on the event loop; fails with {@link ConfigWriteException}, {@link
     *     io.latchkey.server.replica.NotServingException}, {@link io.latchkey.server.replica.ReadOnlyException} or
     *     {@link io.latchkey.server.replica.OverloadedException}
     */
    public Future<AppliedChange> perform(ConfigWrite write, @Nullable Note note, Caller caller) {
        view.catchUp();
        return new PendingChange(view, write, note, caller).attempt(new ConfigTree(view.tree()), 1);
    }

    /** A requested change, retried as needed. */
    private record PendingChange(
            LocalTreeView view, ConfigWrite write, @Nullable Note note, Caller caller) {
        Future<AppliedChange> attempt(ConfigTree before, int round) {
            if (write.isExpensive()) {
                return write.planInBackground(Vertx.currentContext().owner(), before)
                        .compose(plan -> submit(plan, before, round), failure -> onRejected(failure, round));
            }
            WritePlan plan;
            try {
                plan = write.plan(before);
            } catch (ConfigWriteException rejection) {
                return onRejected(rejection, round);
            }
            return submit(plan, before, round);
        }

        private Future<AppliedChange> onRejected(Throwable failure, int round) {
            return round > 1 || !(failure instanceof ConfigWriteException)
                    ? Future.failedFuture(failure)
                    : view.sync().compose(tree -> attempt(new ConfigTree(tree), 2));
        }

        private Future<AppliedChange> submit(WritePlan plan, ConfigTree before, int round) {
            if (plan.requests().isEmpty()) {
                return Future.succeededFuture(new AppliedChange(before, before));
            }
            Caller by = plan.mark() == null ? caller : plan.mark().attachTo(caller);
            Submission submission = new Submission(0, 0, by, note, new Request.Multi(plan.requests()));
            return view.submit(submission).compose(committed -> {
                ErrorCode error = committed.result().error();
                ConfigTree after = new ConfigTree(committed.tree());
                if (error == ErrorCode.OK) {
                    return Future.succeededFuture(new AppliedChange(before, after));
                } else if (error == ErrorCode.NO_AUTH) { // ACLs do not apply here.
                    return Future.failedFuture(reviewNeeded());
                } else if (!isLostRace(error)) {
                    return Future.failedFuture(
                            new ConfigWriteException(ConfigFailureReason.NOT_ACCEPTED, toException(error)));
                } else if (round >= ATTEMPTS_MAX) {
                    return Future.failedFuture(new ConfigWriteException(
                            ConfigFailureReason.TOO_CONTENDED,
                            "the write conflicted with concurrent updates " + ATTEMPTS_MAX + " times; retry"));
                }
                return attempt(after, round + 1);
            });
        }
    }

    private static ConfigWriteException reviewNeeded() {
        return new ConfigWriteException(
                ConfigFailureReason.REVIEW_NEEDED,
                "this namespace requires review; nothing was changed. Save a draft, have another user approve it,"
                        + " and publish it. Users with administer permission can bypass review");
    }

    private static String toException(ErrorCode error) {
        if (error == ErrorCode.BAD_ARGUMENTS) {
            return "the change exceeds the maximum transaction size; split it into several requests";
        }
        return error == ErrorCode.QUOTA_EXCEEDED
                ? "the change would exceed the memory limit of the namespace (by default half of the data limit,"
                        + " including history and drafts), a quota under /zookeeper/quota, or the data limit of the cluster."
                        + " Run 'latchkey memory' to see what uses the memory and 'latchkey memory free' to purge history, or"
                        + " raise the limit ('latchkey namespace NS --bytes N', or -Xmx in jvm.options)"
                : "the change was rejected with " + error;
    }

    private static boolean isLostRace(ErrorCode error) {
        return switch (error) {
            case BAD_VERSION, NO_NODE, NODE_EXISTS, NOT_EMPTY, NO_CHILDREN_FOR_EPHEMERALS -> true;
            default -> false;
        };
    }
}
