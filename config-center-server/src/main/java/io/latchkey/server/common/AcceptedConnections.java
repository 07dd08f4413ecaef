package io.latchkey.server.common;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEvent;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoRegistration;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.unix.Buffer;
import io.netty.channel.uring.IoUringIoEvent;
import io.netty.channel.uring.IoUringIoHandle;
import io.netty.channel.uring.IoUringIoHandler;
import io.netty.channel.uring.IoUringIoHandlerConfig;
import io.netty.channel.uring.IoUringIoOps;
import io.netty.util.concurrent.ThreadAwareExecutor;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.transport.Transport;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exposes a port's connections from the moment they are accepted. A Vert.x HTTP server reports a connection only after
 * it has received data or completed the TLS handshake, so silent connections would escape every limit. This class
 * therefore wraps Vert.x's transport and intercepts its listening sockets.
 */
public final class AcceptedConnections {
    private static final Logger log = LoggerFactory.getLogger(AcceptedConnections.class);

    private final Map<Integer, AdmissionPolicy> policies = new ConcurrentHashMap<>();
    private final Map<Integer, Channel> listeners = new ConcurrentHashMap<>();
    private final Map<Integer, AcceptQueue> queues = new ConcurrentHashMap<>();
    private final int eventLoops;
    private final FileDescriptorBudget descriptors = FileDescriptorBudget.ofProcess();
    // Shared by all connections, because there may be very many.
    private final ChannelFutureListener onClose = closed -> descriptors.closed();
    private final RecvByteBufAllocator receiving = new AdaptiveRecvByteBufAllocator();
    private final RateLimitedLogger rejectionLog = new RateLimitedLogger(log, System::nanoTime);

    /**
     * The admission policy of a port.
     *
     * @param priority see {@link FileDescriptorBudget#hasCapacity}
     * @param onFull called when a connection is rejected for lack of file descriptors
     */
    private record AdmissionPolicy(boolean priority, Predicate<Channel> mayStay, Runnable onFull) {}

    private AcceptedConnections(int eventLoops) {
        this.eventLoops = eventLoops;
    }

    /**
     * Creates a Vert.x instance that supports {@link #of}.
     *
     * @param wanted the transports in order of preference; Java's selectors are the fallback
     */
    public static Vertx vertx(VertxOptions options, List<Transport> wanted) {
        for (Transport transport : wanted) {
            if (transport.available()) {
                try {
                    return vertx(options, transport);
                } catch (IllegalStateException e) { // For example, the limit on locked memory is too low.
                    log.warn(
                            "the {} transport is not usable here; falling back to the default transport",
                            transport.name(),
                            e);
                }
            }
        }
        return vertx(options, Transport.NIO);
    }

    private static Vertx vertx(VertxOptions options, Transport transport) {
        return Vertx.builder()
                .with(options)
                .withTransport(
                        new InterceptingTransport(transport, new AcceptedConnections(options.getEventLoopPoolSize())))
                .build();
    }

    /** Returns null unless the instance was created by {@link #vertx}. */
    public static @Nullable AcceptedConnections of(Vertx vertx) {
        Object transport = ((VertxInternal) vertx).transport();
        return Proxy.isProxyClass(transport.getClass())
                        && Proxy.getInvocationHandler(transport) instanceof TransportProxy watch
                ? watch.connections()
                : null;
    }

    /**
     * Filters new connections to a port, and rejects those for which the process has no spare file descriptors.
     *
     * @param admission tests whether to keep a connection; called on the single acceptor thread
     */
    public void guard(int port, Predicate<Channel> admission) {
        policies.put(port, new AdmissionPolicy(true, admission, () -> {}));
    }

    /**
     * Guards a high-volume port, which must leave some file descriptors for the other ports.
     *
     * @param onFull called on the single acceptor thread when a connection is rejected
     */
    public void guardHighVolume(int port, Runnable onFull) {
        policies.put(port, new AdmissionPolicy(false, accepted -> true, onFull));
    }

