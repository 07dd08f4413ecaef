package io.latchkey.protocol;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads fields in ZooKeeper's encoding (Jute). A length or count alone allocates no memory. All methods throw {@link
 * MalformedFrameException}.
 */
public class FieldReader {
    private final ByteBuffer frame;

    public FieldReader(ByteBuffer frame) {
        this.frame = frame;
    }

    public FieldReader(byte[] bytes, int from, int length) {
        this(ByteBuffer.wrap(bytes, from, length));
    }

    /** Returns a buffer that is positioned at the next {@code count} bytes. The caller consumes all of them. */
    protected ByteBuffer next(int count) {
        if (count < 0 || count > remaining()) {
            throw new MalformedFrameException("expected " + count + " bytes, but only " + remaining() + " remain");
        }
        return frame;
    }

    public int remaining() {
        return frame.remaining();
    }

    public byte readByte() {
        return next(Byte.BYTES).get();
    }

    public boolean readBool() {
        return readByte() != 0;
    }

    public int readInt() {
        return next(Integer.BYTES).getInt();
    }

    public long readLong() {
        return next(Long.BYTES).getLong();
    }

    public byte @Nullable [] readBuffer() {
        int length = readInt();
        if (length == -1) {
            return null;
        }
        ByteBuffer source = next(length);
        byte[] value = new byte[length];
        source.get(value);
        return value;
    }

    public @Nullable String readNullableString() {
        byte[] value = readBuffer();
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    /** Reads a string, mapping null to "". */
    public String readString() {
        String value = readNullableString();
        return value == null ? "" : value;
    }

    /** Reads a list, mapping null (a negative count) to an empty one. */
    public <T> List<T> readList(Function<FieldReader, T> element) {
        List<T> values = new ArrayList<>();
        for (int left = readInt(); left > 0; left--) {
            values.add(element.apply(this));
        }
        return values;
    }

    public List<String> readStrings() {
        return readList(FieldReader::readString);
    }
}
