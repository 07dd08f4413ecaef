package io.latchkey.server.http.locks;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.locks.Lease;
import io.latchkey.server.api.locks.Lease.LeasedLock;
import io.latchkey.server.api.locks.LeaseRequest;
import io.latchkey.server.api.locks.NamedPlace;
import io.latchkey.server.api.locks.NewLease;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.lock.LeaseCredentials;
import io.latchkey.server.lock.LeaseService;
import io.latchkey.server.lock.LockInspector;
import io.latchkey.server.lock.LockPauseRule;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authz.Action;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Endpoints that create, renew, show and end leases. */
public record LeaseRoutes(HttpLoopContext loop) {
    private static final String LEASES = "/api/v1/leases";
    private static final String LEASE = LEASES + "/{lease}";
    private static final String CANCEL_MIN_HOLD = "Latchkey-Cancel-Min-Hold";

    private static final int LOCKS_MAX = 1_000;
    /** IDs are random, so the chance of a collision is 1 in 10^16. */
    private static final int TRIES_MAX = 3;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(POST, LEASES, RequiredPermission.someLocks(Action.LOCK), this::open),
                Endpoint.read(LEASE, RequiredPermission.SIGNED_IN, this::show),
                Endpoint.of(
                                DELETE,
                                LEASE,
                                RequiredPermission.SIGNED_IN.unless(request -> revokedSession(request) != null),
                                this::end)
                        .asEssential(),
                Endpoint.of(PUT, LEASE + "/keep-alive", RequiredPermission.SIGNED_IN, this::keepAlive)
                        .asEssential());
    }

    private void open(ApiRequest request) {
        int ttlMs = request.smallBody(LeaseRequest.class).ttlMs();
        LeaseService leases = loop.dependencies().leases();
        ProblemException.requireRange("ttlMs", ttlMs, leases.ttlMsMin(), leases.ttlMsMax());
        loop.requireServing();
        request.respond(open(new LeaseSessions(loop, request.caller()), ttlMs, 1));
    }

    private Future<ApiResponse> open(LeaseSessions sessions, int ttlMs, int tries) {
        LeaseCredentials lease = loop.dependencies().leases().newCredentials();
        Request openSession = new Request.OpenSession(lease.sessionId(), lease.password(), ttlMs);
        return loop.submit(Submission.ofServer(openSession)).compose(committed -> {
            if (committed.result() instanceof Result.Failed failed) {
                if (failed.why() == ErrorCode.QUOTA_EXCEEDED) {
                    throw outOfMemory();
                }
                return tries < TRIES_MAX
                        ? open(sessions, ttlMs, tries + 1)
                        : Future.failedFuture(new IllegalStateException("cannot open a session: " + failed.why()));
            }
            NewLease opened = new NewLease(
                    lease.encode(), ApiJson.session(lease.sessionId()), ttlMs, LockPauseRule.warning(committed.tree()));
            return sessions.bind(sessions.sessionIn(lease, committed.tree())).compose(bound -> {
                if (!bound) {
                    // Otherwise the retries of a rejected client would use up the reserve for sessions.
                    return loop.submit(Submission.ofServer(new Request.CloseSession(lease.sessionId())))
                            .transform(closed -> Future.failedFuture(outOfMemory()));
                }
                loop.cluster()
                        .renewals()
                        .renewed(lease.sessionId(), sessions.caller().address(), ttlMs);
                return Future.succeededFuture(new ApiResponse(201, Map.of(), opened));
            });
        });
    }

    private ProblemException outOfMemory() {
        return ProblemException.overloaded("cannot create a lease: "
                + loop.cluster().dataLimitAdvice(loop.view().tree()));
    }

    /**
     * Renews a lease without a transaction. The response waits until the leader has confirmed its leadership, so a
     * partitioned server never reports that locks are safe. It lists all of the lease's locks, so that the client can
     * detect a forced release.
     */
    private void keepAlive(ApiRequest request) {
        LeaseCredentials lease = request.lease();
        LeaseSessions sessions = new LeaseSessions(loop, request.caller());
        request.respond(sessions.find(lease).compose(found -> {
            loop.cluster().renewals().renewed(found.id(), sessions.caller().address(), found.timeoutMs());
            return loop.withTimeout(loop.view().renew(found.id())).map(renewed -> {
                if (!renewed) {
                    throw ProblemException.leaseGone();
                }
                return describe(sessions, lease, loop.view().tree());
            });
        }));
    }

    /** Returns the session of the request's lease if that is revoked, and otherwise null. */
    private @Nullable Session revokedSession(ApiRequest request) {
        LeaseCredentials lease = LeaseCredentials.decode(request.pathParam("lease"));
        DataTree tree = loop.latest();
        Session session = lease == null ? null : lease.findSession(tree);
        return session != null && SessionBinding.isRevoked(tree, loop.policy(tree), session.id()) ? session : null;
    }

    /** The holder of a revoked lease has no valid credential, so the secret in the lease ID confirms that it has stopped. */
    private void end(ApiRequest request) {
        loop.requireServing();
        Session revoked = revokedSession(request);
        boolean cancelsMinHolds = request.isHeaderTrue(CANCEL_MIN_HOLD) && revoked == null;
        LeaseSessions sessions = new LeaseSessions(loop, request.caller());
        Future<Request> ending = revoked != null
                ? Future.succeededFuture(new Request.ExpireSession(revoked.id()))
                : sessions.find(request.lease()).map(session -> new Request.CloseSession(session.id()));
        Future<ApiResponse> ended = ending.compose(end -> loop.submit(Submission.ofServer(end)))
                .compose(committed -> {
                    if (committed.result() instanceof Result.Failed failed
                            && failed.why() != ErrorCode.SESSION_EXPIRED) {
                        throw new IllegalStateException("cannot revoke the lease: " + failed.why());
                    }
                    Future<?> done = cancelsMinHolds ? sessions.cancelMinHolds(committed) : Future.succeededFuture();
                    return done.map(ApiResponse.noContent());
                });
        request.respond(ended);
    }

    private void show(ApiRequest request) {
        LeaseCredentials lease = request.lease();
        LeaseSessions sessions = new LeaseSessions(loop, request.caller());
        request.respond(
                sessions.find(lease).compose(found -> loop.tree(request)).map(tree -> describe(sessions, lease, tree)));
    }

    private ApiResponse describe(LeaseSessions sessions, LeaseCredentials lease, DataTree tree) {
        loop.reads().beforeExpose(tree.zxid());
        Session session = sessions.sessionIn(lease, tree);
        return ApiResponse.ok(new Lease(ApiJson.session(session.id()), session.timeoutMs(), locks(tree, session)));
    }

    /** Lists held locks first, because a client treats a lock that is missing from the list as lost. */
    private static List<LeasedLock> locks(DataTree tree, Session session) {
        List<LeasedLock> locks = new ArrayList<>();
        List<LeasedLock> waiting = new ArrayList<>();
        for (String path : tree.ephemerals(session.id())) {
            if (locks.size() == LOCKS_MAX) {
                break;
            }
            ZNode node = tree.node(path);
            if (node == null || EntryName.parse(ZPath.name(path)) == null) {
                continue;
            }
            if (tree.queue(ZPath.parent(path)).isGranted(ZPath.name(path))) {
                locks.add(new LeasedLock(place(path, node), true));
            } else if (waiting.size() < LOCKS_MAX) {
                waiting.add(new LeasedLock(place(path, node), false));
            }
        }
        waiting.stream().limit(LOCKS_MAX - locks.size()).forEach(locks::add);
        return locks;
    }

    static NamedPlace place(String entryPath, ZNode node) {
        String queue = ZPath.parent(entryPath);
        return new NamedPlace(
                LockViewRoutes.place(LockInspector.entry(ZPath.name(entryPath), node)),
                queue,
                LockInspector.name(queue));
    }
}