    /**
     * Passes the new connections of a TLS port through an {@link AcceptQueue}.
     *
     * @param handshakesPerLoop the bound on handshakes in progress. A higher one spreads the fixed cost of an event loop's
     *     turn over more of them, but makes each slower.
     */
    public void pace(int port, int handshakesPerLoop) {
        queues.computeIfAbsent(
                port, absent -> new AcceptQueue(handshakesPerLoop * eventLoops, descriptors, System::nanoTime));
    }

    /** Returns the number of connections that are waiting for their TLS handshake to start. */
    public int queued() {
        return queues.values().stream().mapToInt(AcceptQueue::size).sum();
    }

    /**
     * Closes the listening sockets of the guarded ports. Unlike in Vert.x, their connections stay open.
     *
     * @return completes on the acceptor thread, once the kernel refuses new connections
     */
    public Future<?> stopAccepting() {
        return Future.all(listeners.entrySet().stream()
                .filter(listener -> policies.containsKey(listener.getKey()))
                .map(listener -> close(listener.getValue()))
                .toList());
    }

    private static Future<Void> close(Channel listener) {
        Promise<Void> released = Promise.promise();
        // With io_uring and Java's selectors, the socket is released only in the event loop's next turn.
        listener.close()
                .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE)
                .addListener(closed -> {
                    Object unused = listener.eventLoop().schedule(() -> released.complete(), 1, TimeUnit.MILLISECONDS);
                });
        return released.future();
    }

    /** Returns the process's file descriptor budget, shared by all guarded ports. */
    public FileDescriptorBudget descriptors() {
        return descriptors;
    }

    private boolean mayStay(Channel listener, Channel accepted) {
        // With io_uring, a connection that was reset before the accept has no address. Netty caches any other.
        if (accepted.remoteAddress() == null) {
            return false;
        }
        AdmissionPolicy admission =
                listener.localAddress() instanceof InetSocketAddress address ? policies.get(address.getPort()) : null;
        if (admission == null) {
            return true;
        }
        if (!descriptors.hasCapacity(admission.priority())) {
            rejectionLog.warn("descriptors", String.valueOf(descriptors.alert()));
            admission.onFull().run();
            return false;
        }
        if (!admission.mayStay().test(accepted)) {
            return false;
        }
        descriptors.opened();
        accepted.closeFuture().addListener(onClose);
        accepted.config().setRecvByteBufAllocator(receiving);
        return true;
    }

    private record InterceptingTransport(Transport transport, AcceptedConnections connections) implements Transport {
        @Override
        public String name() {
            return transport.name();
        }

        @Override
        public boolean available() {
            return transport.available();
        }

        @Override
        public Throwable unavailabilityCause() {
            return transport.unavailabilityCause();
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public io.vertx.core.spi.transport.Transport implementation() {
            io.vertx.core.spi.transport.Transport target = transport.implementation();
            IoHandlerFactory loops =
                    transport == Transport.IO_URING ? PersistentTimeouts.loops() : target.ioHandlerFactory();
            return (io.vertx.core.spi.transport.Transport) Proxy.newProxyInstance(
                    AcceptedConnections.class.getClassLoader(),
                    new Class<?>[] {io.vertx.core.spi.transport.Transport.class},
                    new TransportProxy(target, loops, connections));
        }
    }

    /**
     * A transport proxy that supplies the event loops, intercepts the creation of listening sockets, and delegates all
     * other calls.
     */
    private record TransportProxy(
            io.vertx.core.spi.transport.Transport target, IoHandlerFactory loops, AcceptedConnections connections)
            implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
            if (method.getReturnType() == IoHandlerFactory.class) {
                return loops;
            } else if (method.getReturnType() == EventLoopGroup.class) {
                return InvocationHandler.invokeDefault(
                        proxy, method, arguments); // The default method calls back for the event loops.
            }
            try {
                Object result = method.invoke(target, arguments);
                if (arguments != null && arguments[arguments.length - 1] instanceof ServerBootstrap listener) {
                    listener.handler(new Entrance(connections));
                }
                return result;
            } catch (InvocationTargetException e) {
                throw e.getCause() == null ? e : e.getCause();
            }
        }
    }

    private static final class Entrance extends ChannelInboundHandlerAdapter {
        private final AcceptedConnections connections;
        private int port;

        Entrance(AcceptedConnections connections) {
            this.connections = connections;
        }

        @Override
        public void channelActive(ChannelHandlerContext listener) {
            Channel channel = listener.channel();
            if (channel.localAddress() instanceof InetSocketAddress address) {
                connections.listeners.put(address.getPort(), channel);
                port = address.getPort();
                channel.closeFuture().addListener(closed -> {
                    connections.listeners.remove(port, channel);
                    AcceptQueue queue = connections.queues.remove(port);
                    if (queue != null) {
                        queue.closeAll();
                    }
                });
            }
            listener.fireChannelActive();
        }

        @Override
        public void channelRead(ChannelHandlerContext listener, Object message) {
            Channel accepted = (Channel) message;
            AcceptQueue queue = connections.queues.get(port);
            if (queue == null) {
                boolean unused = register(listener, accepted);
            } else {
                queue.add(accepted, listener.executor(), () -> register(listener, accepted));
            }
        }

        /** Hands the connection to an event loop, or closes it and returns false. */
        private boolean register(ChannelHandlerContext listener, Channel accepted) {
            if (!connections.mayStay(listener.channel(), accepted)) {
                accepted.unsafe().closeForcibly(); // The channel is not registered with an event loop yet.
                return false;
            }
            listener.fireChannelRead(accepted);
            return accepted.isOpen(); // Netty closes it if no event loop serves the port.
        }
    }

    /**
     * Reuses the timeouts of an io_uring event loop. Netty submits a timeout before each wait and cancels it on the
     * first event, which accounts for two of every five submissions on a busy loop. Here a timeout stays armed until it
     * fires, and ends whichever wait is then in progress.
     */
    static final class PersistentTimeouts implements IoHandler {
        /** More than an event loop needs for any usual timer order. Beyond it, Netty's own timeouts are used. */
        static final int ARMED_MAX = 16;

        /**
         * The size of the completion queue, at 16 bytes per entry. Overflowing it is slow, and an event loop sends an
         * event to all watchers of a znode before it reaps completions.
         */
        private static final int COMPLETION_QUEUE_SIZE = 1 << 13;

        private static final int NONE = -1;

        private final IoHandler ring;
        private final Timeouts timeouts = new Timeouts();
        private @Nullable IoRegistration registration;
        private @Nullable NoTimeoutContext unlimited;

        private PersistentTimeouts(IoHandler ring) {
            this.ring = ring;
        }

        /** Returns the handler factory for io_uring event loops. */
        static IoHandlerFactory loops() {
            return of(IoUringIoHandler.newFactory(new IoUringIoHandlerConfig().setCqSize(COMPLETION_QUEUE_SIZE)));
        }

        static IoHandlerFactory of(IoHandlerFactory rings) {
            return new IoHandlerFactory() {
                @Override
                public IoHandler newHandler(ThreadAwareExecutor loop) {
                    return new PersistentTimeouts(rings.newHandler(loop));
                }

                @Override
                public boolean isChangingThreadSupported() {
                    return rings.isChangingThreadSupported();
                }
            };
        }

        @Override
        public void initialize() {
            ring.initialize();
            try {
                registration = ring.register(timeouts);
            } catch (Exception e) {
                throw new IllegalStateException("io_uring does not support timeouts", e);
            }
        }

        @Override
        public int run(IoHandlerContext loop) {
            return ring.run(loop.canBlock() && endsInTime(loop) ? unlimited(loop) : loop);
        }

        /** Returns whether an armed timeout ends the next wait early enough. */
        private boolean endsInTime(IoHandlerContext loop) {
            return loop.deadlineNanos() != NONE && registration != null && timeouts.reach(registration, loop);
        }

        @SuppressWarnings("ReferenceEquality")
        private NoTimeoutContext unlimited(IoHandlerContext loop) {
            NoTimeoutContext known = unlimited;
            if (known == null || known.loop() != loop) {
                known = new NoTimeoutContext(loop);
                unlimited = known;
            }
            return known;
        }

        /** Netty waits for all submitted operations to complete. */
        @Override
        public void prepareToDestroy() {
            if (registration != null) {
                timeouts.cancel(registration);
                registration = null;
            }
            ring.prepareToDestroy();
        }

        @Override
        public void destroy() {
            ring.destroy();
        }

        @Override
        public IoRegistration register(IoHandle handle) throws Exception {
            return ring.register(handle);
        }

        @Override
        public void wakeup() {
            ring.wakeup();
        }

        @Override
        public boolean isCompatible(Class<? extends IoHandle> handleType) {
            return ring.isCompatible(handleType);
        }

        /** A context whose next wait needs no timeout of its own. */
        private record NoTimeoutContext(IoHandlerContext loop) implements IoHandlerContext {
            @Override
            public boolean canBlock() {
                return loop.canBlock();
            }

            @Override
            public long delayNanos(long now) {
                return loop.delayNanos(now);
            }

            @Override
            public long deadlineNanos() {
                return NONE;
            }

            @Override
            public void reportActiveIoTime(long nanos) {
                loop.reportActiveIoTime(nanos);
            }

            @Override
            public boolean shouldReportActiveIoTime() {
                return loop.shouldReportActiveIoTime();
            }
        }

        private record Timeout(long deadline, long id) {}

        private static final class Timeouts implements IoUringIoHandle {
            /** Opcodes from linux/io_uring.h. */
            private static final byte TIMEOUT = 11;

            private static final byte TIMEOUT_REMOVE = 12;

            private static final long NANOS = 1_000_000_000;

            /** The earliest timeout is last, because a new one is armed only if it fires before all others. */
            private final ArrayDeque<Timeout> running = new ArrayDeque<>();

            private final ByteBuffer time =
                    ByteBuffer.allocateDirect(2 * Long.BYTES).order(ByteOrder.nativeOrder());

            boolean reach(IoRegistration ring, IoHandlerContext loop) {
                long deadline = loop.deadlineNanos();
                Timeout earliest = running.peekLast();
                if (earliest != null && earliest.deadline() - deadline <= 0) {
                    return true;
                }
                if (running.size() == ARMED_MAX) {
                    return false;
                }
                long delay = loop.delayNanos(System.nanoTime()); // Measured on Netty's clock.
                time.putLong(0, delay / NANOS)
                        .putLong(Long.BYTES, delay % NANOS); // The kernel reads this when the wait begins.
                running.add(new Timeout(deadline, ring.submit(operation(TIMEOUT, Buffer.memoryAddress(time), 1))));
                return true;
            }

            void cancel(IoRegistration ring) {
                running.forEach(timeout -> ring.submit(operation(TIMEOUT_REMOVE, timeout.id(), 0)));
            }

            private static IoUringIoOps operation(byte what, long address, int length) {
                short none = 0;
                return new IoUringIoOps(what, (byte) 0, none, -1, 0L, address, length, 0, 0L, none, none, 0, 0L);
            }

            @Override
            public void handle(IoRegistration ring, IoEvent end) {
                if (((IoUringIoEvent) end).opcode() == TIMEOUT) {
                    running.pollLast();
                }
            }

            @Override
            public void close() {
                // All timeouts have been cancelled.
            }
        }
    }
}
