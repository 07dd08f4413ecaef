package io.latchkey.server.security.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Handles the TLS handshakes of a Vert.x listener.
 *
 * @param queue null to compute them on the event loop, so that peers never wait for clients
 */
public record InboundHandshakes(
        HandshakeFailureLog failures, @Nullable HandshakeQueue queue) {
    /** Returns the TLS handler for one accepted connection. */
    SslHandler newHandler(TlsEngines engines, ByteBufAllocator allocator, List<String> protocols, Executor inline) {
        AtomicReference<Channel> connection = new AtomicReference<>();
        HandshakeQueue workers = queue;
        Executor tasks =
                workers == null ? inline : task -> workers.execute(Objects.requireNonNull(connection.get()), task);
        return new AcceptingSslHandler(engines, allocator, protocols, tasks) {
            @Override
            public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
                connection.set(ctx.channel());
                failures.watch(ctx.channel(), this);
                super.handlerAdded(ctx);
            }
        };
    }
}
