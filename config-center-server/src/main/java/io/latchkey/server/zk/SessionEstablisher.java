package io.latchkey.server.zk;

import io.latchkey.server.replica.ReplyHandle;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;

/** Establishes a connection's session: either a new one, or one that the client had on this or another server. */
final class SessionEstablisher implements ReplyHandle {
    /** IDs are random. Two servers never collide, and one server does so with a probability of 1 in 10^16. */
    private static final int TRIES_MAX = 3;

    private final ZkConnection connection;
    private final ZkLoop loop;
    private final ConnectFrame handshake;
    private int tries;

    SessionEstablisher(ZkConnection connection, ZkLoop loop, ConnectFrame handshake) {
        this.connection = connection;
        this.loop = loop;
        this.handshake = handshake;
    }

    void start() {
        tries++;
        Request request = handshake.sessionId() == 0
                ? new Request.OpenSession(
                        loop.server.ids.newId(),
                        loop.server.ids.newPassword(),
                        timeoutMs(handshake, loop.server.config))
                : new Request.AttachSession(handshake.sessionId(), handshake.password());
        if (!loop.view().submit(connection.processor.sessionlessSubmission(request), this)) {
            connection.close("too many session requests are pending, or this server is no longer serving");
        }
    }

    /** Returns the requested session timeout, clamped to the limits. */
    static int timeoutMs(ConnectFrame handshake, ZkConfig config) {
        return Math.min(Math.max(handshake.timeoutMs(), config.minSessionTimeoutMs()), config.maxSessionTimeoutMs());
    }

    @Override
    public void onCommitted(Committed committed) {
        if (committed.result() instanceof Result.Attached r) {
            connection.opened(r.session(), handshake);
        } else if (handshake.sessionId() == 0 && tries < TRIES_MAX) {
            start();
        } else {
            connection.rejectSession(handshake);
        }
    }
}
