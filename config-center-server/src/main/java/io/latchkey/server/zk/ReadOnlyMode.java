package io.latchkey.server.zk;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.zk.codec.ClientRequest;
import io.latchkey.server.zk.codec.ConnectFrame;
import io.latchkey.zab.tree.Session;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * Serves reads without a leader, to clients that accept read-only mode. When a leader is available again, the
 * connection is closed and the client reconnects for full service.
 */
final class ReadOnlyMode {
    private static final ClientRequest READ_ONLY_REJECTION =
            new ClientRequest.RejectedRequest(ErrorCode.NOT_READ_ONLY, false);
    /** A session cannot be closed without a leader, so it remains until it times out. */
    private static final ClientRequest CLOSE_RESPONSE = new ClientRequest.RejectedRequest(ErrorCode.OK, true);

    private static final ClientRequest DISCONNECT = new ClientRequest.RejectedRequest(ErrorCode.NOT_READ_ONLY, true);

    private ReadOnlyMode() {}

    /** During a data conflict, the local data may not be the cluster's. */
    static boolean isAvailable(ZkServer server) {
        return server.config.rules().readOnly() && server.engine.dataConflict() == null;
    }

    /**
     * Returns the client's existing session, or a new one known only to this server.
     *
     * @return null if the requested session is unknown or belongs to another client
     */
    static @Nullable Session open(ConnectFrame handshake, ZkLoop loop) {
        if (handshake.sessionId() == 0) {
            int timeoutMs = SessionHandshake.timeoutMs(handshake, loop.server.config);
            return new Session(loop.server.ids.newId(), loop.server.ids.newPassword(), timeoutMs, 0);
        }
        Session session = loop.view().tree().session(handshake.sessionId());
        boolean known = session != null && MessageDigest.isEqual(session.password(), handshake.password());
        return known ? session : null;
    }

    /** Passes reads through and replaces all other requests with a rejection. */
    static ClientRequest admit(ClientRequest request, ZkServer server) {
        if (!isAvailable(server)) {
            return DISCONNECT;
        }
        return switch (request) {
            case ClientRequest.CloseSession _ -> CLOSE_RESPONSE;
            case ClientRequest.Ping _ -> new ClientRequest.Pong();
            case ClientRequest.Ordered _, ClientRequest.Sync _ -> READ_ONLY_REJECTION;
            case ClientRequest.Local _, ClientRequest.Auth _, ClientRequest.Sasl _, ClientRequest.Reconfig _ -> request;
        };
    }
}
