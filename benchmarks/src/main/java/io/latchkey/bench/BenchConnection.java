package io.latchkey.bench;

import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.protocol.Xid;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** A minimal protocol client that matches responses to requests by their order. Not thread-safe. */
final class BenchConnection {
    /** Receives responses and events. */
    interface Listener {
        /**
         * @param error the protocol error code
         * @param body the response after its header
         */
        void onReply(BenchConnection connection, Request request, int error, ByteBuffer body) throws IOException;

        void onEvent(BenchConnection connection) throws IOException;
    }

    /** An outstanding request. {@code tag} is defined by the workload. */
    record Request(int xid, int tag, long sentNanos) {}

    /** The server did not create a session, or reports that it has expired. */
    static final class SessionRefusedException extends IOException {
        private static final long serialVersionUID = 1;

        SessionRefusedException(InetSocketAddress server) {
            super(server + " did not create a session");
        }
    }

    private static final int PASSWORD_BYTES = 16;

    /** The size of a connect response: version, timeout, session, password and read-only flag. */
    private static final int CONNECT_RESPONSE_BYTES = 37;

    static final int SESSION_TIMEOUT_MS = 30_000;
    private static final int FRAME_BYTES_MAX = 64 << 20;

    final int id;
    private final InetSocketAddress server;
    private final SocketChannel channel;
    private final Listener listener;
    private final Deque<Request> pending = new ArrayDeque<>();
    private ByteBuffer in = ByteBuffer.allocate(4 << 10);
    private ByteBuffer out = ByteBuffer.allocate(4 << 10);
    private @Nullable SelectionKey key;
    private boolean ending;
    private boolean ended;
    private boolean pushSupported;
    private int lastXid;
    private long session;
    private final byte[] password;

    /** Connects and requests a session. Must be followed by {@link #awaitSession}. */
    BenchConnection(int id, InetSocketAddress server, boolean extended, Listener listener) throws IOException {
        this(id, server, extended, listener, 0, new byte[PASSWORD_BYTES]);
    }

    private BenchConnection(
            int id, InetSocketAddress server, boolean extended, Listener listener, long session, byte[] password)
            throws IOException {
        this.id = id;
        this.session = session;
        this.password = password;
        this.server = server;
        this.listener = listener;
        try {
            channel = session == 0 ? SocketChannel.open(server) : reconnect(id, server);
        } catch (IOException | java.nio.channels.UnresolvedAddressException e) {
            throw new IOException("cannot connect to " + server + ": " + e, e);
        }
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.write(ByteBuffer.wrap(ZkRequestFrames.connect(SESSION_TIMEOUT_MS, session, password, extended)));
    }

