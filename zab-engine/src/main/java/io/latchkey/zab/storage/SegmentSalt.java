package io.latchkey.zab.storage;

import java.nio.ByteBuffer;

/**
 * A random salt that precedes every record of one segment and no other. Segment files are reused without zeroing. Stale
 * records are identified by their segment number, but a transaction can contain the bytes of any record, for example if
 * a client stores a copy of a journal.
 *
 * <p>The salt ends a Chronicle metadata document, which versions unaware of it skip: a little-endian int with flag and
 * length, zero padding to the next multiple of {@link #ALIGNMENT}, and the salt. The record's length and the record
 * follow. The salt and the start of its record share a sector, so a power failure cannot persist one without the other,
 * and recovery need not search all stale data for records.
 */
final class SegmentSalt {
    /** The alignment of salts, which divides the sector size. */
    static final int ALIGNMENT = 64;

    /** The minimum size of the document. */
    static final int BYTES = 4 + Long.BYTES;

    static final int BYTES_MAX = BYTES + ALIGNMENT;

    /** For segments without a salt, which older versions write, always over zeros. */
    static final long NONE = 0;

    /** Chronicle's flag for a metadata document. */
    static final int META = 0x4000_0000;

    /** The distance from the salt to its record, including the length in between. */
    static final int TO_RECORD_BYTES = Long.BYTES + 4;

    private SegmentSalt() {}

    /**
     * @param out a little-endian buffer with space for {@link #BYTES_MAX}
     * @param file the file offset, a multiple of four
     */
    static void put(ByteBuffer out, long file, long mark) {
        int zeros = zeros(file);
        out.putInt(META | (zeros + Long.BYTES));
        for (int i = 0; i < zeros; i += 4) {
            out.putInt(0);
        }
        out.putLong(mark);
    }

    private static int zeros(long file) {
        return (int) -(file + 4) & (ALIGNMENT - 1);
    }

    /** Returns the length of the document with this header at this offset, or 0 if it has no salt. */
    static int bytes(long file, int header) {
        int zeros = zeros(file);
        return header == (META | (zeros + Long.BYTES)) ? BYTES + zeros : 0;
    }
}
