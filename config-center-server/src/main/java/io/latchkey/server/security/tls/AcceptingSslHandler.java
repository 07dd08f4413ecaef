package io.latchkey.server.security.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import io.netty.util.concurrent.PromiseNotifier;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The TLS handler of an accepted connection. If BoringSSL might reject the ClientHello, it replaces itself with a
 * handler that uses the JDK, to which {@link #handshakeFuture} and {@link #engine} then refer. Vert.x requires an
 * {@code SslHandler} before the first byte arrives. Confined to the event loop.
 */
class AcceptingSslHandler extends SslHandler {
    /** The first two bytes of a TLS handshake record. */
    private static final int HANDSHAKE_RECORD = 0x1603;

    private static final int LENGTH_OFFSET = 3;
    private static final int HEADER_BYTES = 5;

    private final TlsEngines engines;
    private final List<String> protocols;
    private final Executor tasks;
    private final Promise<Channel> handshake = ImmediateEventExecutor.INSTANCE.newPromise();
    private boolean selected;
    private @Nullable SslHandler replacement;

    /** @param protocols the ALPN protocols, possibly none */
    AcceptingSslHandler(TlsEngines engines, ByteBufAllocator allocator, List<String> protocols, Executor tasks) {
        super(engines.accept(allocator, protocols, true), tasks);
        this.engines = engines;
        this.protocols = protocols;
        this.tasks = tasks;
        this.selected = !(super.engine() instanceof ReferenceCountedOpenSslEngine);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
        var unused = super.handshakeFuture().addListener(done -> {
            Future<Channel> outcome = replacement == null ? super.handshakeFuture() : replacement.handshakeFuture();
            var unusedOutcome = outcome.addListener(new PromiseNotifier<>(handshake));
        });
        super.handlerAdded(ctx);
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) throws SSLException {
        if (!selected) {
            if (in.readableBytes() < HEADER_BYTES) {
                return;
            }
            int start = in.readerIndex();
            if (in.getUnsignedShort(start) == HANDSHAKE_RECORD) {
                int length = in.getUnsignedShort(start + LENGTH_OFFSET);
                if (in.readableBytes() < HEADER_BYTES + length) {
                    return;
                }
                if (!engines.suitsBoringSsl(in.slice(start + HEADER_BYTES, length))) {
                    switchToJdk(ctx);
                    return;
                }
            }
            selected = true;
        }
        super.decode(ctx, in, out);
    }

    /** Netty passes the unread bytes to the replacement, and frees this handler's engine. */
    private void switchToJdk(ChannelHandlerContext ctx) {
        SslHandler jdk = new SslHandler(engines.accept(ctx.alloc(), protocols, false), tasks);
        jdk.setHandshakeTimeoutMillis(getHandshakeTimeoutMillis());
        replacement = jdk;
        // Otherwise the removal would report a failed handshake to Vert.x.
        super.handshakeFuture().cancel(false);
        ctx.pipeline().replace(this, ctx.name(), jdk);
    }

    @Override
    public Future<Channel> handshakeFuture() {
        return handshake;
    }

    @Override
    public SSLEngine engine() {
        return replacement == null ? super.engine() : replacement.engine();
    }
}
