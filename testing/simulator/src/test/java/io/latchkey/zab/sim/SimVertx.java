package io.latchkey.zab.sim;

import io.netty.channel.AbstractEventLoop;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.util.concurrent.ScheduledFuture;
import io.netty.util.concurrent.Ticker;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.spi.transport.Transport;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for Vert.x within one run of a server: event loops, timers and workers on the virtual clock, and a listening
 * socket that accepts {@link SimChannel}s. It implements only what the server calls, and fails on any other method.
 */
final class SimVertx {
    private static final int WORKER_MS_MAX = 20;

    /** The implementation of some methods of an interface. */
    private interface Methods {
        @Nullable
        Object call(Object self, String method, Object[] arguments) throws Exception;
    }

    private record Listener(Loop loop, Handler<NetSocket> handler) {}

    private final SimNode node;
    private final SimClock clock;
    private final SimRandom random;
    private final int lagMs;
    private final List<Listener> listeners = new ArrayList<>();
    private final VertxInternal vertx = implement(VertxInternal.class, this::callVertx);
    private final Set<Long> timers = new HashSet<>();
    private Loop current;
    private int lastPort;
    private long lastTimer;

    SimVertx(Simulation sim, SimNode node, SimRandom random) {
        this.node = node;
        this.random = random;
        clock = sim.clock();
        lagMs = sim.limits().loopLagMs();
        current = new Loop();
    }

    Vertx vertx() {
        return vertx;
    }

    /** Connects a client to one of the listening event loops. Returns null if none is listening yet. */
    @Nullable
    SimChannel accept(SimConnection connection) {
        if (listeners.isEmpty()) {
            return null;
        }
        Listener listener = random.of(listeners);
        SimChannel channel = new SimChannel(listener.loop(), connection);
        SocketAddress address =
                SocketAddress.inetSocketAddress(new InetSocketAddress(connection.clientAddress(), ++lastPort));
        listener.loop().execute(() -> {
            ChannelHandlerContext context = channel.register();
            listener.handler().handle(implement(NetSocketInternal.class, (self, method, arguments) -> switch (method) {
                case "channelHandlerContext" -> context;
                case "remoteAddress" -> address;
                default -> throw unsupported(method);
            }));
        });
        return channel;
    }

    @SuppressWarnings("unchecked")
    private Object callVertx(Object self, String method, Object[] arguments) throws Exception {
        return switch (method) {
            case "deployVerticle" -> deploy(arguments[0], (DeploymentOptions) arguments[1]);
            case "setPeriodic" -> current.schedule((Long) arguments[0], true, (Handler<Long>) arguments[1]);
            case "setTimer" -> current.schedule((Long) arguments[0], false, (Handler<Long>) arguments[1]);
            case "cancelTimer" -> timers.remove((Long) arguments[0]);
            case "executeBlocking" -> current.executeBlocking((Callable<Object>) arguments[0]);
            case "createNetServer" -> netServer((NetServerOptions) arguments[0]);
            case "transport" ->
                implement(Transport.class, (transport, name, ignored) -> {
                    throw unsupported(name);
                });
            default -> throw unsupported(method);
        };
    }

    private Future<String> deploy(Object verticles, DeploymentOptions options) throws Exception {
        List<Future<?>> started = new ArrayList<>();
        for (int i = 0; i < options.getInstances(); i++) {
            Deployable verticle = (Deployable) (verticles instanceof Supplier<?> supplier ? supplier.get() : verticles);
            current = new Loop();
            started.add(verticle.deploy(current.context));
        }
        return Future.all(started).map("deployment");
    }

    @SuppressWarnings("unchecked")
    private NetServer netServer(NetServerOptions options) {
        return implement(NetServer.class, (self, method, arguments) -> switch (method) {
            case "connectHandler" -> {
                listeners.add(new Listener(current, (Handler<NetSocket>) arguments[0]));
                yield self;
            }
            case "listen" -> Future.succeededFuture(self);
            case "actualPort" -> options.getPort();
            default -> throw unsupported(method);
        });
    }

