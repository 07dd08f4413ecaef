package io.latchkey.migration.zookeeper;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Id;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Adler32;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/** Reads fields from ZooKeeper's files and checksums everything read. */
final class JuteFileReader {
    /** ZooKeeper is never configured to accept longer fields, so a longer one indicates corruption. */
    static final int FIELD_BYTES_MAX = 256 << 20;

    private static final int BUFFER_BYTES = 1 << 16;

    private final CheckedInputStream in;
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);
    private long position;

    JuteFileReader(InputStream in) {
        this.in = new CheckedInputStream(new BufferedInputStream(in, BUFFER_BYTES), new Adler32());
    }

    /** Reads from an in-memory record. */
    JuteFileReader(byte[] bytes) {
        this.in = new CheckedInputStream(new ByteArrayInputStream(bytes), new Adler32());
    }

    /** Returns the number of bytes read. */
    long position() {
        return position;
    }

    /** Returns the remaining bytes of an in-memory record. */
    int remaining() throws IOException {
        return in.available();
    }

    /** Returns the Adler-32 of everything read. */
    long checksum() {
        return in.getChecksum().getValue();
    }

    int int8() throws IOException {
        return number(Byte.BYTES).get(0);
    }

    boolean bool() throws IOException {
        return int8() != 0;
    }

    int int32() throws IOException {
        return number(Integer.BYTES).getInt(0);
    }

    long int64() throws IOException {
        return number(Long.BYTES).getLong(0);
    }

    byte @Nullable [] buffer() throws IOException {
        int length = int32();
        return length == -1 ? null : bytes(length);
    }

    /** Reads a string, mapping null to "". */
    String string() throws IOException {
        return string(int32());
    }

    /** @param length the length in bytes, or -1 for null */
    String string(int length) throws IOException {
        return length == -1 ? "" : new String(bytes(length), StandardCharsets.UTF_8);
    }

    List<Acl> acl() throws IOException {
        int count = int32();
        List<Acl> acl = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int perms = int32();
            acl.add(new Acl(perms, new Id(string(), string())));
        }
        return acl.equals(Acl.OPEN) ? Acl.OPEN : List.copyOf(acl);
    }

    private ByteBuffer number(int bytes) throws IOException {
        advance(in.readNBytes(number.array(), 0, bytes), bytes);
        return number;
    }

    private byte[] bytes(int length) throws IOException {
        if (length < 0 || length > FIELD_BYTES_MAX) {
            throw new CorruptFileException(
                    "invalid field length " + length + " at offset " + (position - Integer.BYTES));
        }
        byte[] bytes = in.readNBytes(length); // Allocates only as much as is actually available.
        advance(bytes.length, length);
        return bytes;
    }

    private void advance(int read, int wanted) throws EOFException {
        position += read;
        if (read < wanted) {
            throw new EOFException("unexpected end of file at offset " + position);
        }
    }
}
