package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/** The liveness and readiness probes. */
public record HealthRoutes(HttpLoopContext loop) {
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(GET, "/livez", RequiredPermission.NOTHING, this::live)
                        .asEssential(),
                Endpoint.of(GET, "/readyz", RequiredPermission.NOTHING, this::ready, "verbose")
                        .asEssential(),
                Endpoint.of(GET, "/healthz", RequiredPermission.NOTHING, this::ready, "verbose")
                        .asEssential());
    }

    private void live(ApiRequest request) {
        request.respond(ApiResponse.ok(new JsonObject().put("live", true)));
    }

    private void ready(ApiRequest request) {
        loop.latest();
        ServerState state = loop.view().state();
        JsonObject json = new JsonObject().put("ready", state.serving());
        if (request.query("verbose") != null && request.caller().isAllowed(Action.READ, Resource.ENSEMBLE)) {
            EngineStatus status = loop.engine().status();
            json.put("readOnly", status.disk().low())
                    .put("diskFreeBytes", status.disk().freeBytes())
                    .put("diskHangs", status.disk().hangs())
                    .put("serverId", state.serverId())
                    .put("role", state.role().name())
                    .put("phase", state.phase().name())
                    .put("leader", state.leader())
                    .put("lastDivergence", status.past().lastDivergence())
                    .put("attention", new ClusterWarnings(loop, status, request.caller()).messages());
        }
        request.respond(new ApiResponse(state.serving() ? 200 : 503, Map.of(), json));
    }
}
