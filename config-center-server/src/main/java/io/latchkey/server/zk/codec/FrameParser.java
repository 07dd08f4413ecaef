package io.latchkey.server.zk.codec;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Splits a connection's bytes into length-prefixed frames. It buffers at most one frame plus the bytes of one read,
 * because the connection is not read while frames remain.
 */
public final class FrameParser {
    /**
     * The first four bytes of HTTP requests, read as a length: GET, POST, PUT, HEAD, DELETE, PATCH, OPTIONS and
     * PRI.
     */
    private static final Set<Integer> HTTP =
            Set.of(0x47455420, 0x504F5354, 0x50555420, 0x48454144, 0x44454C45, 0x50415443, 0x4F505449, 0x50524920);

    private static final int TLS_HANDSHAKE = 0x1603;

    private final ByteBufAllocator allocator;
    private final int frameBytesMax;
    private @Nullable ByteBuf held;
    /** Whether {@link #held} is a growable buffer owned by this parser, rather than the socket's read buffer. */
    private boolean ownsBuffer;

    public FrameParser(ByteBufAllocator allocator, int frameBytesMax) {
        this.allocator = allocator;
        this.frameBytesMax = frameBytesMax;
    }

    /** Appends bytes, taking ownership of the buffer. */
    public void add(ByteBuf in) {
        if (held == null) {
            held = in;
            ownsBuffer = false;
            return;
        }
        copyToOwnBuffer();
        ByteBuf all = held;
        if (all.readerIndex() > 0) {
            all.discardReadBytes();
        }
        all.writeBytes(in);
        in.release();
    }

    /** Returns the first four bytes without consuming them. The caller must check {@link #bufferedBytes} first. */
    public int peek() {
        ByteBuf in = held;
        return in == null ? 0 : in.getInt(in.readerIndex());
    }

    /** Returns the eight bytes after the first four. */
    public long peekArgument() {
        ByteBuf in = held;
        return in == null ? 0 : in.getLong(in.readerIndex() + Integer.BYTES);
    }

    /** The memory that the buffered bytes occupy. */
    public int capacity() {
        return held == null ? 0 : held.capacity();
    }

    /** The full length of the next frame if only a part of it has arrived; otherwise 0. */
    public int incompleteBytes() {
        int length = bufferedBytes() < Integer.BYTES ? 0 : peek();
        return length > 0 && length <= frameBytesMax && bufferedBytes() - Integer.BYTES < length ? length : 0;
    }

    public int bufferedBytes() {
        return held == null ? 0 : held.readableBytes();
    }

    /**
     * Returns the next frame, which stays valid until the next call to this parser.
     *
     * @return null if no complete frame is available
     * @throws MalformedFrameException if the length is invalid, which is checked before allocating
     */
    public @Nullable FieldReader next() {
        ByteBuf in = held;
        if (in == null || in.readableBytes() < Integer.BYTES) {
            return null;
        }
        int length = in.getInt(in.readerIndex());
        if (length < 0 || length > frameBytesMax) {
            throw new MalformedFrameException(describeInvalidLength(length));
        }
        if (in.readableBytes() - Integer.BYTES < length) {
            return null;
        }
        FieldReader frame = new FieldReader(in.nioBuffer(in.readerIndex() + Integer.BYTES, length));
        in.skipBytes(Integer.BYTES + length);
        return frame;
    }

    /**
     * Describes an invalid length in ZooKeeper's searchable wording, unless the client has mistaken this port for
     * another.
     */
    private String describeInvalidLength(int length) {
        if (HTTP.contains(length)) {
            return "The client sent an HTTP request to the client port; use http.port";
        } else if (length >>> Short.SIZE == TLS_HANDSHAKE) {
            return "The client attempted TLS on the plaintext client port; use client.tlsPort";
        }
        return "Len error " + length + ": a request must not exceed " + frameBytesMax
                + " bytes (client.frameBytesMax, or jute.maxbuffer in ZooKeeper). The client sent too much data or"
                + " uses another protocol";
    }

    /** Compacts the remaining bytes to minimize memory. Call after the last available frame has been consumed. */
    public void compact() {
        if (held != null && !held.isReadable()) {
            release();
        } else if (held != null) {
            ownsBuffer &= held.readerIndex() == 0
                    || held.readableBytes() > held.capacity() / 4; // Otherwise the buffer is mostly empty.
            copyToOwnBuffer();
        }
    }

    public void release() {
        if (held != null) {
            held.release();
            held = null;
        }
    }

    private void copyToOwnBuffer() {
        ByteBuf in = held;
        if (in != null && !ownsBuffer) {
            held = allocator.buffer(in.readableBytes()).writeBytes(in);
            ownsBuffer = true;
            in.release();
        }
    }
}
