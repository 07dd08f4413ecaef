package io.latchkey.server.http.locks;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.lock.LeaseCredentials;
import io.latchkey.server.lock.LeaseService;
import io.latchkey.server.lock.LockInspector;
import io.latchkey.server.security.authz.Action;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Makes leases, keeps them alive, shows them, ends them. */
public record LeaseRoutes(HttpLoopContext loop) {
    private static final String LEASES = "/api/v1/leases";
    private static final String LEASE = LEASES + "/{lease}";
    private static final Set<String> FIELDS = Set.of("ttlMs");
    private static final int LOCKS_MAX = 1_000;
    /** Ids are random, so two are the same only in one of 10^16 cases. */
    private static final int TRIES_MAX = 3;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(POST, LEASES, RequiredPermission.someLocks(Action.LOCK), this::open),
                Endpoint.read(LEASE, RequiredPermission.SIGNED_IN, this::show),
                Endpoint.of(DELETE, LEASE, RequiredPermission.SIGNED_IN, this::end)
                        .asEssential(),
                Endpoint.of(PUT, LEASE + "/keep-alive", RequiredPermission.SIGNED_IN, this::keepAlive)
                        .asEssential());
    }

    private void open(ApiRequest request) {
        JsonObject body = BodyFields.of(request, FIELDS);
        LeaseService leases = loop.dependencies().leases();
        int ttlMs = BodyFields.number(body, "ttlMs", leases.ttlMsMin(), leases.ttlMsMax(), 0);
        loop.serving();
        request.answer(open(ttlMs, 1));
    }

    private Future<ApiResponse> open(int ttlMs, int tries) {
        LeaseCredentials lease = loop.dependencies().leases().next();
        Request wish = new Request.OpenSession(lease.sessionId(), lease.password(), ttlMs);
        return loop.submit(Submission.ofServer(wish)).compose(committed -> {
            if (committed.result() instanceof Result.Failed failed) {
                if (failed.why() == ErrorCode.QUOTA_EXCEEDED) {
                    throw ProblemException.overloaded(
                            "the memory for sessions and locks is exhausted; see 'latchkey memory'");
                }
                return tries < TRIES_MAX
                        ? open(ttlMs, tries + 1)
                        : Future.failedFuture(new IllegalStateException("cannot open a session: " + failed.why()));
            }
            JsonObject json = new JsonObject()
                    .put("lease", lease.encode())
                    .put("session", ApiJson.session(lease.sessionId()))
                    .put("ttlMs", ttlMs);
            return Future.succeededFuture(new ApiResponse(201, Map.of(), json));
        });
    }

    /**
     * Keeps a lease alive, without a transaction. The answer waits until the leader has confirmed that it still leads:
     * so a client whose server is cut off is not told that its locks are safe. The answer has all locks of the lease,
     * so the client sees if one was taken away.
     */
    private void keepAlive(ApiRequest request) {
        LeaseCredentials lease = request.lease();
        LeaseSessions sessions = new LeaseSessions(loop);
        request.answer(sessions.find(lease).compose(found -> {
            sessions.touch(found);
            return loop.timed(loop.view().sync()).map(tree -> shown(lease, tree));
        }));
    }

    private void end(ApiRequest request) {
        LeaseCredentials lease = request.lease();
        Future<ApiResponse> ended = new LeaseSessions(loop)
                .find(lease)
                .compose(session -> loop.submit(Submission.ofServer(new Request.CloseSession(session.id()))))
                .map(committed -> {
                    if (committed.result() instanceof Result.Failed failed
                            && failed.why() != ErrorCode.SESSION_EXPIRED) {
                        throw new IllegalStateException("cannot revoke the lease: " + failed.why());
                    }
                    return ApiResponse.noContent();
                });
        request.answer(ended);
    }

    private void show(ApiRequest request) {
        LeaseCredentials lease = request.lease();
        request.answer(new LeaseSessions(loop)
                .find(lease)
                .compose(found -> loop.tree(request))
                .map(tree -> shown(lease, tree)));
    }

    private ApiResponse shown(LeaseCredentials lease, DataTree tree) {
        loop.reads().show(tree.zxid());
        Session session = LeaseSessions.in(lease, tree);
        return ApiResponse.ok(new JsonObject()
                .put("session", ApiJson.session(session.id()))
                .put("ttlMs", session.timeoutMs())
                .put("locks", locks(tree, session)));
    }

    private static JsonArray locks(DataTree tree, Session session) {
        JsonArray locks = new JsonArray();
        for (String path : tree.ephemerals(session.id())) {
            if (locks.size() == LOCKS_MAX) {
                break;
            }
            ZNode node = tree.node(path);
            if (node != null && EntryName.parse(ZPath.name(path)) != null) {
                locks.add(lock(path, node)
                        .put("granted", tree.queue(ZPath.parent(path)).isGranted(ZPath.name(path))));
            }
        }
        return locks;
    }

    /** The JSON form of an entry, and of the lock that it belongs to. */
    static JsonObject lock(String entryPath, ZNode node) {
        String queue = ZPath.parent(entryPath);
        return LockViewRoutes.entry(LockInspector.entry(ZPath.name(entryPath), node))
                .put("path", queue)
                .put("name", LockInspector.name(queue));
    }

    /**
     * The sessions behind leases. They belong to no server: each server checks the password against its tree and
     * submits in the session's name. So a client can change to another server at any time. Loop only.
     */
    record LeaseSessions(HttpLoopContext loop) {
        /**
         * How often to try again because the session has moved. It moves only when a client of ZooKeeper's protocol
         * takes it up.
         */
        private static final int MOVES_MAX = 3;

        /** The session of a lease; fails with {@link ProblemException#leaseGone} if it has ended. Mostly completes at once. */
        Future<Session> find(LeaseCredentials lease) {
            loop.serving();
            Session session = lease.in(loop.view().tree());
            // this server may lag behind the one that has made the session
            return session != null
                    ? Future.succeededFuture(session)
                    : loop.timed(loop.view().sync()).map(tree -> in(lease, tree));
        }

        static Session in(LeaseCredentials lease, DataTree tree) {
            Session session = lease.in(tree);
            if (session == null) {
                throw ProblemException.leaseGone();
            }
            return session;
        }

        /** Tells the leader that the session is alive. */
        void touch(Session session) {
            loop.engine().touch(new long[] {session.id()});
        }

        /** As {@link io.latchkey.server.replica.LocalTreeView#submit}; fails with {@link ProblemException#leaseGone} too. */
        Future<Committed> submit(Session session, Request request) {
            return submit(session, request, 0);
        }

        private Future<Committed> submit(Session session, Request request, int moves) {
            Submission submission = new Submission(session.id(), session.attachment(), Caller.SERVER, null, request);
            return loop.view().submit(submission).compose(committed -> {
                if (!(committed.result() instanceof Result.Failed failed)) {
                    return Future.succeededFuture(committed);
                }
                Session now = committed.tree().session(session.id());
                if (failed.why() == ErrorCode.SESSION_EXPIRED || now == null) {
                    return Future.failedFuture(ProblemException.leaseGone());
                }
                boolean moved = failed.why() == ErrorCode.SESSION_MOVED;
                if (moved && moves >= MOVES_MAX) {
                    return Future.failedFuture(ProblemException.conflict(
                            "another client is using the session of this lease; nothing was changed"));
                }
                return moved ? submit(now, request, moves + 1) : Future.succeededFuture(committed);
            });
        }
    }
}
