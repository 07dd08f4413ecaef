package io.latchkey.client.testing;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** The parts of ZooKeeper's wire format that {@link FaultProxy} needs. */
final class Frames {
    /** Size of a response header: xid, zxid and error code. */
    private static final int HEADER_BYTES = 16;

    private Frames() {}

    static int intAt(byte[] frame, int offset) {
        return ByteBuffer.wrap(frame).getInt(offset);
    }

    /** Prepends the length, as on the wire. */
    static byte[] withLength(byte[] frame) {
        return ByteBuffer.allocate(Integer.BYTES + frame.length)
                .putInt(frame.length)
                .put(frame)
                .array();
    }

    /** Returns an error response to the request. */
    static byte[] errorResponse(byte[] request, int error) {
        byte[] header = Arrays.copyOf(request, HEADER_BYTES);
        Arrays.fill(header, Integer.BYTES, HEADER_BYTES, (byte) 0);
        ByteBuffer.wrap(header).putInt(HEADER_BYTES - Integer.BYTES, error);
        return header;
    }
}
