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
 * Stands before everything else on a connection and looks at its first byte. Who speaks TLS to a port without it, or no
 * TLS to a port that has it, is turned away here: later handlers would put what he has sent, a password perhaps, into
 * the text of an error.
 */
public final class TlsDetectionHandler extends ChannelInboundHandlerAdapter {
    /** Until the client has read why. A connection that is closed while bytes come in loses what it was told. */
    private static final long FAREWELL_MS = 1_000;

    private static final int TLS_HANDSHAKE = 22;

    private final boolean tls;
    private final Stranger stranger;
    private boolean turnedAway;

    /** Is told of each connection that is turned away, on its loop. */
    public interface Stranger {
        /**
         * @param text whether he seems to speak a protocol of letters, as HTTP is
         * @return what to tell him; may be empty
         */
        byte[] comes(Channel from, boolean text);
    }

    /** @param tls whether the port speaks TLS */
    public TlsDetectionHandler(boolean tls, Stranger stranger) {
        this.tls = tls;
        this.stranger = stranger;
    }

    /** On the connection's loop. */
    public boolean hasTurnedAway() {
        return turnedAway;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (turnedAway) {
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
                turnAway(ctx, first >= 'A' && first <= 'Z');
            }
        }
    }

    private void turnAway(ChannelHandlerContext ctx, boolean text) {
        turnedAway = true;
        byte[] answer = stranger.comes(ctx.channel(), text);
        if (answer.length == 0) {
            ctx.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
            return;
        }
        ctx.channel().config().setAutoRead(true);
        ctx.writeAndFlush(Unpooled.wrappedBuffer(answer)).addListener(sent -> {
            if (sent.isSuccess() && ctx.channel() instanceof DuplexChannel duplex) {
                duplex.shutdownOutput().addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            }
        });
        Runnable end = () -> ctx.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        var unused = ctx.executor().schedule(end, FAREWELL_MS, TimeUnit.MILLISECONDS);
    }
}
