package io.latchkey.server.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * Writes the frames of one direction of a link for a {@link FrameDecoder}. With a {@link FrameMac}, their byte stream
 * is cut into batches, and each batch is sent as one authenticated frame. A frame can span batches. Not thread-safe.
 */
final class FrameEncoder {
    /**
     * Part of the protocol. The JVM accelerates GMAC only after thousands of calls, so larger batches would block the event
     * loop of a new server for longer.
     */
    static final int BATCH_BYTES_MAX = 4 << 10;

    private final FrameMac mac;
    private final ByteBuf batch;

    FrameEncoder(FrameMac mac) {
        this.mac = mac;
        this.batch = Unpooled.wrappedBuffer(new byte[mac.isBatched() ? BATCH_BYTES_MAX : 0])
                .clear();
    }

    /** Returns the most bytes that a frame adds to the stream. Thread-safe. */
    int bytesMax(byte[] frame) {
        int bytes = FrameDecoder.HEADER_BYTES + frame.length;
        return mac.isBatched()
                ? bytes + (bytes / BATCH_BYTES_MAX + 1) * (FrameDecoder.HEADER_BYTES + mac.bytes())
                : bytes;
    }

    /** Appends a frame, which is complete only after {@link #finish}. */
    void append(ByteBuf out, byte[] frame, boolean isStatus) {
        if (!mac.isBatched()) {
            out.writeInt(header(frame.length, isStatus)).writeBytes(frame);
            return;
        }
        if (!batch.isWritable(FrameDecoder.HEADER_BYTES)) {
            finish(out);
        }
        batch.writeInt(header(frame.length, isStatus));
        for (int at = 0; at < frame.length; ) {
            if (!batch.isWritable()) {
                finish(out);
            }
            int part = Math.min(frame.length - at, batch.writableBytes());
            batch.writeBytes(frame, at, part);
            at += part;
        }
    }

    /** Appends the current batch, if there is one. */
    void finish(ByteBuf out) {
        if (batch.isReadable()) {
            // Sign first: if the buffer cannot grow, the peer then detects the gap and closes the link.
            int length = batch.readableBytes();
            byte[] signature = mac.sign(batch.array(), length);
            out.writeInt(length + mac.bytes())
                    .writeBytes(batch.array(), 0, length)
                    .writeBytes(signature);
            batch.clear();
        }
    }

    private static int header(int length, boolean isStatus) {
        return isStatus ? length | FrameDecoder.STATUS_BIT : length;
    }
}
