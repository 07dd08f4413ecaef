package io.latchkey.server.http.locks;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.protocol.ZPath;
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
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Endpoints that show the holders and waiters of locks. */
public record LockViewRoutes(HttpLoopContext loop) {
    private static final String PATH = "path";
    private static final String LAYOUT = "layout";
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
        request.respond(ApiResponse.ok(deadlocks(loop.locks().deadlocks().visibleTo(request.caller()::canRead))
                .put("nowMs", loop.wallClockMs())));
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

    private JsonObject all(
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
        JsonObject json = respond(tree, found.queues(), found.total(), found.complete());
        return found.next() == null ? json : json.put("next", found.next().toString());
    }

    /** Returns the lock or election at a path, and the layout, which distinguishes a free lock from an unknown recipe. */
    private JsonObject singleLock(DataTree tree, String path, int entriesMax) {
        List<LockQueue> found = LockInspector.allAt(tree, path, entriesMax);
        String layout;
        if (found.isEmpty()) {
            layout = LockInspector.hasUnknownLayout(tree, path) ? "UNKNOWN" : "EMPTY";
        } else {
            boolean onlyLatches = found.getFirst().kind() == QueueType.ELECTION
                    && tree.queue(path).size() == 0;
            layout = onlyLatches ? "LEADER_LATCH" : "QUEUE";
        }
        return respond(tree, found, found.size(), true).put(LAYOUT, layout);
    }

    private JsonObject respond(DataTree tree, List<LockQueue> queues, int total, boolean complete) {
        JsonArray array = ApiJson.array(queues, queue -> lock(tree, queue));
        DeadlockSnapshot deadlocks = loop.locks().deadlocks();
        return new JsonObject()
                .put("total", total)
                .put("complete", complete)
                .put("nowMs", loop.wallClockMs())
                .put("knownSinceMs", loop.locks().knownSinceMs())
                .put("deadlocks", deadlocks.now().size())
                .put("certainDeadlocks", deadlocks.certain())
                .put("locks", array);
    }

    private JsonObject lock(DataTree tree, LockQueue queue) {
        SemaphoreLayout semaphore = queue.kind() == QueueType.SEMAPHORE ? SemaphoreLayout.at(tree, queue.path()) : null;
        String parent = semaphore == null ? queue.path() : semaphore.permits();
        return new JsonObject()
                .put("path", queue.path())
                .put("name", queue.name())
                .put("kind", queue.kind().name())
                .put("held", queue.held())
                .put("holders", ApiJson.array(queue.holders(), holder -> holder(parent, holder)))
                .put("waiting", queue.waiting())
                .put("queue", ApiJson.array(queue.queue(), entry -> entry(entry)));
    }

    private JsonObject holder(String parent, LockQueueEntry holder) {
        String path = ZPath.child(parent, holder.name());
        return entry(holder).put("heldSinceMs", loop.locks().grantedMs(path, holder.token(), holder.sinceMs()));
    }

    static JsonObject entry(LockQueueEntry entry) {
        JsonObject json = withEntry(new JsonObject(), entry.name(), entry.session())
                .put("mode", entry.mode().name())
                .put("session", ApiJson.session(entry.session()))
                .put("token", ApiJson.zxid(entry.token()))
                .put("sinceMs", entry.sinceMs())
                .put("owner", entry.owner());
        MinHold minHold = entry.minHold();
        return minHold == null ? json : json.put("minHoldUntilMs", minHold.untilMs());
    }

    private static JsonObject withEntry(JsonObject json, String name, long session) {
        json.put("entry", name);
        return LockQueueEntry.closesSession(name, session) ? json.put("closesSession", true) : json;
    }

    static JsonObject deadlocks(DeadlockSnapshot state) {
        JsonArray array = ApiJson.array(state.now(), deadlock -> deadlock(deadlock));
        return new JsonObject().put("total", state.total()).put("deadlocks", array);
    }

    private static JsonObject deadlock(Deadlock deadlock) {
        JsonArray cycle = new JsonArray();
        int size = deadlock.waits().size();
        for (int i = 0; i < size; i++) {
            Deadlock.Wait wait = deadlock.waits().get(i);
            Deadlock.Wait before = deadlock.waits().get((i + size - 1) % size);
            cycle.add(new JsonObject()
                    .put("session", ApiJson.session(wait.session()))
                    .put("owner", wait.owner())
                    .put("holds", lock(before.lock(), before.before()).put("held", before.held()))
                    .put("waitsFor", withEntry(lock(wait.lock(), wait.token()), wait.entry(), wait.session()))
                    .put("sinceMs", wait.sinceMs()));
        }
        return new JsonObject()
                .put("sinceMs", deadlock.sinceMs())
                .put("certain", deadlock.certain())
                .put("text", deadlock.describe())
                .put("cycle", cycle);
    }

    private static JsonObject lock(String path, long token) {
        return new JsonObject()
                .put("path", path)
                .put("name", LockInspector.name(path))
                .put("token", ApiJson.zxid(token));
    }
}