    private static <T> T implement(Class<T> type, Methods methods) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> methods.call(self, method.getName(), arguments)));
    }

    private static UnsupportedOperationException unsupported(String method) {
        return new UnsupportedOperationException("the simulated Vert.x does not implement " + method);
    }

    /** An event loop. It runs its tasks in order, unless the process is paused or has crashed. */
    final class Loop extends AbstractEventLoop {
        private final ContextInternal context = implement(ContextInternal.class, this::callContext);
        private long lastTaskMs;

        @SuppressWarnings("unchecked")
        private @Nullable Object callContext(Object self, String method, Object[] arguments) {
            return switch (method) {
                case "runOnContext" -> {
                    execute(() -> ((Handler<Void>) arguments[0]).handle(null));
                    yield null;
                }
                case "executeBlocking" -> executeBlocking((Callable<Object>) arguments[0]);
                case "owner" -> vertx;
                case "nettyEventLoop" -> this;
                default -> throw unsupported(method);
            };
        }

        @Override
        public void execute(Runnable task) {
            lastTaskMs = Math.max(lastTaskMs, clock.nowMs() + (lagMs == 0 ? 0 : random.below(lagMs + 1)));
            runAfter(lastTaskMs - clock.nowMs(), task);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            runAfter(unit.toMillis(delay), task);
            return implement(ScheduledFuture.class, (self, method, arguments) -> {
                throw unsupported(method);
            });
        }

        void runAfter(long delayMs, Runnable task) {
            if (node.isRunning(SimVertx.this)) {
                node.afterWhenRunning(delayMs, () -> {
                    current = this;
                    task.run();
                    Verdict.checkLog();
                });
            }
        }

        private long schedule(long delayMs, boolean periodic, Handler<Long> handler) {
            timers.add(++lastTimer);
            fireAfter(delayMs, lastTimer, periodic, handler);
            return lastTimer;
        }

        private void fireAfter(long delayMs, long timer, boolean periodic, Handler<Long> handler) {
            runAfter(delayMs, () -> {
                if (periodic ? timers.contains(timer) : timers.remove(timer)) {
                    handler.handle(timer);
                    if (periodic) {
                        fireAfter(delayMs, timer, true, handler);
                    }
                }
            });
        }

        private Future<Object> executeBlocking(Callable<Object> work) {
            Promise<Object> result = Promise.promise();
            runAfter(random.between(0, WORKER_MS_MAX), () -> {
                try {
                    result.complete(work.call());
                } catch (Exception e) {
                    throw new IllegalStateException("a worker task failed", e);
                }
            });
            return result.future();
        }

        @Override
        public Ticker ticker() {
            return implement(Ticker.class, (self, method, arguments) -> switch (method) {
                case "nanoTime" -> clock.nowMs() * 1_000_000;
                default -> throw unsupported(method);
            });
        }

        @Override
        public boolean inEventLoop(Thread thread) {
            return true;
        }

        @Override
        public ChannelFuture register(Channel channel) {
            return register(new DefaultChannelPromise(channel, this));
        }

        @Override
        public ChannelFuture register(ChannelPromise promise) {
            promise.channel().unsafe().register(this, promise);
            return promise;
        }

        @Override
        @Deprecated
        public ChannelFuture register(Channel channel, ChannelPromise promise) {
            return register(promise);
        }

        @Override
        public boolean isShuttingDown() {
            return false;
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            throw unsupported("awaitTermination");
        }

        @Override
        public io.netty.util.concurrent.Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
            throw unsupported("shutdownGracefully");
        }

        @Override
        public io.netty.util.concurrent.Future<?> terminationFuture() {
            throw unsupported("terminationFuture");
        }

        @Override
        @Deprecated
        public void shutdown() {
            throw unsupported("shutdown");
        }
    }
}
