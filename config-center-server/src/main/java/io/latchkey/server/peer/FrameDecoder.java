package io.latchkey.server.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/**
 * Splits a byte stream into frames, each prefixed with a four-byte big-endian length. If the length's highest bit is
 * set, the frame carries a {@link PeerStatus}; all others are for the engine. Frames are copied out, because the
 * stream's buffers are reused. Not thread-safe.
 */
final class FrameDecoder {
    /** The size of the length prefix. */
    static final int HEADER_BYTES = Integer.BYTES;

    /** The length bit that marks a status frame. */
    static final int STATUS_BIT = 1 << 31;

    private int bytesMax;
    private int statusBytesMax = -1;
    private int length;
    private int headerBytes;
    private FrameMac seal = FrameMac.none();
    private byte[] mac = {};
    private byte @Nullable [] frame;
    private int frameBytes; // Includes the MAC.

    /** Decodes the contents of verified batches, if this decoder's frames are {@linkplain FrameEncoder batches}. */
    private @Nullable FrameDecoder contents;

    FrameDecoder(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Sets the limits and the MAC for subsequent frames. Status frames are rejected until this is called. */
    void configure(int bytesMax, int statusBytesMax, FrameMac seal) {
        if (seal.isBatched()) {
            contents = new FrameDecoder(bytesMax);
            contents.configure(bytesMax, statusBytesMax, FrameMac.none());
            this.bytesMax = FrameEncoder.BATCH_BYTES_MAX;
        } else {
            this.bytesMax = bytesMax;
            this.statusBytesMax = statusBytesMax;
        }
        this.seal = seal;
        mac = new byte[seal.bytes()];
    }

    /**
     * @throws ProtocolException if a MAC is invalid or a length exceeds the limit, which is checked before allocating
     */
    void feed(ByteBuf bytes, Sink sink) throws ProtocolException {
        while (bytes.isReadable() && sink.isOpen()) {
            byte[] into = frame;
            if (into == null) {
                length = (length << 8) | bytes.readUnsignedByte();
                if (++headerBytes == HEADER_BYTES) {
                    begin();
                }
            } else {
                boolean isFrame = frameBytes < into.length;
                byte[] target = isFrame ? into : mac;
                int at = isFrame ? frameBytes : frameBytes - into.length;
                int part = Math.min(target.length - at, bytes.readableBytes());
                bytes.readBytes(target, at, part);
                frameBytes += part;
            }
            byte[] full = frame;
            if (full != null && frameBytes == full.length + mac.length) {
                boolean isStatus = (length & STATUS_BIT) != 0;
                frame = null;
                length = 0;
                headerBytes = 0;
                seal.verify(full, mac);
                if (contents == null) {
                    sink.frame(full, isStatus);
                } else {
                    contents.feed(Unpooled.wrappedBuffer(full), sink);
                }
            }
        }
    }

    private void begin() throws ProtocolException {
        int bytes = (length & ~STATUS_BIT) - mac.length;
        int max = (length & STATUS_BIT) == 0 ? bytesMax : statusBytesMax;
        if (bytes > max) {
            throw new ProtocolException("a frame of " + bytes + " bytes exceeds the limit of " + max);
        }
        if (bytes < 0) {
            throw new ProtocolException("the frame has no authentication code");
        }
        frame = new byte[bytes];
        frameBytes = 0;
    }

    /** Receives decoded frames. */
    interface Sink {
        void frame(byte[] frame, boolean isStatus) throws ProtocolException;

        /** Returns false to discard the remaining bytes. */
        boolean isOpen();
    }
}
