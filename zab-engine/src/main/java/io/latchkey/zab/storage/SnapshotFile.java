package io.latchkey.zab.storage;

import io.latchkey.zab.core.Zxid;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The snapshot file format, big-endian: {@code "LKSN"}, int version, long zxid, the body, long body length, and an int
 * CRC32C of everything before it. This detects truncated, modified and renamed files.
 *
 * <p>Version 2 differs from version 1 only in that the body may be compressed, which an older server must not try to
 * read.
 */
final class SnapshotFile {
    static final int MAGIC = 0x4c4b_534e;
    static final int VERSION = 2;
    static final int OLDEST_VERSION = 1;

    static final int HEADER_BYTES = 16;
    static final int CRC_BYTES = 4;
    static final int TRAILER_BYTES = 8 + CRC_BYTES;
    private static final int BUFFER_BYTES = 1 << 16;

    private SnapshotFile() {}

    /** Writes the file and fsyncs its content, but not its directory entry. */
    static void write(Path path, long zxid, SnapshotStore.Body body) throws IOException {
        try (FileChannel file = FileChannel.open(
                        path,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE);
                OutputStream buffered = new BufferedOutputStream(new IncrementalSyncOutputStream(file), BUFFER_BYTES)) {
            write(buffered, zxid, body);
            file.force(true);
        }
    }

    /** Writes and flushes a complete file. */
    static void write(OutputStream to, long zxid, SnapshotStore.Body body) throws IOException {
        CheckedOutputStream out = new CheckedOutputStream(to, new CRC32C());
        out.write(header(VERSION, zxid).array());
        UnclosableOutputStream counted = new UnclosableOutputStream(out);
        body.writeTo(counted);
        out.write(longBytes(counted.count()));
        to.write(intBytes((int) out.getChecksum().getValue()));
        to.flush();
    }

