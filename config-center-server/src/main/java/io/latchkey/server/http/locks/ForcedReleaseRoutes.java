package io.latchkey.server.http.locks;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.api.locks.ForcedReleaseList;
import io.latchkey.server.api.locks.ForcedReleaseRecord;
import io.latchkey.server.api.locks.ForcedReleaseRequest;
import io.latchkey.server.api.locks.ForcedReleaseResponse;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.lock.ForcedRelease;
import io.latchkey.server.lock.ForcedReleases;
import io.latchkey.server.lock.LockInspector;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import java.util.List;

/** Endpoints that force-release locks and list past forced releases. */
public record ForcedReleaseRoutes(HttpLoopContext loop) {
    private static final String ADDRESS = "/api/v1/locks/forced-releases";
    private static final String LIMIT = "limit";
    private static final int LIMIT_DEFAULT = 100;
    private static final int REASON_MAX = 500;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(ADDRESS, RequiredPermission.locks(Action.READ), this::list, LIMIT),
                Endpoint.of(POST, ADDRESS, RequiredPermission.checkedByHandler(Action.ADMINISTER), this::release)
                        .forAdministrators());
    }

    private void list(ApiRequest request) {
        int limit = request.query(LIMIT, LIMIT_DEFAULT, 1, ForcedReleases.RETAINED_MAX);
        loop.readInBackground(request, tree -> {
            return ApiResponse.ok(new ForcedReleaseList(ApiJson.list(
                    ForcedReleases.newest(tree, ForcedReleases.RETAINED_MAX).stream()
                            .filter(done ->
                                    request.caller().canRead(done.what().order().path()))
                            .limit(limit),
                    ForcedReleaseRoutes::describe)));
        });
    }

    private void release(ApiRequest request) {
        ForcedReleaseRequest body = request.body(ForcedReleaseRequest.class);
        ForcedReleases.ReleaseRequest order = order(request, body);
        request.require(Action.ADMINISTER, Resource.path(order.path()));
        loop.requireServing();
        ForcedReleases.Requester by = new ForcedReleases.Requester(
                request.caller().caller(), session -> requireMayClose(request.caller(), session));
        request.respond(loop.withTimeout(new ForcedReleases(loop.view()).perform(order, body.waiterOnly(), by))
                .map(outcome -> {
                    loop.reads().beforeExpose(outcome.done().zxid());
                    return ApiResponse.ok(new ForcedReleaseResponse(
                            describe(outcome.done()), outcome.sessionClosed(), outcome.otherHolders()));
                }));
    }

    /** The administrator of one lock must not end the client's other locks and registrations with it. */
    private void requireMayClose(AuthenticatedCaller caller, long session) {
        boolean allowed = caller.isAllowed(Action.ADMINISTER, Resource.ENSEMBLE)
                || SessionBinding.clientEphemerals(loop.latest(), session).stream()
                        .allMatch(path -> caller.isAllowed(Action.ADMINISTER, Resource.path(path)));
        if (!allowed) {
            throw ProblemException.notAllowed("the forced release must close session " + ApiJson.session(session)
                    + ", which has other locks or ephemeral znodes; that requires the administer permission on all of"
                    + " them, or on the server");
        }
    }

    static String reason(String text) {
        String reason = text.strip();
        if (reason.isEmpty() || reason.length() > REASON_MAX) {
            throw ProblemException.badRequest(
                    "\"reason\" is required and must have 1 to " + REASON_MAX + " characters");
        }
        return reason;
    }

    private static ForcedReleases.ReleaseRequest order(ApiRequest request, ForcedReleaseRequest body) {
        String reason = reason(body.reason());
        return new ForcedReleases.ReleaseRequest(
                body.path(),
                body.entry(),
                LockRoutes.positiveToken(body.token()),
                author(request),
                request.caller().address(),
                reason);
    }

    /**
     * Returns the name of the person forcing the release. It is required, because the holder may need to contact them.
     */
    private static String author(ApiRequest request) {
        String author = request.note(0).author().strip();
        if (author.isEmpty()) {
            throw ProblemException.badRequest("a forced release must have an author; send your name in the "
                    + ApiRequest.AUTHOR + " header, as percent-encoded UTF-8");
        }
        return author;
    }

    private static ForcedReleaseRecord describe(ForcedRelease.Completed done) {
        ForcedRelease what = done.what();
        return new ForcedReleaseRecord(
                what.order().path(),
                LockInspector.name(what.order().path()),
                what.order().entry(),
                ApiJson.zxid(what.order().token()),
                ApiJson.session(what.session()),
                what.owner(),
                what.held(),
                what.order().author(),
                what.order().from(),
                what.order().reason(),
                ApiJson.zxid(done.zxid()),
                done.timeMs());
    }
}
