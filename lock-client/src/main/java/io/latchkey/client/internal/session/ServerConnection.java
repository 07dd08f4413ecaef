package io.latchkey.client.internal.session;

import io.latchkey.client.SignIn;
import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.session.Loop;
import io.latchkey.client.session.MonotonicClock;
import io.latchkey.protocol.ArrayFieldWriter;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.protocol.Xid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One connection to one server, with its framing and its ordered in-flight requests. Frames written in one event loop
 * iteration are flushed together.
 */
final class ServerConnection {
    private static final int SET_WATCHES_BYTES_MAX = 64 * 1024;
    /** More than this can take seconds to send on a slow link. */
    private static final int UPLOAD_BYTES_MIN = 128 * 1024;

    private static final WatchEvent.EventType[] KINDS = WatchEvent.EventType.values();

    /** The highest zxids that a session has seen, in any message and in responses only. */
    record SeenZxids(long lastZxid, long responseZxid) {
        static final SeenZxids NOTHING = new SeenZxids(0, 0);
    }

    /** Receives connection events, but never after {@link #discard}. */
    interface Listener {
        void onHandshake(ServerConnection link, HandshakeReply reply);

        /** Called when the server responds, before the rest of the frame is parsed. */
        void onResponse(ServerConnection link);

        /** Called when a response proves that the leader received a session heartbeat at or after that time. */
        void onAcknowledged(ServerConnection link, long sentNanos);

        /** Called when an in-flight request completes. */
        void onCapacityAvailable(ServerConnection link);

        void onEvent(WatchEvent event);

        void onStatus(EntryStatus entry);

        void onPushed(PushedKeys pushed);

        /** Called for each frame of a push, even if it is not the last. */
        void onPushProgress();

        /** Reports whether the server accepted the credentials from {@link #sendAuth}. */
        void onAuthResult(ServerConnection link, boolean known);

        /** Called when the server rejects a write as read-only. Returns whether to move to another server. */
        boolean onReadOnly();

        void onBroken(ServerConnection link, String reason);
    }

    private final Loop loop;
    private final MonotonicClock clock;
    private final Connection connection;
    private final Chroot chroot;
    private final Listener listener;
    private final FrameSplitter splitter = new FrameSplitter(this::onFrame);
    private final PushAssembler pushes = new PushAssembler(this::sendReceipt);
    private final ArrayFieldWriter out = new ArrayFieldWriter();
    private final Deque<PendingRequest<?>> inFlight = new ArrayDeque<>();
    private final SessionWatches watches;
    /** The requests that this read-only or stopping server has rejected, and that the next server will receive. */
    private final Deque<PendingRequest<?>> rejected = new ArrayDeque<>();

    private boolean draining;
    private boolean attached;
    private boolean authenticating;
    private boolean extended;
    private boolean closing;
    private boolean discarded;
    private boolean flushing;
    private int nextXid = 1;
    private long inFlightBytes;
    private long handshakeNanos;
    private long authNanos;
    private long closeNanos;
    /**
     * The send time of the last ping, or of the last request that proved a heartbeat reached the leader. A rejected
     * request proves nothing, so a client that only gets rejections must still ping.
     */
    private long lastSentNanos;

    private long lastReceivedNanos;
    private long pingNanos;
    private boolean pinging;
    /** The highest zxid in any message from the server. A server that lags behind it must not serve this client. */
    private long lastZxid;
    /**
     * The highest zxid in a response, up to which all events have arrived. An event does not prove that, because more
     * events of its transaction may follow. If the connection fails between them, the next server must send the rest.
     */
    private long responseZxid;

    ServerConnection(
            Loop loop,
            MonotonicClock clock,
            Connection connection,
            Chroot chroot,
            SessionWatches watches,
            Listener listener) {
        this.loop = loop;
        this.clock = clock;
        this.connection = connection;
        this.chroot = chroot;
        this.watches = watches;
        this.listener = listener;
        this.lastReceivedNanos = clock.nanos();
        connection.listen(this::onBytes, this::broken);
    }

    /** @param seen the zxids seen on earlier connections */
    void sendHandshake(SeenZxids seen, int timeoutMillis, long sessionId, byte[] password, RequestedFeatures offer) {
        handshakeNanos = clock.nanos();
        lastSentNanos = handshakeNanos;
        lastZxid = seen.lastZxid();
        responseZxid = seen.responseZxid();
        HandshakeReply.writeRequest(out, lastZxid, timeoutMillis, sessionId, password, offer);
        flushLater();
    }

