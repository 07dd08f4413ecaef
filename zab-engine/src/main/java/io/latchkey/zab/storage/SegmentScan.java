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
 * Reads a segment without Chronicle, which trusts what it finds: it would follow a damaged length out of its mapping,
 * and take a torn record for a whole one. What it writes is simple: each document starts at a multiple of four with a
 * little-endian int, two flag bits and the length of what follows; ours are the documents with neither flag set.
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
    private long mark = SegmentSalt.NONE; // once there is a record

    SegmentScan(Path path, int number) throws IOException {
        this.path = path;
        this.number = number;
        this.file = new FileWindow(path);
    }

    /** Where the last record ended that {@link #next} gave. */
    long position() {
        return position;
    }

    /** Where the last record began that {@link #next} gave. */
    long start() {
        return start;
    }

    /** How many records {@link #next} gave. */
    int records() {
        return records;
    }

    /** The next record, valid until the next call; null where no whole record follows, for whatever reason. */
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
                return before == mark || mark == SegmentSalt.NONE ? record(at + 4, length, end) : null;
            }
            before = markAt(at, header);
            at = aligned(end);
        }
        return null;
    }

    private @Nullable ByteBuffer record(long at, int length, long end) throws IOException {
        if (length < JournalCodec.HEAD_BYTES) {
            return null;
        }
        ByteBuffer record = file.at(at, length);
        if (!JournalCodec.isWhole(record, number)) {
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
            mark = markOfSegment();
            return file.at(at, length);
        }
        return record;
    }

    /**
     * The one behind the head. If the first record has another, one of them is damaged, and must not hide the records:
     * then all that have the number of the segment count.
     */
    private long markOfSegment() throws IOException {
        long first = markAt(position);
        long second =
                first == SegmentSalt.NONE ? first : markAt(position + SegmentSalt.bytes(position, headerAt(position)));
        return second == first || second == SegmentSalt.NONE ? first : SegmentSalt.NONE;
    }

    private int headerAt(long document) throws IOException {
        return document + 4 > file.size
                ? 0
                : file.at(document, 4).order(ByteOrder.LITTLE_ENDIAN).getInt();
    }

    private long markAt(long document) throws IOException {
        return markAt(document, headerAt(document));
    }

    /** Of the document that begins there with that int. */
    private long markAt(long document, int header) throws IOException {
        int bytes = SegmentSalt.bytes(document, header);
        return bytes == 0 || document + bytes > file.size
                ? SegmentSalt.NONE
                : file.at(document + bytes - Long.BYTES, Long.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .getLong();
    }

    /** Whether a record that begins there is one of this segment, and not of what the file held before. */
    private boolean isMarked(long record) throws IOException {
        long at = record - SegmentSalt.TO_RECORD_BYTES;
        return mark == SegmentSalt.NONE
                || (at >= 0
                        && file.at(at, Long.BYTES)
                                        .order(ByteOrder.LITTLE_ENDIAN)
                                        .getLong()
                                == mark);
    }

    /**
     * Called when {@link #next} gave null: whether something was there that must not be missing.
     *
     * @throws CorruptDataException naming the file and the place
     * @throws UnsupportedFormatException if it is a record that a later version wrote
     */
    void checkEnd() throws IOException {
        CorruptDataException damage = damageHere();
        if (damage != null) {
            throw damage;
        }
    }

    /**
     * As {@link #checkEnd}; null if nothing is missing. A write that was cut short may leave any of its pages, so whole
     * records behind a hole prove nothing; but one that was written when the missing record was already durable does.
     */
    @Nullable
    CorruptDataException damageHere() throws IOException {
        long at = find(record -> JournalCodec.forced(record) > records);
        return at < 0
                ? null
                : damage("record " + JournalCodec.ordinal(file.at(at, JournalCodec.HEAD_BYTES)) + " at offset " + at
                        + " proves that it was durable");
    }

    /**
     * Called when {@link #next} gave null: goes on with the next whole record behind, if it is one of the first {@code
     * counted} of the segment. Those that are missing between count as given, all of them if there is none.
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

    /**
     * Where the first whole record of that kind begins, wherever it is behind the last one given; -1 if there is none.
     */
    private long find(Predicate<ByteBuffer> kind) throws IOException {
        int step = mark == SegmentSalt.NONE ? 4 : SegmentSalt.ALIGNMENT;
        int toRecord = mark == SegmentSalt.NONE ? 0 : SegmentSalt.TO_RECORD_BYTES;
        long end = file.size - toRecord - JournalCodec.HEAD_BYTES + 1;
        for (long at = (position + step - 1) / step * step; at < end; ) {
            if (isPageOfZeros(at)) {
                at += PAGE_BYTES - step; // one that begins in the last place may begin with zeros
                continue;
            }
            int bytes = (int) Math.min(PAGE_BYTES - at % PAGE_BYTES, end - at);
            ByteBuffer page = file.at(at + toRecord, bytes + JournalCodec.NUMBERED_BYTES);
            int possible = JournalCodec.firstPossible(page, bytes, step, number);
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

    /** Most of a segment that is not full, if nothing was there before. */
    private boolean isPageOfZeros(long at) throws IOException {
        return at % PAGE_BYTES == 0
                && at + PAGE_BYTES <= file.size
                && file.at(at, PAGE_BYTES).equals(ZEROS.duplicate());
    }

    private @Nullable ByteBuffer wholeAt(long at) throws IOException {
        int bytes = JournalCodec.claimedBytes(file.at(at, JournalCodec.HEAD_BYTES));
        if (bytes < 0 || at + bytes > file.size || !isMarked(at)) {
            return null;
        }
        ByteBuffer record = file.at(at, bytes);
        if (!JournalCodec.isWhole(record, number)) {
            return null;
        }
        checkVersion(record);
        return record;
    }

    /** A whole record of a later version is neither torn nor damaged, and cutting it off would forget it. */
    private void checkVersion(ByteBuffer record) throws UnsupportedFormatException {
        int version = JournalCodec.version(record);
        if (version > JournalCodec.VERSION) {
            String what = "record " + JournalCodec.ordinal(record) + " in " + path;
            throw new UnsupportedFormatException(what, version, JournalCodec.VERSION);
        }
    }

    /** The record behind the last one that {@link #next} gave is not there, and should be. */
    CorruptDataException damage(String proof) {
        return new CorruptDataException("the journal is corrupt: in " + path + " record " + records + ", at offset "
                + position + ", is missing or has a wrong checksum, and " + proof);
    }

    /** What {@link #next} gave last is whole and says something that this version does not know. */
    UnsupportedFormatException unknown() {
        return new UnsupportedFormatException("record " + (records - 1) + " in " + path, "unknown record type");
    }

    /** What {@link #next} gave last is whole, but cannot be. */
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
     * A file looked at through a buffer that moves forward. Reads, does not map: an unreadable sector is then an
     * IOException, where a mapping would take the process down.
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

        /** The {@code bytes} at {@code offset}, valid until the next call. They must lie within the file. */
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
                    // short reads are legal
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
