package io.latchkey.zab.storage;

import static io.latchkey.zab.storage.SnapshotFile.CRC_BYTES;
import static io.latchkey.zab.storage.SnapshotFile.HEADER_BYTES;
import static io.latchkey.zab.storage.SnapshotFile.TRAILER_BYTES;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Reads the {@link SnapshotFile} format from a source of unknown length, such as a pipe. The stream yields the body.
 * It always withholds the last bytes it has read, because they are the trailer once the source ends.
 */
final class SnapshotStream extends InputStream {
    private final InputStream source;
    private final CRC32C crc = new CRC32C();
    private final byte[] buffer = new byte[1 << 16];
    private int position;
    private int limit;
    private long bodyBytes;

    private SnapshotStream(InputStream source) {
        this.source = source;
    }

    /** @param name identifies the source in error messages */
    static <T> T read(InputStream source, String name, SnapshotStore.Reader<T> reader) throws IOException {
        ByteBuffer header = ByteBuffer.wrap(source.readNBytes(HEADER_BYTES));
        if (header.remaining() < HEADER_BYTES
                || header.getInt(0) != SnapshotFile.MAGIC
                || header.getInt(4) < SnapshotFile.OLDEST_VERSION) {
            throw new CorruptDataException(name + " does not start with a snapshot header");
        }
        int version = header.getInt(4);
        SnapshotStream body = new SnapshotStream(source);
        body.crc.update(header);
        if (version > SnapshotFile.VERSION) {
            body.verify(name);
            throw new UnsupportedFormatException(name, version, SnapshotFile.VERSION);
        }
        T result;
        try {
            result = reader.readFrom(body);
        } catch (IOException | RuntimeException e) {
            body.verify(name); // Corruption is the more useful diagnosis.
            throw e;
        }
        body.verify(name);
        return result;
    }

    private void verify(String name) throws IOException {
        transferTo(OutputStream.nullOutputStream());
        ByteBuffer trailer = ByteBuffer.wrap(buffer, position, limit - position);
        if (trailer.remaining() < TRAILER_BYTES || trailer.getLong() != bodyBytes) {
            throw new CorruptDataException(name + " is truncated or has trailing bytes");
        }
        crc.update(buffer, position, TRAILER_BYTES - CRC_BYTES);
        if (trailer.getInt() != (int) crc.getValue()) {
            throw new CorruptDataException(name + " is corrupt: checksum mismatch");
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (limit - position <= TRAILER_BYTES) {
            System.arraycopy(buffer, position, buffer, 0, limit - position);
            limit -= position;
            position = 0;
            int read = source.read(buffer, limit, buffer.length - limit);
            if (read < 0) {
                return -1;
            }
            limit += read;
        }
        int count = Math.min(length, limit - position - TRAILER_BYTES);
        System.arraycopy(buffer, position, into, offset, count);
        crc.update(buffer, position, count);
        position += count;
        bodyBytes += count;
        return count;
    }
}
