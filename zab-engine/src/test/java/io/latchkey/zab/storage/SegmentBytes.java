package io.latchkey.zab.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A segment with its documents: each a mark, a length, little-endian, and a record. */
final class SegmentBytes {
    private static final int PREFIX_BYTES = SegmentSalt.TO_RECORD_BYTES;
    private static final int[] LOST_OF_TEN = {0, 2, 3, 5, 8};

    private final int number;
    private final long base;
    private final int size;
    private final long mark;
    private final int sectorBytes;
    private final byte[] remains;
    private byte[] bytes;
    private int written;
    private int durable;
    private int records;
    private int forced;
    private int beforeSeal;
    private boolean damaged;

    /**
     * @param sectorBytes what is written as a whole, with zeros at its end
     * @param remains     what the file holds so far; the first sector is cleared
     */
    SegmentBytes(int number, long base, int size, long mark, int sectorBytes, byte[] remains) {
        this.number = number;
        this.base = base;
        this.size = size;
        this.mark = mark;
        this.sectorBytes = sectorBytes;
        this.remains = remains.clone();
        Arrays.fill(this.remains, 0, Math.min(sectorBytes, remains.length), (byte) 0);
        bytes = Arrays.copyOf(this.remains, size);
    }

    /** As it may lie in a later file, if each record of it was forged for that. */
    byte[] remainsFor(int later) {
        byte[] left = Arrays.copyOf(bytes, size);
        int at = 0;
        for (int length = lengthAt(left, at); length > 0; length = lengthAt(left, at)) {
            JournalFormats.forge(left, at + PREFIX_BYTES, length, later);
            at = aligned(at + PREFIX_BYTES + length);
        }
        return left;
    }

    /** Of the record in the document there; 0 if none can be there. */
    private static int lengthAt(byte[] bytes, int at) {
        if (at + PREFIX_BYTES + JournalCodec.HEADER_BYTES > bytes.length) {
            return 0;
        }
        int length = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(at + Long.BYTES);
        return length < JournalCodec.HEADER_BYTES || length > bytes.length - at - PREFIX_BYTES ? 0 : length;
    }

    /** Makes what lies there as if nothing had been written from {@code start} on. */
    private void restore(int start, int from, int to) {
        int untouched = nextSector(start);
        for (int at = from; at < to; at++) {
            bytes[at] = at >= untouched && at < remains.length ? remains[at] : 0;
        }
    }

    private int nextSector(int position) {
        return (position + sectorBytes - 1) / sectorBytes * sectorBytes;
    }

    int number() {
        return number;
    }

    /** The last zxid before it. */
    long base() {
        return base;
    }

    boolean hasRoomFor(int recordBytes) {
        return records == 1 || written + PREFIX_BYTES + recordBytes <= size;
    }

    int written() {
        return written;
    }

    int records() {
        return records;
    }

    /** Whether it says of the one before it how many records count. */
    boolean hasHead() {
        return durable > 0;
    }

    boolean isDamaged() {
        return damaged;
    }

    JournalCodec.Position nextPlace() {
        return new JournalCodec.Position(number, records, forced);
    }

