package io.latchkey.server.security.account;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.OverloadedException;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.LongConsumer;

/**
 * Applies changes to users, roles and tokens. Confined to one event loop.
 *
 * <p>Changes run one at a time. Planning a change takes time proportional to the number of tokens, and concurrent
 * changes conflict, so a burst would otherwise block the loop with retries. Callers take turns, so that one caller's
 * burst does not delay the sign-ins of others.
 */
public final class AccessWriter {
    static final int QUEUED_PER_CALLER_MAX = 256;

    private static final int QUEUED_MAX = 4_096;
    private static final int ATTEMPTS_MAX = 20;

    private final LocalTreeView view;
    private final LongConsumer beforeExpose;
    /** Queued changes by caller, in the order of the callers' next turns. */
    private final Map<String, Queue<Change>> queues = new LinkedHashMap<>();

    private int queued;
    private boolean running;

    private record Change(RequestAttribution by, AccessChange.Plan plan, Promise<DataTree> result) {}

    public AccessWriter(LocalTreeView view) {
        this(view, zxid -> {});
    }

    /** @param beforeExpose receives the zxid of each change before its caller learns of it */
    public AccessWriter(LocalTreeView view, LongConsumer beforeExpose) {
        this.view = view;
        this.beforeExpose = beforeExpose;
    }

    /**
     * Applies a change. Confined to the event loop.
     *
     * @param by the author of the change, for the audit log
     * @return the tree immediately after the change; fails with {@link AccessChangeException} or as {@link
     *     LocalTreeView#submit} does
     */
    public Future<DataTree> perform(RequestAttribution by, AccessChange.Plan plan) {
        Queue<Change> own = queues.get(by.principal());
        if (queued >= QUEUED_MAX || (own != null && own.size() >= QUEUED_PER_CALLER_MAX)) {
            return Future.failedFuture(
                    new OverloadedException("too many changes to users, roles and tokens are in progress"));
        }
        Change change = new Change(by, plan, Promise.promise());
        queues.computeIfAbsent(by.principal(), principal -> new ArrayDeque<>()).add(change);
        queued++;
        if (!running) {
            runNext();
        }
        return change.result().future();
    }

    private void runNext() {
        running = queued > 0;
        if (!running) {
            return;
        }
        String caller = queues.keySet().iterator().next();
        Queue<Change> own = Objects.requireNonNull(queues.remove(caller));
        Change change = own.remove();
        queued--;
        if (!own.isEmpty()) {
            queues.put(caller, own);
        }
        view.sync()
                .compose(tree -> attempt(change.by(), change.plan(), tree, 1))
                .map(tree -> {
                    beforeExpose.accept(tree.zxid());
                    return tree;
                })
                .onComplete(change.result())
                .onComplete(done -> view.runLater(this::runNext));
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
                    return round < ATTEMPTS_MAX
                            ? attempt(by, plan, committed.tree(), round + 1)
                            : Future.failedFuture(AccessChangeException.conflict(
                                    "the change was rejected with " + error + "; retry"));
                });
    }
}
