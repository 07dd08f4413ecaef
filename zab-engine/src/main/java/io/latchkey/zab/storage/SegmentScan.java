package io.latchkey.zab.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a segment without Chronicle, which does not validate its input: it would follow a corrupt length out of its
 * mapping, and accept a torn record. Each Chronicle document starts at a multiple of four with a little-endian int that
 * holds two flag bits and the length. Journal records are the documents with neither flag set.
 */
final class SegmentScan implements AutoCloseable {
    private static final int NOT_COMPLETE = 0x8000_0000;
    private static final int LENGTH = 0x3fff_ffff;
    private static final int PAGE_BYTES = 4096;
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(PAGE_BYTES).asReadOnlyBuffer();

    private final Path path;
    final int number;
    private final FileWindow file;
    private long position;
    private long start;
    private int records;
    private long salt = SegmentSalt.NONE; // Set once there is a record.

    SegmentScan(Path path, int number) throws IOException {
        this.path = path;
        this.number = number;
        this.file = new FileWindow(path);
    }

    /** Returns the end offset of the last record from {@link #next}. */
    long position() {
        return position;
    }

    /** Returns the start offset of the last record from {@link #next}. */
    long start() {
        return start;
    }

    /** Returns the number of records that {@link #next} has returned. */
    int records() {
        return records;
    }

    /** Returns the next record, valid until the next call, or null if no intact record follows for any reason. */
    @Nullable
    ByteBuffer next() throws IOException {
        long at = position;
        long before = SegmentSalt.NONE;
        while (at + 4 <= file.size) {
            int header = file.at(at, 4).order(ByteOrder.LITTLE_ENDIAN).getInt();
            int length = header & LENGTH;
            if (header == 0 || (header & NOT_COMPLETE) != 0 || at + 4 + length > file.size) {
                return null;
            }
            long end = at + 4 + length;
            if ((header & SegmentSalt.META) == 0) {
                return before == salt || salt == SegmentSalt.NONE ? record(at + 4, length, end) : null;
            }
            before = saltAt(at, header);
            at = aligned(end);
        }
        return null;
    }

    private @Nullable ByteBuffer record(long at, int length, long end) throws IOException {
        if (length < JournalCodec.HEADER_BYTES) {
            return null;
        }
        ByteBuffer record = file.at(at, length);
        if (!JournalCodec.isIntact(record, number)) {
            return null;
        }
        checkVersion(record);
        if (JournalCodec.ordinal(record) != records) {
            return null;
        }
        records++;
        start = at;
        position = aligned(end);
        if (records == 1) {
            salt = readSegmentSalt();
            return file.at(at, length);
        }
        return record;
    }

    /**
     * Returns the salt after the header. If the first record has a different one, either is corrupt and must not hide
     * the records, so all records with this segment's number are accepted.
     */
    private long readSegmentSalt() throws IOException {
        long first = saltAt(position);
        long second =
                first == SegmentSalt.NONE ? first : saltAt(position + SegmentSalt.bytes(position, headerAt(position)));
        return second == first || second == SegmentSalt.NONE ? first : SegmentSalt.NONE;
    }

    private int headerAt(long document) throws IOException {
        return document + 4 > file.size
                ? 0
                : file.at(document, 4).order(ByteOrder.LITTLE_ENDIAN).getInt();
    }

    private long saltAt(long document) throws IOException {
        return saltAt(document, headerAt(document));
    }

