package io.latchkey.server.peer;

import io.latchkey.certificates.TlsHandshakeDiagnostics;
import io.latchkey.server.security.tls.ServerTls;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.handler.ssl.NotSslRecordException;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import org.jspecify.annotations.Nullable;

/** A framed connection. Confined to one event loop, on which its methods and callbacks run. */
final class FrameSocket extends ChannelInboundHandlerAdapter implements FrameDecoder.Sink {
    private final Channel channel;
    /** The remote address, for logging. */
    final String remote;

    private final FrameDecoder decoder;
    private Listener listener;
    private boolean open = true;

    FrameSocket(NetSocket socket, int frameBytesMax, Listener first) {
        ChannelHandlerContext ofVertx = ((NetSocketInternal) socket).channelHandlerContext();
        this.channel = ofVertx.channel();
        this.remote = String.valueOf(socket.remoteAddress());
        this.decoder = new FrameDecoder(frameBytesMax);
        this.listener = first;
        // Replace Vert.x's handler, which would copy all bytes again in both directions.
        ofVertx.pipeline().replace(ofVertx.name(), "frames", this);
    }

    /** @param tls null for plaintext */
    static void closeWhenRevoked(NetSocket socket, @Nullable ServerTls tls) {
        if (tls != null) {
            tls.closeWhenRevoked(
                    ((NetSocketInternal) socket).channelHandlerContext().channel());
        }
    }

    /** Returns a one-line reason for the log, without any peer-controlled text. */
    static String reason(Throwable e) {
        for (Throwable each = e; each != null; each = each.getCause()) {
            if (each instanceof NotSslRecordException) {
                return "the peer does not use TLS"; // The exception message contains untrusted bytes.
            }
        }
        return isClosedByPeer(e) ? "the connection was closed" : TlsHandshakeDiagnostics.describe(e);
    }

    /** Like {@link #reason}, with the file of a certificate that the peer has rejected. */
    static String explain(Throwable e, @Nullable ServerTls tls) {
        return tls == null ? reason(e) : tls.explain(e, reason(e));
    }

    /** Java reports a reset only in the text of its exception. */
    static boolean isClosedByPeer(@Nullable Throwable e) {
        return e != null
                && (e instanceof ClosedChannelException
                        || (e instanceof IOException
                                && String.valueOf(e.getMessage()).contains("Connection reset"))
                        || isClosedByPeer(e.getCause()));
    }

    /** Replaces the listener, starting with the next frame, which may already be buffered. */
    void listen(Listener next, int frameBytesMax, int statusBytesMax, FrameMac seal) {
        listener = next;
        decoder.configure(frameBytesMax, statusBytesMax, seal);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            decoder.feed(bytes, this);
        } catch (ProtocolException e) {
            notifyLost(e);
        } finally {
            bytes.release();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        notifyLost(new ClosedChannelException());
        ctx.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        notifyLost(cause);
    }

    /** Notifies the listener at most once. */
    private void notifyLost(Throwable cause) {
        if (open) {
            destroy();
            listener.onLost(cause);
        }
    }

    /** Sends one frame without a MAC. */
    void send(byte[] frame) {
        write(encoded(frame));
    }

    private ByteBuf encoded(byte[] frame) {
        return buffer(FrameDecoder.HEADER_BYTES + frame.length)
                .writeInt(frame.length)
                .writeBytes(frame);
    }

    /** Allocates a buffer for {@link #write}, which releases it. */
    ByteBuf buffer(int bytes) {
        return channel.alloc().directBuffer(bytes);
    }

    /** Writes complete, length-prefixed frames. A failure closes the connection. */
    void write(ByteBuf frames) {
        var unused = channel.writeAndFlush(frames, channel.voidPromise());
    }

    /** Returns the written bytes that the OS has not accepted yet. Thread-safe. */
    long pendingBytes() {
        ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
        return waiting == null ? 0 : waiting.totalPendingWriteBytes();
    }

    /** Sends a final frame and closes once it is written. The listener is not called again. */
    void sendAndClose(byte[] frame) {
        open = false;
        var unused = channel.writeAndFlush(encoded(frame)).addListener(ChannelFutureListener.CLOSE);
    }

    /** Closes immediately, discarding pending frames. A normal close would wait for a peer that is not reading. */
    void destroy() {
        open = false;
        var unused = channel.close();
    }

    @Override
    public void frame(byte[] frame, boolean isStatus) throws ProtocolException {
        listener.onFrame(frame, isStatus);
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    /** Returns the remote host without the port, which differs per connection. */
    String remoteHost() {
        return remote.replaceFirst(":\\d+$", "");
    }

    /** Receives the socket's frames and failures. */
    interface Listener {
        /**
         * @param isStatus whether this is a status frame rather than an engine frame; never true until {@link #listen}
         *     allows it
         * @throws ProtocolException to close the connection
         */
        void onFrame(byte[] frame, boolean isStatus) throws ProtocolException;

        /** Called when the connection is lost without this side closing it. No calls follow. */
        void onLost(Throwable cause);
    }
}
