package io.latchkey.server.security.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.TimeUnit;

/**
 * The first handler of a connection, which inspects its first byte. It rejects TLS on a plaintext port and plaintext on
 * a TLS port, because later handlers would copy the received bytes, possibly a password, into an error message.
 */
public final class TlsDetectionHandler extends ChannelInboundHandlerAdapter {
    /** The time the client has to read the error. Closing a connection with unread input discards the response. */
    private static final long CLOSE_DELAY_MS = 1_000;

    private static final int TLS_HANDSHAKE = 22;

    private final boolean tls;
    private final MismatchListener onMismatch;
    private boolean rejected;

    /** Notified of each rejected connection, on its event loop. */
    public interface MismatchListener {
        /**
         * @param text whether the client appears to use a text protocol such as HTTP
         * @return the response to send, possibly empty
         */
        byte[] onMismatch(Channel from, boolean text);
    }

    /** @param tls whether the port uses TLS */
    public TlsDetectionHandler(boolean tls, MismatchListener onMismatch) {
        this.tls = tls;
        this.onMismatch = onMismatch;
    }

    /** Call on the connection's event loop. */
    public boolean hasRejected() {
        return rejected;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (rejected) {
            ReferenceCountUtil.release(message);
        } else if (!(message instanceof ByteBuf in) || !in.isReadable()) {
            ctx.fireChannelRead(message);
        } else {
            byte first = in.getByte(in.readerIndex());
            if ((first == TLS_HANDSHAKE) == tls) {
                ctx.fireChannelRead(message);
                ctx.pipeline().remove(this);
            } else {
                in.release();
                reject(ctx, first >= 'A' && first <= 'Z');
            }
        }
    }

    private void reject(ChannelHandlerContext ctx, boolean text) {
        rejected = true;
        byte[] response = onMismatch.onMismatch(ctx.channel(), text);
        if (response.length == 0) {
            ctx.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
            return;
        }
        ctx.channel().config().setAutoRead(true);
        ctx.writeAndFlush(Unpooled.wrappedBuffer(response)).addListener(sent -> {
            if (sent.isSuccess() && ctx.channel() instanceof DuplexChannel duplex) {
                duplex.shutdownOutput().addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            }
        });
        Runnable end = () -> ctx.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        var unused = ctx.executor().schedule(end, CLOSE_DELAY_MS, TimeUnit.MILLISECONDS);
    }
}
