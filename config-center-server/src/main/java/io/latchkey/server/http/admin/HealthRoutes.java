package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.server.config.namespace.NamespaceQuota;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.lock.Deadlock;
import io.latchkey.server.monitoring.ClusterView;
import io.latchkey.server.monitoring.ReplicationLag;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.webhook.WebhookHealth;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The liveness and readiness probes, and the warnings that the verbose readiness probe lists. */
public record HealthRoutes(HttpLoopContext loop) {
    private static final long LAG_MS_MAX = 5_000;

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

    /** Returns the alerts that need an operator. Restarting this server would not resolve them. */
    static JsonArray alerts(HttpLoopContext loop, EngineStatus status, AuthenticatedCaller caller) {
        ClusterView cluster = loop.cluster();
        DataTree tree = loop.view().tree();
        Set<String> attention = new LinkedHashSet<>();
        Stream.of(
                        status.waitsFor(),
                        status.trouble(),
                        status.disk().low()
                                ? "the disk is nearly full, so this server is read-only unless another voter has space; free disk space"
                                : null,
                        hungDisk(status),
                        cluster.status()
                                .capacity()
                                .alert(tree, cluster.membership().of(tree)))
                .filter(Objects::nonNull)
                .forEach(attention::add);
        attention.addAll(NamespaceQuota.of(cluster.dataBytesMax(tree)).alerts(tree));
        attention.addAll(loop.dependencies().ledger().alerts());
        attention.addAll(disconnectedServers(loop));
        attention.addAll(laggingServers(loop, status));
        attention.addAll(cluster.status().clockSkew().alerts());
        for (Deadlock deadlock : loop.locks().deadlocks().now()) {
            attention.add(deadlock.summary());
        }
        for (ServerTls port : loop.dependencies().certificates(loop.config()).values()) {
            Stream.ofNullable(port.alert()).forEach(attention::add); // Ports may share a certificate.
        }
        attention.addAll(new TokenHealth(loop, tree).alerts(caller));
        attention.addAll(new WebhookHealth(tree).alerts(loop.wallClockMs(), loop::unsupportedReason));
        attention.addAll(loop.dependencies().alerts().active());
        return new JsonArray(List.copyOf(attention));
    }

    private static @Nullable String hungDisk(EngineStatus status) {
        if (!status.disk().hangs()) {
            return null;
        }
        return "disk stalled: a journal write has been in progress for "
                + status.disk().writingMs() / 1_000 + " s. "
                + (status.state().leading()
                        ? "Writes are blocked because there is no quorum without this server. "
                        : "Writes continue as long as a quorum of servers has working disks. ")
                + "Check the disk or volume of data.dir and data.logDir; the server resumes automatically when the"
                + " write completes";
    }

    /** Reports lagging servers. A stalled process keeps its links open for a while. */
    private static List<String> laggingServers(HttpLoopContext loop, EngineStatus status) {
        Map<Integer, ReplicationLag> lags = loop.cluster().status().lags(status);
        return lags == null
                ? List.of()
                : lags.entrySet().stream()
                        .filter(each -> each.getValue().ms() > LAG_MS_MAX)
                        .map(each -> "server " + each.getKey() + " has not acknowledged a write for "
                                + each.getValue().ms() / 1_000 + " s; check its process, disk and network")
                        .toList();
    }

    private static List<String> disconnectedServers(HttpLoopContext loop) {
        ClusterView cluster = loop.cluster();
        Set<Integer> connected = cluster.status().all().keySet();
        return cluster.membership().of(loop.view().tree()).ids().stream()
                .filter(id -> id != loop.view().state().serverId() && !connected.contains(id))
                .map(id -> "server " + id
                        + " is not connected; check that it is running, and see the log for the connection error")
                .toList();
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
                    .put("attention", alerts(loop, status, request.caller()));
        }
        request.respond(new ApiResponse(state.serving() ? 200 : 503, Map.of(), json));
    }
}
