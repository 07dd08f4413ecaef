package io.latchkey.client.internal.session;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.ProtocolExtension;

/**
 * The server's response to a connect request.
 *
 * @param timeoutMillis the granted session timeout, or 0 if the session is rejected
 * @param sessionId the session id, or 0 if rejected
 * @param password the credential for resuming the session on another connection
 * @param extended whether the server supports Latchkey's extension. Otherwise it is used like ZooKeeper
 * @param flags see {@link #isRedirectToLeader} and {@link #isServerBehind}
 */
record HandshakeReply(int timeoutMillis, long sessionId, byte[] password, boolean extended, int flags) {
    private static final int PASSWORD_BYTES = 16;

    static HandshakeReply read(FieldReader in) {
        in.readInt(); // Protocol version.
        int timeoutMillis = in.readInt();
        long sessionId = in.readLong();
        byte[] password = in.readBuffer();
        boolean extended = readExtension(in);
        int flags = in.remaining() >= Integer.BYTES ? in.readInt() : 0;
        return new HandshakeReply(timeoutMillis, sessionId, password == null ? new byte[0] : password, extended, flags);
    }

    private static boolean readExtension(FieldReader in) {
        if (in.remaining() > 0) {
            in.readBool(); // Read-only flag.
        }
        return in.remaining() >= ProtocolExtension.BYTES
                && in.readInt() == ProtocolExtension.MAGIC
                && in.readInt() >= ProtocolExtension.VERSION;
    }

    /**
     * Writes a connect request.
     *
     * @param sessionId 0 to request a new session
     */
    static void writeRequest(
            FieldWriter out,
            long lastZxid,
            int timeoutMillis,
            long sessionId,
            byte[] password,
            RequestedFeatures offer) {
        int frame = out.beginFrame();
        out.writeInt(0);
        out.writeLong(lastZxid);
        out.writeInt(timeoutMillis);
        out.writeLong(sessionId);
        out.writeBuffer(sessionId == 0 ? new byte[PASSWORD_BYTES] : password);
        out.writeBool(false);
        if (offer != RequestedFeatures.STOCK) {
            out.writeInt(ProtocolExtension.MAGIC);
            out.writeInt(ProtocolExtension.VERSION);
            out.writeInt(offer == RequestedFeatures.LEADER ? ProtocolExtension.SEEKS_LEADER : 0);
        }
        out.endFrame(frame);
    }

    /** Returns whether the server redirects the client to the leader, leaving the session unchanged. */
    boolean isRedirectToLeader() {
        return (flags & ProtocolExtension.LEADER_ELSEWHERE) != 0;
    }

    /** Returns whether the server lags behind what the client has seen, leaving the session unchanged. */
    boolean isServerBehind() {
        return (flags & ProtocolExtension.BEHIND) != 0;
    }

    boolean isRejected() {
        return timeoutMillis <= 0 || sessionId == 0;
    }
}
