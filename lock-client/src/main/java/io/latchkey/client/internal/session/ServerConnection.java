package io.latchkey.client.internal.session;

import io.latchkey.client.SignIn;
import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.internal.session.LockRequest.EntryStatus;
import io.latchkey.client.session.Loop;
import io.latchkey.client.session.MonotonicClock;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.Xid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One connection to one server: the frames, and the requests that wait for their answer on it, in order. All frames
 * written in one turn of the loop leave in one write.
 */
final class ServerConnection {
    /** What {@link Listener#onBroken} says after {@link #sendClose} was answered. */
    static final String SESSION_CLOSED = "the session is closed";

    private static final int SET_WATCHES_BYTES_MAX = 64 * 1024;

    private static final WatchEvent.Kind[] KINDS = WatchEvent.Kind.values();

    /** What a session has seen of the tree: by whatever the servers said, and by their answers alone. */
    record Seen(long lastZxid, long answeredZxid) {
        static final Seen NOTHING = new Seen(0, 0);
    }

    /** What the session hears of its link; never after {@link #discard}. */
    interface Listener {
        void onHandshake(ServerConnection link, HandshakeReply reply);

        /** The server has answered; called before the rest of the frame is looked at. */
        void onAnswered(ServerConnection link);

        /** The answer says that the leader has heard of the session since that time. */
        void onAcknowledged(ServerConnection link, long sentNanos);

        /** One request less is in flight. */
        void onRoom(ServerConnection link);

        void onEvent(WatchEvent event);

        void onStatus(EntryStatus entry);

        void onPushed(PushedKeys pushed);

        /** Whether the server accepts the sign-in that {@link #sendSignIn} has sent. */
        void onSignedIn(ServerConnection link, boolean known);

        void onBroken(ServerConnection link, String why);
    }

    private final Loop loop;
    private final MonotonicClock clock;
    private final Connection connection;
    private final Chroot chroot;
    private final Listener listener;
    private final FrameSplitter splitter = new FrameSplitter(this::onFrame);
    private final FieldWriter out = new FieldWriter();
    private final Deque<PendingRequest<?>> inFlight = new ArrayDeque<>();
    private final SessionWatches watches;
    private boolean attached;
    private boolean signingIn;
    private int extension;
    private boolean closing;
    private boolean discarded;
    private boolean flushing;
    private int nextXid = 1;
    private long handshakeNanos;
    private long closeNanos;
    /**
     * When the last request was sent that has proved that the leader hears of the session, or the last ping. A request
     * that was refused proves nothing: a client that is only refused has to send pings too.
     */
    private long lastSentNanos;

