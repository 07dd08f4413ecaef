package io.latchkey.zab.storage;

import java.nio.ByteBuffer;

/**
 * A random number that is the same before all records of a segment, and before no other. A segment is written over what
 * an older one has left: their records are told apart by the number of the segment, but in a transaction there may be
 * the bytes of any record, as when somebody stores a copy of a journal.
 *
 * <p>It ends a document of Chronicle's own kind, which programs skip that know nothing of it: a little-endian int with
 * flag and length, zeros up to the next multiple of {@link #ALIGNMENT}, and there the number. Behind it follow the
 * length of the record, and this. So no cut of power can leave a mark without the beginning of its record, which are in
 * one sector, and nobody has to look for records everywhere in what an older segment has left.
 */
final class SegmentSalt {
    /** Where marks begin; a sector is a multiple of it. */
    static final int ALIGNMENT = 64;

    /** The shortest. */
    static final int BYTES = 4 + Long.BYTES;

    static final int BYTES_MAX = BYTES + ALIGNMENT;

    /** Of segments that have none, as older programs write them, always behind zeros. */
    static final long NONE = 0;

    /** Chronicle's flag for a document that is none of the records. */
    static final int META = 0x4000_0000;

    /** From the number to its record, whose length is between. */
    static final int TO_RECORD_BYTES = Long.BYTES + 4;

    private SegmentSalt() {}

    /**
     * @param out  little-endian, with room for {@link #BYTES_MAX}
     * @param file where this will be in the file, a multiple of four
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

    /** How long the document is that begins there with that int; 0 if it has no mark. */
    static int bytes(long file, int header) {
        int zeros = zeros(file);
        return header == (META | (zeros + Long.BYTES)) ? BYTES + zeros : 0;
    }
}
