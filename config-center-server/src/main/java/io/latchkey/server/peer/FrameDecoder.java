package io.latchkey.server.peer;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a stream of bytes into frames: four bytes of length, big-endian, then so many bytes. A frame with the highest
 * bit set in its length has the peer's status, see {@link PeerStatus}; all others are for the engine. Frames are copied
 * out of the stream, whose memory is used again. Not thread-safe.
 */
final class FrameDecoder {
    /** Bytes of length in front of each frame. */
    static final int HEADER_BYTES = Integer.BYTES;

    /** This bit of the length marks a status. */
    static final int STATUS_BIT = 1 << 31;

    private int bytesMax;
    private int statusBytesMax = -1;
    private int length;
    private int headerBytes;
    private FrameMac seal = FrameMac.none();
    private byte[] checkValue = {};
    private byte @Nullable [] frame;
    private int frameBytes; // of it and its check value

    FrameDecoder(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Sets the limits, and what seals frames, from the next frame on. Until then no status is accepted. */
    void limit(int bytesMax, int statusBytesMax, FrameMac seal) {
        this.bytesMax = bytesMax;
        this.statusBytesMax = statusBytesMax;
        this.seal = seal;
        checkValue = new byte[seal.bytes()];
    }

    /**
     * @throws ProtocolException if a length is beyond the limit, and nothing was allocated for it; or if a check value
     *     is wrong
     */
    void feed(ByteBuf bytes, Sink sink) throws ProtocolException {
        while (bytes.isReadable() && sink.open()) {
            byte[] into = frame;
            if (into == null) {
                length = (length << 8) | bytes.readUnsignedByte();
                if (++headerBytes == HEADER_BYTES) {
                    begin();
                }
            } else {
                boolean isFrame = frameBytes < into.length;
                byte[] target = isFrame ? into : checkValue;
                int at = isFrame ? frameBytes : frameBytes - into.length;
                int part = Math.min(target.length - at, bytes.readableBytes());
                bytes.readBytes(target, at, part);
                frameBytes += part;
            }
            byte[] full = frame;
            if (full != null && frameBytes == full.length + checkValue.length) {
                boolean isStatus = (length & STATUS_BIT) != 0;
                frame = null;
                length = 0;
                headerBytes = 0;
                seal.check(full, isStatus, checkValue);
                sink.frame(full, isStatus);
            }
        }
    }

    private void begin() throws ProtocolException {
        int bytes = (length & ~STATUS_BIT) - checkValue.length;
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

    /** Where frames go. */
    interface Sink {
        void frame(byte[] frame, boolean isStatus) throws ProtocolException;

        /** False when no more frames are wanted: the rest of the bytes is dropped. */
        boolean open();
    }
}
