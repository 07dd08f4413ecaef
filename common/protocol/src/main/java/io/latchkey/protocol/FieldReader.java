package io.latchkey.protocol;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads one frame, checking every length against the remaining bytes before allocating. */
public final class FieldReader {
    private final byte[] bytes;
    private final int end;
    private int position;

    public FieldReader(byte[] bytes, int from, int length) {
        this.bytes = bytes;
        this.position = from;
        this.end = from + length;
    }

    public int remaining() {
        return end - position;
    }

    public int readInt() {
        requireRemaining(Integer.BYTES);
        int value = (bytes[position] & 0xff) << 24
                | (bytes[position + 1] & 0xff) << 16
                | (bytes[position + 2] & 0xff) << 8
                | (bytes[position + 3] & 0xff);
        position += Integer.BYTES;
        return value;
    }

    public boolean readBool() {
        requireRemaining(1);
        return bytes[position++] != 0;
    }

    public long readLong() {
        long high = readInt();
        return high << 32 | (readInt() & 0xffffffffL);
    }

    public byte @Nullable [] readBuffer() {
        int length = readInt();
        if (length == -1) {
            return null;
        }
        requireRemaining(length);
        byte[] value = Arrays.copyOfRange(bytes, position, position + length);
        position += length;
        return value;
    }

    public String readString() {
        int length = Math.max(0, readInt());
        requireRemaining(length);
        String value = new String(bytes, position, length, StandardCharsets.UTF_8);
        position += length;
        return value;
    }

    public List<String> readStrings() {
        int count = Math.max(0, readInt());
        if (count > remaining() / Integer.BYTES) {
            throw new MalformedFrameException(
                    "a list of " + count + " elements does not fit into the remaining " + remaining() + " bytes");
        }
        List<String> values = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            values.add(readString());
        }
        return values;
    }

    private void requireRemaining(int count) {
        if (count < 0 || count > remaining()) {
            throw new MalformedFrameException("expected " + count + " bytes, but only " + remaining() + " remain");
        }
    }
}
