package io.latchkey.server.peer;

import io.latchkey.certificates.TlsHandshakeDiagnostics;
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

/**
 * A connection that carries frames. Belongs to one event loop, on which all of its methods are called and call back.
 */
final class FrameSocket extends ChannelInboundHandlerAdapter implements FrameDecoder.Sink {
    /** The reason when the other end closed in order. */
    static final String CLOSED = "the connection was closed";

    private final Channel channel;
    /** The other end, for the log. */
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
        // in the place of Vert.x's own handler, which would copy all bytes once more, both ways
        ofVertx.pipeline().replace(ofVertx.name(), "frames", this);
    }

    /** The reason for the log, in one line. It has no text that the peer has chosen. */
    static String reason(Throwable e) {
        for (Throwable each = e; each != null; each = each.getCause()) {
            if (each instanceof NotSslRecordException) {
                return "the peer does not use TLS"; // the exception message contains untrusted bytes
            }
            if (each instanceof ClosedChannelException || isReset(each)) {
                return CLOSED;
            }
        }
        return TlsHandshakeDiagnostics.why(e);
    }

    private static boolean isReset(Throwable e) {
        return e instanceof IOException && String.valueOf(e.getMessage()).contains("Connection reset");
    }

    /** Sets another listener, from the next frame on. That frame may be in the bytes that have come already. */
    void listen(Listener next, int frameBytesMax, int statusBytesMax, FrameMac seal) {
        listener = next;
        decoder.limit(frameBytesMax, statusBytesMax, seal);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            decoder.feed(bytes, this);
        } catch (ProtocolException e) {
            lost(reason(e));
        } finally {
            bytes.release();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        lost(CLOSED);
        ctx.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        lost(reason(cause));
    }

    /** Tells the listener only once, however many reasons there are. */
    private void lost(String why) {
        if (open) {
            destroy();
            listener.onLost(why);
        }
    }

    /** Sends one frame as it is. */
    void send(byte[] frame) {
        write(encoded(frame));
    }

    private ByteBuf encoded(byte[] frame) {
        return buffer(FrameDecoder.HEADER_BYTES + frame.length)
                .writeInt(frame.length)
                .writeBytes(frame);
    }

    /** For {@link #write}, which gives it back. */
    ByteBuf buffer(int bytes) {
        return channel.alloc().directBuffer(bytes);
    }

    /** Writes whole frames with their lengths. If that fails, the connection is lost. */
    void write(ByteBuf frames) {
        var unused = channel.writeAndFlush(frames, channel.voidPromise());
    }

    /** Bytes that were written, and that the operating system does not have yet. Any thread. */
    long unwritten() {
        ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
        return waiting == null ? 0 : waiting.totalPendingWriteBytes();
    }

    /** Sends a last frame and closes when it is written. The listener is not called any more. */
    void sendAndClose(byte[] frame) {
        open = false;
        var unused = channel.writeAndFlush(encoded(frame)).addListener(ChannelFutureListener.CLOSE);
    }

    /**
     * Closes at once, even if frames wait to be written. The normal close of a socket would wait for a peer that does
     * not read.
     */
    void destroy() {
        open = false;
        var unused = channel.close();
    }

    @Override
    public void frame(byte[] frame, boolean isStatus) throws ProtocolException {
        listener.onFrame(frame, isStatus);
    }

    @Override
    public boolean open() {
        return open;
    }

    /** The same without the port, which is another one for each connection. */
    String remoteHost() {
        return remote.replaceFirst(":\\d+$", "");
    }

    /** Gets what comes from a socket. */
    interface Listener {
        /**
         * @param isStatus whether it is not for the engine; never before {@link #listen} has allowed for it
         * @throws ProtocolException to have the connection closed
         */
        void onFrame(byte[] frame, boolean isStatus) throws ProtocolException;

        /** The connection is lost, and this side did not close it. Nothing is called after this. */
        void onLost(String why);
    }
}
