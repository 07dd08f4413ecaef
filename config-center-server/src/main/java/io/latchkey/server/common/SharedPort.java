package io.latchkey.server.common;

import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicInteger;

/** A port on which several event loops of one server listen together. Any thread. */
public final class SharedPort {
    private static final String PORTS = "latchkey.shared.ports";
    /** Numbers below this tell Vert.x to choose a free port. Other listeners use the numbers from -1 on. */
    private static final int ANY_PORT = -10_000;

    private final int wanted;
    private final AtomicInteger actual = new AtomicInteger();

    /** @param port 0 for any that is free */
    public SharedPort(Vertx vertx, int port) {
        this.wanted = port == 0 ? anyPort(vertx) : port;
    }

    /** To Vert.x, a negative port means any free port, and loops that give the same number share it. */
    private static int anyPort(Vertx vertx) {
        Integer count = vertx.sharedData().<String, Integer>getLocalMap(PORTS).merge(PORTS, 1, Integer::sum);
        return ANY_PORT - (count == null ? 1 : count);
    }

    /** What Vert.x has to be given to listen there. */
    public int wanted() {
        return wanted;
    }

    /** A loop listens, at this port. */
    public void opened(int port) {
        actual.set(port);
    }

    /** The real one; 0 as long as nobody listens. */
    public int actual() {
        return actual.get();
    }
}
