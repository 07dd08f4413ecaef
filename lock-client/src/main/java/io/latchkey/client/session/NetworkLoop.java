package io.latchkey.client.session;

import io.latchkey.client.internal.net.Network;
import io.latchkey.client.internal.net.SelectorNetwork;
import io.latchkey.client.internal.net.VertxNetwork;
import io.vertx.core.Vertx;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The event loop that a client runs on. By default, each client creates one with a daemon thread named {@code
 * latchkey-client}. An application that has a {@link Vertx} instance can share it with {@link #on}, in which case the
 * client starts no network thread.
 */
public final class NetworkLoop implements Loop {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkLoop.class);

    private final Network network;

    private NetworkLoop(Network network) {
        this.network = network;
    }

    /**
     * Uses an event loop of the application's Vert.x instance, which stays running when the client is closed. Requires
     * {@code vertx-core} 4.5 or later, which is not a dependency of the client.
     */
    public static NetworkLoop on(Vertx vertx) {
        return new NetworkLoop(new VertxNetwork(vertx));
    }

    /** Creates a dedicated loop, which stops when the client is closed. */
    public static NetworkLoop own() {
        return new NetworkLoop(new SelectorNetwork());
    }

    /** Uses a custom transport. Intended for this library's tests. */
    public static NetworkLoop over(Network network) {
        return new NetworkLoop(network);
    }

    /** Returns the transport. For internal use. */
    public Network network() {
        return network;
    }

    @Override
    public void execute(Runnable task) {
        if (!offer(task)) {
            throw new IllegalStateException("the client's event loop has been shut down");
        }
    }

    /** Submits a task from any thread. Returns false and discards the task if the loop has stopped. */
    public boolean offer(Runnable task) {
        return network.offer(() -> guarded(task));
    }

    @Override
    public boolean isCurrent() {
        return network.isCurrent();
    }

    @Override
    public Timer after(long millis, Runnable task) {
        return network.schedule(millis, false, () -> guarded(task))::run;
    }

    @Override
    public Timer every(long millis, Runnable task) {
        return network.schedule(millis, true, () -> guarded(task))::run;
    }

    private static void guarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.error("a client task failed unexpectedly; please report this as a bug", e);
        }
    }

    /** Stops a dedicated loop and waits at most {@code waitMillis} for it. Must not be called on the loop. */
    public void shutdown(long waitMillis) {
        network.shutdown(waitMillis);
    }
}
