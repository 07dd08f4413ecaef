package io.latchkey.certificates;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A DER element, with just enough support for private keys.
 *
 * @param tag the type tag
 * @param content the bytes without tag and length
 */
record Der(int tag, byte[] content) {
    static final int INTEGER = 2;
    static final int OCTETS = 4;
    static final int OBJECT_ID = 6;
    static final int SEQUENCE = 0x30;
    /** The tag of the first optional field of a sequence. Later fields use consecutive tags. */
    static final int OPTIONAL = 0xa0;

    private static final int LONG_LENGTH = 0x80;
    private static final int LENGTH_BYTES_MAX = 3;

    /** Parses consecutive elements. */
    static List<Der> all(byte[] bytes) throws IOException {
        List<Der> found = new ArrayList<>();
        int at = 0;
        while (at < bytes.length) {
            int tag = bytes[at] & 0xff;
            int length = at + 1 < bytes.length ? bytes[at + 1] & 0xff : LONG_LENGTH;
            int begin = at + 2;
            if (length >= LONG_LENGTH) {
                int size = length - LONG_LENGTH;
                if (size < 1 || size > LENGTH_BYTES_MAX || begin + size > bytes.length) {
                    throw new IOException("the DER data is truncated or corrupt");
                }
                length = new BigInteger(1, Arrays.copyOfRange(bytes, begin, begin + size)).intValue();
                begin += size;
            }
            if (length > bytes.length - begin) {
                throw new IOException("the DER data is truncated or corrupt");
            }
            at = begin + length;
            found.add(new Der(tag, Arrays.copyOfRange(bytes, begin, at)));
        }
        return found;
    }

    /** Parses a sequence of at least {@code min} elements. */
    static List<Der> sequence(byte[] bytes, int min) throws IOException {
        List<Der> all = all(bytes);
        if (all.isEmpty() || all.get(0).tag != SEQUENCE) {
            throw new IOException("the DER data is corrupt or has an unexpected structure");
        }
        return all.get(0).parts(min);
    }

    /** Parses the nested elements, of which there must be at least {@code min}. */
    List<Der> parts(int min) throws IOException {
        List<Der> parts = all(content);
        if (parts.size() < min) {
            throw new IOException("the DER data is corrupt or has an unexpected structure");
        }
        return parts;
    }

    int number() throws IOException {
        if (content.length == 0 || content.length > Integer.BYTES) {
            throw new IOException("the DER data is corrupt: invalid integer");
        }
        return new BigInteger(content).intValue();
    }

    /** Returns an object identifier in dotted form, such as 1.2.840.113549.1.1.1. */
    String objectId() {
        StringBuilder text = new StringBuilder();
        long number = 0;
        for (byte each : content) {
            number = (number << 7) | (each & 0x7f);
            if (each >= 0) {
                if (text.isEmpty()) {
                    long first = Math.min(2, number / 40);
                    text.append(first).append('.').append(number - 40 * first);
                } else {
                    text.append('.').append(number);
                }
                number = 0;
            }
        }
        return text.toString();
    }

    /** Encodes an element from its parts. */
    static byte[] encode(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(tag);
        int length = content.size();
        if (length >= LONG_LENGTH) {
            int size =
                    length < 1 << 8 ? 1 : length < 1 << 16 ? 2 : LENGTH_BYTES_MAX; // Java rejects a non-minimal length.
            all.write(LONG_LENGTH + size);
            for (int i = size - 1; i > 0; i--) {
                all.write(length >> (8 * i));
            }
        }
        all.write(length);
        all.writeBytes(content.toByteArray());
        return all.toByteArray();
    }

    byte[] encode() {
        return encode(tag, content);
    }
}
