package io.latchkey.server.zk.codec;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.server.replica.SessionIds;
import io.latchkey.zab.tree.Session;

/**
 * The first frame of a connection, which creates or resumes a session.
 *
 * @param sessionId 0 for a new session
 * @param timeoutMs the requested timeout
 * @param hasReadOnlyFlag whether the client sent the trailing read-only byte, which very old clients omit; the response
 *     includes it only then
 * @param acceptsReadOnly whether the client accepts a read-only server
 * @param extended whether the client requests the Latchkey protocol extension
 * @param flags the request flags of {@link ProtocolExtension}
 */
public record ConnectFrame(
        long lastZxidSeen,
        int timeoutMs,
        long sessionId,
        byte[] password,
        boolean hasReadOnlyFlag,
        boolean acceptsReadOnly,
        boolean extended,
        int flags) {
    public static final int PASSWORD_BYTES = SessionIds.PASSWORD_BYTES;

    private static final int PROTOCOL_VERSION = 0;
    private static final byte[] NO_PASSWORD = new byte[PASSWORD_BYTES];

    /** @throws MalformedFrameException if the bytes are not a connect frame, or the client is too old */
    public static ConnectFrame decode(FieldReader in) {
        in.readInt(); // The client's protocol version, which ZooKeeper also ignores.
        long lastZxidSeen = in.readLong();
        int timeoutMs = in.readInt();
        long sessionId = in.readLong();
        byte[] password = in.readBuffer();
        boolean hasReadOnlyFlag = in.remaining() > 0;
        boolean acceptsReadOnly = hasReadOnlyFlag && in.readBool();
        boolean extended = readExtension(in);
        int flags = extended ? in.readInt() : 0;
        return new ConnectFrame(
                lastZxidSeen,
                timeoutMs,
                sessionId,
                password == null ? new byte[0] : password,
                hasReadOnlyFlag,
                acceptsReadOnly,
                extended,
                flags);
    }

    /** Returns whether the client knows several servers and prefers the leader. */
    public boolean prefersLeader() {
        return (flags & ProtocolExtension.SEEKS_LEADER) != 0;
    }

    /** Reads the extension version. Trailing bytes are ignored, because later versions may add fields. */
    private static boolean readExtension(FieldReader in) {
        int bytes = in.remaining();
        if (bytes == 0) {
            return false;
        }
        if (bytes < ProtocolExtension.BYTES || in.readInt() != ProtocolExtension.MAGIC) {
            throw new MalformedFrameException("the connect request has " + bytes + " unexpected trailing bytes");
        }
        int version = in.readInt();
        if (version < ProtocolExtension.VERSION) {
            throw new MalformedFrameException("the client's Latchkey protocol version must be at least "
                    + ProtocolExtension.VERSION + ", but is " + version + "; upgrade the client");
        }
        return true;
    }

    /** Writes the response that binds the session to this connection. */
    public void accept(FieldWriter out, long id, byte[] itsPassword, int itsTimeoutMs) {
        writeResponse(out, id, itsPassword, itsTimeoutMs, false, 0);
    }

    /** Accepts the session on a read-only server. */
    public void acceptReadOnly(FieldWriter out, Session session) {
        writeResponse(out, session.id(), session.password(), session.timeoutMs(), true, 0);
    }

    private void writeResponse(
            FieldWriter out, long id, byte[] itsPassword, int itsTimeoutMs, boolean readOnly, int responseFlags) {
        int start = out.beginFrame();
        out.writeInt(PROTOCOL_VERSION);
        out.writeInt(itsTimeoutMs);
        out.writeLong(id);
        out.writeBuffer(itsPassword);
        if (hasReadOnlyFlag) {
            out.writeBool(readOnly);
        }
        if (extended) {
            out.writeInt(ProtocolExtension.MAGIC);
            out.writeInt(ProtocolExtension.VERSION);
            out.writeInt(responseFlags);
        }
        out.endFrame(start);
    }

    /** Responds that the session has ended or never belonged to this client, which must create a new one. */
    public void writeSessionExpired(FieldWriter out) {
        writeResponse(out, 0, NO_PASSWORD, 0, false, 0);
    }

    /**
     * Responds that the client has seen transactions that this server lacks. Returns false if the client would not
     * understand this, in which case it gets no response, as with ZooKeeper.
     */
    public boolean writeServerBehind(FieldWriter out) {
        if (extended) {
            writeResponse(out, 0, NO_PASSWORD, 0, false, ProtocolExtension.BEHIND);
        }
        return extended;
    }

    /**
     * Responds that another server is the leader, leaving any session unchanged. Only for a client that {@link
     * #prefersLeader}.
     */
    public void writeNotLeader(FieldWriter out) {
        writeResponse(out, 0, NO_PASSWORD, 0, false, ProtocolExtension.LEADER_ELSEWHERE);
    }
}
