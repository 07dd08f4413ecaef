package io.latchkey.server.http.locks;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.locks.DeadlockList;
import io.latchkey.server.api.locks.DeadlocksEvent;
import io.latchkey.server.api.locks.LockList;
import io.latchkey.server.api.locks.LockList.Layout;
import io.latchkey.server.api.locks.LockPlace;
import io.latchkey.server.common.Cursor;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.lock.Deadlock;
import io.latchkey.server.lock.DeadlockSnapshot;
import io.latchkey.server.lock.LockInspector;
import io.latchkey.server.lock.LockQueue;
import io.latchkey.server.lock.LockQueueEntry;
import io.latchkey.server.lock.QueueType;
import io.latchkey.server.lock.SemaphoreLayout;
import io.latchkey.server.lock.SortOrder;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.MinHold;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Endpoints that show the holders and waiters of locks. */
public record LockViewRoutes(HttpLoopContext loop) {
    private static final String PATH = "path";
    private static final String ORDER = "order";
    private static final String LIMIT = "limit";
    private static final String PLACES = "places";
    private static final String TOKEN = "token";
    private static final long ANY_TOKEN = -1;

    private static final int LOCKS = 1_000;
    private static final int LOCKS_MAX = 1_000;
    private static final int ENTRIES_EACH = 100;
    private static final int ENTRIES_MAX = 1_000;
    /** The limit across all locks, which keeps a response to a few MB. */
    private static final int ENTRIES_ALL_MAX = 100_000;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(
                        "/api/v1/locks",
                        RequiredPermission.someLocks(Action.READ),
                        this::locks,
                        PATH,
                        ORDER,
                        LIMIT,
                        "after",
                        PLACES,
                        TOKEN),
                Endpoint.of(GET, "/api/v1/locks/deadlocks", RequiredPermission.locks(Action.READ), this::deadlocks));
    }

    private void locks(ApiRequest request) {
        String path = request.query(PATH);
        SortOrder order = order(request);
        int limit = request.query(LIMIT, LOCKS, 1, LOCKS_MAX);
        Cursor after = request.after();
        int entriesMax = request.query(PLACES, ENTRIES_EACH, 1, ENTRIES_MAX);
        if (path == null && (long) limit * entriesMax > ENTRIES_ALL_MAX) {
            throw ProblemException.badRequest(
                    LIMIT + " multiplied by " + PLACES + " must not exceed " + ENTRIES_ALL_MAX);
        }
        String tokenText = request.query(TOKEN);
        long token = tokenText == null ? ANY_TOKEN : LockRoutes.token(tokenText);
        if (path != null && token != ANY_TOKEN) {
            throw ProblemException.badRequest(PATH + " and " + TOKEN + " are mutually exclusive");
        }
        if (path != null) {
            request.require(Action.READ, Resource.path(path));
        }
        loop.readInBackground(
                request,
                tree -> ApiResponse.ok(
                        path == null
                                ? all(request.caller(), tree, order, after, limit, entriesMax, token)
                                : singleLock(tree, path, entriesMax)));
    }

    private void deadlocks(ApiRequest request) {
        DeadlockSnapshot visible = loop.locks().deadlocks().visibleTo(request.caller()::canRead);
        request.respond(ApiResponse.ok(new DeadlockList(deadlocks(visible), loop.wallClockMs())));
    }

    private static SortOrder order(ApiRequest request) {
        String order = request.query(ORDER);
        if (order == null || order.equals("name")) {
            return SortOrder.NAME;
        } else if (order.equals("waiting")) {
            return SortOrder.WAITING;
        } else if (order.equals("held")) {
            return SortOrder.HELD;
        }
        throw ProblemException.badRequest("order must be name, waiting or held, but is '" + order + "'");
    }

    private LockList all(
            AuthenticatedCaller caller,
            DataTree tree,
            SortOrder order,
            @Nullable Cursor after,
            int limit,
            int entriesMax,
            long token) {
        LockInspector.QueueListing found = LockInspector.list(
                tree,
                order,
                after,
                limit,
                entriesMax,
                path -> (token == ANY_TOKEN || LockInspector.hasToken(tree, path, token))
                        && caller.isAllowed(Action.READ, Resource.path(path)),
                (entry, node) -> Objects.requireNonNullElse(
                        loop.locks().grantedMs(entry, node.czxid(), node.ctime()), node.ctime()));
        return describe(tree, found, null);
    }

    /** Returns the lock or election at a path. */
    private LockList singleLock(DataTree tree, String path, int entriesMax) {
        List<LockQueue> found = LockInspector.allAt(tree, path, entriesMax);
        Layout layout;
        if (found.isEmpty()) {
            layout = LockInspector.hasUnknownLayout(tree, path) ? Layout.UNKNOWN : Layout.EMPTY;
        } else {
            boolean onlyLatches = found.getFirst().kind() == QueueType.ELECTION
                    && tree.queue(path).size() == 0;
            layout = onlyLatches ? Layout.LEADER_LATCH : Layout.QUEUE;
        }
        return describe(tree, new LockInspector.QueueListing(found, found.size(), true, null), layout);
    }

    private LockList describe(DataTree tree, LockInspector.QueueListing found, @Nullable Layout layout) {
        DeadlockSnapshot deadlocks = loop.locks().deadlocks();
        return new LockList(
                found.total(),
                found.complete(),
                loop.wallClockMs(),
                loop.locks().knownSinceMs(),
                deadlocks.now().size(),
                deadlocks.certain(),
                ApiJson.list(found.queues(), queue -> lock(tree, queue)),
                layout,
                Objects.toString(found.next(), null));
    }

    private LockList.Lock lock(DataTree tree, LockQueue queue) {
        SemaphoreLayout semaphore = queue.kind() == QueueType.SEMAPHORE ? SemaphoreLayout.at(tree, queue.path()) : null;
        String parent = semaphore == null ? queue.path() : semaphore.permits();
        return new LockList.Lock(
                queue.path(),
                queue.name(),
                queue.kind().name(),
                queue.held(),
                ApiJson.list(queue.holders(), holder -> holder(parent, holder)),
                queue.waiting(),
                ApiJson.list(queue.queue(), LockViewRoutes::place));
    }

    private LockList.Holder holder(String parent, LockQueueEntry holder) {
        String path = ZPath.child(parent, holder.name());
        return new LockList.Holder(place(holder), loop.locks().grantedMs(path, holder.token(), holder.sinceMs()));
    }

    static LockPlace place(LockQueueEntry entry) {
        MinHold minHold = entry.minHold();
        return new LockPlace(
                entry.name(),
                LockQueueEntry.closesSession(entry.name(), entry.session()),
                entry.mode().name(),
                ApiJson.session(entry.session()),
                ApiJson.zxid(entry.token()),
                entry.sinceMs(),
                entry.owner(),
                minHold == null ? null : minHold.untilMs());
    }

    static DeadlocksEvent deadlocks(DeadlockSnapshot state) {
        return new DeadlocksEvent(state.total(), ApiJson.list(state.now(), LockViewRoutes::cycle));
    }

    private static DeadlocksEvent.Cycle cycle(Deadlock deadlock) {
        List<DeadlocksEvent.Link> links = new ArrayList<>();
        Deadlock.Wait before = deadlock.waits().getLast();
        for (Deadlock.Wait wait : deadlock.waits()) {
            links.add(new DeadlocksEvent.Link(
                    ApiJson.session(wait.session()), wait.owner(), blocking(before), awaited(wait), wait.sinceMs()));
            before = wait;
        }
        return new DeadlocksEvent.Cycle(deadlock.sinceMs(), deadlock.certain(), deadlock.describe(), links);
    }

    /** Returns the entry that is ahead of the waiter. */
    private static DeadlocksEvent.Lock blocking(Deadlock.Wait wait) {
        return new DeadlocksEvent.Lock(
                wait.lock(), LockInspector.name(wait.lock()), ApiJson.zxid(wait.before()), null, false, wait.held());
    }

    private static DeadlocksEvent.Lock awaited(Deadlock.Wait wait) {
        return new DeadlocksEvent.Lock(
                wait.lock(),
                LockInspector.name(wait.lock()),
                ApiJson.zxid(wait.token()),
                wait.entry(),
                LockQueueEntry.closesSession(wait.entry(), wait.session()),
                null);
    }
}