    void send(PendingRequest<?> pending, @Nullable ServerSession serverSession) {
        int xid = nextXid;
        nextXid = nextXid == Integer.MAX_VALUE ? 1 : nextXid + 1;
        long now = clock.nanos();
        int start = out.size();
        int frame = header(xid, pending.request.op());
        pending.request.write(out, chroot);
        out.endFrame(frame);
        pending.sent(xid, out.size() - start, serverSession, now);
        inFlight.add(pending);
        inFlightBytes += pending.bytes();
        flushLater();
    }

    void sendPing() {
        if (pinging) {
            return;
        }
        pinging = true;
        pingNanos = clock.nanos();
        lastSentNanos = pingNanos;
        out.endFrame(header(Xid.PING, OpCode.PING));
        flushLater();
    }

    /** An earlier server treats this as an ordinary ping. */
    void sendExiting() {
        if (!closing) {
            out.endFrame(header(Xid.EXITING, OpCode.PING));
            flushLater();
        }
    }

    void sendClose() {
        sendClose(nextXid);
    }

    /** Closes a locally expired session. Servers that do not support the marking xid treat it as an ordinary one. */
    void sendClose(ServerSession expired) {
        sendClose(expired.hasLostLocks() ? Xid.CLOSE_AFTER_LOSS : Xid.CLOSE_WITHOUT_LOSS);
    }

    private void sendClose(int xid) {
        closing = true;
        closeNanos = clock.nanos();
        out.endFrame(header(xid, OpCode.CLOSE_SESSION));
        flushLater();
    }

    /**
     * Confirms that the client has given up the session that the server rejected, and discards the connection. A server
     * can then end a revoked session before its timeout. Other servers have already closed the connection.
     */
    void confirmSessionLoss() {
        out.endFrame(header(nextXid, OpCode.CLOSE_SESSION));
        discarded = true;
        connection.write(out.take());
        connection.close();
    }

    /** Stops calling the listener, but keeps the connection open for {@link #confirmSessionLoss}. */
    void detach() {
        discarded = true;
    }

    /** Sends the credentials. The server processes no further request until it has checked them. */
    void sendAuth(SignIn signIn) {
        authenticating = true;
        authNanos = clock.nanos();
        int frame = header(Xid.SIGN_IN, OpCode.AUTH);
        out.writeInt(0);
        out.writeString(signIn.scheme());
        out.writeBuffer(signIn.proof());
        out.endFrame(frame);
        flushLater();
    }

    /** Restores all watches after a reconnect. The server reports the changes that were missed. */
    void sendWatches(SessionWatches table) {
        List<List<String>> kinds =
                List.of(table.dataPaths(), table.existPaths(), table.childrenPaths(), table.treePaths());
        long relativeZxid = responseZxid;
        List<List<String>> chunk = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        int bytes = 0;
        for (int kind = 0; kind < kinds.size(); kind++) {
            for (String path : kinds.get(kind)) {
                chunk.get(kind).add(chroot.toServer(path));
                bytes += path.length() + Integer.BYTES;
                if (bytes > SET_WATCHES_BYTES_MAX) {
                    writeWatches(relativeZxid, chunk);
                    chunk.forEach(List::clear);
                    bytes = 0;
                }
            }
        }
        if (bytes > 0) {
            writeWatches(relativeZxid, chunk);
        }
    }

    private void writeWatches(long relativeZxid, List<List<String>> chunk) {
        boolean lasting = !chunk.get(3).isEmpty(); // Not supported before ZooKeeper 3.6.
        int frame = header(Xid.SET_WATCHES, lasting ? OpCode.SET_WATCHES2 : OpCode.SET_WATCHES);
        out.writeLong(relativeZxid);
        out.writeStrings(chunk.get(0)); // Data watches.
        out.writeStrings(chunk.get(1)); // Exist watches.
        out.writeStrings(chunk.get(2)); // Child watches.
        if (lasting) {
            out.writeInt(0); // Persistent watches.
            out.writeStrings(chunk.get(3)); // Persistent recursive watches.
        }
        out.endFrame(frame);
        flushLater();
    }

    private int header(int xid, OpCode op) {
        int frame = out.beginFrame();
        out.writeInt(xid);
        out.writeInt(op.type());
        return frame;
    }

    private void flushLater() {
        if (!flushing) {
            flushing = true;
            loop.execute(this::flush);
        }
    }

