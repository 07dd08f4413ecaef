package io.latchkey.server.http.locks;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.lock.LeaseCredentials;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The sessions that back leases. They are not tied to a server: each server verifies the password against its own
 * tree and submits on the session's behalf, so a client can switch servers at any time. Confined to the event loop.
 *
 * @param caller the caller of the current request
 */
record LeaseSessions(HttpLoopContext loop, AuthenticatedCaller caller) {
    /**
     * The maximum number of retries after a session move, which happens only if a ZooKeeper client takes the
     * session over.
     */
    private static final int MOVES_MAX = 3;

    /**
     * Finds a lease's session, usually immediately. Fails with {@link ProblemException#leaseGone} if it has ended or
     * was revoked, and with {@link ProblemException#notAllowed} if it belongs to another user or token.
     */
    Future<Session> find(LeaseCredentials lease) {
        loop.requireServing();
        // This server may lag behind the one that created the session.
        Future<DataTree> current = lease.findSession(loop.view().tree()) != null
                ? Future.succeededFuture(loop.view().tree())
                : loop.withTimeout(loop.view().sync());
        // A lease that predates users or session bindings is bound on its first use.
        return current.compose(tree -> bind(sessionIn(lease, tree)))
                .map(bound -> sessionIn(lease, loop.view().tree()));
    }

    /** Returns the lease's session, or throws the failures of {@link #find}. */
    Session sessionIn(LeaseCredentials lease, DataTree tree) {
        Session session = lease.findSession(tree);
        SessionBinding binding = session == null ? null : binding(session, tree);
        if (session == null || (binding != null && binding.isRevoked(tree, loop.policy(tree)))) {
            throw ProblemException.leaseGone();
        } else if (binding != null && !binding.belongsTo(caller.identity())) {
            throw ProblemException.notAllowed(
                    "the lease belongs to another user or access token; use the credential that created it, or create a new lease");
        }
        return session;
    }

    /**
     * Binds a lease to the caller's credential if it is unbound, or bound to an earlier secret of the caller's token.
     * Completes with false if the leader rejects that.
     */
    Future<Boolean> bind(Session session) {
        SessionBinding binding = binding(session, loop.view().tree());
        boolean needed = binding == null
                ? caller.isAuthenticated()
                : binding.credentials().stream().anyMatch(caller.authentication()::supersedes);
        if (!needed) {
            return Future.succeededFuture(true);
        }
        List<Authentication> presented = List.of(caller.authentication());
        Submission write = binding == null
                ? SessionBinding.create(session.id(), session.attachment(), presented)
                : binding.confirm(session.attachment(), presented);
        return loop.submit(write).map(committed -> !PendingLockRequest.failed(committed));
    }

    /** Returns the newer secret of the caller's token that the lease has moved to, or null. */
    @Nullable
    Authentication newerSecret(LeaseCredentials lease, DataTree tree) {
        Session session = lease.findSession(tree);
        SessionBinding binding = session == null ? null : binding(session, tree);
        return binding == null ? null : binding.successorOf(caller.authentication());
    }

    private @Nullable SessionBinding binding(Session session, DataTree tree) {
        return SessionBinding.of(tree, loop.policy(tree), session.id());
    }

    /** Returns whether the lease is bound to the credential that the caller has sent, or to its newer secret. */
    boolean isBoundToCaller(Session session) {
        SessionBinding binding = binding(session, loop.view().tree());
        return binding != null
                && (binding.credentials().contains(caller.authentication())
                        || binding.successorOf(caller.authentication()) != null);
    }

    boolean isRevoked(Session session, DataTree tree) {
        return SessionBinding.isRevoked(tree, loop.policy(tree), session.id());
    }

    /**
     * Ends the minimum holds that outlast a closed lease. Closing comes first, so that no request that is still in
     * flight can start another one.
     */
    Future<?> cancelMinHolds(Committed closed) {
        List<Future<Committed>> deletions = new ArrayList<>();
        for (Change change : closed.changes()) {
            if (change instanceof Change.Created created && created.node().kind() == NodeKind.TOMBSTONE) {
                deletions.add(
                        loop.submit(Submission.ofServer(new Request.Delete(created.path(), Request.ANY_VERSION))));
            }
        }
        return Future.all(deletions);
    }

    /** Keeps the session alive on a best-effort basis. This does not extend the client's deadline. */
    void touch(Session session) {
        loop.engine().touch(new long[] {session.id()});
    }

    /**
     * Like {@link io.latchkey.server.replica.LocalTreeView#submit}, but also fails with {@link
     * ProblemException#leaseGone}. Only a request that joins a queue renews the lease, because a later write to the
     * entry can follow the client's crash.
     */
    Future<Committed> submit(Session session, Request request) {
        return request instanceof Request.Delete
                        || !isRevoked(session, loop.view().tree())
                ? submit(session, request, 0)
                : Future.failedFuture(ProblemException.leaseGone());
    }

    private Future<Committed> submit(Session session, Request request, int moves) {
        boolean joins = request instanceof Request.Acquire || request instanceof Request.Create;
        Submission submission = new Submission(
                session.id(), session.attachment(), joins ? Caller.SERVER : Caller.DELEGATE, null, request);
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
