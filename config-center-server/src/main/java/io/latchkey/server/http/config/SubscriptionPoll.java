package io.latchkey.server.http.config;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.delivery.ChangeSet;
import io.latchkey.server.delivery.ChangeSubscriber;
import io.latchkey.server.delivery.ChangeSubscription;
import io.latchkey.server.delivery.HeldKeys;
import io.latchkey.server.delivery.HttpSubscribers;
import io.latchkey.server.delivery.SubscriptionCursor;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.delivery.Withheld;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestLimiter;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** One request of an HTTP subscriber: records its acknowledgment and waits for its next changes. Event loop only. */
final class SubscriptionPoll implements ChangeSubscriber {
    private final HttpLoopContext loop;
    private final SubscriptionDispatcher dispatcher;
    private final ApiRequest request;
    private final SubscriptionView view;
    private final HttpSubscribers.Request status;
    private final SubscriptionCursor cursor;
    private final boolean acknowledges;
    private final ChangeSubscription feed;
    private final List<KeyChange> changes = new ArrayList<>();
    private long bytes;
    private long zxid;
    private boolean waiting;
    private boolean caughtUp;
    private boolean done;

    /** @param pending whether the client is still applying the values up to its cursor */
    SubscriptionPoll(
            HttpLoopContext loop,
            SubscriptionDispatcher dispatcher,
            ApiRequest request,
            SubscriptionView view,
            HttpSubscribers.Request status,
            SubscriptionCursor cursor,
            boolean pending) {
        this.loop = loop;
        this.dispatcher = dispatcher;
        this.request = request;
        this.view = view;
        this.status = status;
        this.cursor = cursor;
        this.zxid = cursor.zxid();
        this.acknowledges = cursor.complete() && !pending;
        this.feed = new ChangeSubscription(dispatcher, request.namespace(), this, cursor.zxid());
    }

    void start(int waitMs) {
        RequestLimiter.onComplete(request.context(), this::stop);
        if (cursor.zxid() < 0 || !cursor.afterKey().isEmpty()) {
            afterSync(() -> sendSnapshot(cursor, false));
            return;
        }
        DataTree tree = loop.view().tree();
        if (!needsSnapshot(zxid, tree)) {
            advance(zxid);
        }
        waiting = waitMs > 0 && cursor.complete();
        if (!waiting) {
            afterSync(this::subscribe);
        } else if (!done) {
            subscribe();
        }
        // A partitioned server also has no changes, so an empty response requires the leader's confirmation.
        Vertx vertx = request.context().vertx();
        long timer = vertx.setTimer(
                waiting ? waitMs : loop.config().limits().responseTimeoutMs(), fired -> afterSync(this::timeOut));
        RequestLimiter.onComplete(request.context(), () -> vertx.cancelTimer(timer));
    }

    private void subscribe() {
        request.requireStillAuthorized(loop.view().tree());
        dispatcher.add(feed);
    }

    private void afterSync(Runnable action) {
        if (done) {
            return;
        }
        loop.withTimeout(loop.view().sync())
                .<Void>map(tree -> {
                    if (!done) {
                        action.run();
                    }
                    return null;
                })
                .onFailure(this::fail);
    }

    private void timeOut() {
        if (caughtUp) {
            respond(true);
        } else if (waiting) {
            waiting = false; // responds as soon as it has caught up
            Vertx vertx = request.context().vertx();
            long timer = vertx.setTimer(loop.config().limits().responseTimeoutMs(), fired -> end());
            RequestLimiter.onComplete(request.context(), () -> vertx.cancelTimer(timer));
        } else {
            end();
        }
    }

    private void stop() {
        done = true;
        dispatcher.remove(feed);
    }

    private void fail(Throwable failure) {
        stop();
        request.respond(Future.failedFuture(failure));
    }

    private void respond(boolean complete) {
        respond(complete, loop.view().tree());
    }

