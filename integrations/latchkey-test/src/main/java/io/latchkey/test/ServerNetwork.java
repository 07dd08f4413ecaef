package io.latchkey.test;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The links between clients and servers. Confined to one event loop unless a method states otherwise. */
final class ServerNetwork {
    private static final String HOST = "127.0.0.1";
    private static final int SESSIONS_MAX = 10_000;
    private static final int LINKS_MAX = 1_000;

    final Vertx vertx;
    final ActiveClock time;
    private final Context loop;
    final NetClient dialer;
    private final Consumer<Boolean> clocks;
    private final FreezeTimer freezeTimer;
    private final Set<NetworkLink> links = new LinkedHashSet<>();
    /** The link on which each recent session was last opened or resumed. */
    private final Map<Long, NetworkLink> linkBySession = new LinkedHashMap<>();

    private volatile boolean closed;

    /** @param clocks pauses or resumes the clocks of all servers; called on the event loop */
    ServerNetwork(Vertx vertx, ActiveClock time, Consumer<Boolean> clocks) {
        this.vertx = vertx;
        this.time = time;
        this.loop = vertx.getOrCreateContext();
        this.dialer = vertx.createNetClient(new NetClientOptions().setTcpNoDelay(true));
        this.clocks = clocks;
        this.freezeTimer = new FreezeTimer(vertx, time);
    }

    /** Runs a task on the event loop and waits for its result. Must be called from another thread. */
    <T> T call(String what, Supplier<Future<T>> task) {
        if (closed) {
            throw new IllegalStateException(what + ": the server is closed");
        }
        if (Context.isOnEventLoopThread()) {
            throw new IllegalStateException(what + " blocks and must not be called on an event loop");
        }
        Promise<T> done = Promise.promise();
        try {
            loop.runOnContext(ignored -> {
                try {
                    task.get().onComplete(done);
                } catch (RuntimeException e) {
                    done.fail(e);
                }
            });
        } catch (RejectedExecutionException e) {
            throw new IllegalStateException(what + ": the server is closed", e);
        }
        return Await.await(what, done.future().toCompletionStage().toCompletableFuture());
    }

    /** Runs a task on the event loop and waits for it. Must be called from another thread. */
    void run(String what, Runnable task) {
        this.<Void>call(what, () -> {
            task.run();
            return Future.succeededFuture();
        });
    }

    /**
     * Listens on the loopback interface.
     *
     * @param port 0 for any free port
     */
    Future<NetServer> listen(int port, Consumer<NetSocket> connected) {
        NetServerOptions options =
                new NetServerOptions().setHost(HOST).setPort(port).setTcpNoDelay(true);
        return vertx.createNetServer(options).connectHandler(connected::accept).listen();
    }

    void add(NetworkLink link) {
        if (links.size() >= LINKS_MAX) {
            throw new IllegalStateException(
                    "the limit of " + LINKS_MAX + " links is reached; check that the test closes its clients");
        }
        links.add(link);
    }

    void remove(NetworkLink link) {
        links.remove(link);
    }

    void sessionSeen(long id, NetworkLink link) {
        linkBySession.remove(id);
        linkBySession.put(id, link);
        if (linkBySession.size() > SESSIONS_MAX) {
            linkBySession.remove(linkBySession.keySet().iterator().next());
        }
    }

    /** Must be called off the event loop. */
    Map<Long, NetworkLink> linkBySession() {
        return call("listing sessions", () -> Future.succeededFuture(Map.copyOf(linkBySession)));
    }

    boolean isFrozen() {
        return freezeTimer.on();
    }

    /** Pauses all links and the servers' clocks. Must be called off the event loop. */
    void freeze(@Nullable Duration time) {
        run("freezing the server", () -> {
            clocks.accept(true);
            freezeTimer.begin(time, this::endFreeze);
            links.forEach(NetworkLink::applyState);
        });
    }

    /** Must be called off the event loop. */
    void thaw() {
        run("thawing the server", this::endFreeze);
    }

    private void endFreeze() {
        freezeTimer.end();
        clocks.accept(false);
        links.forEach(NetworkLink::applyState);
    }

    /** Clears all faults. Must be called off the event loop. */
    void heal() {
        run("healing", () -> {
            endFreeze();
            links.forEach(NetworkLink::endFaults);
        });
    }

    /** Rejects further tasks. Closing Vert.x afterwards closes any open sockets. */
    void close() {
        closed = true;
    }
}
