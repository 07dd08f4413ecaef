package io.latchkey.server.zk;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.tree.Session;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * How a server without a leader serves clients that have agreed to that: they can read what the server has. When there
 * is a leader again, the connection is closed, and the client comes back for full service.
 */
final class ReadOnlyMode {
    private static final ClientRequest NOT_HERE = new ClientRequest.Refusal(ErrorCode.NOT_READ_ONLY, false);
    /** Without a leader the session can't be closed. It lives on until it times out. */
    private static final ClientRequest GOOD_BYE = new ClientRequest.Refusal(ErrorCode.OK, true);

    private ReadOnlyMode() {}

    /**
     * The session that the client had, or a new one that only this server knows.
     *
     * @return null if it asks for a session that is unknown or belongs to somebody else
     */
    static @Nullable Session open(ConnectFrame handshake, ZkLoop loop) {
        if (handshake.sessionId() == 0) {
            int timeoutMs = SessionEstablisher.timeoutMs(handshake, loop.server.config);
            return new Session(loop.server.ids.newId(), loop.server.ids.newPassword(), timeoutMs, 0);
        }
        Session session = loop.view().tree().session(handshake.sessionId());
        boolean known = session != null && MessageDigest.isEqual(session.password(), handshake.password());
        return known ? session : null;
    }

    /** What to do with a request without a leader: reads are done as usual, other requests are refused. */
    static ClientRequest admitted(ClientRequest request) {
        if (request instanceof ClientRequest.CloseSession) {
            return GOOD_BYE;
        } else if (request instanceof ClientRequest.Ping) {
            return new ClientRequest.Pong();
        }
        boolean takesLeader = request instanceof ClientRequest.Ordered || request instanceof ClientRequest.Sync;
        return takesLeader ? NOT_HERE : request;
    }
}
