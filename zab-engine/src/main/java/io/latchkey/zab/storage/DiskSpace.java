package io.latchkey.zab.storage;

/**
 * The free space on the fullest disk in use.
 *
 * @param freeBytes the available bytes
 * @param freeBytesMin the threshold below which only essential data is written, or 0 for no limit
 * @param usage the used fraction of the space above that threshold, from 0 to 1
 */
public record DiskSpace(long freeBytes, long freeBytesMin, double usage) {
    /** Of a disk that never fills up. */
    public static final DiskSpace UNLIMITED = new DiskSpace(Long.MAX_VALUE, 0);

    /** Describes a disk of unknown size. */
    public DiskSpace(long freeBytes, long freeBytesMin) {
        this(freeBytes, freeBytesMin, usageOf(freeBytes, freeBytesMin, 0));
    }

    /** @param totalBytes the size of the file system, or 0 if it is unknown */
    static double usageOf(long freeBytes, long freeBytesMin, long totalBytes) {
        if (freeBytes <= freeBytesMin) {
            return 1;
        }
        return totalBytes <= freeBytes ? 0 : (double) (totalBytes - freeBytes) / (totalBytes - freeBytesMin);
    }

    public boolean isLow() {
        return freeBytes < freeBytesMin;
    }

    /** Returns whether free space is a quarter above {@code freeBytesMin}, which provides hysteresis. */
    public boolean isAmple() {
        return freeBytes >= freeBytesMin + freeBytesMin / 4;
    }
}
