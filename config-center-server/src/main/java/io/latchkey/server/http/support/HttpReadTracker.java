package io.latchkey.server.http.support;

import io.latchkey.server.common.WorkerThrottle;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.LoopObserver;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Provides monotonic reads over HTTP and tracks what readers are waiting for on one event loop. A client's next request
 * may arrive on another event loop whose view lags slightly. That request waits until the view has caught up with what
 * any loop has exposed. Confined to the event loop.
 */
public final class HttpReadTracker implements SubscriptionDispatcher.Host, LoopObserver {
    private final LocalTreeView view;
    private final AtomicLong exposedZxid;
    private final Map<Future<Void>, Waiter> waiters = new LinkedHashMap<>();
    private int needs;
    final WorkerThrottle workers;

    private record Waiter(Promise<Void> promise, BooleanSupplier condition) {}

    /** @param exposedZxid the highest zxid exposed by any of the server's event loops */
    public HttpReadTracker(LocalTreeView view, AtomicLong exposedZxid) {
        this.view = view;
        this.exposedZxid = exposedZxid;
        this.workers = new WorkerThrottle(view.vertx());
        view.setEager(false);
        view.addObserver(this);
    }

    /**
     * Makes the view apply each transaction immediately, until {@link #release}. Otherwise the view is lazy and readers
     * catch up on demand.
     */
    @Override
    public void onFeedAdded() {
        needs++;
        view.setEager(true);
    }

    @Override
    public void release() {
        needs--;
        view.setEager(needs > 0);
    }

    /** Must be called before the tree at this zxid is exposed to a client. */
    @Override
    public void beforeExpose(long zxid) {
        exposedZxid.accumulateAndGet(zxid, Math::max);
    }

    /** Returns the current tree, which is at least as new as any already exposed. Usually completes immediately. */
    public Future<DataTree> tree() {
        view.catchUp();
        long floor = exposedZxid.get();
        return until(() -> view.tree().zxid() >= floor || !view.state().serving())
                .map(done -> {
                    if (view.tree().zxid() < floor) {
                        throw ProblemException.notServing();
                    }
                    return view.tree();
                });
    }

    /**
     * Waits for a condition on the tree or on this server's role. The wait survives the loss of the leader, so the
     * caller must apply a timeout.
     *
     * @param condition checked now and after every possible change
     */
    public Future<Void> until(BooleanSupplier condition) {
        if (condition.getAsBoolean()) {
            return Future.succeededFuture();
        }
        Promise<Void> promise = Promise.promise();
        waiters.put(promise.future(), new Waiter(promise, condition));
        onFeedAdded();
        return promise.future();
    }

    /** Cancels a wait started by {@link #until}. */
    public void cancel(Future<Void> future) {
        if (waiters.remove(future) != null) {
            release();
        }
    }

    @Override
    public void onCaughtUp(
            ServerState state) { // Not earlier, because the tree exposes no transaction before this point.
        for (Waiter waiter : List.copyOf(waiters.values())) {
            if (waiter.condition().getAsBoolean()) {
                cancel(waiter.promise().future());
                waiter.promise().tryComplete(); // An earlier waiter may have reentered by advancing the view.
            }
        }
    }
}
