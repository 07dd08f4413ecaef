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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows connections to a port from the moment they are accepted. An HTTP server of Vert.x tells of a connection only
 * when something has come over it, and by TLS when keys are agreed on: whoever says nothing would take no place in a
 * limit. So this stands before Vert.x's own transport, and looks at what its listening sockets accept.
 */
public final class AcceptedConnections {
    private static final Logger log = LoggerFactory.getLogger(AcceptedConnections.class);

    private final Map<Integer, Door> doors = new ConcurrentHashMap<>();
    private final FileDescriptorBudget descriptors = FileDescriptorBudget.ofProcess();
    // one of each for all, since there may be very many connections
    private final ChannelFutureListener onClose = closed -> descriptors.closed();
    private final RecvByteBufAllocator receiving = new AdaptiveRecvByteBufAllocator();
    private final RateLimitedLogger refusals = new RateLimitedLogger(log, System::nanoTime);

    /**
     * What a port lets in.
     *
     * @param first see {@link FileDescriptorBudget#hasRoom}
     * @param onFull called when a connection is refused for want of file descriptors
     */
    private record Door(boolean first, Predicate<Channel> mayStay, Runnable onFull) {}

    private AcceptedConnections() {}

    /**
     * Vert.x with which {@link #of} finds the connections.
     *
     * @param wanted the first of them that works here serves the event loops; Java's selectors if none does
     */
    public static Vertx vertx(VertxOptions options, List<Transport> wanted) {
        for (Transport transport : wanted) {
            if (transport.available()) {
                try {
                    return vertx(options, transport);
                } catch (IllegalStateException e) { // as where a process may lock little memory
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
                .withTransport(new Watched(transport, new AcceptedConnections()))
                .build();
    }

    /** Null if that Vert.x was made in another way than by {@link #vertx}. */
    public static @Nullable AcceptedConnections of(Vertx vertx) {
        Object transport = ((VertxInternal) vertx).transport();
        return Proxy.isProxyClass(transport.getClass()) && Proxy.getInvocationHandler(transport) instanceof Watch watch
                ? watch.connections()
                : null;
    }

    /**
     * From now on, decides about each new connection to a port of this Vert.x, and refuses those for which the process
     * has no file descriptors to spare.
     *
     * @param door says whether it may stay; called on the one thread that accepts
     */
    public void guard(int port, Predicate<Channel> door) {
        doors.put(port, new Door(true, door, () -> {}));
    }

    /**
     * The same for a port whose clients come in crowds, and have to leave some file descriptors to the other ports.
     *
     * @param onFull called when one is refused, on the one thread that accepts
     */
    public void guardCrowd(int port, Runnable onFull) {
        doors.put(port, new Door(false, accepted -> true, onFull));
    }

    /** Those of this process, for all guarded ports. */
    public FileDescriptorBudget descriptors() {
        return descriptors;
    }

    private boolean mayStay(Channel listener, Channel accepted) {
        Door door = listener.localAddress() instanceof InetSocketAddress address ? doors.get(address.getPort()) : null;
        if (door == null) {
            return true;
        }
        if (!descriptors.hasRoom(door.first())) {
            refusals.warn("descriptors", String.valueOf(descriptors.attention()));
            door.onFull().run();
            return false;
        }
        if (!door.mayStay().test(accepted)) {
            return false;
        }
        descriptors.opened();
        accepted.closeFuture().addListener(onClose);
        accepted.config().setRecvByteBufAllocator(receiving);
        return true;
    }

    private record Watched(Transport transport, AcceptedConnections connections) implements Transport {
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
        public io.vertx.core.spi.transport.Transport implementation() {
            io.vertx.core.spi.transport.Transport target = transport.implementation();
            IoHandlerFactory loops = transport == Transport.IO_URING ? KeptTimeouts.loops() : target.ioHandlerFactory();
            return (io.vertx.core.spi.transport.Transport) Proxy.newProxyInstance(
                    AcceptedConnections.class.getClassLoader(),
                    new Class<?>[] {io.vertx.core.spi.transport.Transport.class},
                    new Watch(target, loops, connections));
        }
    }

    /** Gives the event loops, hands every other call on, and comes along when a listening socket is made. */
    private record Watch(
            io.vertx.core.spi.transport.Transport target, IoHandlerFactory loops, AcceptedConnections connections)
            implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
            if (method.getReturnType() == IoHandlerFactory.class) {
                return loops;
            } else if (method.getReturnType() == EventLoopGroup.class) {
                return InvocationHandler.invokeDefault(proxy, method, arguments); // which asks for them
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

        Entrance(AcceptedConnections connections) {
            this.connections = connections;
        }

        @Override
        public void channelRead(ChannelHandlerContext listener, Object accepted) {
            if (accepted instanceof Channel channel && !connections.mayStay(listener.channel(), channel)) {
                channel.unsafe().closeForcibly(); // no loop has it yet
            } else {
                listener.fireChannelRead(accepted);
            }
        }
    }

    /**
     * Keeps the timeouts of an event loop that uses io_uring. Netty asks Linux for one before each wait, and it is gone
     * with the first thing that happens: two of five requests of a busy loop. Here it stays until its time has come,
     * and ends whichever wait there is then.
     */
    static final class KeptTimeouts implements IoHandler {
        /** More than a loop needs whose timers come in any usual order; above it, Netty's own are used. */
        static final int KEPT_MAX = 16;

        /**
         * For how many requests Linux notes the end in one place, 16 bytes for each; it takes longer for more. A loop
         * sends an event to all watchers of a znode before it looks there.
         */
        private static final int ENDS_MAX = 1 << 13;

        private static final int NONE = -1;

        private final IoHandler ring;
        private final Timeouts timeouts = new Timeouts();
        private @Nullable IoRegistration registration;
        private @Nullable Unlimited unlimited;

        private KeptTimeouts(IoHandler ring) {
            this.ring = ring;
        }

        /** For event loops that use io_uring. */
        static IoHandlerFactory loops() {
            return of(IoUringIoHandler.newFactory(new IoUringIoHandlerConfig().setCqSize(ENDS_MAX)));
        }

        static IoHandlerFactory of(IoHandlerFactory rings) {
            return new IoHandlerFactory() {
                @Override
                public IoHandler newHandler(ThreadAwareExecutor loop) {
                    return new KeptTimeouts(rings.newHandler(loop));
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

        /** Whether a timeout that is kept ends the next wait early enough. */
        private boolean endsInTime(IoHandlerContext loop) {
            return loop.deadlineNanos() != NONE && registration != null && timeouts.reach(registration, loop);
        }

        private Unlimited unlimited(IoHandlerContext loop) {
            Unlimited known = unlimited;
            if (known == null || known.loop() != loop) {
                known = new Unlimited(loop);
                unlimited = known;
            }
            return known;
        }

        /** Netty waits for all that Linux has been asked for. */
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

        /** A loop whose next wait needs no timeout of its own. */
        private record Unlimited(IoHandlerContext loop) implements IoHandlerContext {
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
            /** As linux/io_uring.h has them. */
            private static final byte TIMEOUT = 11;

            private static final byte TIMEOUT_REMOVE = 12;

            private static final long NANOS = 1_000_000_000;

            /** The earliest is the last: none is begun before whose end another one ends. */
            private final ArrayDeque<Timeout> running = new ArrayDeque<>();

            private final ByteBuffer time =
                    ByteBuffer.allocateDirect(2 * Long.BYTES).order(ByteOrder.nativeOrder());

            boolean reach(IoRegistration ring, IoHandlerContext loop) {
                long deadline = loop.deadlineNanos();
                Timeout earliest = running.peekLast();
                if (earliest != null && earliest.deadline() - deadline <= 0) {
                    return true;
                }
                if (running.size() == KEPT_MAX) {
                    return false;
                }
                long delay = loop.delayNanos(System.nanoTime()); // by Netty's clock
                time.putLong(0, delay / NANOS).putLong(Long.BYTES, delay % NANOS); // read when the wait begins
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
                // all have been cancelled
            }
        }
    }
}
