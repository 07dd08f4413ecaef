package io.latchkey.server.common;

import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicInteger;

/** A port shared by several event loops of one server. Thread-safe. */
public final class SharedPort {
    private static final String PORTS = "latchkey.shared.ports";
    /** Numbers below this make Vert.x choose a free port. Other listeners count down from -1. */
    private static final int ANY_PORT = -10_000;

    private final int requestedPort;
    private final AtomicInteger boundPort = new AtomicInteger();

    /** @param port the port, or 0 for any free port */
    public SharedPort(Vertx vertx, int port) {
        this.requestedPort = port == 0 ? anyPort(vertx) : port;
    }

    /** Vert.x treats a negative port as any free port, shared by the event loops that pass the same number. */
    private static int anyPort(Vertx vertx) {
        Integer count = vertx.sharedData().<String, Integer>getLocalMap(PORTS).merge(PORTS, 1, Integer::sum);
        return ANY_PORT - (count == null ? 1 : count);
    }

    /** Returns the port number to pass to Vert.x. */
    public int requestedPort() {
        return requestedPort;
    }

    /** Records the port that an event loop has bound. */
    public void onBound(int port) {
        boundPort.set(port);
    }

    /** Returns the bound port, or 0 if nothing is listening yet. */
    public int boundPort() {
        return boundPort.get();
    }
}