    /** @param now a tree that contains the changes */
    private void respond(boolean complete, DataTree now) {
        stop();
        SubscriptionCursor next = new SubscriptionCursor(zxid, cursor.scope(), complete, "", null);
        SubscriptionCursor.Held before = cursor.held();
        HeldKeys keys = cursor.heldKeys().after(changes);
        if (!complete) { // The keys are sampled once the values are complete.
            request.respond(response(now, next));
        } else if (before == null || (keys.names().isEmpty() && !changes.isEmpty())) {
            respondInBackground(tree -> response(tree, next.with(view.heldAt(now, next.zxid(), loop.keys()))));
        } else {
            // A cursor that has not advanced may not have been checked against this tree.
            SubscriptionCursor.Held held =
                    zxid == cursor.zxid() ? before : SubscriptionCursor.Held.at(now, request.namespace(), zxid, keys);
            request.respond(response(now, next.with(held)));
        }
    }

    private ApiResponse response(DataTree tree, SubscriptionCursor next) {
        return view.response(loop.reader(tree, request.caller()), next, changes);
    }

    private void respondInBackground(Function<DataTree, ApiResponse> reading) {
        try {
            loop.readInBackground(request, reading);
        } catch (ProblemException notServing) {
            fail(notServing);
        }
    }

    private void sendSnapshot(SubscriptionCursor from, boolean replaced) {
        stop();
        status.sendingSnapshot();
        if (cursor.held() == null && feed.isLost(loop.view().tree())) {
            fail(ProblemException.withheld(Withheld.DATA_LOST, request.namespace()));
            return;
        }
        respondInBackground(tree -> {
            Withheld reason = view.withheld(tree);
            status.lostKeys(reason == null ? List.of() : reason.lostKeys());
            if (reason != null) {
                throw ProblemException.withheld(reason, request.namespace());
            }
            return view.snapshot(loop.reader(tree, request.caller()), tree, loop.keys(), from, replaced);
        });
    }

    /** Moves past transactions that do not affect the client, which therefore need no acknowledgment. */
    private void advance(long to) {
        zxid = Math.max(zxid, to);
        if (acknowledges) {
            status.acknowledge(zxid);
        }
    }

    /** Sends a snapshot if the client's gray values have changed. Returns whether the request is still open. */
    private boolean continuesAt(DataTree tree) {
        if (!done && view.scope(tree) != cursor.scope()) {
            sendSnapshot(SubscriptionCursor.NONE, false);
        }
        return !done;
    }

    @Override
    public boolean isFull() {
        return done;
    }

    @Override
    public List<KeyChange> filterVisible(List<KeyChange> all, DataTree tree) {
        return view.filter(all, tree);
    }

    @Override
    public boolean needsSnapshot(long from, DataTree tree) {
        return !cursor.canResume(tree, request.namespace(), view.scope(tree));
    }

    @Override
    public void sendSnapshot(DataTree tree) {
        sendSnapshot(SubscriptionCursor.NONE, feed.isReplaced());
    }

    @Override
    public void send(ChangeSet next) {
        if (!continuesAt(next.tree())) {
            return;
        }
        changes.addAll(next.changes());
        bytes += next.changes().stream().mapToLong(SubscriptionView::bytes).sum();
        zxid = next.isComplete() ? next.tree().zxid() : next.zxid();
        if (next.isComplete() || bytes >= SubscriptionView.PAGE_BYTES) {
            status.sendingChanges();
            respond(next.isComplete(), next.tree());
        }
    }

    @Override
    public void skip(ChangeSet skipped) {
        if (continuesAt(skipped.tree())) {
            advance(skipped.zxid());
        }
    }

    @Override
    public void caughtUp(long to) {
        if (done) {
            return;
        }
        caughtUp = true;
        advance(to);
        if (!waiting) {
            respond(true);
        }
    }

    @Override
    public void heartbeat(long to) {
        zxid = Math.max(zxid, to);
    }

    @Override
    public void onNotServing() {
        end();
    }

    /** The next request is authorized again. */
    @Override
    public void checkPermissions(DataTree tree, AccessPolicy policy) {
        if (!done) {
            respond(cursor.complete());
        }
    }

    @Override
    public boolean onAclChanged(ConfigKey key, DataTree before, DataTree after) {
        return request.caller().isAffectedByAcl(key, before, after);
    }

    @Override
    public void end() {
        if (!done) {
            fail(ProblemException.notServing());
        }
    }
}
