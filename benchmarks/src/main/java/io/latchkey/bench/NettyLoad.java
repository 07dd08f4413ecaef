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
}
