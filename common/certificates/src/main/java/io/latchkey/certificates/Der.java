package io.latchkey.certificates;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A DER element, for the private key formats that the JDK cannot read. Bouncy Castle would make the client ten times
 * as large.
 *
 * @param tag the type tag
 * @param content the bytes without tag and length
 */
record Der(int tag, byte[] content) {
    static final int INTEGER = 2;
    static final int OCTETS = 4;
    static final int SEQUENCE = 0x30;

    private static final int LONG_LENGTH = 0x80;

    /** Parses a sequence of at least {@code min} elements. */
    static List<Der> sequence(byte[] bytes, int min) throws IOException {
        Der outer = read(ByteBuffer.wrap(bytes));
        if (outer.tag != SEQUENCE) {
            throw corrupt();
        }
        return outer.parts(min);
    }

    /** Parses the nested elements, of which there must be at least {@code min}. */
    List<Der> parts(int min) throws IOException {
        List<Der> parts = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(content);
        while (in.hasRemaining() || parts.size() < min) {
            parts.add(read(in));
        }
        return parts;
    }

    private static Der read(ByteBuffer in) throws IOException {
        int tag = take(in, 1)[0] & 0xff;
        int length = take(in, 1)[0] & 0xff;
        if (length >= LONG_LENGTH) {
            length = new BigInteger(1, take(in, length - LONG_LENGTH)).intValue();
        }
        return new Der(tag, take(in, length));
    }

    private static byte[] take(ByteBuffer in, int count) throws IOException {
        if (count < 0 || count > in.remaining()) {
            throw corrupt();
        }
        byte[] bytes = new byte[count];
        in.get(bytes);
        return bytes;
    }

    private static IOException corrupt() {
        return new IOException("the key is corrupt, or its format is neither PEM nor DER");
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
            int size = Math.ceilDiv(BigInteger.valueOf(length).bitLength(), Byte.SIZE);
            all.write(LONG_LENGTH + size);
            for (int i = size - 1; i > 0; i--) {
                all.write(length >> (Byte.SIZE * i));
            }
        }
        all.write(length);
        all.writeBytes(content.toByteArray());
        return all.toByteArray();
    }
}
