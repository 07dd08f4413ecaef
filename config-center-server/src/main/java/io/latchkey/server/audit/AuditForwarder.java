package io.latchkey.server.audit;

import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Forwards audit records to an external sink in commit order. There is no queue: undelivered records remain in the
 * audit log, including across restarts. Confined to one event loop.
 */
public final class AuditForwarder {
    private static final int BATCH_SIZE = 500;
    private static final int RETRY_MS = 5_000;

    /** A destination for audit records. */
    public interface Sink {
        /** Returns the position of the last delivered record. Called at startup and after each failure. */
        Future<AuditPosition> position(DataTree tree);

        /** Delivers the next records. After a failure, some of them may have been delivered. */
        Future<?> deliver(List<AuditRecord> records);
    }

    private final Vertx vertx;
    private final LocalTreeView view;
    private final Sink receiver;
    private boolean busy;
    private @Nullable AuditPosition position;
    /** The version of the audit log that has been fully delivered. */
    private @Nullable ZNode deliveredTrail;

    private AuditForwarder(Vertx vertx, LocalTreeView view, Sink receiver) {
        this.vertx = vertx;
        this.view = view;
        this.receiver = receiver;
    }

    /** Forwards records for as long as the view is active. Call on the view's event loop. */
    public static void send(Vertx vertx, LocalTreeView view, Sink receiver) {
        AuditForwarder forwarder = new AuditForwarder(vertx, view, receiver);
        view.started().onSuccess(started -> {
            view.addListener(batch -> forwarder.poll());
            forwarder.poll();
        });
    }

    private void poll() {
        DataTree tree = view.tree();
        if (busy || (position != null && AuditTrail.node(tree) == deliveredTrail)) {
            return;
        }
        busy = true;
        Future<AuditPosition> from = position == null ? receiver.position(tree) : Future.succeededFuture(position);
        from.compose(last -> forwardAfter(tree, last)).onComplete(done -> {
            position = done.succeeded() ? done.result() : null;
            if (done.succeeded()) {
                busy = false;
                poll();
            } else {
                vertx.setTimer(RETRY_MS, timer -> {
                    busy = false;
                    poll();
                });
            }
        });
    }

    private Future<AuditPosition> forwardAfter(DataTree tree, AuditPosition last) {
        return WorkerPool.AUDIT
                .run(vertx, () -> AuditTrail.after(tree, last, BATCH_SIZE))
                .compose(records -> {
                    if (records.isEmpty()) {
                        deliveredTrail = AuditTrail.node(tree);
                        return Future.succeededFuture(last);
                    }
                    return receiver.deliver(records).map(taken -> AuditPosition.of(records.getLast()));
                });
    }
}
