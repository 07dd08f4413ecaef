package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.server.api.cluster.Liveness;
import io.latchkey.server.api.cluster.Readiness;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer.ServerState;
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
        request.respond(ApiResponse.ok(new Liveness(true)));
    }

    private void ready(ApiRequest request) {
        loop.latest();
        ServerState state = loop.view().state();
        Readiness.Details details = null;
        if (request.query("verbose") != null && request.caller().isAllowed(Action.READ, Resource.ENSEMBLE)) {
            EngineStatus status = loop.engine().status();
            details = new Readiness.Details(
                    status.disk().low(),
                    status.disk().freeBytes(),
                    status.disk().hangs(),
                    state.serverId(),
                    ServerList.role(state.role()),
                    state.phase().name(),
                    state.leader(),
                    status.past().lastDivergence(),
                    new ClusterWarnings(loop, status, request.caller()).messages());
        }
        request.respond(
                new ApiResponse(state.serving() ? 200 : 503, Map.of(), new Readiness(state.serving(), details)));
    }
}
