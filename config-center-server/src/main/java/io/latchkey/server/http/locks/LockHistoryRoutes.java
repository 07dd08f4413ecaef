package io.latchkey.server.http.locks;

import io.latchkey.server.api.locks.LockHistory;
import io.latchkey.server.api.locks.RecordedHold;
import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.lock.LeaderLatches;
import io.latchkey.server.lock.LockInspector;
import io.latchkey.server.lock.SemaphoreLayout;
import io.latchkey.server.lock.history.HistoryGap;
import io.latchkey.server.lock.history.Hold;
import io.latchkey.server.lock.history.HoldQuery;
import io.latchkey.server.lock.history.HoldSearch;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The endpoint that lists past and current holds of locks, and terms of elections. */
public record LockHistoryRoutes(HttpLoopContext loop) {
    private static final String PATH = "path";
    private static final String FROM = "fromMs";
    private static final String TO = "toMs";
    private static final String LOST = "lost";
    private static final String BEFORE = "before";
    private static final String LIMIT = "limit";
    private static final int LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 1_000;
    private static final Pattern CURSOR = Pattern.compile("([0-7]?[0-9a-f]{1,15})(/.*)", Pattern.DOTALL);

    public List<Endpoint> endpoints() {
        return List.of(Endpoint.read(
                "/api/v1/locks/history",
                RequiredPermission.someLocks(Action.READ),
                this::history,
                PATH,
                FROM,
                TO,
                LOST,
                BEFORE,
                LIMIT));
    }

    private void history(ApiRequest request) {
        HoldQuery query = query(request);
        int server = loop.view().state().serverId();
        // The pool has one thread, so waiting requests hold no results and cannot occupy the lock monitor.
        loop.readInBackground(request, WorkerPool.LOCK_HISTORY_READS, tree -> {
            HoldSearch.Page page = loop.locks().history(query);
            long nowMs = loop.wallClockMs();
            List<HistoryGap> gaps = isUnsupported(tree, query.path())
                    ? List.of(new HistoryGap(0, nowMs, HistoryGap.Reason.UNSUPPORTED_RECIPE))
                    : page.gaps();
            HoldQuery.Cursor next = page.next();
            return ApiResponse.ok(new LockHistory(
                    List.of(server),
                    nowMs,
                    ApiJson.list(page.holds(), hold -> hold(hold, nowMs)),
                    ApiJson.list(gaps, LockHistoryRoutes::gap),
                    next == null ? null : Long.toHexString(next.token()) + next.path()));
        });
    }

    private static HoldQuery query(ApiRequest request) {
        String path = request.query(PATH);
        if (path != null) {
            if (!path.startsWith("/") || (path.endsWith("/") && path.length() > 1)) {
                throw ProblemException.badRequest(
                        PATH + " must be a znode path such as /locks/orders/42, but is '" + path + "'");
            }
            request.require(Action.READ, Resource.path(path));
        }
        long fromMs = request.query(FROM, 0, "a time in epoch milliseconds");
        long toMs = request.query(TO, Long.MAX_VALUE, "a time in epoch milliseconds");
        if (fromMs > toMs) {
            throw ProblemException.badRequest(FROM + " (" + fromMs + ") must not be after " + TO + " (" + toMs + ")");
        }
        AuthenticatedCaller caller = request.caller();
        return new HoldQuery(
                path,
                fromMs,
                toMs,
                request.isTrue(LOST),
                cursor(request.query(BEFORE)),
                request.query(LIMIT, LIMIT_DEFAULT, 1, LIMIT_MAX),
                lock -> path != null || caller.canRead(lock));
    }

    private static HoldQuery.@Nullable Cursor cursor(@Nullable String text) {
        if (text == null) {
            return null;
        }
        Matcher parts = CURSOR.matcher(text);
        if (!parts.matches()) {
            throw ProblemException.badRequest(
                    BEFORE + " must be the \"next\" value of a previous response, but is '" + text + "'");
        }
        return new HoldQuery.Cursor(Long.parseLong(parts.group(1), 16), parts.group(2));
    }

    private static boolean isUnsupported(DataTree tree, @Nullable String path) {
        return path != null
                && (path.length() > Hold.PATH_LENGTH_MAX
                        || LeaderLatches.isShared(tree, path)
                        || SemaphoreLayout.at(tree, path) != null
                        || (tree.queue(path).size() == 0 && LockInspector.hasUnknownLayout(tree, path)));
    }

    private static RecordedHold hold(Hold hold, long nowMs) {
        boolean started = hold.startMs() != Hold.UNOBSERVED;
        boolean open = hold.outcome() == Hold.Outcome.HELD;
        boolean timed = started && hold.outcome() != Hold.Outcome.UNKNOWN;
        return new RecordedHold(
                hold.path(),
                LockInspector.name(hold.path()),
                LockInspector.kind(hold.path()).name(),
                hold.mode().name(),
                hold.owner(),
                ApiJson.session(hold.session()),
                ApiJson.zxid(hold.token()),
                hold.requestedMs(),
                started ? hold.startMs() : null,
                started ? Math.max(0, hold.startMs() - hold.requestedMs()) : null,
                open ? null : hold.endMs(),
                timed ? Math.max(0, (open ? nowMs : hold.endMs()) - hold.startMs()) : null,
                hold.outcome().name(),
                hold.outcome().isLoss());
    }

    private static LockHistory.Gap gap(HistoryGap gap) {
        return new LockHistory.Gap(
                gap.fromMs(), gap.toMs(), gap.reason().name(), gap.reason().text());
    }
}
