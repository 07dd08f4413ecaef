package io.latchkey.zab.sim;

import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.protocol.Xid;
import io.latchkey.zab.core.Zxid;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/** A socket of the production Java client. It passes bytes in both directions and shows each request to the checkers. */
final class ClientSocket implements Connection, SimConnection.Client {
    private static final int CONNECT_RESPONSE_BYTES = 37;

    private record Outstanding(int xid, Op op) {}

    private final ClientProcess process;
    private final SimConnection connection;
    private final ArrayDeque<Outstanding> outstanding = new ArrayDeque<>();
    private Consumer<byte[]> reader = bytes -> {};
    private Consumer<String> broken = reason -> {};
    private boolean open = true;
    private boolean connectSent;
    private boolean connectAnswered;
    private long sessionId;
    private long seenZxid;
    private long attachedTurn;
    private long responseZxid = Zxid.NONE; // of the response that arrived in this turn

    ClientSocket(ClientProcess process, SimNode server) {
        this.process = process;
        connection = new SimConnection(process.sim(), this, server, process.simRandom(), process.readSpeed());
        process.route(connection);
    }

    SimNode server() {
        return connection.server();
    }

    /** Returns the zxid of the response in the turn that has just ended, unless a request is still in flight. */
    long takeSettledZxid() {
        long zxid = outstanding.isEmpty() ? responseZxid : Zxid.NONE;
        responseZxid = Zxid.NONE;
        return zxid;
    }

    void sever() {
        connection.sever();
    }

    /** Breaks the connection. The client notices before the server does. */
    void reset() {
        close();
        broken.accept("connection reset");
    }

    @Override
    public void listen(Consumer<byte[]> bytes, Consumer<String> whenBroken) {
        reader = bytes;
        broken = whenBroken;
    }

    @Override
    public void close() {
        open = false;
        connection.abandon();
        process.closed(this);
    }

    @Override
    public void write(byte[] bytes) {
        ByteBuffer all = ByteBuffer.wrap(bytes.clone());
        while (all.hasRemaining()) {
            int length = all.getInt();
            FieldReader frame = new FieldReader(bytes, all.position(), length);
            all.position(all.position() + length);
            if (connectSent) {
                onRequest(frame);
            } else {
                onConnect(frame, all);
            }
        }
        connection.sendToServer(all.array());
    }

    /** @param sent positioned after the frame */
    private void onConnect(FieldReader in, ByteBuffer sent) {
        connectSent = true;
        in.readInt(); // Protocol version.
        seenZxid = in.readLong();
        in.readInt(); // Timeout.
        in.readLong(); // Session.
        in.readBuffer(); // Password.
        in.readBool(); // Read-only.
        process.sim()
                .rareStates()
                .sawIf(server().isServing() && seenZxid > server().tree().zxid(), RareState.CLIENT_AHEAD);
        if (in.remaining() > 0 && !process.reachesLeader()) { // Keeps some lock clients on followers.
            int flags = sent.position() - Integer.BYTES;
            sent.putInt(flags, sent.getInt(flags) & ~ProtocolExtension.SEEKS_LEADER);
        }
    }

    private void onRequest(FieldReader in) {
        int xid = in.readInt();
        if (xid >= 0) {
            Op op = RequestFrames.decode(in, sessionId, process.sim().clients().completed());
            outstanding.add(new Outstanding(xid, op));
            process.onRequest(connection);
            process.lockCoverage().onRequest(op, process.turn(), process.turn() == attachedTurn);
        }
    }

    /** What arrives while the process is paused is lost if the client closes the connection first. */
    @Override
    public void arrive(Runnable action) {
        process.arrive(() -> {
            if (open) {
                action.run();
            }
        });
    }

    @Override
    public void onFrame(SimConnection from, byte[] frame) {
        FieldReader in = ResponseFrames.open(frame);
        if (!connectAnswered) {
            onConnectResponse(in, frame);
            reader.accept(frame);
            return;
        }
        int xid = in.readInt();
        if (xid >= 0) {
            onResponse(xid, in);
        } else if (xid == Xid.PING) {
            responseZxid = in.readLong();
        }
        reader.accept(frame);
        if (xid == Xid.EVENT || xid == Xid.PUSH) {
            process.onEvent();
        }
    }

    @Override
    public void onPartialFrame() {
        reader.accept(new byte[0]);
    }

    private void onConnectResponse(FieldReader in, byte[] frame) {
        connectAnswered = true;
        boolean extended = in.remaining() > CONNECT_RESPONSE_BYTES;
        in.readInt(); // Protocol version.
        if (in.readInt() > 0) { // The timeout.
            sessionId = in.readLong();
            attachedTurn = process.turn();
            process.attached(sessionId);
        } else if (extended) {
            int flags = ByteBuffer.wrap(frame).getInt(frame.length - Integer.BYTES);
            process.sim().rareStates().sawIf(flags == ProtocolExtension.LEADER_ELSEWHERE, RareState.CLIENT_SENT_AWAY);
        }
    }

    private void onResponse(int xid, FieldReader in) {
        Outstanding first = outstanding.poll();
        if (first == null || first.xid() != xid) {
            throw new SimFailure("SessionOrder", "response " + xid + " arrived while " + first + " was next");
        }
        Op op = first.op();
        ResponseFrames.decode(op, in);
        process.sim().clients().onResponse(op, seenZxid);
        process.lockCoverage().onResponse(op, process.turn(), sessionId);
        seenZxid = Math.max(seenZxid, op.zxid);
        responseZxid = op.zxid;
    }

    @Override
    public void onConnectionLost(SimConnection from) {
        process.closed(this);
        broken.accept("closed by the server");
    }
}
