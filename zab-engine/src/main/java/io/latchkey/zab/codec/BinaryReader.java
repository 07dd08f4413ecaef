package io.latchkey.zab.codec;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Id;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the encoding of {@link BinaryWriter}. Every length and count is checked against the remaining bytes before
 * allocating. Violations throw a {@link FormatException} with the position.
 */
public final class BinaryReader {
    private static final int PASSWORD_BYTES = 16;

    private final byte[] bytes;
    private int position;
    private byte @Nullable [] reusable;

    public BinaryReader(byte[] bytes) {
        this(bytes, 0);
    }

    /** @param from the start position, as previously returned by {@link #position} */
    BinaryReader(byte[] bytes, int from) {
        this.bytes = bytes;
        this.position = from;
    }

    /**
     * Registers an array that is already in memory. If the input contains equal bytes, that array is returned instead
     * of a copy.
     */
    void reuseIfEqual(byte @Nullable [] some) {
        reusable = some;
    }

    /** Returns the position of the next value. */
    int position() {
        return position;
    }

    public boolean hasMore() {
        return position < bytes.length;
    }

    /** Verifies that no bytes remain. */
    public void expectEnd() {
        if (hasMore()) {
            throw malformed(bytes.length - position + " trailing bytes");
        }
    }

    public FormatException malformed(String what) {
        return new FormatException("at byte " + position + " of " + bytes.length + ": " + what);
    }

    public int u8() {
        if (position == bytes.length) {
            throw malformed("unexpected end of input");
        }
        return bytes[position++] & 0xff;
    }

    public void version(int expected) {
        int version = u8();
        if (version != expected) {
            throw malformed("unsupported format version " + version + ", expected " + expected);
        }
    }

    public long fixed64() {
        long value = 0;
        for (int i = 0; i < 8; i++) {
            value = value << 8 | u8();
        }
        return value;
    }

    public long varint() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int b = u8();
            value |= (long) (b & 0x7f) << shift;
            if (b < 0x80) {
                return value;
            }
        }
        throw malformed("varint too long");
    }

    public long signed() {
        long value = varint();
        return (value >>> 1) ^ -(value & 1);
    }

    public int signedInt() {
        long value = signed();
        if (value != (int) value) {
            throw malformed(value + " is out of range for an int");
        }
        return (int) value;
    }

    public boolean bool() {
        int value = u8();
        if (value > 1) {
            throw malformed("invalid boolean " + value);
        }
        return value == 1;
    }

    /** Reads a count of elements that occupy at least one byte each. */
    public int count() {
        return length(varint());
    }

    public byte @Nullable [] nullableBytes() {
        long length = varint();
        return length == 0 ? null : raw(length(length - 1));
    }

    /** Skips the bytes that {@link #nullableBytes} would return, and returns their length, or -1 for null. */
    int skipNullableBytes() {
        long length = varint();
        if (length == 0) {
            return -1;
        }
        int skipped = length(length - 1);
        position += skipped;
        return skipped;
    }

    public byte[] bytes() {
        byte[] value = nullableBytes();
        if (value == null) {
            throw malformed("unexpected null byte array");
        }
        return value;
    }

    byte[] sessionPassword() {
        byte[] password = bytes();
        if (password.length != PASSWORD_BYTES) {
            throw malformed("invalid session password length " + password.length);
        }
        return password;
    }

    public String string() {
        long head = varint();
        if ((head & 1) == 0) {
            return utf8(length(head >>> 1));
        }
        int length = length(head >>> 1);
        length(2L * length);
        char[] chars = new char[length];
        for (int i = 0; i < length; i++) {
            chars[i] = (char) (u8() << 8 | u8());
        }
        return new String(chars);
    }

    private String utf8(int length) {
        String fast = new String(bytes, position, length, StandardCharsets.UTF_8);
        if (fast.indexOf('\ufffd') >= 0) {
            // The replacement character is either genuine or the result of invalid UTF-8.
            try {
                StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, position, length));
            } catch (CharacterCodingException e) {
                throw malformed("invalid UTF-8");
            }
        }
        position += length;
        return fast;
    }

    public List<Acl> acl() {
        int count = count();
        List<Acl> acl = new ArrayList<>(Math.min(count, 16));
        for (int i = 0; i < count; i++) {
            int perms = signedInt();
            String scheme = string();
            acl.add(new Acl(perms, new Id(scheme, string())));
        }
        return acl.equals(Acl.OPEN) ? Acl.OPEN : List.copyOf(acl);
    }

    private byte[] raw(int length) {
        byte[] same = reusable;
        byte[] value = same != null && Arrays.equals(same, 0, same.length, bytes, position, position + length)
                ? same
                : Arrays.copyOfRange(bytes, position, position + length);
        position += length;
        return value;
    }

    private int length(long length) {
        if (length < 0 || length > bytes.length - position) {
            throw malformed("length " + length + " exceeds the remaining input");
        }
        return (int) length;
    }
}
