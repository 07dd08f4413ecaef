package io.latchkey.server.zk;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.server.common.BufferCharge;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.zk.codec.ReplyCodec;
import io.latchkey.server.zk.stats.ConnectionStats;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.DuplexChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Sends the responses and events of one connection in order. While the client keeps up, the frames of one turn are
 * gathered into one write. While it does not, or while the server's send buffers are full, frames are queued unencoded,
 * mostly as references into an immutable tree.
 *
 * <p>Confined to the connection's event loop.
 */
final class ReplyStream {

    /** A frame whose content is decided: it encodes to the same bytes each time. */
    interface Frame {
        void writeTo(ReplyCodec out);
    }

    /**
     * @param eventBytes the memory of an event, including its payload; 0 for a response
     * @param payload the value that the frame contains, or null
     */
    private record QueuedFrame(long zxid, int eventBytes, byte @Nullable [] payload, Frame frame) {
        int payloadBytes() {
            return payload == null ? 0 : payload.length;
        }

        /** The payload if it is large enough to be charged once for all connections. */
        byte @Nullable [] shared() {
            return payloadBytes() > BufferCharge.SMALL_BYTES ? payload : null;
        }

        int ownBytes() {
            return Math.max(eventBytes, HELD_BYTES + payloadBytes()) - (shared() == null ? 0 : payloadBytes());
        }
    }

    private static final int START_BYTES = 512;
    private static final int HELD_BYTES = 128;

    /** Gathered bytes are sent before the end of the turn above this size, so that a slow client is noticed early. */
    private static final int GATHERED_BYTES_MAX = 64 << 10;

    private final Channel channel;
    private final ConnectionStats stats;
    private final ZkLoop loop;
    private final ZkConnection connection;
    private final MemoryLedger ledger;
    private final BufferCharge bufferCharge;
    private final BufferCharge heldCharge;

    /**
     * Queued frames; null until the first one. Responses are bounded because no request is read while frames are queued.
     * Events are bounded by {@link #isTooFarBehind}.
     */
    private @Nullable Deque<QueuedFrame> held;

    private long heldEventBytes;
    private long heldOwnBytes;
    private @Nullable ByteBuf gathered;

    /** The capacity of the buffers that the socket has not accepted yet. */
    private long inFlightBytes;

    private long completedWrites;

    /** Whether the first queued frame waits for send buffer memory. */
    private boolean blocked;

    private boolean closing;

    ReplyStream(Channel channel, ConnectionStats stats, ZkLoop loop, ZkConnection connection) {
        this.channel = channel;
        this.stats = stats;
        this.loop = loop;
        this.connection = connection;
        this.ledger = loop.memory.ledger;
        this.bufferCharge = new BufferCharge(ledger.sendBuffers);
        this.heldCharge = new BufferCharge(ledger.responses);
    }

    /** Sends a response that consists of a header only. */
    void respond(int xid, long zxid, ErrorCode err) {
        respond(zxid, out -> out.header(xid, zxid, err));
    }

    /** Sends a response with this zxid in its header. */
    void respond(long zxid, Frame frame) {
        respond(zxid, null, frame);
    }

    /** Sends a response that contains a value. */
    void respond(long zxid, byte @Nullable [] payload, Frame frame) {
        connection.processor.sendQueuedChanges();
        event(zxid, 0, payload, frame);
    }

    /** Sends an event that uses this many bytes while it is queued. */
    void event(long zxid, int bytes, Frame frame) {
        event(zxid, bytes, null, frame);
    }

    /** Sends an event that contains a value, which other connections may share. */
    void event(long zxid, int bytes, byte @Nullable [] payload, Frame frame) {
        if (!isWritable() || !tryWrite(zxid, bytes > 0, payload, frame)) {
            QueuedFrame next = new QueuedFrame(zxid, bytes, payload, frame);
            held = held == null ? new ArrayDeque<>() : held;
            held.add(next);
            count(next, 1);
        }
    }

    private void count(QueuedFrame frame, int sign) {
        heldEventBytes += (long) sign * frame.eventBytes();
        heldOwnBytes += (long) sign * frame.ownBytes();
        heldCharge.resize(heldOwnBytes);
        byte[] shared = frame.shared();
        if (shared != null && sign > 0) {
            loop.memory.retain(shared);
        } else if (shared != null) {
            loop.memory.release(shared);
        }
    }

    /** While the send buffers are full, a connection may buffer only a few small frames, such as lock grants. */
    private boolean tryWrite(long zxid, boolean event, byte @Nullable [] payload, Frame frame) {
        boolean full = ledger.sendBuffers.isFull();
        if (full && payload != null && payload.length > BufferCharge.SMALL_BYTES) {
            return block();
        }
        ByteBuf buffer = gathered();
        FieldWriter out = loop.writer.reset(buffer);
        int start = out.size();
        frame.writeTo(loop.codec);
        if (full && inFlightBytes + out.size() > BufferCharge.SMALL_BYTES) {
            buffer.writerIndex(start);
            gathered = start == 0 ? null : channel.alloc().buffer(start).writeBytes(buffer);
            buffer.release();
            chargeBuffers();
            return block();
        }
        sent(zxid);
        loop.traffic.sentBytes(out.size() - start, event);
        chargeBuffers();
        return true;
    }