    void add(byte[] record) {
        int end = aligned(written + PREFIX_BYTES + record.length);
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, aligned(2 * end));
        }
        ByteBuffer out = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(written);
        out.putLong(mark).putInt(record.length).put(record);
        written = end;
        restore(end, end, Math.min(bytes.length, nextSector(end)));
        records++;
    }

    void force() {
        durable = written;
        forced = records;
    }

    /** Durable, as the next one is about to begin. */
    void seal() {
        beforeSeal = durable;
        force();
    }

    void unseal() {
        durable = beforeSeal;
    }

    /** The last record was not written. */
    void takeBack(int start) {
        cut(start, records - 1);
    }

    /** What follows is given back. */
    void cut(int position, int ofRecords) {
        restore(position, position, Math.max(position, written));
        written = position;
        durable = Math.min(durable, position);
        records = ofRecords;
    }

    /**
     * Its first sector is not on the disk. Nothing forged is behind it here: that would be refused, since it could be
     * the rest of a damaged segment.
     */
    void loseHead() {
        cut(0, 0);
        Arrays.fill(bytes, (byte) 0);
    }

    /** Each sector that was written and not synced is on the disk, or is not: in any order. */
    void tear(int sectorBytes, JournalBytes.Dice dice) {
        if (durable >= written) {
            return;
        }
        int lostOfTen = LOST_OF_TEN[dice.below(LOST_OF_TEN.length)];
        for (int sector = durable / sectorBytes; sector * sectorBytes < written; sector++) {
            if (dice.below(10) < lostOfTen) {
                int from = Math.max(durable, sector * sectorBytes);
                int to = Math.min(bytes.length, (sector + 1) * sectorBytes);
                restore(durable, from, to);
            }
        }
    }

    /** Up to where whole records follow one another. */
    int wholeBytes() {
        Scan scan = scan(Integer.MAX_VALUE, JournalBytes.Mistake.NONE);
        try {
            while (scan.next() != null) {
                // goes on to the end
            }
        } catch (IOException e) {
            throw new AssertionError("every version is read", e);
        }
        return scan.position();
    }

    boolean isWholeAt(int start) {
        try {
            return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong(start) == mark
                    && scan(Integer.MAX_VALUE, JournalBytes.Mistake.NONE).wholeAt(start) != null;
        } catch (IOException e) {
            throw new AssertionError("every version is read", e);
        }
    }

    int durable() {
        return durable;
    }

    /** What is durable even if the next segment comes to nothing. */
    int beforeSeal() {
        return beforeSeal;
    }

    /** @param sure up to where nothing can be taken back */
    boolean damage(long zxid, int sure, boolean hasSuccessor, JournalBytes.Dice dice) {
        int position = 0;
        for (int ordinal = 0; position < sure; ordinal++) {
            int length = lengthAt(bytes, position);
            ByteBuffer record = ByteBuffer.wrap(bytes, position + PREFIX_BYTES, length);
            int next = aligned(position + PREFIX_BYTES + length);
            boolean found = ordinal > 0
                    && JournalCodec.decode(JournalFormats.present(record)) instanceof JournalRecord.Append append
                    && append.proposal().zxid() == zxid;
            if (found && (hasSuccessor || isProved(next, sure, ordinal))) {
                bytes[position + PREFIX_BYTES + dice.below(length)] ^= (byte) (1 << dice.below(8));
                damaged = true;
                return true;
            }
            position = next;
        }
        return false;
    }

    private boolean isProved(int from, int to, int ordinal) {
        int position = from;
        while (position < to) {
            int length = lengthAt(bytes, position);
            if (JournalCodec.forced(ByteBuffer.wrap(bytes, position + PREFIX_BYTES, length)) > ordinal) {
                return true;
            }
            position = aligned(position + PREFIX_BYTES + length);
        }
        return false;
    }

    Scan scan(int program, JournalBytes.Mistake mistake) {
        return new Scan(program, mistake);
    }

    private static int aligned(int position) {
        return (position + SegmentSalt.ALIGNMENT - 1) & -SegmentSalt.ALIGNMENT;
    }

    /** As {@link SegmentScan}. */
    final class Scan {
        private final int program;
        private final JournalBytes.Mistake mistake;
        private int position;
        private int records;
        private long found; // the mark

        Scan(int program, JournalBytes.Mistake mistake) {
            this.program = program;
            this.mistake = mistake;
        }

        int position() {
            return position;
        }

        int records() {
            return records;
        }

        @Nullable
        ByteBuffer next() throws IOException {
            ByteBuffer record = wholeAt(position);
            if (record == null && mistake == JournalBytes.Mistake.HOLES_SKIPPED) {
                for (int at = position + 4; record == null && at < bytes.length - JournalCodec.HEADER_BYTES; at += 4) {
                    record = wholeAt(at);
                    position = record == null ? position : at;
                }
                records = record == null ? records : JournalCodec.ordinal(record);
            }
            if (record == null || JournalCodec.ordinal(record) != records) {
                return null;
            }
            found = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong(position);
            records++;
            position = aligned(position + PREFIX_BYTES + record.remaining());
            return JournalFormats.present(record);
        }

        private @Nullable ByteBuffer wholeAt(int at) throws IOException {
            int length = lengthAt(bytes, at);
            if (length == 0) {
                return null;
            }
            return whole(ByteBuffer.wrap(bytes, at + PREFIX_BYTES, length));
        }

        private @Nullable ByteBuffer whole(ByteBuffer record) throws IOException {
            if (!JournalCodec.isIntact(record, number) || !isMarked(record.position() - PREFIX_BYTES)) {
                return null;
            }
            int version = JournalCodec.version(record);
            if (version > program) {
                throw new UnsupportedFormatException("record " + JournalCodec.ordinal(record), version, program);
            }
            return record;
        }

        private boolean isMarked(int document) {
            return records == 0
                    || mistake == JournalBytes.Mistake.MARKS_IGNORED
                    || (document >= 0
                            && ByteBuffer.wrap(bytes)
                                            .order(ByteOrder.LITTLE_ENDIAN)
                                            .getLong(document)
                                    == found);
        }

        /** That nothing is missing that was durable. */
        void checkEnd() throws IOException {
            for (int at = position; at + JournalCodec.HEADER_BYTES <= bytes.length; at += 4) {
                int claimed = JournalCodec.declaredLength(ByteBuffer.wrap(bytes, at, JournalCodec.HEADER_BYTES));
                ByteBuffer record =
                        claimed < 0 || claimed > bytes.length - at ? null : whole(ByteBuffer.wrap(bytes, at, claimed));
                if (record != null && JournalCodec.forced(record) > records) {
                    throw damage("record " + JournalCodec.ordinal(record) + " proves that it was durable");
                }
            }
        }

        CorruptDataException damage(String proof) {
            return new CorruptDataException("the journal is corrupt: in segment " + number + " record " + records
                    + ", at offset " + position + ", is missing or wrong: " + proof);
        }
    }
}
