package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.common.Cursor;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.HttpUsage;
import io.latchkey.server.http.support.JsonPage;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.lock.LockInspector;
import io.latchkey.server.membership.ClusterCapacity;
import io.latchkey.server.monitoring.ClusterView;
import io.latchkey.server.monitoring.LeaseRenewals;
import io.latchkey.server.monitoring.LocatedPresence;
import io.latchkey.server.monitoring.PresenceEntry;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.zk.stats.ClientConnection;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints for cluster status: the leader, each server's state, and client sessions with what they hold, wait for and
 * read.
 */
public record ClusterRoutes(HttpLoopContext loop) {
    private static final String SESSIONS = "/api/v1/sessions";
    private static final int SESSIONS_MAX = 1_000;
    private static final int EACH_MAX = 100;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(GET, "/api/v1/cluster", RequiredPermission.cluster(Action.READ), this::cluster)
                        .asEssential(),
                Endpoint.of(GET, "/api/v1/ports", RequiredPermission.NOTHING, this::ports),
                Endpoint.read(SESSIONS, RequiredPermission.cluster(Action.READ), this::listSessions, "limit", "after"),
                Endpoint.of(
                                DELETE,
                                SESSIONS + "/{session}",
                                RequiredPermission.cluster(Action.ADMINISTER),
                                this::endSession)
                        .forAdministrators());
    }

    /** Returns the client ports, for callers that know only this API's URL. */
    private void ports(ApiRequest request) {
        Map<String, String> settings =
                loop.dependencies().report().apply(loop.view()).settings();
        request.respond(ApiResponse.ok(new JsonObject()
                .put("client", Integer.valueOf(settings.getOrDefault("clientPort", "-1")))
                .put("clientTls", Integer.valueOf(settings.getOrDefault("secureClientPort", "-1")))));
    }

    /** Responds even when the server is not serving clients, which is when operators need the status. */
    private void cluster(ApiRequest request) {
        DataTree tree = loop.latest();
        ClusterView cluster = loop.cluster();
        EngineStatus status = loop.engine().status();
        ServerState state = status.state();
        ClusterWarnings warnings = new ClusterWarnings(loop, status, request.caller());
        JsonObject json = new JsonObject()
                .put("serving", state.serving() && loop.view().state().serving())
                .put("serverId", state.serverId())
                .put("role", state.role().name())
                .put("leader", state.leader())
                .put("epoch", state.epoch())
                .put("lastZxid", ApiJson.zxid(status.lastZxid()))
                .put("committedZxid", ApiJson.zxid(status.committedZxid()))
                .put("lastSnapshotZxid", ApiJson.zxid(status.lastSnapshotZxid()))
                .put("journalBytes", status.journalBytes())
                .put("diskFreeBytes", status.disk().freeBytes())
                .put("readOnly", status.disk().low())
                .put("diskHangs", status.disk().hangs())
                .put("pending", status.pending())
                .put("divergences", status.past().divergences())
                .put("lastDivergence", status.past().lastDivergence())
                .put("attention", warnings.messages())
                .put("warnings", warnings.json())
                .put("sessions", tree.sessions().size())
                .put("nodes", tree.nodeCount())
                .put("dataBytes", tree.dataBytes())
                .put("room", capacity(tree))
                .put(
                        "featureLevel",
                        cluster.status().features().level(cluster.membership().of(tree)))
                .put("supportedFeatureLevel", cluster.status().features().supported())
                .put("membersVersion", cluster.membership().version(tree))
                .put("servers", ServerList.of(status, cluster.membership().of(tree), cluster.status()));
        request.respond(ApiResponse.ok(json));
    }

    /** Returns the remaining capacity of this server's heap. */
    private JsonObject capacity(DataTree tree) {
        ClusterCapacity capacity = loop.cluster().status().capacity();
        HttpUsage http = loop.dependencies().usage();
        Map<String, Object> shares =
                new LinkedHashMap<>(Map.of("data", capacity.budget().data()));
        capacity.ledger().accounts().forEach(account -> shares.put(account.name(), account.limit()));
        return new JsonObject()
                .put("heapBytes", capacity.budget().heapBytes())
                .put("dataBytes", tree.memoryBytes())
                .put(
                        "dataBytesMax",
                        capacity.bytesMax(loop.cluster().membership().of(tree)))
                .put("clients", loop.dependencies().clients().get().size())
                .put("clientsMax", capacity.budget().clients())
                .put("httpConnections", http.connections())
                .put("httpConnectionsMax", loop.config().limits().connectionsMax())
                .put("httpWaiting", http.waiting())
                .put("httpWaitingMax", loop.config().limits().streamsMax())
                .put("watchBytes", capacity.ledger().watches.used())
                .put("watchBytesMax", capacity.ledger().watches.limit())
                .put("shares", new JsonObject(shares));
    }

    private void listSessions(ApiRequest request) {
        int limit = request.query("limit", SESSIONS_MAX, 1, SESSIONS_MAX);
        Cursor after = request.after();
        Function<Session, Cursor> position = session -> new Cursor(session.id(), "");
        loop.readInBackground(request, tree -> {
            Map<Long, ClientConnection> connected = new HashMap<>();
            for (ClientConnection connection : loop.dependencies().clients().get()) {
                connected.put(connection.sessionId(), connection);
            }
            Map<Long, List<ConfigSubscriber>> following =
                    loop.dependencies().deliveries().localBySession();
            Stream<Session> rest = tree.sessions().stream()
                    .filter(session -> position.apply(session).follows(after))
                    .sorted(Comparator.comparingLong(Session::id));
            JsonObject page = JsonPage.of("sessions", rest, limit, position, session -> {
                List<ConfigSubscriber> feeds = following.getOrDefault(session.id(), List.of());
                return session(request.caller(), tree, session, connected.get(session.id()), feeds);
            });
            return ApiResponse.ok(page.put("total", tree.sessions().size()));
        });
    }

    private JsonObject session(
            AuthenticatedCaller caller,
            DataTree tree,
            Session session,
            @Nullable ClientConnection connection,
            List<ConfigSubscriber> feeds) {
        LocatedPresence place = connection == null
                ? loop.cluster().sessions().find(session.id())
                : new LocatedPresence(
                        loop.view().state().serverId(), new PresenceEntry(connection.address(), connection.user()));
        Collection<String> ephemerals = SessionBinding.clientEphemerals(tree, session.id());
        JsonArray paths = new JsonArray();
        JsonArray holds = new JsonArray();
        JsonArray waits = new JsonArray();
        String owner = loop.locks().ownerOf(session.id());
        for (String path : ephemerals) {
            if (Math.max(paths.size(), holds.size() + waits.size()) >= EACH_MAX || !caller.canRead(path)) {
                continue;
            }
            // The name can be the data, as in a Dubbo registration.
            if (!caller.at(tree).isHiddenByAcl(ZPath.parent(path))) {
                paths.add(path);
            }
            ZNode node = tree.node(path);
            LockInspector.Standing lock = node == null ? null : LockInspector.standing(tree, path, node);
            if (node != null && lock != null) {
                (lock.held() ? holds : waits)
                        .add(new JsonObject().put("path", lock.path()).put("name", LockInspector.name(lock.path())));
                owner = LockInspector.entry(ZPath.name(path), node).owner();
            }
        }
        JsonArray reads = new JsonArray();
        feeds.stream()
                .map(each -> each.namespace() + "/" + each.prefix())
                .filter(name -> caller.canRead("/config/" + name.replaceAll("/$", "")))
                .sorted()
                .limit(EACH_MAX)
                .forEach(reads::add);
        return new JsonObject()
                .put("id", ApiJson.session(session.id()))
                .put("timeoutMs", session.timeoutMs())
                .put("address", connection == null ? null : connection.address())
                .put("user", credential(caller, tree, session, connection))
                .put("connection", place == null ? null : json(place))
                .put("renewal", json(loop.cluster().renewals().latest(session.id())))
                .put(
                        "application",
                        feeds.isEmpty() ? applicationOf(owner) : feeds.get(0).application())
                .put("owner", owner)
                .put("holds", holds)
                .put("waits", waits)
                .put("reads", reads)
                .put("ephemeralCount", ephemerals.size())
                .put("ephemerals", paths);
    }

    /** Clients name a lock holder {@code APPLICATION@INSTANCE}, or {@code PID@HOST} if they have no application. */
    private static String applicationOf(String owner) {
        String name = owner.substring(0, Math.max(0, owner.lastIndexOf('@')));
        return name.chars().allMatch(Character::isDigit) ? owner : name;
    }

    /** A lease, or a session on another server, has only its binding. */
    private static @Nullable String credential(
            AuthenticatedCaller caller, DataTree tree, Session session, @Nullable ClientConnection connection) {
        if (connection != null && !connection.user().isEmpty()) {
            return connection.user();
        }
        SessionBinding binding = SessionBinding.of(tree, caller.policy(), session.id());
        return binding == null ? null : binding.credentials().get(0).identity().id();
    }

    private static @Nullable JsonObject json(LeaseRenewals.@Nullable Renewal renewal) {
        return renewal == null
                ? null
                : new JsonObject().put("address", renewal.address()).put("timeMs", renewal.timeMs());
    }

    private static JsonObject json(LocatedPresence place) {
        String user = place.present().editor();
        return new JsonObject()
                .put("server", place.server())
                .put("address", place.present().where())
                .put("user", user.isEmpty() ? null : user);
    }

    private void endSession(ApiRequest request) {
        long id = sessionId(request.pathParam("session"));
        loop.requireServing();
        if (loop.view().tree().session(id) == null) {
            throw ProblemException.notFound(
                    "session " + ApiJson.session(id) + " not found; it has expired or was closed");
        }
        // The client has not released its locks, so they are lost as in a timeout.
        Request expire = new Request.ExpireSession(id);
        request.respond(loop.submit(new Submission(0, 0, request.caller().caller(), request.note(0), expire))
                .map(committed -> ApiResponse.noContent()));
    }

    private static long sessionId(String text) {
        try {
            return Long.parseUnsignedLong(text.startsWith("0x") ? text.substring(2) : text, 16);
        } catch (NumberFormatException e) {
            throw ProblemException.badRequest(
                    "invalid session ID '" + text + "': must be 0x followed by hexadecimal digits");
        }
    }
}