    /** Returns the zxid in the file's header, which the checksum covers. */
    static long zxid(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            ByteBuffer head = bytesAt(file, 0, HEADER_BYTES);
            if (head.remaining() < HEADER_BYTES || head.getInt(0) != MAGIC) {
                throw corrupt(path, "invalid header");
            }
            return head.getLong(8);
        }
    }

    /**
     * Gives the body to the reader while it is checked; damage that the reader does not stumble over is found at the
     * end.
     *
     * @throws CorruptDataException naming the file and the damage
     */
    static <T> T read(Path path, long zxid, SnapshotStore.Reader<T> reader) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            int crcWritten = checkHeaderAndTrailer(path, file, zxid);
            CRC32C crc = new CRC32C();
            InputStream all = new CheckedInputStream(Channels.newInputStream(file.position(0)), crc);
            InputStream in =
                    new BufferedInputStream(new BoundedInputStream(all, file.size() - CRC_BYTES), BUFFER_BYTES);
            in.skipNBytes(HEADER_BYTES);
            T result = reader.readFrom(new BoundedInputStream(in, file.size() - HEADER_BYTES - TRAILER_BYTES));
            in.transferTo(OutputStream.nullOutputStream());
            if ((int) crc.getValue() != crcWritten) {
                throw corrupt(path, "checksum mismatch");
            }
            return result;
        } catch (NoSuchFileException e) {
            throw new CorruptDataException("snapshot " + path + " not found", e);
        }
    }

    /** @throws CorruptDataException if the file is missing, or anything in it is not as it was written */
    static void check(Path path, long zxid) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            if (checkHeaderAndTrailer(path, file, zxid) != crc(file, file.size() - CRC_BYTES)) {
                throw corrupt(path, "checksum mismatch");
            }
        } catch (NoSuchFileException e) {
            throw new CorruptDataException("snapshot " + path + " not found", e);
        }
    }

    /**
     * Verifies the header and trailer, but not the body.
     *
     * @return the stored checksum
     * @throws UnsupportedFormatException if the file is intact but a later version wrote it
     */
    private static int checkHeaderAndTrailer(Path path, FileChannel file, long zxid) throws IOException {
        long size = file.size();
        if (size < HEADER_BYTES + TRAILER_BYTES) {
            throw corrupt(path, "it has only " + size + " bytes");
        }
        ByteBuffer head = bytesAt(file, 0, HEADER_BYTES);
        int version = head.getInt(4);
        if (head.getInt(0) == MAGIC && version > VERSION && isIntact(file)) {
            throw new UnsupportedFormatException("the snapshot " + path, version, VERSION);
        }
        if (version < OLDEST_VERSION || !head.equals(header(version, zxid))) {
            throw corrupt(path, "the header is not that of a snapshot at " + Zxid.toString(zxid));
        }
        ByteBuffer tail = bytesAt(file, size - TRAILER_BYTES, TRAILER_BYTES);
        if (tail.getLong() != size - HEADER_BYTES - TRAILER_BYTES) {
            throw corrupt(path, "the length does not match the trailer");
        }
        return tail.getInt();
    }

    /** Verifies the trailing checksum, which every version has, to distinguish a later version from corruption. */
    private static boolean isIntact(FileChannel file) throws IOException {
        return bytesAt(file, file.size() - CRC_BYTES, CRC_BYTES).getInt() == crc(file, file.size() - CRC_BYTES);
    }

    private static int crc(FileChannel file, long bytes) throws IOException {
        CRC32C crc = new CRC32C();
        ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        for (long at = 0; at < bytes; ) {
            buffer.clear().limit((int) Math.min(BUFFER_BYTES, bytes - at));
            int read = file.read(buffer, at);
            if (read < 0) {
                throw new IOException("the file was truncated while it was being read");
            }
            crc.update(buffer.flip());
            at += read;
        }
        return (int) crc.getValue();
    }

    private static ByteBuffer bytesAt(FileChannel file, long at, int count) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        while (bytes.hasRemaining() && file.read(bytes, at + bytes.position()) >= 0) {
            // Short reads are allowed.
        }
        return bytes.flip();
    }

    private static ByteBuffer header(int version, long zxid) {
        return ByteBuffer.allocate(HEADER_BYTES)
                .putInt(MAGIC)
                .putInt(version)
                .putLong(zxid)
                .flip();
    }

    private static byte[] longBytes(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    private static byte[] intBytes(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }

    private static CorruptDataException corrupt(Path path, String how) {
        return new CorruptDataException("the snapshot " + path + " is corrupt: " + how);
    }

    /** Fsyncs incrementally, because a single fsync of a whole snapshot would block journal writes for its duration. */
    private static final class IncrementalSyncOutputStream extends OutputStream {
        private static final int STEP_BYTES = 1 << 18;

        private final FileChannel file;
        private int unsynced;

        IncrementalSyncOutputStream(FileChannel file) {
            this.file = file;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            ByteBuffer buffer = ByteBuffer.wrap(bytes, from, length);
            while (buffer.hasRemaining()) {
                unsynced += file.write(buffer);
            }
            if (unsynced >= STEP_BYTES) {
                file.force(false);
                unsynced = 0;
            }
        }
    }

    /** Ignores close, for callers that write only part of a stream, and counts the bytes written. */
    private static final class UnclosableOutputStream extends FilterOutputStream {
        private long count;

        UnclosableOutputStream(OutputStream out) {
            super(out);
        }

        long count() {
            return count;
        }

        @Override
        public void write(int value) throws IOException {
            out.write(value);
            count++;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            count += length;
        }

        @Override
        public void close() throws IOException {
            flush();
        }
    }

    /** Limits a stream to a fixed number of bytes. */
    private static final class BoundedInputStream extends FilterInputStream {
        private long remaining;

        BoundedInputStream(InputStream in, long bytes) {
            super(in);
            remaining = bytes;
        }

        @Override
        public int read() throws IOException {
            if (remaining == 0) {
                return -1;
            }
            int read = in.read();
            remaining -= read < 0 ? remaining : 1;
            return read;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (remaining == 0 && length > 0) {
                return -1;
            }
            int read = in.read(bytes, offset, (int) Math.min(length, remaining));
            remaining -= read < 0 ? remaining : read;
            return read;
        }

        @Override
        public long skip(long count) throws IOException {
            long skipped = in.skip(Math.min(count, remaining));
            remaining -= skipped;
            return skipped;
        }

        @Override
        public int available() throws IOException {
            return (int) Math.min(in.available(), remaining);
        }

        @Override
        public boolean markSupported() {
            return false;
        }
    }
}