    private boolean block() {
        blocked = true;
        loop.memory.await(connection);
        return false;
    }

    /** Whether a queued frame waits for send buffer memory, and none is available. */
    boolean isBlocked() {
        return blocked && ledger.sendBuffers.isFull();
    }

    /** Makes the next turn try the queued frames again. */
    void unblock() {
        blocked = false;
    }

    private void chargeBuffers() {
        ByteBuf out = gathered;
        bufferCharge.resize(inFlightBytes + (out == null ? 0 : out.capacity()));
    }

    /** Counts a frame that was written directly to {@link #writer}. */
    void sent(long zxid) {
        stats.sent(zxid);
        loop.traffic.sent();
    }

    /** The writer for one frame. It must be used only while no frames are queued. */
    FieldWriter writer() {
        return loop.writer.reset(gathered());
    }

    private ByteBuf gathered() {
        ByteBuf out = gathered;
        if (out == null) {
            out = channel.alloc().buffer(START_BYTES);
            gathered = out;
        }
        return out;
    }

    /** Whether the client keeps up. No requests should be read while it does not. */
    boolean isWritable() {
        writeHeld();
        return isAllWritten() && hasCapacity();
    }

    /** Whether no frame is queued behind those that wait for the socket. */
    boolean isAllWritten() {
        return held == null || held.isEmpty();
    }

    private void writeHeld() {
        while (held != null && !held.isEmpty() && !blocked && hasCapacity()) {
            QueuedFrame next = held.element();
            if (tryWrite(next.zxid(), next.eventBytes() > 0, next.payload(), next.frame())) {
                count(held.remove(), -1);
            }
        }
    }

    private boolean hasCapacity() {
        ByteBuf out = gathered;
        if (out != null && out.readableBytes() >= GATHERED_BYTES_MAX) {
            send();
        }
        return channel.isWritable();
    }

    /** Whether the unsent events exceed the limit of the connection, or its share while the server's limit is reached. */
    boolean isTooFarBehind(long bytesMax) {
        if (heldEventBytes > 0
                && heldCharge.bytes() > 0
                && ledger.responses.isFull()
                && (heldCharge.bytes() > GATHERED_BYTES_MAX || ledger.responses.isOverdrawn())) {
            ledger.responses.rejected();
            return true;
        }
        ChannelOutboundBuffer sending = channel.unsafe().outboundBuffer();
        long bytes = heldEventBytes + (sending == null ? 0 : sending.totalPendingWriteBytes());
        return bytes + (gathered == null ? 0 : gathered.readableBytes()) > bytesMax;
    }

    /** Whether a write is in progress and the connection holds memory that others need. */
    boolean holdsScarceMemory() {
        return inFlightBytes > 0
                && ((bufferCharge.bytes() > 0 && ledger.sendBuffers.isUnderPressure())
                        || (!isAllWritten() && ledger.responses.isUnderPressure()));
    }

    /** A number that changes whenever the socket accepts bytes. */
    long progress() {
        ChannelOutboundBuffer sending = channel.unsafe().outboundBuffer();
        return (completedWrites << Integer.SIZE) + (sending == null ? 0 : sending.currentProgress());
    }

    /** Ends a turn. */
    void flush() {
        writeHeld();
        send();
        if (closing && isAllWritten()) {
            closing = false;
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> endOutput());
        }
    }

    /** A full close with unread requests resets the connection, which can discard the last responses. */
    private void endOutput() {
        if (loop.isDraining() && channel instanceof DuplexChannel socket) {
            socket.config().setAutoRead(true);
            socket.shutdownOutput().addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        } else {
            channel.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        }
    }

    private void send() {
        ByteBuf out = gathered;
        if (out != null) {
            gathered = null;
            stats.flushed();
            int bytes = out.capacity();
            inFlightBytes += bytes;
            chargeBuffers();
            channel.writeAndFlush(out).addListener(write -> written(bytes, write.isSuccess()));
        }
    }

    private void written(int bytes, boolean succeeded) {
        boolean charged = bufferCharge.bytes() > 0;
        inFlightBytes -= bytes;
        completedWrites++;
        chargeBuffers();
        if (!succeeded) {
            channel.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        } else if (blocked && inFlightBytes == 0) {
            connection.resumeLater(); // Small frames fit again.
        }
        if (charged) {
            loop.memory.freed();
        }
    }

    /** Closes the connection after all frames are written. */
    void flushAndClose() {
        closing = true;
        flush();
    }

    void release() {
        if (held != null) {
            held.forEach(frame -> count(frame, -1));
            held = null;
        }
        closing = false;
        blocked = false;
        if (gathered != null) {
            gathered.release();
            gathered = null;
        }
        chargeBuffers();
    }
}
