package io.latchkey.protocol;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Writes to a growable array. */
public final class ArrayFieldWriter extends FieldWriter {
    private static final int INITIAL_BYTES = 512;
    private static final int RETAINED_BYTES_MAX = 64 * INITIAL_BYTES;

    private ByteBuffer buffer = ByteBuffer.allocate(INITIAL_BYTES);

    @Override
    public int size() {
        return buffer.position();
    }

    @Override
    public void writeInt(int value) {
        reserve(Integer.BYTES).putInt(value);
    }

    @Override
    public void writeBytes(byte[] bytes) {
        reserve(bytes.length).put(bytes);
    }

    @Override
    protected void setInt(int position, int value) {
        buffer.putInt(position, value);
    }

    /** Returns the bytes written since the last call and resets the buffer. */
    public byte[] take() {
        byte[] taken = Arrays.copyOf(buffer.array(), size());
        buffer = buffer.capacity() > RETAINED_BYTES_MAX ? ByteBuffer.allocate(INITIAL_BYTES) : buffer.clear();
        return taken;
    }

    private ByteBuffer reserve(int more) {
        if (more > buffer.remaining()) {
            buffer = ByteBuffer.allocate(Math.max(size() + more, 2 * buffer.capacity()))
                    .put(buffer.flip());
        }
        return buffer;
    }
}
