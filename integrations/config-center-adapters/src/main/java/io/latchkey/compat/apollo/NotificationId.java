package io.latchkey.compat.apollo;

/**
 * Converts between zxids and notification IDs. An ID is a JSON number, of which JavaScript clients retain 53 bits. The
 * zxids of a cluster that started from a backup have more.
 */
final class NotificationId {
    private static final long MAX = (1L << 53) - 1;

    private NotificationId() {}

    static long of(long zxid) {
        return zxid & MAX;
    }

    /** @param lastChange the zxid that the ID is compared with, which supplies the omitted bits */
    static long toZxid(long id, long lastChange) {
        return id <= 0 || id > MAX ? id : (lastChange & ~MAX) | id;
    }
}
