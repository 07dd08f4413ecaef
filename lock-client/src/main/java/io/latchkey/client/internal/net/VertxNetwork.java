package io.latchkey.client.internal.net;

import io.latchkey.client.internal.net.Network.Connection;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * A network on an event loop of the application's Vert.x instance. The only class that depends on Vert.x, which is
 * optional.
 */
public final class VertxNetwork implements Network {
    private final Vertx vertx;
    private final Context context;
    private final DnsResolver lookups = new DnsResolver(this);
    private final NetClient client;
    private final Random random = new SecureRandom();

    /** Uses the caller's context, or creates one if there is none. */
    public VertxNetwork(Vertx vertx) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        if (!context.isEventLoopContext()) {
            throw new IllegalStateException(
                    "a Latchkey client must run on an event loop context, not on a worker context");
        }
        this.client =
                vertx.createNetClient(new NetClientOptions().setTcpNoDelay(true).setTcpKeepAlive(true));
    }

    @Override
    public boolean offer(Runnable task) {
        try {
            context.runOnContext(ignored -> task.run());
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean isCurrent() {
        return Vertx.currentContext() == context;
    }

    @Override
    public Runnable schedule(long millis, boolean again, Runnable task) {
        long id = again
                ? vertx.setPeriodic(Math.max(1, millis), ignored -> task.run())
                : vertx.setTimer(Math.max(1, millis), ignored -> task.run());
        return () -> vertx.cancelTimer(id);
    }

    @Override
    public CompletionStage<List<InetAddress>> lookUp(String host) {
        return lookups.lookUp(host);
    }

    @Override
    public void connect(
            InetSocketAddress address, long timeoutMillis, Consumer<Connection> connected, Consumer<String> failed) {
        boolean[] over = new boolean[1];
        Runnable timeout = schedule(timeoutMillis, false, () -> {
            over[0] = true;
            failed.accept("connection timed out after " + timeoutMillis + " ms");
        });
        SocketAddress server = SocketAddress.inetSocketAddress(
                address.getPort(), address.getAddress().getHostAddress());
        client.connect(server).onComplete(result -> {
            if (over[0]) {
                if (result.succeeded()) {
                    result.result().close();
                }
                return;
            }
            timeout.run();
            if (result.succeeded()) {
                connected.accept(new OfVertx(result.result()));
            } else {
                failed.accept(String.valueOf(result.cause().getMessage()));
            }
        });
    }

    private static final class OfVertx implements Connection {
        private final NetSocket socket;
        private Consumer<String> broken = reason -> {};

        OfVertx(NetSocket socket) {
            this.socket = socket;
        }

        @Override
        public void listen(Consumer<byte[]> bytes, Consumer<String> whenBroken) {
            broken = whenBroken;
            socket.handler(buffer -> bytes.accept(buffer.getBytes()));
            socket.exceptionHandler(e -> fail(String.valueOf(e.getMessage())));
            socket.closeHandler(ignored -> fail("closed by the server"));
        }

        private void fail(String reason) {
            Consumer<String> callback = broken;
            broken = again -> {};
            callback.accept(reason);
        }

        @Override
        public void write(byte[] bytes) {
            socket.write(Buffer.buffer(bytes)).onFailure(e -> fail(String.valueOf(e.getMessage())));
        }

        @Override
        public void close() {
            broken = reason -> {};
            socket.close();
        }

        @Override
        public String toString() {
            return String.valueOf(socket.remoteAddress());
        }
    }

    @Override
    public Executor callbackThreads(String name) {
        return new CallbackThreads(name);
    }

    @Override
    public ExitWatch watchExit(Runnable onExit, Consumer<String> onMainFailed) {
        return JvmExitWatch.start(onExit, onMainFailed);
    }

    @Override
    public Runnable beforeHalt(Runnable action) {
        return LastShutdownHook.register(action);
    }

    @Override
    public Random random() {
        return random;
    }

    /** Leaves the loop running, because the application owns it and other clients may use it. */
    @Override
    public void shutdown(long waitMillis) {}
}