    private void flush() {
        flushing = false;
        if (!discarded && out.size() > 0) {
            byte[] frames = out.take();
            if (frames.length > UPLOAD_BYTES_MIN && !inFlight.isEmpty() && !pinging && !authenticating) {
                sendPing(); // No later ping can overtake the upload.
                connection.write(out.take());
            }
            if (!discarded) {
                connection.write(frames);
            }
        }
    }

    private void onBytes(byte[] bytes) {
        if (discarded) {
            return;
        }
        lastReceivedNanos = clock.nanos();
        try {
            splitter.accept(bytes);
        } catch (MalformedFrameException e) {
            broken("malformed frame: " + e.getMessage());
        }
    }

    private void onFrame(FieldReader in) {
        if (discarded) {
            return;
        }
        if (!attached) {
            onHandshakeReply(HandshakeReply.read(in));
            return;
        }
        int xid = in.readInt();
        long zxid = in.readLong();
        int error = in.readInt();
        lastZxid = Math.max(lastZxid, zxid);
        switch (xid) {
            case Xid.EVENT -> onEvent(in, zxid);
            case Xid.ENTRY -> listener.onStatus(EntryStatus.read(in, chroot));
            case Xid.PUSH -> onPush(in, zxid);
            case Xid.PING -> onPong();
            case Xid.SIGN_IN -> checkAuthResult(error);
            case Xid.SET_WATCHES -> checkWatchesSet(error);
            default -> onReply(xid, zxid, error, in);
        }
    }

    private void onHandshakeReply(HandshakeReply reply) {
        attached = true;
        extended = reply.extended();
        listener.onHandshake(this, reply);
    }

    private void onEvent(FieldReader in, long zxid) {
        int type = in.readInt();
        in.readInt(); // Connection state.
        String path = chroot.toClient(in.readString());
        if (type >= 1 && type <= KINDS.length) {
            listener.onEvent(new WatchEvent(KINDS[type - 1], path, zxid));
        } else if (type == ProtocolExtension.STOPPING_EVENT) {
            if (!closing) {
                rejected.addAll(inFlight);
                inFlight.clear();
            }
            broken("the server is shutting down");
        }
    }

    private void onPush(FieldReader in, long zxid) {
        listener.onPushProgress();
        PushedKeys pushed = pushes.read(in, zxid);
        if (pushed != null) {
            listener.onPushed(pushed);
        }
    }

    /** A receipt has no response. */
    private void sendReceipt() {
        if (!closing) {
            out.endFrame(header(Xid.PUSH, OpCode.PING));
            flushLater();
        }
    }

    private void onPong() {
        pinging = false;
        listener.onResponse(this);
        if (!discarded) {
            listener.onAcknowledged(this, pingNanos);
        }
    }

    private void checkAuthResult(int error) {
        authenticating = false;
        listener.onAuthResult(this, error == 0);
    }

    private void checkWatchesSet(int error) {
        if (error != 0) {
            broken("the server rejected re-registering the watches, error " + error);
        }
    }

    private void onReply(int xid, long zxid, int error, FieldReader in) {
        PendingRequest<?> pending = inFlight.peek();
        if (pending == null && closing) {
            broken("the session is closed");
            return;
        }
        if (pending == null || pending.xid() != xid) {
            throw new MalformedFrameException("reply " + xid + " is out of order");
        }
        responseZxid = Math.max(responseZxid, zxid);
        listener.onResponse(this);
        if (discarded) {
            return; // The session has expired and all in-flight requests have failed.
        }
        if (error == 0 && pending.request.ordered) {
            lastSentNanos = Math.max(lastSentNanos, pending.sentNanos());
            listener.onAcknowledged(this, pending.sentNanos());
        }
        if (error == ErrorCode.SESSION_MOVED.code()) {
            broken("the session has moved to another connection");
            return;
        }
        // If the response is malformed, the request stays in flight and fails with the connection.
        Runnable completion = pending.readResponse(error, zxid, in, chroot, watches);
        inFlightBytes -= inFlight.remove().bytes();
        if (error == ErrorCode.NOT_READ_ONLY.code() && !closing && (draining || listener.onReadOnly())) {
            draining = true;
            rejected.add(pending);
        } else {
            // Resending them after a later request has completed would reorder the session's requests.
            while (!rejected.isEmpty()) {
                rejected.remove().failed(ResultCode.READ_ONLY);
            }
            completion.run();
        }
        if (draining && !closing && inFlight.isEmpty()) {
            broken("the server is read-only");
        } else if (!discarded) {
            listener.onCapacityAvailable(this);
        }
    }

