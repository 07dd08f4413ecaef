package io.latchkey.zab.codec;

import io.latchkey.zab.tree.Acl;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes values to a growable byte array. {@link BinaryReader} reads them. */
public final class BinaryWriter {
    private byte[] bytes = new byte[256];
    private int size;

    /** The array stops growing once it holds more than this. */
    int bytesMax = Integer.MAX_VALUE;

    /** Thrown instead of growing beyond {@link #bytesMax}. */
    static final class FullException extends RuntimeException {
        private static final long serialVersionUID = 1;

        FullException() {
            super(null, null, false, false);
        }
    }

    public int size() {
        return size;
    }

    public byte[] array() {
        return bytes;
    }

    public byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }

    /** Discards the content but keeps the array. */
    public void clear() {
        size = 0;
    }

    /** Discards the content and reserves {@code capacity} bytes at the start for a header. */
    void resetWithHeader(int capacity) {
        clear();
        ensureCapacity(capacity);
        size = capacity;
    }

    public void u8(int value) {
        ensureCapacity(1);
        bytes[size++] = (byte) value;
    }

    public void fixed64(long value) {
        ensureCapacity(8);
        for (int shift = 56; shift >= 0; shift -= 8) {
            bytes[size++] = (byte) (value >>> shift);
        }
    }

    /** Writes seven bits per byte, least significant first. Compact for small non-negative values. */
    public void varint(long value) {
        ensureCapacity(10);
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
    }

    /** Writes a value that is compact when close to 0, positive or negative. */
    public void signed(long value) {
        varint((value << 1) ^ (value >> 63));
    }

    public void bool(boolean value) {
        u8(value ? 1 : 0);
    }

    /** Writes the length plus one, so that 0 encodes null. */
    public void nullableBytes(byte @Nullable [] value) {
        if (value == null) {
            varint(0);
        } else {
            varint(value.length + 1L);
            raw(value);
        }
    }

    /** Writes UTF-8, or UTF-16 if the text contains an unpaired surrogate, so that every string round-trips. */
    public void string(String value) {
        if (isAscii(value)) {
            varint((long) value.length() << 1);
            ensureCapacity(value.length());
            for (int i = 0; i < value.length(); i++) {
                bytes[size++] = (byte) value.charAt(i);
            }
            return;
        }
        byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
        if (isWellFormed(value)) {
            varint((long) utf8.length << 1);
            raw(utf8);
        } else {
            varint((long) value.length() << 1 | 1);
            for (int i = 0; i < value.length(); i++) {
                u8(value.charAt(i) >>> 8);
                u8(value.charAt(i));
            }
        }
    }

    private static boolean isAscii(String s) {
        for (int i = 0; i < s.length(); i++) {
            if (s.charAt(i) >= 0x80) {
                return false;
            }
        }
        return true;
    }

    private static boolean isWellFormed(String s) {
        for (int i = 0; i < s.length(); i++) {
            if (Character.isSurrogate(s.charAt(i))) {
                boolean pair = i + 1 < s.length() && Character.isSurrogatePair(s.charAt(i), s.charAt(i + 1));
                if (!pair) {
                    return false;
                }
                i++;
            }
        }
        return true;
    }

    public void acl(List<Acl> acl) {
        varint(acl.size());
        for (Acl entry : acl) {
            signed(entry.perms());
            string(entry.id().scheme());
            string(entry.id().id());
        }
    }

    private void raw(byte[] value) {
        ensureCapacity(value.length);
        System.arraycopy(value, 0, bytes, size, value.length);
        size += value.length;
    }

    private void ensureCapacity(int more) {
        if (bytes.length - size < more) {
            if (size > bytesMax) {
                throw new FullException();
            }
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, Math.addExact(size, more)));
        }
    }
}
