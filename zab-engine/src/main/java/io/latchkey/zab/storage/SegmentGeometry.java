package io.latchkey.zab.storage;

/**
 * The size of segment files. Chronicle maps a file block by block, and each mapping overlaps the next block by a
 * quarter, so a file of {@code n} and a quarter blocks holds every record that starts in those blocks. Nothing is
 * written beyond that, because Chronicle would extend the file with a hole, which on a full disk causes a signal
 * instead of an error.
 *
 * @param blockBytes a power of two
 */
record SegmentGeometry(int blockBytes, int blocks) {
    /** Chronicle's mapping must extend beyond the record. Four times this size holds any record and its index. */
    private static final int BLOCK_BYTES_MIN = 1 << 18;

    /** The maximum overhead of an append: Chronicle's header and two 8 KiB index arrays. */
    private static final int INDEX_BYTES_MAX = 24 << 10;

    static SegmentGeometry of(DiskConfig config) {
        int longest = 4 * (JournalCodec.HEADER_BYTES + config.recordBytesMax() + INDEX_BYTES_MAX);
        int block = Math.max(BLOCK_BYTES_MIN, Integer.highestOneBit(longest - 1) << 1);
        return new SegmentGeometry(block, (int) Math.max(1, (config.segmentBytes() + block - 1) / block));
    }

    /** Returns whether a segment of any geometry can have this size. */
    static boolean isFileSize(long bytes) {
        long quarter = Long.lowestOneBit(bytes);
        return quarter >= BLOCK_BYTES_MIN / 4 && bytes > quarter && bytes / quarter % 4 == 1;
    }

    long fileBytes() {
        return fileBytes(blocks);
    }

    /** Returns the size of the smallest file, which a server waits for at startup. */
    long smallFileBytes() {
        return fileBytes(1);
    }

    /** Returns the size of the smallest file that holds this record after the segment's header. */
    long fileBytesFor(int recordBytes) {
        long needed = (long) recordBytes + BLOCK_BYTES_MIN / 2;
        return fileBytes((int) ((needed + blockBytes - 1) / blockBytes));
    }

    private long fileBytes(int ofBlocks) {
        return (long) ofBlocks * blockBytes + blockBytes / 4;
    }

    /** Returns the highest offset at which a record of {@code recordBytes} may start in a file of that size. */
    long maxStartOffset(long fileBytes, int recordBytes) {
        return fileBytes - blockBytes / 4 - INDEX_BYTES_MAX - recordBytes;
    }
}