    private long lastHeardNanos;
    private long pingNanos;
    private boolean pinging;
    /** The last transaction that the server has mentioned in any way. A server that lags behind it may not serve us. */
    private long lastZxid;
    /**
     * The last transaction that an answer has shown: all events before it have come. An event does not prove as much:
     * more events of the same transaction may follow. If the connection breaks between them, the next server has to
     * tell the rest.
     */
    private long answeredZxid;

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
        this.lastHeardNanos = clock.nanos();
        connection.listen(this::onBytes, this::broken);
    }

    /** @param seen what earlier connections have shown */
    void sendHandshake(Seen seen, int timeoutMillis, long sessionId, byte[] password, RequestedFeatures offer) {
        handshakeNanos = clock.nanos();
        lastSentNanos = handshakeNanos;
        lastZxid = seen.lastZxid();
        answeredZxid = seen.answeredZxid();
        HandshakeReply.writeRequest(out, lastZxid, timeoutMillis, sessionId, password, offer);
        flushLater();
    }

    void send(PendingRequest<?> pending, @Nullable ServerSession serverSession) {
        int xid = nextXid;
        nextXid = nextXid == Integer.MAX_VALUE ? 1 : nextXid + 1;
        long now = clock.nanos();
        pending.sent(xid, serverSession, now);
        int frame = header(xid, pending.request.op());
        pending.request.write(out, chroot);
        out.endFrame(frame);
        inFlight.add(pending);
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

    void sendClose() {
        closing = true;
        closeNanos = clock.nanos();
        out.endFrame(header(nextXid, OpCode.CLOSE_SESSION));
        flushLater();
    }

    /** Says who the client is. The server takes no further request before it has checked that. */
    void sendSignIn(SignIn signIn) {
        signingIn = true;
        int frame = header(Xid.SIGN_IN, OpCode.AUTH);
        out.writeInt(0);
        out.writeString(signIn.scheme());
        out.writeBuffer(signIn.proof());
        out.endFrame(frame);
        flushLater();
    }

    /** Sets all watches again after a reconnect; the server reports what changed meanwhile. */
    void sendWatches(SessionWatches table) {
        List<List<String>> kinds =
                List.of(table.dataPaths(), table.existPaths(), table.childrenPaths(), table.treePaths());
        long relativeZxid = answeredZxid;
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
        boolean lasting = !chunk.get(3).isEmpty(); // which ZooKeeper before 3.6 does not know
        int frame = header(Xid.SET_WATCHES, lasting ? OpCode.SET_WATCHES2 : OpCode.SET_WATCHES);
        out.writeLong(relativeZxid);
        out.writeStrings(chunk.get(0)); // data
        out.writeStrings(chunk.get(1)); // exist
        out.writeStrings(chunk.get(2)); // children
        if (lasting) {
            out.writeInt(0); // persistent
            out.writeStrings(chunk.get(3)); // persistent recursive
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
            connection.write(out.take());
        }
    }

    private void onBytes(byte[] bytes) {
        if (discarded) {
            return;
        }
        lastHeardNanos = clock.nanos();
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
            attached = true;
            HandshakeReply reply = HandshakeReply.read(in);
            extension = reply.extension();
            listener.onHandshake(this, reply);
            return;
        }
        int xid = in.readInt();
        long zxid = in.readLong();
        int error = in.readInt();
        lastZxid = Math.max(lastZxid, zxid);
        switch (xid) {
            case Xid.EVENT -> onEvent(in, zxid);
            case Xid.ENTRY -> listener.onStatus(EntryStatus.read(in, chroot));
            case Xid.PUSH -> listener.onPushed(PushedKeys.read(in, zxid));
            case Xid.PING -> onPong();
            case Xid.SIGN_IN -> checkSignedIn(error);
            case Xid.SET_WATCHES -> checkWatchesSet(error);
            default -> onReply(xid, zxid, error, in);
        }
    }

    private void onEvent(FieldReader in, long zxid) {
        int type = in.readInt();
        in.readInt(); // state
        String path = chroot.toClient(in.readString());
        if (type >= 1 && type <= KINDS.length) {
            listener.onEvent(new WatchEvent(KINDS[type - 1], path, zxid));
        }
    }

    private void onPong() {
        pinging = false;
        listener.onAnswered(this);
        if (!discarded) {
            listener.onAcknowledged(this, pingNanos);
        }
    }

    private void checkSignedIn(int error) {
        signingIn = false;
        listener.onSignedIn(this, error == 0);
    }

    private void checkWatchesSet(int error) {
        if (error != 0) {
            broken("the server rejected re-registering the watches, error " + error);
        }
    }

    private void onReply(int xid, long zxid, int error, FieldReader in) {
        PendingRequest<?> pending = inFlight.peek();
        if (pending == null && closing) {
            broken(SESSION_CLOSED);
            return;
        }
        if (pending == null || pending.xid() != xid) {
            throw new MalformedFrameException("reply " + xid + " is out of order");
        }
        answeredZxid = Math.max(answeredZxid, zxid);
        listener.onAnswered(this);
        if (discarded) {
            return; // the session was found to be over, and all requests in flight have failed
        }
        if (error == 0 && pending.request.ordered) {
            lastSentNanos = Math.max(lastSentNanos, pending.sentNanos());
            listener.onAcknowledged(this, pending.sentNanos());
        }
        if (error == ErrorCode.SESSION_MOVED.code()) {
            broken("the session has moved to another connection");
            return;
        }
        inFlight.remove();
        pending.answered(error, zxid, in, chroot, watches);
        if (!discarded) {
            listener.onRoom(this);
        }
    }

    private void broken(String why) {
        if (!discarded) {
            listener.onBroken(this, why);
        }
    }

    /** Closes the connection and returns what was in flight; the listener hears nothing more. */
    List<PendingRequest<?>> discard() {
        discarded = true;
        connection.close();
        List<PendingRequest<?>> lost = List.copyOf(inFlight);
        inFlight.clear();
        return lost;
    }

    /** Since when the server owes an answer and has said nothing at all, or -1 when it owes none. */
    long silentNanos(long now) {
        long asked =
                !attached || signingIn ? handshakeNanos : closing ? closeNanos : pinging ? pingNanos : Long.MAX_VALUE;
        PendingRequest<?> oldest = inFlight.peek();
        if (oldest != null) {
            asked = Math.min(asked, oldest.sentNanos());
        }
        return asked == Long.MAX_VALUE ? -1 : now - Math.max(asked, lastHeardNanos);
    }

    /** Up to which version both know Latchkey's own requests; 0 if the server knows none. */
    int extension() {
        return extension;
    }

    boolean attached() {
        return attached;
    }

    long handshakeNanos() {
        return handshakeNanos;
    }

    long idleNanos(long now) {
        return now - lastSentNanos;
    }

    int inFlightCount() {
        return inFlight.size();
    }

    Seen seen() {
        return new Seen(lastZxid, answeredZxid);
    }

    String server() {
        return connection.toString();
    }

    /** Cuts a stream of bytes into length-prefixed frames. */
    static final class FrameSplitter {
        /** No reply a client asks for is larger; a listing of 100,000 queue entries is 6 MiB. */
        static final int FRAME_BYTES_MAX = 32 << 20;

        /** The letters that an answer begins with. */
        private static final int HTTP = 0x48545450;

        private static final int TLS_ALERT = 0x1503;

        private final Consumer<FieldReader> frames;
        private byte[] held = new byte[0];

        FrameSplitter(Consumer<FieldReader> frames) {
            this.frames = frames;
        }

        /**
         * Takes the next bytes and hands out the frames that are complete.
         *
         * @throws MalformedFrameException for a length that is negative or above the limit
         */
        void accept(byte[] chunk) {
            byte[] bytes = chunk;
            if (held.length > 0) {
                bytes = Arrays.copyOf(held, held.length + chunk.length);
                System.arraycopy(chunk, 0, bytes, held.length, chunk.length);
            }
            int at = 0;
            while (bytes.length - at >= Integer.BYTES) {
                int length = new FieldReader(bytes, at, Integer.BYTES).readInt();
                if (length < 0 || length > FRAME_BYTES_MAX) {
                    throw new MalformedFrameException("a frame of " + length + " bytes" + speaker(length));
                }
                if (bytes.length - at - Integer.BYTES < length) {
                    break;
                }
                frames.accept(new FieldReader(bytes, at + Integer.BYTES, length));
                at += Integer.BYTES + length;
            }
            held = at == 0 ? bytes : Arrays.copyOfRange(bytes, at, bytes.length);
        }

        /** Who answers so is no port for clients, but one that people confuse with it. */
        private static String speaker(int firstBytes) {
            if (firstBytes == HTTP) {
                return "; this is an HTTP port, so use the client port, usually 2181";
            }
            return firstBytes >>> Short.SIZE == TLS_ALERT ? "; this port requires TLS" : "";
        }
    }

    /** A request on its way: queued, then in flight. */
    static final class PendingRequest<R> {
        final ZkRequest<R> request;
        final @Nullable ServerSession scope;
        final long queuedNanos;
        private final Consumer<RequestResult<R>> callback;
        private @Nullable ServerSession sentIn;
        private long sentNanos;
        private int xid;

        PendingRequest(
                ZkRequest<R> request,
                @Nullable ServerSession scope,
                long queuedNanos,
                Consumer<RequestResult<R>> callback) {
            this.request = request;
            this.scope = scope;
            this.queuedNanos = queuedNanos;
            this.callback = callback;
        }

        long sentNanos() {
            return sentNanos;
        }

        int xid() {
            return xid;
        }

        void sent(int xid, @Nullable ServerSession serverSession, long nanos) {
            this.xid = xid;
            this.sentIn = serverSession;
            this.sentNanos = nanos;
        }

        void answered(int error, long zxid, FieldReader in, Chroot chroot, SessionWatches watches) {
            ResultCode code = error == 0 ? ResultCode.OK : ResultCode.of(error);
            R reply = code == ResultCode.OK ? request.read(in, chroot) : null;
            request.watchIn(watches, code);
            callback.accept(new RequestResult<>(code, reply, zxid, sentIn));
        }

        void failed(ResultCode code) {
            callback.accept(new RequestResult<>(code, null, 0, sentIn != null ? sentIn : scope));
        }
    }
}
