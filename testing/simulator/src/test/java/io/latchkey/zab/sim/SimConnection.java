package io.latchkey.zab.sim;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A TCP connection between a client and a server. Bytes arrive in order, and are lost when it breaks. */
final class SimConnection {
    static final String LOOPBACK = "127.0.0.1";

    private static final int DELAY_MS_MAX = 8;

    /** The client's end. */
    interface Client {
        /** Runs an action in the client's process, which may be paused. */
        default void arrive(Runnable action) {
            action.run();
        }

        /** @param frame a whole frame, including its length */
        void onFrame(SimConnection connection, byte[] frame);

        /** Called when some bytes of a frame have arrived. */
        default void onPartialFrame() {}

        void onConnectionLost(SimConnection connection);
    }

    private final Simulation sim;
    private final Client client;
    private final SimNode server;
    private final SimRandom random;
    private final ReadSpeed readSpeed;
    private @Nullable SimClientPort port;
    private @Nullable SimChannel channel;
    private String clientAddress = LOOPBACK;
    private @Nullable SlowLink link;
    private boolean serverOpen = true;
    private boolean clientOpen = true;
    private boolean severed;
    private long toServerAtMs;
    private long toClientAtMs;

    SimConnection(Simulation sim, Client client, SimNode server, SimRandom random, ReadSpeed readSpeed) {
        this.sim = sim;
        this.client = client;
        this.server = server;
        this.random = random;
        this.readSpeed = readSpeed;
    }

    Simulation sim() {
        return sim;
    }

    SimNode server() {
        return server;
    }

    ReadSpeed readSpeed() {
        return readSpeed;
    }

    /** Must be called before anything is sent. */
    void route(String from, @Nullable SlowLink over) {
        clientAddress = from;
        link = over;
    }

    String clientAddress() {
        return clientAddress;
    }

    boolean reachesClient() {
        return clientOpen && !severed;
    }

    /** Drops everything in transit and everything sent later, without notifying either end. */
    void sever() {
        severed = true;
    }

    boolean isSevered() {
        return severed;
    }

    // The client's end.

    void sendToServer(byte[] bytes) {
        toServerAtMs = nextArrival(toServerAtMs);
        sim.clock().after(toServerAtMs - sim.clock().nowMs(), () -> {
            if (serverOpen && !severed) {
                arriveAtServer(bytes);
            }
        });
    }

    private void arriveAtServer(byte[] bytes) {
        if (channel == null && server.isUp()) {
            port = server.clientPort();
            channel = port.accept(this);
        }
        if (channel == null) {
            onServerClosed();
        } else {
            channel.receive(bytes);
        }
    }

    /** Closes the client's end. The server may notice much later. */
    void abandon() {
        clientOpen = false;
        sim.clock().after(random.between(1, 100), () -> {
            if (serverOpen && channel != null) {
                channel.onPeerClosed();
            }
            serverOpen = false;
        });
    }

    // The server's end.

    void sendToClient(byte[] frames) {
        if (link == null) {
            deliver(frames);
            return;
        }
        for (ByteBuffer all = ByteBuffer.wrap(frames); all.hasRemaining(); ) {
            byte[] frame = new byte[Integer.BYTES + all.getInt(all.position())];
            all.get(frame);
            link.send(this, frame.length, () -> deliver(frame));
        }
    }

    void sendPartialFrame() {
        toClient(() -> client.arrive(client::onPartialFrame));
    }

    private void deliver(byte[] frames) {
        toClient(() -> {
            ByteBuffer all = ByteBuffer.wrap(frames);
            for (int start = 0; start < frames.length && clientOpen; ) {
                int end = start + Integer.BYTES + all.getInt(start);
                byte[] frame = end - start == frames.length ? frames : Arrays.copyOfRange(frames, start, end);
                client.arrive(() -> client.onFrame(this, frame));
                start = end;
            }
        });
    }

    void onServerClosed() {
        if (port != null) {
            port.onClosed(this);
        }
        if (serverOpen) {
            serverOpen = false;
            if (link == null) {
                deliverClose();
            } else {
                link.send(this, 0, this::deliverClose);
            }
        }
    }

    private void deliverClose() {
        toClient(() -> client.arrive(() -> {
            if (clientOpen) {
                clientOpen = false;
                client.onConnectionLost(this);
            }
        }));
    }

    private void toClient(Runnable arrival) {
        toClientAtMs = nextArrival(toClientAtMs);
        sim.clock().after(toClientAtMs - sim.clock().nowMs(), () -> {
            if (reachesClient()) {
                arrival.run();
            }
        });
    }

    private long nextArrival(long previousMs) {
        return Math.max(previousMs, sim.clock().nowMs() + random.between(1, DELAY_MS_MAX));
    }
}