    /** Returns whether the connection only awaits its responses before the session moves to another server. */
    boolean isDraining() {
        return draining;
    }

    boolean isAuthenticating() {
        return authenticating;
    }

    /** Removes and returns the rejected writes, unless a later request may have been applied. */
    List<PendingRequest<?>> takeResendable() {
        if (!inFlight.isEmpty()) {
            return List.of();
        }
        List<PendingRequest<?>> resendable = List.copyOf(rejected);
        rejected.clear();
        return resendable;
    }

    private void broken(String reason) {
        if (!discarded) {
            listener.onBroken(this, reason);
        }
    }

    /** Closes the connection and returns the in-flight requests. The listener is not called afterwards. */
    List<PendingRequest<?>> discard() {
        discarded = true;
        connection.close();
        List<PendingRequest<?>> lost = new ArrayList<>(rejected);
        lost.addAll(inFlight);
        rejected.clear();
        inFlight.clear();
        return lost;
    }

    /** Returns how long the server has been silent with a response outstanding, or -1 if none is. */
    long silentNanos(long now) {
        long requested = !attached ? handshakeNanos : closing ? closeNanos : pinging ? pingNanos : Long.MAX_VALUE;
        if (authenticating) {
            requested = Math.min(requested, authNanos);
        }
        PendingRequest<?> oldest = inFlight.peek();
        if (oldest != null) {
            requested = Math.min(requested, oldest.sentNanos());
        }
        return requested == Long.MAX_VALUE ? -1 : now - Math.max(requested, lastReceivedNanos);
    }

    /** Returns whether the server supports Latchkey's extension. */
    boolean isExtended() {
        return extended;
    }

    /** Returns the earliest time at which the handshake can have renewed the session. */
    long handshakeNanos() {
        return handshakeNanos;
    }

    long idleNanos(long now) {
        return now - lastSentNanos;
    }

    int inFlightCount() {
        return inFlight.size();
    }

    long inFlightBytes() {
        return inFlightBytes;
    }

    /** Returns whether the oldest request is so large that the server may still be receiving it. */
    boolean isUploading() {
        PendingRequest<?> oldest = inFlight.peek();
        return oldest != null && oldest.bytes() > UPLOAD_BYTES_MIN;
    }

    SeenZxids seen() {
        return new SeenZxids(lastZxid, responseZxid);
    }

    String server() {
        return connection.toString();
    }

    /** Splits a byte stream into length-prefixed frames. */
    static final class FrameSplitter {
        /** Larger than any expected response. A listing of 100,000 queue entries is 6 MiB. */
        static final int FRAME_BYTES_MAX = 32 << 20;

        /** The first bytes of an HTTP response. */
        private static final int HTTP = 0x48545450;

        private static final int TLS_ALERT = 0x1503;

        private final Consumer<FieldReader> frames;
        private byte[] held = new byte[0];
        private int heldBytes;

        FrameSplitter(Consumer<FieldReader> frames) {
            this.frames = frames;
        }

        /**
         * Consumes bytes and emits the completed frames.
         *
         * @throws MalformedFrameException if a length is negative or exceeds the limit
         */
        void accept(byte[] chunk) {
            byte[] bytes = chunk;
            int end = heldBytes + chunk.length;
            if (heldBytes > 0) {
                // Doubling keeps the cost of a large frame linear in its size.
                bytes = end <= held.length ? held : Arrays.copyOf(held, Math.max(end, 2 * heldBytes));
                System.arraycopy(chunk, 0, bytes, heldBytes, chunk.length);
            }
            int at = 0;
            while (end - at >= Integer.BYTES) {
                int length = new FieldReader(bytes, at, Integer.BYTES).readInt();
                if (length < 0 || length > FRAME_BYTES_MAX) {
                    throw new MalformedFrameException("a frame of " + length + " bytes" + guessProtocol(length));
                }
                if (end - at - Integer.BYTES < length) {
                    break;
                }
                frames.accept(new FieldReader(bytes, at + Integer.BYTES, length));
                at += Integer.BYTES + length;
            }
            held = at == 0 ? bytes : Arrays.copyOfRange(bytes, at, end);
            heldBytes = end - at;
        }

        /** Identifies the protocol of a port that is commonly mistaken for the client port. */
        private static String guessProtocol(int firstBytes) {
            if (firstBytes == HTTP) {
                return "; this is an HTTP port, so use the client port, usually 2181";
            }
            return firstBytes >>> Short.SIZE == TLS_ALERT ? "; this port requires TLS" : "";
        }
    }
}
