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
    private int at;

    public FieldReader(byte[] bytes, int from, int length) {
        this.bytes = bytes;
        this.at = from;
        this.end = from + length;
    }

    public int remaining() {
        return end - at;
    }

    public int readInt() {
        need(Integer.BYTES);
        int value = (bytes[at] & 0xff) << 24
                | (bytes[at + 1] & 0xff) << 16
                | (bytes[at + 2] & 0xff) << 8
                | (bytes[at + 3] & 0xff);
        at += Integer.BYTES;
        return value;
    }

    public boolean readBool() {
        need(1);
        return bytes[at++] != 0;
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
        need(length);
        byte[] value = Arrays.copyOfRange(bytes, at, at + length);
        at += length;
        return value;
    }

    public String readString() {
        int length = Math.max(0, readInt());
        need(length);
        String value = new String(bytes, at, length, StandardCharsets.UTF_8);
        at += length;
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

    private void need(int count) {
        if (count < 0 || count > remaining()) {
            throw new MalformedFrameException("expected " + count + " bytes, but only " + remaining() + " remain");
        }
    }
}