    /**
     * Connects from one of many loopback addresses. Linux needs milliseconds to find a free port once an address has
     * about 14,000 connections to one server, and sessions would expire while they wait for the tool.
     */
    private static SocketChannel reconnect(int id, InetSocketAddress server) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 1, (byte) id, 1}), 0));
            channel.connect(server);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Requests this session on a new connection. Must be followed by {@link #awaitSession}. */
    BenchConnection resumeOn(InetSocketAddress other) throws IOException {
        return new BenchConnection(id, other, pushSupported, listener, session, password);
    }

    /** Waits for the session, then registers the connection with the selector. */
    void awaitSession(Selector selector) throws IOException {
        in.limit(4);
        fill();
        int length = in.flip().getInt();
        if (length < 36 || length > 1024) {
            throw new IOException(server + " did not respond with the ZooKeeper protocol");
        }
        in.clear().limit(length);
        fill();
        in.flip().getInt();
        if (in.getInt() <= 0) {
            throw new SessionRefusedException(server);
        }
        session = in.getLong();
        in.position(in.position() + Integer.BYTES).get(password);
        in.position(CONNECT_RESPONSE_BYTES);
        pushSupported = in.remaining() >= 2 * Integer.BYTES
                && in.getInt() == ProtocolExtension.MAGIC
                && in.getInt() >= ProtocolExtension.VERSION;
        in.clear();
        channel.configureBlocking(false);
        key = channel.register(selector, SelectionKey.OP_READ, this);
    }

    private void fill() throws IOException {
        while (in.hasRemaining()) {
            if (channel.read(in) < 0) {
                throw new IOException(server + " closed the connection: is it serving?");
            }
        }
    }

    /** Returns whether the server pushes keys to subscribers. */
    boolean supportsPush() {
        return pushSupported;
    }

    int outstanding() {
        return pending.size();
    }

    /** Queues a request with the next xid. {@link #flush} sends it. */
    void send(int tag, byte[] frame) {
        queue(new Request(++lastXid, tag, System.nanoTime()), frame);
    }

    void ping() {
        queue(new Request(Xid.PING, -1, System.nanoTime()), ZkRequestFrames.of(OpCode.PING));
    }

    /** Requests that the session be closed. {@link #ended} becomes true once it is. */
    void closeSession() throws IOException {
        ending = true;
        send(-1, ZkRequestFrames.of(OpCode.CLOSE_SESSION));
        flush();
    }

    boolean ended() {
        return ended;
    }

    private void queue(Request request, byte[] frame) {
        pending.add(request);
        write(request.xid(), frame);
    }

    private void write(int xid, byte[] frame) {
        ByteBuffer.wrap(frame).putInt(ZkRequestFrames.XID_OFFSET, xid);
        if (out.remaining() < frame.length) {
            ByteBuffer bigger = ByteBuffer.allocate(Math.max(out.capacity() * 2, out.position() + frame.length));
            bigger.put(out.flip());
            out = bigger;
        }
        out.put(frame);
    }

    void flush() throws IOException {
        if (out.position() == 0 || key == null) {
            return;
        }
        out.flip();
        channel.write(out);
        key.interestOps(out.hasRemaining() ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
        out.compact();
    }

    /** Reads the available data and notifies the listener. */
    void onReadable() throws IOException {
        if (channel.read(in) < 0) {
            onEof();
            return;
        }
        in.flip();
        while (in.remaining() >= 4) {
            int length = in.getInt(in.position());
            if (length < 16 || length > FRAME_BYTES_MAX) {
                throw new IOException(server + " sent a frame of " + length + " bytes");
            }
            if (in.remaining() < 4 + length) {
                break;
            }
            ByteBuffer frame = in.slice(in.position() + 4, length);
            in.position(in.position() + 4 + length);
            onFrame(frame);
        }
        in.compact();
        if (!in.hasRemaining()) {
            in = ByteBuffer.allocate(in.capacity() * 2).put(in.flip());
        }
    }

    private void onEof() throws IOException {
        if (!ending) {
            throw new IOException(server + " closed connection " + id);
        }
        ended = true;
        if (key != null) {
            key.cancel();
        }
    }

    private void onFrame(ByteBuffer frame) throws IOException {
        int xid = frame.getInt();
        frame.getLong();
        int error = frame.getInt();
        if (xid == Xid.EVENT || xid == Xid.PUSH) {
            if (xid == Xid.EVENT || endsPush(frame)) {
                listener.onEvent(this);
            }
            return;
        }
        Request request = pending.poll();
        if (request == null || request.xid() != xid) {
            throw new IOException(server + " sent reply " + xid + " where " + request + " was expected");
        }
        if (ending && pending.isEmpty()) {
            ended = true;
        } else if (xid != Xid.PING) {
            listener.onReply(this, request, error, frame);
        }
    }

    /** Returns the receipt that a fragment requests, if any, and whether it is the last one of its push. */
    private boolean endsPush(ByteBuffer fragment) throws IOException {
        fragment.getInt(); // The subscription.
        if ((fragment.getInt() & ProtocolExtension.RECEIPT) != 0 && !ending) {
            write(Xid.PUSH, ZkRequestFrames.of(OpCode.PING));
            flush();
        }
        fragment.getInt(); // The offset.
        int length = fragment.getInt();
        return fragment.getInt(fragment.position() + length) >= 0; // Only the last fragment has a cursor.
    }

    /** Reads from a selector's connections for the given time, or until all are closed. */
    static void readAll(Selector selector, long forMs) throws IOException {
        long end = System.nanoTime() + forMs * 1_000_000;
        for (long left = forMs; left > 0 && !selector.keys().isEmpty(); left = (end - System.nanoTime()) / 1_000_000) {
            selector.select(left);
            for (SelectionKey key : selector.selectedKeys()) {
                if (key.isReadable()) {
                    ((BenchConnection) key.attachment()).onReadable();
                }
            }
            selector.selectedKeys().clear();
        }
    }

    /** Closes the connection, discarding anything in flight. */
    void close() throws IOException {
        channel.close();
    }
}
