package io.latchkey.server.http.locks;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoop;
import io.latchkey.server.http.support.Json;
import io.latchkey.server.http.support.Need;
import io.latchkey.server.http.support.Problem;
import io.latchkey.server.http.support.Reply;
import io.latchkey.server.lock.ForcedReleases;
import io.latchkey.server.lock.ForcedReleases.ForcedRelease;
import io.latchkey.server.lock.LockInspection;
import io.latchkey.server.security.authz.Target;
import io.latchkey.server.security.authz.Verb;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;

/** Takes locks away from their holders, and shows who has done that. */
public record ForcedReleaseRoutes(HttpLoop loop) {
    private static final String ADDRESS = "/api/v1/locks/forced-releases";
    private static final String LIMIT = "limit";
    private static final int LIMIT_DEFAULT = 100;
    private static final int REASON_MAX = 500;
    private static final Set<String> FIELDS = Set.of("path", "entry", "token", "reason");

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(ADDRESS, Need.locks(Verb.READ), this::list, LIMIT),
                Endpoint.of(POST, ADDRESS, Need.inside(Verb.ADMINISTER), this::release)
                        .forAdministrators());
    }

    private void list(ApiRequest request) {
        int limit = request.query(LIMIT, LIMIT_DEFAULT, 1, ForcedReleases.KEPT_MAX);
        loop.read(request, tree -> {
            JsonArray array = Json.array(
                    ForcedReleases.newest(tree, limit).stream()
                            .filter(done ->
                                    request.visitor().reads(done.what().order().path())),
                    done -> json(done));
            return Reply.ok(new JsonObject().put("forcedReleases", array));
        });
    }

    private void release(ApiRequest request) {
        ForcedReleases.Order order = order(request);
        request.require(Verb.ADMINISTER, Target.path(order.path()));
        loop.serving();
        request.answer(loop.timed(new ForcedReleases(loop.view())
                        .perform(order, request.visitor().caller()))
                .map(done -> {
                    loop.reads().show(done.zxid());
                    return Reply.ok(json(done));
                }));
    }

    private static ForcedReleases.Order order(ApiRequest request) {
        JsonObject json = request.json(FIELDS);
        String reason = BodyFields.text(json, "reason").strip();
        if (reason.isEmpty() || reason.length() > REASON_MAX) {
            throw Problem.badRequest("\"reason\" is required and must have 1 to " + REASON_MAX + " characters");
        }
        return new ForcedReleases.Order(
                BodyFields.text(json, "path"),
                BodyFields.text(json, "entry"),
                LockRoutes.token(json),
                author(request),
                request.visitor().address(),
                reason);
    }

    /** The name of who takes the lock away. It is required, since the holder may want to ask this person. */
    private static String author(ApiRequest request) {
        String author = request.note(0).author().strip();
        if (author.isEmpty()) {
            throw Problem.badRequest("a forced release must have an author; send your name in the " + ApiRequest.AUTHOR
                    + " header, as percent-encoded UTF-8");
        }
        return author;
    }

    private static JsonObject json(ForcedRelease.Done done) {
        ForcedRelease what = done.what();
        return new JsonObject()
                .put("path", what.order().path())
                .put("name", LockInspection.name(what.order().path()))
                .put("entry", what.order().entry())
                .put("token", Json.zxid(what.order().token()))
                .put("session", Json.session(what.session()))
                .put("owner", what.owner())
                .put("held", what.held())
                .put("author", what.order().author())
                .put("from", what.order().from())
                .put("reason", what.order().reason())
                .put("zxid", Json.zxid(done.zxid()))
                .put("timeMs", done.timeMs());
    }
}
