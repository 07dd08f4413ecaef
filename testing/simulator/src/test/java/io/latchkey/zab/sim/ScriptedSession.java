package io.latchkey.zab.sim;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.Xid;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A client that sends one request at a time, when a scenario says so, and extends its deadline with each response. */
final class ScriptedSession implements SimConnection.Client {
    private static final int NUMBER = 70_000;

    private final Simulation sim;
    private final int timeoutMs;
    private final SimRandom random;
    private @Nullable SimConnection connection;
    private long id;
    private byte[] password = new byte[16];
    private boolean connected;
    private boolean waiting;
    private long sentMs;

    ScriptedSession(Simulation sim, int timeoutMs) {
        this.sim = sim;
        this.timeoutMs = timeoutMs;
        random = SimRandom.of(sim.setup().seed(), SimRandom.Of.CLIENT, NUMBER);
    }

    long id() {
        return id;
    }

    /** Returns whether the last request has a response, or its connection is closed. */
    boolean isSettled() {
        return !waiting;
    }

    /** Opens the session, or resumes it on a new connection. */
    void connect(SimNode server) {
        if (connection != null) {
            connection.abandon();
        }
        ReadSpeed fast = ReadSpeed.of(sim, NUMBER);
        fast.hurry();
        connection = new SimConnection(sim, this, server, random, fast);
        connected = false;
        send(RequestFrames.connect(0, timeoutMs, id, password));
    }

    void ping() {
        send(RequestFrames.frame(Xid.PING, OpCode.PING, out -> {}));
    }

    private void send(byte[] frame) {
        waiting = true;
        sentMs = sim.clock().nowMs();
        Objects.requireNonNull(connection, "the connection is closed").sendToServer(frame);
    }

    @Override
    public void onFrame(SimConnection from, byte[] frame) {
        waiting = false;
        if (!connected) {
            FieldReader in = ResponseFrames.open(frame);
            in.readInt(); // Protocol version.
            if (in.readInt() <= 0) { // The session has expired.
                return;
            }
            id = in.readLong();
            password = Objects.requireNonNull(in.readBuffer());
            connected = true;
        }
        sim.leases().onAcknowledged(id, sentMs, timeoutMs);
    }

    @Override
    public void onConnectionLost(SimConnection from) {
        connection = null;
        waiting = false;
    }
}
