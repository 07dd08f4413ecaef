package io.latchkey.server.http.locks;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.protocol.FencingTokenText;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.locks.AcquireRequest;
import io.latchkey.server.api.locks.UnlockRequest;
import io.latchkey.server.api.locks.UnlockResponse;
import io.latchkey.server.http.support.AclOverride;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestCredential;
import io.latchkey.server.http.support.RequestLimiter;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.lock.LeaseCredentials;
import io.latchkey.server.security.authz.Action;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Endpoints that acquire and release locks, or campaign and resign in elections, on behalf of a lease. */
public record LockRoutes(HttpLoopContext loop, QueueKind kind) {
    /** The longest wait leaves one of this many parts of the connection's idle timeout. */
    private static final int WAIT_SHARE = 3;

    public List<Endpoint> endpoints() {
        String rest = "/{" + kind.parameter + "}";
        return List.of(
                // Register these first, because Vert.x also matches /acquire against /acquire/*.
                Endpoint.of(POST, kind.acquirePath, kind.need(), this::acquire, kind.parameter),
                Endpoint.of(POST, kind.releasePath, RequiredPermission.SIGNED_IN, this::release, kind.parameter)
                        .asEssential(),
                Endpoint.of(POST, kind.acquirePath + rest, kind.need(), this::acquire),
                Endpoint.of(POST, kind.releasePath + rest, RequiredPermission.SIGNED_IN, this::release)
                        .asEssential());
    }

    private void acquire(ApiRequest request) {
        String name = request.queue(kind.parameter);
        AcquireRequest body = request.smallBody(AcquireRequest.class);
        int idleMs = loop.config().limits().idleTimeoutMs();
        boolean managed = request.isHeaderTrue(LockParameters.MANAGED_LEASE);
        LockParameters wanted = LockParameters.of(kind, name, body, managed, idleMs - idleMs / WAIT_SHARE);
        LeaseCredentials lease = ApiRequest.lease(body.lease());
        loop.requireServing();
        if (!request.caller().acls().mayCreateUnder(kind.path(name))) {
            throw ProblemException.notAllowed(
                    "permission denied: znode '" + kind.path(name) + "' is protected by an ACL; " + AclOverride.ADVICE);
        }
        RequestLimiter.beginLockRequest(
                request.context(), loop.dependencies().leases().isNearlyFull());
        if (!loop.dependencies().leases().freeWaits().tryAcquire()) {
            throw ProblemException.overloaded(
                    "the limit of " + loop.dependencies().leases().waitsMax()
                            + " pending lock requests is reached; nothing was changed, so retry later");
        }
        LeaseSessions sessions = new LeaseSessions(loop, request.caller());
        RequestCredential.of(request.context()).continueWith(tree -> sessions.newerSecret(lease, tree));
        new PendingLockRequest(sessions, wanted, new HttpExchange(request)).start(lease);
    }

    private record HttpExchange(ApiRequest request) implements LockExchange {
        @Override
        public void respond(Future<ApiResponse> response) {
            request.respond(response);
        }

        @Override
        public boolean isClosed() {
            return request.context().response().closed();
        }

        @Override
        public void onClose(Runnable action) {
            RequestLimiter.onClose(request.context(), action);
        }

        @Override
        public void onRevoked(Consumer<ProblemException> action) {
            RequestCredential.of(request.context()).onRevoked(action);
        }
    }

    /** Requires no lock permission, because a lease must be able to give up what it holds. */
    private void release(ApiRequest request) {
        String name = request.queue(kind.parameter);
        UnlockRequest body = request.smallBody(UnlockRequest.class);
        LeaseCredentials lease = ApiRequest.lease(body.lease());
        long token = positiveToken(body.token());
        LeaseSessions sessions = new LeaseSessions(loop, request.caller());
        boolean seesOthers =
                request.caller().isAllowed(Action.LOCK, kind.need().target().apply(request));
        request.respond(sessions.find(lease)
                .compose(session -> release(sessions, session, kind.path(name), token, seesOthers)));
    }

    /** Parses the fencing token of a request body. */
    static long positiveToken(String text) {
        long token = token(text);
        if (token == 0) {
            throw ProblemException.badRequest("\"token\" must be a positive fencing token, but is 0");
        }
        return token;
    }

    /** Parses a fencing token in decimal, or as the Java client prints it. */
    static long token(String text) {
        try {
            return FencingTokenText.parse(text);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private Future<ApiResponse> release(
            LeaseSessions sessions, Session session, String queue, long token, boolean seesOthers) {
        sessions.touch(session);
        String queueEntry = queueEntry(loop.view().tree(), session, queue, token);
        if (queueEntry != null) {
            return delete(sessions, session, queueEntry);
        }
        // This server may lag behind the one that granted the lock.
        return loop.withTimeout(loop.view().sync()).compose(tree -> {
            String there = queueEntry(tree, session, queue, token);
            if (there != null) {
                return delete(sessions, session, there);
            }
            loop.reads().beforeExpose(tree.zxid());
            if (token > tree.zxid() || isTokenMismatch(tree, session, queue, token, seesOthers)) {
                throw ProblemException.wrongToken("this lease does not hold the lock with fencing token " + token
                        + "; nothing was changed. GET /api/v1/leases/{lease} lists the locks that it holds");
            }
            return Future.succeededFuture(released(false));
        });
    }

    /** Deletes a queue entry. The leader checks that it still belongs to the lease. */
    private Future<ApiResponse> delete(LeaseSessions sessions, Session session, String queueEntry) {
        return loop.withTimeout(sessions.submit(session, new Request.Delete(queueEntry, Request.ANY_VERSION)))
                .map(committed -> {
                    loop.reads().beforeExpose(committed.zxid());
                    // An earlier request, whose response was lost, may have released the lock.
                    return released(!PendingLockRequest.failed(committed));
                });
    }

    private static ApiResponse released(boolean now) {
        return ApiResponse.ok(new UnlockResponse(now));
    }

    /** Returns the lease's entry with this fencing token in the queue. */
    private static @Nullable String queueEntry(DataTree tree, Session session, String queue, long token) {
        for (String path : tree.ephemerals(session.id())) {
            ZNode node = tree.node(path);
            if (node != null && node.czxid() == token && ZPath.parent(path).equals(queue)) {
                return path;
            }
        }
        return null;
    }

    /** Returns whether the lease holds the lock with a different token, or a different lease holds it with this one. */
    private static boolean isTokenMismatch(
            DataTree tree, Session session, String queue, long token, boolean seesOthers) {
        ZNode parent = tree.node(queue);
        Collection<String> names = parent == null ? List.of() : parent.childNames();
        for (String name : names) {
            ZNode node = parent == null ? null : parent.child(name);
            if (node != null && (node.owner() == session.id() || (seesOthers && node.czxid() == token))) {
                return true;
            }
        }
        return false;
    }
}
