package io.latchkey.server.http.locks;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.BodyFields;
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
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;

/** Endpoints that force-release locks and list past forced releases. */
public record ForcedReleaseRoutes(HttpLoopContext loop) {
    private static final String ADDRESS = "/api/v1/locks/forced-releases";
    private static final String LIMIT = "limit";
    private static final int LIMIT_DEFAULT = 100;
    private static final int REASON_MAX = 500;
    private static final Set<String> FIELDS = Set.of("path", "entry", "token", "reason", "waiterOnly");

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(ADDRESS, RequiredPermission.locks(Action.READ), this::list, LIMIT),
                Endpoint.of(POST, ADDRESS, RequiredPermission.checkedByHandler(Action.ADMINISTER), this::release)
                        .forAdministrators());
    }

    private void list(ApiRequest request) {
        int limit = request.query(LIMIT, LIMIT_DEFAULT, 1, ForcedReleases.RETAINED_MAX);
        loop.readInBackground(request, tree -> {
            JsonArray array = ApiJson.array(
                    ForcedReleases.newest(tree, ForcedReleases.RETAINED_MAX).stream()
                            .filter(done ->
                                    request.caller().canRead(done.what().order().path()))
                            .limit(limit),
                    done -> json(done));
            return ApiResponse.ok(new JsonObject().put("forcedReleases", array));
        });
    }

    private void release(ApiRequest request) {
        JsonObject body = request.json(FIELDS);
        ForcedReleases.ReleaseRequest order = order(request, body);
        boolean waiterOnly = BodyFields.isTrue(body, "waiterOnly");
        request.require(Action.ADMINISTER, Resource.path(order.path()));
        loop.requireServing();
        ForcedReleases.Requester by = new ForcedReleases.Requester(
                request.caller().caller(), session -> requireMayClose(request.caller(), session));
        request.respond(loop.withTimeout(new ForcedReleases(loop.view()).perform(order, waiterOnly, by))
                .map(outcome -> {
                    loop.reads().beforeExpose(outcome.done().zxid());
                    return ApiResponse.ok(json(outcome.done())
                            .put("sessionClosed", outcome.sessionClosed())
                            .put("otherHolders", outcome.otherHolders()));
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

    static String reason(JsonObject json) {
        String reason = BodyFields.text(json, "reason").strip();
        if (reason.isEmpty() || reason.length() > REASON_MAX) {
            throw ProblemException.badRequest(
                    "\"reason\" is required and must have 1 to " + REASON_MAX + " characters");
        }
        return reason;
    }

    private static ForcedReleases.ReleaseRequest order(ApiRequest request, JsonObject json) {
        String reason = reason(json);
        return new ForcedReleases.ReleaseRequest(
                BodyFields.text(json, "path"),
                BodyFields.text(json, "entry"),
                LockRoutes.token(json),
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

    private static JsonObject json(ForcedRelease.Completed done) {
        ForcedRelease what = done.what();
        return new JsonObject()
                .put("path", what.order().path())
                .put("name", LockInspector.name(what.order().path()))
                .put("entry", what.order().entry())
                .put("token", ApiJson.zxid(what.order().token()))
                .put("session", ApiJson.session(what.session()))
                .put("owner", what.owner())
                .put("held", what.held())
                .put("author", what.order().author())
                .put("from", what.order().from())
                .put("reason", what.order().reason())
                .put("zxid", ApiJson.zxid(done.zxid()))
                .put("timeMs", done.timeMs());
    }
}
