package io.latchkey.server.http.support;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.impl.HttpServerConnection;

/**
 * Flushes what is written to an HTTP/2 connection. Vert.x leaves a HEADERS frame for the response's first DATA frame to
 * flush, and holds DATA frames back while the flow-control window is closed or the channel is unwritable. The client
 * would then not receive the headers, and enough of them would keep the channel unwritable indefinitely, at any water
 * mark. Confined to the connection's event loop.
 */
public final class Http2Flusher extends ChannelOutboundHandlerAdapter {
    private boolean scheduled;

    private Http2Flusher() {}

    /** Must be called for every connection of an HTTP server. Does nothing for HTTP/1.1. */
    public static void install(HttpConnection connection) {
        if (connection.protocolVersion() == HttpVersion.HTTP_2 && connection instanceof HttpServerConnection server) {
            // Next to the codec, because the TLS handler retains writes until they are flushed.
            ChannelHandlerContext codec = server.channelHandlerContext();
            codec.pipeline().addBefore(codec.name(), null, new Http2Flusher());
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        var unused = context.write(message, promise);
        if (!context.channel().isWritable()) {
            // With TLS, this event is deferred. If the channel is writable again by then, the flow controller sees no
            // change, and does not resume the streams that were opened in between.
            context.fireChannelWritabilityChanged();
        }
        if (!scheduled) {
            scheduled = true;
            context.executor()
                    .execute(
                            () -> { // Not now, because the codec may be in the middle of a frame.
                                scheduled = false;
                                context.channel().flush();
                            });
        }
    }
}
