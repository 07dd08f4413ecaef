package io.latchkey.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes consecutive client protocol frames to a growable array. */
public final class FieldWriter {
    private static final int ALL_PERMISSIONS = 31;
    private static final int INITIAL_BYTES = 512;

    private byte[] bytes = new byte[INITIAL_BYTES];
    private int size;

    public int size() {
        return size;
    }

    /** Starts a frame, whose length {@link #endFrame} fills in. */
    public int beginFrame() {
        writeInt(0);
        return size;
    }

    public void endFrame(int start) {
        putInt(start - Integer.BYTES, size - start);
    }

    public void writeInt(int value) {
        reserve(Integer.BYTES);
        putInt(size, value);
        size += Integer.BYTES;
    }

    public void writeLong(long value) {
        writeInt((int) (value >>> 32));
        writeInt((int) value);
    }

    public void writeBool(boolean value) {
        reserve(1);
        bytes[size++] = (byte) (value ? 1 : 0);
    }

    public void writeBuffer(byte @Nullable [] value) {
        if (value == null) {
            writeInt(-1);
            return;
        }
        writeInt(value.length);
        reserve(value.length);
        System.arraycopy(value, 0, bytes, size, value.length);
        size += value.length;
    }

    public void writeString(String value) {
        writeBuffer(value.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the ACL that grants all permissions to every client. */
    public void writeOpenAcl() {
        writeInt(1);
        writeInt(ALL_PERMISSIONS);
        writeString("world");
        writeString("anyone");
    }

    public void writeStrings(List<String> values) {
        writeInt(values.size());
        values.forEach(this::writeString);
    }

    /** Returns the bytes written since the last call and resets the buffer. */
    public byte[] take() {
        byte[] taken = Arrays.copyOf(bytes, size);
        size = 0;
        if (bytes.length > 64 * INITIAL_BYTES) {
            bytes = new byte[INITIAL_BYTES];
        }
        return taken;
    }

    private void putInt(int at, int value) {
        bytes[at] = (byte) (value >>> 24);
        bytes[at + 1] = (byte) (value >>> 16);
        bytes[at + 2] = (byte) (value >>> 8);
        bytes[at + 3] = (byte) value;
    }

    private void reserve(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + more, bytes.length * 2));
        }
    }
}
