package io.latchkey.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Writes fields and frames in ZooKeeper's encoding (Jute). A subclass supplies the buffer. */
public abstract class FieldWriter {
    private static final int ALL_PERMISSIONS = 31;

    /** Returns the number of bytes in the buffer. */
    public abstract int size();

    public abstract void writeInt(int value);

    /** Writes bytes without a length prefix. */
    public abstract void writeBytes(byte[] bytes);

    protected abstract void setInt(int position, int value);

    /** Starts a frame, whose length {@link #endFrame} fills in. */
    public int beginFrame() {
        int start = size();
        writeInt(0);
        return start;
    }

    public void endFrame(int start) {
        setInt(start, size() - start - Integer.BYTES);
    }

    public void writeLong(long value) {
        writeInt((int) (value >>> 32));
        writeInt((int) value);
    }

    public void writeBool(boolean value) {
        writeBytes(new byte[] {(byte) (value ? 1 : 0)});
    }

    public void writeBuffer(byte @Nullable [] value) {
        if (value == null) {
            writeInt(-1);
        } else {
            writeInt(value.length);
            writeBytes(value);
        }
    }

    public void writeString(String value) {
        writeBuffer(value.getBytes(StandardCharsets.UTF_8));
    }

    public void writeStrings(Collection<String> values) {
        writeInt(values.size());
        values.forEach(this::writeString);
    }

    /** Writes the ACL that grants all permissions to every client. */
    public void writeOpenAcl() {
        writeInt(1);
        writeInt(ALL_PERMISSIONS);
        writeString("world");
        writeString("anyone");
    }
}