    /** Returns the salt of the document with this header at this offset. */
    private long saltAt(long document, int header) throws IOException {
        int bytes = SegmentSalt.bytes(document, header);
        return bytes == 0 || document + bytes > file.size
                ? SegmentSalt.NONE
                : file.at(document + bytes - Long.BYTES, Long.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .getLong();
    }

    /** Returns whether the record at this offset belongs to this segment rather than to the file's previous content. */
    private boolean hasSegmentSalt(long record) throws IOException {
        long at = record - SegmentSalt.TO_RECORD_BYTES;
        return salt == SegmentSalt.NONE
                || (at >= 0
                        && file.at(at, Long.BYTES)
                                        .order(ByteOrder.LITTLE_ENDIAN)
                                        .getLong()
                                == salt);
    }

    /**
     * Called when {@link #next} gave null: whether something was there that must not be missing.
     *
     * @throws CorruptDataException naming the file and the place
     * @throws UnsupportedFormatException if it is a record that a later version wrote
     */
    void checkEnd() throws IOException {
        CorruptDataException damage = findCorruption();
        if (damage != null) {
            throw damage;
        }
    }

    /**
     * Like {@link #checkEnd}, but returns the corruption, or null if nothing is missing. A torn write may persist any
     * of its pages, so intact records after a hole prove nothing, unless one was written when the missing record was
     * already durable.
     */
    @Nullable
    CorruptDataException findCorruption() throws IOException {
        long at = find(record -> JournalCodec.forced(record) > records);
        return at < 0
                ? null
                : missingRecord("record " + JournalCodec.ordinal(file.at(at, JournalCodec.HEADER_BYTES)) + " at offset "
                        + at + " proves that it was durable");
    }

    /**
     * Skips, after {@link #next} returned null, to the next intact record if it is among the segment's first {@code
     * counted}. The skipped records count as read, as do all remaining ones if there is no such record.
     */
    @Nullable
    ByteBuffer nextAfterGap(int counted) throws IOException {
        long at = find(record -> JournalCodec.ordinal(record) >= records && JournalCodec.ordinal(record) < counted);
        if (at < 0) {
            records = counted;
            return null;
        }
        ByteBuffer record = Objects.requireNonNull(wholeAt(at));
        records = JournalCodec.ordinal(record) + 1;
        start = at;
        position = aligned(at + record.remaining());
        return record;
    }

    /** Returns the offset of the first matching intact record anywhere after the current one, or -1. */
    private long find(Predicate<ByteBuffer> kind) throws IOException {
        int step = salt == SegmentSalt.NONE ? 4 : SegmentSalt.ALIGNMENT;
        int toRecord = salt == SegmentSalt.NONE ? 0 : SegmentSalt.TO_RECORD_BYTES;
        long end = file.size - toRecord - JournalCodec.HEADER_BYTES + 1;
        for (long at = (position + step - 1) / step * step; at < end; ) {
            if (isPageOfZeros(at)) {
                at += PAGE_BYTES - step; // A record at the last possible offset may start with zeros.
                continue;
            }
            int bytes = (int) Math.min(PAGE_BYTES - at % PAGE_BYTES, end - at);
            ByteBuffer page = file.at(at + toRecord, bytes + JournalCodec.NUMBERED_BYTES);
            int possible = JournalCodec.findCandidateOffset(page, bytes, step, number);
            at += possible < 0 ? bytes : possible;
            if (possible >= 0) {
                ByteBuffer record = wholeAt(at + toRecord);
                if (record != null && kind.test(record)) {
                    return at + toRecord;
                }
                at += step;
            }
        }
        return -1;
    }

    /** Detects an all-zero page, which is what most of a partly filled, never reused segment consists of. */
    private boolean isPageOfZeros(long at) throws IOException {
        return at % PAGE_BYTES == 0
                && at + PAGE_BYTES <= file.size
                && file.at(at, PAGE_BYTES).equals(ZEROS.duplicate());
    }

    private @Nullable ByteBuffer wholeAt(long at) throws IOException {
        int bytes = JournalCodec.declaredLength(file.at(at, JournalCodec.HEADER_BYTES));
        if (bytes < 0 || at + bytes > file.size || !hasSegmentSalt(at)) {
            return null;
        }
        ByteBuffer record = file.at(at, bytes);
        if (!JournalCodec.isIntact(record, number)) {
            return null;
        }
        checkVersion(record);
        return record;
    }

    /**
     * Rejects an intact record of a later version. It is neither torn nor corrupt, and truncating it would lose data.
     */
    private void checkVersion(ByteBuffer record) throws UnsupportedFormatException {
        int version = JournalCodec.version(record);
        if (version > JournalCodec.VERSION) {
            String what = "record " + JournalCodec.ordinal(record) + " in " + path;
            throw new UnsupportedFormatException(what, version, JournalCodec.VERSION);
        }
    }

    /** Returns the exception for a missing record after the last one from {@link #next}. */
    CorruptDataException missingRecord(String proof) {
        return new CorruptDataException("the journal is corrupt: in " + path + " record " + records + ", at offset "
                + position + ", is missing or has a wrong checksum, and " + proof);
    }

    /** Returns the exception for an intact record that this version cannot interpret. */
    UnsupportedFormatException unsupportedRecord() {
        return new UnsupportedFormatException("record " + (records - 1) + " in " + path, "unknown record type");
    }

    /** Returns the exception for an intact record that contradicts the history. */
    CorruptDataException contradiction(String what) {
        return new CorruptDataException("the journal is inconsistent: in " + path + " record " + (records - 1)
                + ", which ends at offset " + position + ": " + what);
    }

    private static long aligned(long position) {
        return (position + 3) & -4L;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /**
     * A forward-moving buffered view of a file. It reads instead of mapping, so that an unreadable sector causes an
     * IOException rather than a process crash.
     */
    private static final class FileWindow implements AutoCloseable {
        private static final int WINDOW_BYTES = 1 << 20;

        private final Path path;
        private final FileChannel file;
        final long size;
        private ByteBuffer window;
        private long windowStart;

        FileWindow(Path path) throws IOException {
            this.path = path;
            file = FileChannel.open(path, StandardOpenOption.READ);
            size = file.size();
            window = ByteBuffer.allocate((int) Math.min(WINDOW_BYTES, size)).limit(0);
        }

        /**
         * Returns {@code bytes} bytes at {@code offset}, valid until the next call. The range must be within the file.
         */
        ByteBuffer at(long offset, int bytes) throws IOException {
            if (offset < windowStart || offset + bytes > windowStart + window.limit()) {
                load(offset, bytes);
            }
            int start = (int) (offset - windowStart);
            return window.duplicate().limit(start + bytes).position(start);
        }

        private void load(long offset, int bytes) throws IOException {
            if (window.capacity() < bytes) {
                window = ByteBuffer.allocate(bytes);
            }
            window.clear();
            try {
                while (window.hasRemaining() && file.read(window, offset + window.position()) >= 0) {
                    // Short reads are allowed.
                }
            } catch (IOException e) {
                throw new CorruptDataException(
                        "cannot read " + path + " after offset " + (offset + window.position()) + ": " + e.getMessage(),
                        e);
            }
            window.flip();
            windowStart = offset;
            if (window.limit() < bytes) {
                throw new IOException("the file was truncated while it was being read");
            }
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
