package io.latchkey.zab.storage;

/**
 * The free space on the fullest disk in use.
 *
 * @param freeBytes the available bytes
 * @param freeBytesMin the threshold below which only essential data is written, or 0 for no limit
 */
public record DiskSpace(long freeBytes, long freeBytesMin) {
    /** Of a disk that never fills up. */
    public static final DiskSpace UNLIMITED = new DiskSpace(Long.MAX_VALUE, 0);

    public boolean isLow() {
        return freeBytes < freeBytesMin;
    }

    /** Returns whether free space is a quarter above {@code freeBytesMin}, which provides hysteresis. */
    public boolean isAmple() {
        return freeBytes >= freeBytesMin + freeBytesMin / 4;
    }
}
