package io.latchkey.bench;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Clients of protocols other than ZooKeeper's. Netty's event loop runs on the measuring thread, like the sockets of
 * {@link ZkLoadGenerator}.
 */
abstract class NettyLoad extends LoadGenerator {
    final ManualIoEventLoop loop = new ManualIoEventLoop(Thread.currentThread(), NioIoHandler.newFactory());
    private boolean closing;
    private @Nullable String failure;

    NettyLoad(String name) {
        super(name);
    }

    /** Waits for a connection. The run fails if the server closes it. */
    final void await(ChannelFuture connected) throws IOException {
        connected.channel().closeFuture().addListener(closed -> fail("a server closed a connection"));
        pollUntil(connected::isDone, "a connection");
    }

    final void fail(String reason) {
        if (!closing && failure == null) {
            failure = reason;
        }
    }

    @Override
    final void poll(long waitMs) throws IOException {
        loop.run(TimeUnit.MILLISECONDS.toNanos(waitMs));
        if (failure != null) {
            throw new IOException(failure);
        }
    }

    /** Leaves the written data, since the servers stop with the run. */
    @Override
    public final void close() {
        closing = true;
        Future<?> ended = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS); // Closes the connections.
        while (!ended.isDone()) {
            loop.run(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    /** Each client writes a dedicated key in a closed loop. */
    abstract static class ClosedLoopWrites extends NettyLoad {
        private static final long NOT_SENT = 0;

        private final long[] sentNanos; // By client.
        private int outstanding;

        ClosedLoopWrites(DataWorkload plan) {
            super(plan.name());
            if (plan.depth() != 1 || !plan.isOnlyWrites()) {
                throw new IllegalArgumentException("these clients can't do this: " + plan.name());
            }
            sentNanos = new long[plan.clients()];
        }

        /** Sends one write. */
        abstract void write(int client);

        final void onResponse(int client) {
            record(sentNanos[client]);
            sentNanos[client] = NOT_SENT;
            outstanding--;
            writeNext(client);
        }

        private void writeNext(int client) {
            if (isRunning() && sentNanos[client] == NOT_SENT) {
                outstanding++;
                sentNanos[client] = System.nanoTime();
                write(client);
            }
        }

        @Override
        final void sendAll() {
            for (int client = 0; client < sentNanos.length; client++) {
                writeNext(client);
            }
        }

        @Override
        final boolean isQuiet() {
            return outstanding == 0;
        }
    }
}
