package io.latchkey.migration.zookeeper;

import io.latchkey.protocol.FieldReader;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.Adler32;
import java.util.zip.CheckedInputStream;

/** Reads from one of ZooKeeper's files and checksums everything read. All reads throw {@link UncheckedIOException}. */
final class StreamFieldReader extends FieldReader {
    /** ZooKeeper is never configured to accept longer fields, so a longer one indicates corruption. */
    private static final int FIELD_BYTES_MAX = 256 << 20;

    private static final int BUFFER_BYTES = 1 << 16;

    private final CheckedInputStream in;
    private long position;

    StreamFieldReader(InputStream in) {
        super(ByteBuffer.allocate(0));
        this.in = new CheckedInputStream(new BufferedInputStream(in, BUFFER_BYTES), new Adler32());
    }

    /** Returns the number of bytes read. */
    long position() {
        return position;
    }

    /** Returns the Adler-32 of everything read. */
    long checksum() {
        return in.getChecksum().getValue();
    }

    @Override
    protected ByteBuffer next(int count) {
        try {
            if (count < 0 || count > FIELD_BYTES_MAX) {
                throw new CorruptFileException(
                        "invalid field length " + count + " at offset " + (position - Integer.BYTES));
            }
            byte[] bytes = in.readNBytes(count); // Allocates only as much as is actually available.
            position += bytes.length;
            if (bytes.length < count) {
                throw new EOFException("unexpected end of file at offset " + position);
            }
            return ByteBuffer.wrap(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
