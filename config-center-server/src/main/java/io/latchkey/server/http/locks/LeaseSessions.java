package io.latchkey.server.http.locks;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.lock.LeaseCredentials;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Future;

/**
 * The sessions that back leases. They are not tied to a server: each server verifies the password against its own
 * tree and submits on the session's behalf, so a client can switch servers at any time. Confined to the event loop.
 */
record LeaseSessions(HttpLoopContext loop) {
    /**
     * The maximum number of retries after a session move, which happens only if a ZooKeeper client takes the
     * session over.
     */
    private static final int MOVES_MAX = 3;

    /**
     * Finds a lease's session, usually immediately. Fails with {@link ProblemException#leaseGone} if it has ended.
     */
    Future<Session> find(LeaseCredentials lease) {
        loop.requireServing();
        Session session = lease.findSession(loop.view().tree());
        // This server may lag behind the one that created the session.
        return session != null
                ? Future.succeededFuture(session)
                : loop.withTimeout(loop.view().sync()).map(tree -> sessionIn(lease, tree));
    }

    static Session sessionIn(LeaseCredentials lease, DataTree tree) {
        Session session = lease.findSession(tree);
        if (session == null) {
            throw ProblemException.leaseGone();
        }
        return session;
    }

    /** Reports a session heartbeat to the leader. */
    void touch(Session session) {
        loop.engine().touch(new long[] {session.id()});
    }

    /**
     * Like {@link io.latchkey.server.replica.LocalTreeView#submit}, but also fails with {@link
     * ProblemException#leaseGone}.
     */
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
