package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.cluster.ClusterInfo;
import io.latchkey.server.api.cluster.PortInfo;
import io.latchkey.server.api.cluster.SessionInfo;
import io.latchkey.server.api.cluster.SessionList;
import io.latchkey.server.common.Cursor;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.HttpUsage;
import io.latchkey.server.http.support.Page;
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
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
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
        request.respond(ApiResponse.ok(new PortInfo(
                Integer.parseInt(settings.getOrDefault("clientPort", "-1")),
                Integer.parseInt(settings.getOrDefault("secureClientPort", "-1")))));
    }

    /** Responds even when the server is not serving clients, which is when operators need the status. */
    private void cluster(ApiRequest request) {
        DataTree tree = loop.latest();
        ClusterView cluster = loop.cluster();
        EngineStatus status = loop.engine().status();
        ServerState state = status.state();
        ClusterWarnings warnings = new ClusterWarnings(loop, status, request.caller());
        QuorumConfig members = cluster.membership().of(tree);
        request.respond(ApiResponse.ok(new ClusterInfo(
                state.serving() && loop.view().state().serving(),
                state.serverId(),
                ServerList.role(state.role()),
                state.leader(),
                state.epoch(),
                ApiJson.zxid(status.lastZxid()),
                ApiJson.zxid(status.committedZxid()),
                ApiJson.zxid(status.lastSnapshotZxid()),
                status.journalBytes(),
                status.disk().freeBytes(),
                status.disk().low(),
                status.disk().hangs(),
                status.pending(),
                status.past().divergences(),
                status.past().lastDivergence(),
                warnings.messages(),
                warnings.withKinds(),
                tree.sessions().size(),
                tree.nodeCount(),
                tree.dataBytes(),
                capacity(tree),
                cluster.status().features().level(members),
                cluster.status().features().supported(),
                cluster.membership().version(tree),
                ServerList.of(status, members, cluster.status()))));
    }

    /** Returns the remaining capacity of this server's heap. */
    private ClusterInfo.Capacity capacity(DataTree tree) {
        ClusterCapacity capacity = loop.cluster().status().capacity();
        HttpUsage http = loop.dependencies().usage();
        Map<String, Long> shares =
                new LinkedHashMap<>(Map.of("data", capacity.budget().data()));
        capacity.ledger().accounts().forEach(account -> shares.put(account.name(), account.limit()));
        return new ClusterInfo.Capacity(
                capacity.budget().heapBytes(),
                tree.memoryBytes(),
                capacity.bytesMax(loop.cluster().membership().of(tree)),
                loop.dependencies().clients().get().size(),
                capacity.budget().clients(),
                http.connections(),
                loop.config().limits().connectionsMax(),
                http.waiting(),
                loop.config().limits().streamsMax(),
                capacity.ledger().watches.used(),
                capacity.ledger().watches.limit(),
                shares);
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
            Page<SessionInfo> page = Page.of(rest, limit, position, session -> {
                List<ConfigSubscriber> feeds = following.getOrDefault(session.id(), List.of());
                return session(request.caller(), tree, session, connected.get(session.id()), feeds);
            });
            return ApiResponse.ok(new SessionList(
                    page.elements(), page.next(), tree.sessions().size()));
        });
    }

    private SessionInfo session(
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
        List<String> paths = new ArrayList<>();
        List<SessionInfo.Lock> holds = new ArrayList<>();
        List<SessionInfo.Lock> waits = new ArrayList<>();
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
                (lock.held() ? holds : waits).add(new SessionInfo.Lock(lock.path(), LockInspector.name(lock.path())));
                owner = LockInspector.entry(ZPath.name(path), node).owner();
            }
        }
        List<String> reads = feeds.stream()
                .map(each -> each.namespace() + "/" + each.prefix())
                .filter(name -> caller.canRead("/config/" + name.replaceAll("/$", "")))
                .sorted()
                .limit(EACH_MAX)
                .toList();
        LeaseRenewals.Renewal renewal = loop.cluster().renewals().latest(session.id());
        return new SessionInfo(
                ApiJson.session(session.id()),
                session.timeoutMs(),
                connection == null ? null : connection.address(),
                credential(caller, tree, session, connection),
                place == null ? null : describe(place),
                renewal == null ? null : new SessionInfo.Renewal(renewal.address(), renewal.timeMs()),
                feeds.isEmpty() ? applicationOf(owner) : feeds.get(0).application(),
                owner,
                holds,
                waits,
                reads,
                ephemerals.size(),
                paths);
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

    private static SessionInfo.Connection describe(LocatedPresence place) {
        String user = place.present().editor();
        return new SessionInfo.Connection(place.server(), place.present().where(), user.isEmpty() ? null : user);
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
