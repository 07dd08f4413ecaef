package io.latchkey.zab.storage;

import java.nio.file.Path;

/**
 * A server's storage settings.
 *
 * @param dataDir contains the snapshots and the lock that excludes a second server
 * @param logDir contains the journal; may be {@code dataDir} or a directory on a faster disk
 * @param segmentBytes the size of a journal segment, rounded up to whole blocks; at most 1 GiB
 * @param recordBytesMax the transaction size that every segment has space for, from 1 KiB to 64 MiB. The journal
 *     enlarges a segment for a larger transaction
 * @param replicated whether other servers replicate the history. If so, corrupt data is quarantined and the server
 *     starts empty; otherwise startup fails
 * @param freeBytesMin the free disk space below which client writes are rejected, or 0 for no limit
 */
public record DiskConfig(
        Path dataDir, Path logDir, long segmentBytes, int recordBytesMax, boolean replicated, long freeBytesMin) {
    private static final long SEGMENT_BYTES = 64 << 20;
    private static final int RECORD_BYTES_MAX = 3 << 20;
    private static final long FREE_BYTES_MIN = 256 << 20;

    public DiskConfig {
        if (recordBytesMax < 1 << 10 || recordBytesMax > 64 << 20) {
            throw new IllegalArgumentException("recordBytesMax is " + recordBytesMax + "; it must be 1024 to 67108864");
        }
        if (freeBytesMin < 0) {
            throw new IllegalArgumentException("freeBytesMin is " + freeBytesMin + "; it must be at least 0");
        }
        if (segmentBytes < 1 || segmentBytes > 1 << 30) {
            throw new IllegalArgumentException("segmentBytes is " + segmentBytes + "; it must be 1 to 1073741824");
        }
    }

    /**
     * Returns the defaults: one directory for journal and snapshots, 64 MiB segments, transactions of up to 3 MiB, no
     * replicas, and 256 MiB kept free.
     */
    public static DiskConfig of(Path dataDir) {
        return new DiskConfig(dataDir, dataDir, SEGMENT_BYTES, RECORD_BYTES_MAX, false, FREE_BYTES_MIN);
    }
}
