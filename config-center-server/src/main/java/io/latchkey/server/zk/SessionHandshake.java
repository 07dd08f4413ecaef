package io.latchkey.server.zk;

import io.latchkey.server.replica.ReplyHandle;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.zk.codec.ConnectFrame;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import java.security.MessageDigest;

/**
 * Decides on a connect request: it opens a new session, resumes one that the client had on this or another server, or
 * rejects or redirects the client. Confined to the connection's event loop.
 */
final class SessionHandshake implements ReplyHandle {
    /** IDs are random. Two servers never collide, and one server does so with a probability of 1 in 10^16. */
    private static final int TRIES_MAX = 3;

    private static final String LOST =
            "this server's data is older than what clients have seen; it may have been restored from a backup or"
                    + " re-created";

    private final ZkConnection connection;
    private final ZkLoop loop;
    private final ReplyStream replies;
    private final ConnectFrame request;
    private int tries;

    SessionHandshake(ZkConnection connection, ZkLoop loop, ReplyStream replies, ConnectFrame request) {
        this.connection = connection;
        this.loop = loop;
        this.replies = replies;
        this.request = request;
    }

    /** Returns the requested session timeout, clamped to the limits. */
    static int timeoutMs(ConnectFrame request, ZkConfig config) {
        return Math.min(Math.max(request.timeoutMs(), config.minSessionTimeoutMs()), config.maxSessionTimeoutMs());
    }

    /** Starts the handshake, or repeats its checks after a wait. */
    void proceed() {
        if (!connection.isOpening()) {
            return;
        }
        ServerState server = loop.view().state();
        if (!server.serving() && !(request.acceptsReadOnly() && ReadOnlyMode.isAvailable(loop.server))) {
            connection.close("this server is not serving");
        } else if (!server.serving() && !loop.journal().load().succeeded()) {
            awaitJournaledAccess();
        } else if (request.lastZxidSeen() > loop.view().tree().zxid()) {
            clientIsAhead();
        } else if (request.sessionId() != 0
                && RestoreMarker.invalidatesSession(loop.view().tree(), request.lastZxidSeen())) {
            loop.logRejection(
                    "lost",
                    "Expiring the session of " + connection.addressAndPort() + ": it has seen zxid 0x"
                            + Long.toHexString(request.lastZxidSeen()) + " of a data set that has since been replaced");
            rejectSession();
        } else if (isRevoked()) {
            rejectRevokedSession();
        } else if (!loop.server.unrestoredWatches.admit(request.sessionId(), connection.processor, loop.watches)) {
            connection.processor.logWatchLimit();
            connection.close("there is still no capacity for the session's watches");
        } else if (!server.serving()) {
            openReadOnly();
        } else if (!request.prefersLeader() || server.leading()) {
            open();
        } else if (!server.inBroadcast()) {
            loop.waitForLeader(connection, this);
        } else if (loop.server.isSurging()) {
            open(); // A second TLS handshake, in the leader's backlog, could cost this or another client its session.
        } else {
            request.writeNotLeader(replies.writer());
            replies.sent(0);
            connection.closeAfterReplies("the client prefers a connection to the leader");
        }
    }

    /** A restarted server has applied only its snapshot, which would let revoked credentials read. */
    private void awaitJournaledAccess() {
        loop.journal().load().onComplete(loaded -> {
            if (loaded.succeeded()) {
                proceed();
            } else {
                connection.close("this server cannot read the credentials in its journal");
            }
        });
    }

    private void open() {
        if (request.sessionId() != 0 && request.password().length != ConnectFrame.PASSWORD_BYTES) {
            rejectSession();
            return;
        }
        tries++;
        Request write = request.sessionId() == 0
                ? new Request.OpenSession(
                        loop.server.ids.newId(), loop.server.ids.newPassword(), timeoutMs(request, loop.server.config))
                : new Request.AttachSession(request.sessionId(), request.password());
        if (!loop.view().submit(connection.processor.sessionlessSubmission(write), this)) {
            connection.close("too many session requests are pending, or this server is no longer serving");
        }
    }

    @Override
    public void onCommitted(Committed committed) {
        if (!connection.isOpening()) {
            return; // The client has disconnected. The session waits for it or times out.
        }
        if (committed.result() instanceof Result.Attached attached) {
            if (isRevoked()) {
                rejectRevokedSession(); // This server was lagging when the request arrived.
            } else {
                connection.opened(attached.session(), request);
            }
        } else if (request.sessionId() == 0 && tries < TRIES_MAX) {
            open();
        } else {
            rejectSession();
        }
    }

    private void openReadOnly() {
        Session session = ReadOnlyMode.open(request, loop);
        if (session == null) {
            rejectSession();
        } else {
            connection.openedReadOnly(session, request);
        }
    }

    private boolean isRevoked() {
        return request.sessionId() != 0
                && SessionBinding.isRevoked(loop.view().tree(), loop.policy(), request.sessionId());
    }

    /**
     * Reports a revoked session as expired. A Latchkey client invalidates its locks and then confirms that with a close
     * request, after which the session need not wait for its timeout.
     */
    private void rejectRevokedSession() {
        Session session = loop.view().tree().session(request.sessionId());
        if (!request.extended() || session == null || !MessageDigest.isEqual(session.password(), request.password())) {
            rejectSession();
            return;
        }
        request.writeSessionExpired(replies.writer());
        replies.sent(0);
        connection.awaitLossConfirmation(session.id());
    }

    private void rejectSession() {
        request.writeSessionExpired(replies.writer());
        replies.sent(0);
        connection.closeAfterReplies("unknown session or incorrect session password");
    }

    /**
     * Handles a client that has seen changes this server lacks. The server may be lagging or may have lost them, and
     * syncs with the leader to find out which.
     */
    private void clientIsAhead() {
        String reason = "Refusing session request for client " + connection.addressAndPort() + " as it has seen zxid 0x"
                + Long.toHexString(request.lastZxidSeen()) + " our last zxid is 0x"
                + Long.toHexString(loop.view().tree().zxid());
        if (!loop.view().state().serving()) {
            loop.logRejection("ahead", reason + " client must try another server; if this persists, " + LOST);
            connection.close(reason);
            return;
        }
        loop.view().sync().onComplete(synced -> {
            if (connection.isOpening() && synced.failed()) {
                connection.close(reason + ", and there is no leader to confirm the latest zxid");
            } else if (connection.isOpening()) {
                caughtUp(reason);
            }
        });
    }

    /** Called once this server has everything that was committed before the client connected. */
    private void caughtUp(String reason) {
        if (request.lastZxidSeen() <= loop.view().tree().zxid()) {
            proceed();
            return;
        }
        loop.logRejection(
                "lost",
                reason + " and no server has that transaction, so the client must create a new session; " + LOST);
        if (request.writeServerBehind(replies.writer())) {
            replies.sent(0);
            connection.closeAfterReplies(reason);
        } else if (request.sessionId() == 0) {
            open();
        } else {
            rejectSession();
        }
    }
}
