package io.latchkey.server.http.support;

import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.LocalTreeView.LoopObserver;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What readers by HTTP have seen of the tree, and what they wait for on one event loop. The answers of one server never
 * go back in time: the next request of a client may come by another connection, to another event loop whose view lags a
 * moment behind. Then it waits until that view has caught up with what any loop has shown. Loop only.
 */
public final class HttpReadTracker implements SubscriptionDispatcher.Host, LoopObserver {
    private static final int SURVEYS_MAX = 4;

    private final LocalTreeView view;
    private final AtomicLong shown;
    private final Map<Promise<Void>, BooleanSupplier> waiters = new LinkedHashMap<>();
    private int needs;
    private final Deque<Runnable> queuedSurveys = new ArrayDeque<>();
    private int surveys;

    /** @param shown the newest zxid that was shown by any loop of the server */
    public HttpReadTracker(LocalTreeView view, AtomicLong shown) {
        this.view = view;
        this.shown = shown;
        view.setEager(false);
        view.addObserver(this);
    }

    /**
     * Somebody needs to see each transaction at once; {@link #release} ends it. While nobody does, the view of this
     * loop is lazy, and readers catch up by themselves.
     */
    @Override
    public void need() {
        needs++;
        view.setEager(true);
    }

    @Override
    public void release() {
        needs--;
        view.setEager(needs > 0);
    }

    /** To be called before a client is told of the tree at this zxid. */
    @Override
    public void show(long zxid) {
        shown.accumulateAndGet(zxid, Math::max);
    }

    /** The present tree, which is no older than what has been shown. Mostly completes at once. */
    public Future<DataTree> tree() {
        view.catchUp();
        long floor = shown.get();
        return until(() -> view.tree().zxid() >= floor || !view.state().serving())
                .map(done -> {
                    if (view.tree().zxid() < floor) {
                        throw ProblemException.notServing();
                    }
                    return view.tree();
                });
    }

    /**
     * Waits until a condition is true, which concerns the tree or this server's role in the ensemble. It goes on when
     * the leader is lost meanwhile, so the caller has to limit the time.
     *
     * @param condition checked now, and whenever something may have changed
     */
    public Future<Void> until(BooleanSupplier condition) {
        if (condition.getAsBoolean()) {
            return Future.succeededFuture();
        }
        Promise<Void> promise = Promise.promise();
        waiters.put(promise, condition);
        need();
        return promise.future();
    }

    /** The result of {@link #until} is no longer needed. */
    public void forget(Future<Void> future) {
        for (Promise<Void> promise : List.copyOf(waiters.keySet())) {
            if (promise.future() == future) {
                remove(promise);
            }
        }
    }

    /**
     * Limits how many responses workers have built, or are building, that this loop has not yet charged. Workers would
     * otherwise outpace a busy loop and fill the heap.
     */
    <T> Future<T> throttled(Supplier<Future<T>> survey) {
        Promise<T> result = Promise.promise();
        queuedSurveys.add(() -> survey.get().andThen(result).onComplete(done -> {
            surveys--;
            startSurveys();
        }));
        startSurveys();
        return result.future();
    }

    private void startSurveys() {
        while (surveys < SURVEYS_MAX && !queuedSurveys.isEmpty()) {
            surveys++;
            queuedSurveys.remove().run();
        }
    }

    private void remove(Promise<Void> promise) {
        if (waiters.remove(promise) != null) {
            release();
        }
    }

    @Override
    public void onCaughtUp(ServerState state) { // not before: the tree shows no transaction earlier
        for (Map.Entry<Promise<Void>, BooleanSupplier> waiter : List.copyOf(waiters.entrySet())) {
            if (waiter.getValue().getAsBoolean()) {
                remove(waiter.getKey());
                waiter.getKey().complete();
            }
        }
    }
}
