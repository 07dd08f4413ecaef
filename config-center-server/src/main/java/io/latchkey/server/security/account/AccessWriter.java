package io.latchkey.server.security.account;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Future;
import java.util.List;

/**
 * Carries out changes of users, roles and tokens, on one event loop. Each is decided on all that was committed before
 * it.
 */
public record AccessWriter(LocalTreeView view) {
    private static final int ROUNDS_MAX = 20;

    /**
     * Loop only.
     *
     * @param by who makes the change, for the audit trail
     * @return the tree just after it; fails with {@link AccessChangeException}, or as {@link LocalTreeView#submit} does
     */
    public Future<DataTree> perform(RequestAttribution by, AccessChange.Plan plan) {
        return view.sync().compose(tree -> attempt(by, plan, tree, 1));
    }

    private Future<DataTree> attempt(RequestAttribution by, AccessChange.Plan plan, DataTree tree, int round) {
        List<Request> ops = AccessChange.plan(tree, plan);
        if (ops.isEmpty()) {
            return Future.succeededFuture(tree);
        }
        return view.submit(new Submission(0, 0, by.caller(), null, new Request.Multi(ops)))
                .compose(committed -> {
                    ErrorCode error = committed.result().error();
                    if (error == ErrorCode.OK) {
                        return Future.succeededFuture(committed.tree());
                    }
                    return round < ROUNDS_MAX
                            ? attempt(by, plan, committed.tree(), round + 1)
                            : Future.failedFuture(AccessChangeException.conflict(
                                    "the change was rejected with " + error + "; retry"));
                });
    }
}
