package io.latchkey.server.http.support;

import io.latchkey.server.common.ClientShares;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/** What the event loops of one HTTP server have in use together. Thread-safe. */
public final class HttpUsage {
    /** Requests in progress. */
    final AtomicInteger requests = new AtomicInteger();

    /** Event streams and long polls. */
    final AtomicInteger waiting = new AtomicInteger();

    /** Essential requests that were admitted above the limits. */
    final AtomicInteger reserved = new AtomicInteger();

    /** Other requests that were admitted above the limits, at least until their credential is known. */
    final AtomicInteger overflow = new AtomicInteger();

    final ClientShares shares = new ClientShares("the HTTP port");

    /** Open connections whose first request has not arrived. */
    final AtomicInteger newConnections = new AtomicInteger();

    /** Whether the server is stopping, so that clients must move to another one. */
    volatile boolean draining;

    private volatile IntSupplier connections = () -> 0;

    public void countConnections(IntSupplier source) {
        connections = source;
    }

    public int connections() {
        return connections.getAsInt();
    }

    public boolean expectsFirstRequest() {
        return newConnections.get() > 0;
    }

    public int waiting() {
        return waiting.get();
    }

    /** Makes clients leave their connections at their next request. */
    public void drain() {
        draining = true;
    }

    /** Returns whether a request other than an event stream or a long poll is in progress. */
    public boolean isBusy() {
        return requests.get() + reserved.get() + overflow.get() > waiting.get();
    }
}
