package io.latchkey.zab.sim;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelId;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;

/**
 * The server's end of a {@link SimConnection}, as a Netty channel. It delivers input only while the server reads, and
 * becomes unwritable while a slow client does not.
 */
final class SimChannel extends AbstractChannel {
    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    private static final ByteBufAllocator ALLOCATOR = new UnpooledByteBufAllocator(false, true);
    private static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** About two small writes, since Netty adds 96 bytes for each. */
    private static final WriteBufferWaterMark SLOW_READER = new WriteBufferWaterMark(150, 250);

    /** Netty's default IDs are random. */
    private record Id() implements ChannelId {
        private static final long serialVersionUID = 1;

        @Override
        public int compareTo(ChannelId other) {
            return 0;
        }

        @Override
        public String asShortText() {
            return "simulated";
        }

        @Override
        public String asLongText() {
            return asShortText();
        }
    }

    private final SimVertx.Loop loop;
    private final SimConnection connection;
    private final ChannelConfig config = new DefaultChannelConfig(this).setAllocator(ALLOCATOR);
    private final ArrayDeque<byte[]> input = new ArrayDeque<>();
    private boolean open = true;
    private boolean readScheduled;
    private boolean awaitingReader;
    private boolean readerReady;

    SimChannel(SimVertx.Loop loop, SimConnection connection) {
        super(null, new Id());
        this.loop = loop;
        this.connection = connection;
        if (connection.readSpeed().isSlow()) {
            config.setWriteBufferWaterMark(SLOW_READER);
        }
    }

    /** Registers with the event loop, and returns the context of a handler that the server replaces with its own. */
    ChannelHandlerContext register() {
        ChannelHandler placeholder = new ChannelInboundHandlerAdapter();
        pipeline().addLast("handler", placeholder);
        loop.register(this);
        return pipeline().context(placeholder);
    }

    /** Receives bytes from the client. */
    void receive(byte[] bytes) {
        input.add(bytes);
        connection.sim().rareStates().sawIf(!isWritable() && !config.isAutoRead(), RareState.READER_HELD_UP);
        doBeginRead();
    }

    /** Reports that the client has closed or reset the connection. */
    void onPeerClosed() {
        loop.execute(this::close);
    }

    @Override
    protected void doBeginRead() {
        if (!input.isEmpty() && !readScheduled) {
            readScheduled = true;
            loop.execute(this::deliverInput);
        }
    }

    private void deliverInput() {
        readScheduled = false;
        if (open && config.isAutoRead()) {
            while (open && config.isAutoRead() && !input.isEmpty()) {
                pipeline().fireChannelRead(Unpooled.wrappedBuffer(input.remove()));
            }
            pipeline().fireChannelReadComplete();
        }
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer output) {
        while (output.current() instanceof ByteBuf buffer) {
            if (connection.readSpeed().isSlow() && !readerReady) {
                awaitReader();
                return;
            }
            readerReady = false;
            connection.sendToClient(ByteBufUtil.getBytes(buffer));
            output.remove();
        }
    }

    private void awaitReader() {
        if (!awaitingReader) {
            awaitingReader = true;
            loop.runAfter(connection.readSpeed().waitMs(), () -> {
                awaitingReader = false;
                readerReady = true;
                ((SimUnsafe) unsafe()).resumeWriting();
            });
        }
    }

    @Override
    protected void doClose() {
        open = false;
        connection.sim().rareStates().sawIf(awaitingReader, RareState.READER_CUT_OFF);
        connection.onServerClosed();
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new SimUnsafe();
    }

    private final class SimUnsafe extends AbstractUnsafe {
        void resumeWriting() {
            flush0();
        }

        @Override
        public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
            throw new UnsupportedOperationException("an accepted channel is already connected");
        }
    }

    @Override
    protected boolean isCompatible(EventLoop other) {
        return other == loop;
    }

    @Override
    protected SocketAddress localAddress0() {
        return ADDRESS;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return ADDRESS;
    }

    @Override
    protected void doBind(SocketAddress local) {
        throw new UnsupportedOperationException("an accepted channel is already bound");
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isActive() {
        return open;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }
}
