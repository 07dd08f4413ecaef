package io.latchkey.compat.common;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.http.support.HttpReadTracker;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.LoopObserver;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Long polls that complete when a namespace changes. Each costs some memory but no thread. Confined to the event loop.
 */
final class LongPollRegistry implements LoopObserver {
    static final long FOREVER = Long.MAX_VALUE;

    private final Vertx vertx;
    private final LocalTreeView view;
    private final HttpReadTracker reads;
    /** Keyed by the names that they wait for. */
    private final Map<String, Set<LongPoll>> waits = new HashMap<>();

    private final Set<String> touched = new HashSet<>();
    /** Set if transactions were missed, so that anything may have changed. */
    private boolean missedTransactions;

    private boolean closed;

    LongPollRegistry(Vertx vertx, LocalTreeView view, HttpReadTracker reads) {
        this.vertx = vertx;
        this.view = view;
        this.reads = reads;
        view.addObserver(this);
    }

    /**
     * Completes when a change makes {@code over} true, the timeout elapses, the client disconnects or the server stops.
     *
     * @param end receives the action to run on a disconnect; not called if the wait completes immediately
     * @param names namespace names, each also matching names that continue with {@code -}
     */
    Future<Void> until(Consumer<Runnable> end, Set<String> names, Predicate<DataTree> over, long waitMs) {
        view.catchUp();
        if (closed || waitMs <= 0 || over.test(view.tree())) {
            return Future.succeededFuture();
        }
        LongPoll wait = new LongPoll(Set.copyOf(names), over);
        if (waitMs != FOREVER) {
            wait.timer = vertx.setTimer(waitMs, late -> wait.end());
        }
        wait.names.forEach(name ->
                waits.computeIfAbsent(name, first -> new LinkedHashSet<>()).add(wait));
        reads.onFeedAdded();
        end.accept(wait::end);
        return wait.promise.future();
    }

    /** Completes all waits immediately. */
    void close() {
        closed = true;
        all().forEach(LongPoll::end);
    }

    /** Returns the number of waits. */
    int count() {
        return all().size();
    }

    private Set<LongPoll> all() {
        Set<LongPoll> all = new LinkedHashSet<>();
        waits.values().forEach(all::addAll);
        return all;
    }

    @Override
    public void beforeReply(Committed committed) {
        if (!waits.isEmpty()) {
            for (ConfigKey key : KeyChange.touched(committed.changes())) {
                touched.add(key.namespace());
            }
            touched.addAll(GrayReleaseStore.touched(committed.changes()));
        }
    }

    @Override
    public void onLost() {
        missedTransactions = true;
    }

    @Override
    public void onCaughtUp(ServerState state) {
        if (!state.serving() || (!missedTransactions && touched.isEmpty())) {
            return;
        }
        Set<LongPoll> concerned = missedTransactions ? all() : new LinkedHashSet<>();
        for (String namespace : touched) {
            for (int end = namespace.length(); end > 0; end = namespace.lastIndexOf('-', end - 1)) {
                concerned.addAll(waits.getOrDefault(namespace.substring(0, end), Set.of()));
            }
        }
        missedTransactions = false;
        touched.clear();
        concerned.forEach(LongPoll::check);
    }

    private final class LongPoll {
        private static final long NONE = -1;

        private final Set<String> names;
        private final Predicate<DataTree> over;
        private final Promise<Void> promise = Promise.promise();
        private long timer = NONE;
        private boolean checkDue;

        LongPoll(Set<String> names, Predicate<DataTree> over) {
            this.names = names;
            this.over = over;
        }

        void check() {
            if (!checkDue) {
                checkDue = true;
                view.fanOut().run(() -> {
                    checkDue = false;
                    if (!promise.future().isComplete() && over.test(view.tree())) {
                        end();
                    }
                });
            }
        }

        void end() {
            if (promise.future().isComplete()) {
                return;
            }
            vertx.cancelTimer(timer);
            for (String name : names) {
                Set<LongPoll> others = waits.get(name);
                if (others != null && others.remove(this) && others.isEmpty()) {
                    waits.remove(name);
                }
            }
            reads.release();
            promise.complete();
        }
    }
}
