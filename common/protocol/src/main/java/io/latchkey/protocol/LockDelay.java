package io.latchkey.protocol;

/**
 * Encodes the lock-delay in a queue entry's name. {@code _c_UUID-delay15000-lock-0000000042} requests that the lock is
 * not granted for 15 s after its holder's session expires. During the delay, the tombstone {@code
 * _d_UUID-delay15000-lock-0000000042} takes its place.
 */
public final class LockDelay {
    /** The maximum delay in milliseconds. */
    public static final int MS_MAX = 60_000;

    private static final String ENTRY = "_c_";
    private static final String TOMBSTONE = "_d_";
    private static final int UUID_CHARACTERS = 36;
    private static final int AFTER_ATTEMPT = ENTRY.length() + UUID_CHARACTERS;
    private static final String MARK = "-delay";
    private static final int DIGITS_MAX = 5;

    private LockDelay() {}

    /** Returns the marker that follows the UUID in an entry's name. */
    public static String mark(long ms) {
        return ms == 0 ? "" : MARK.substring(1) + ms + "-";
    }

    /** Returns the delay in milliseconds, from 1 to {@link #MS_MAX}, or 0 if the name or path has none. */
    public static int ms(String path) {
        int start = path.lastIndexOf('/') + 1;
        boolean named = path.startsWith(ENTRY, start) || path.startsWith(TOMBSTONE, start);
        int digits = start + AFTER_ATTEMPT + MARK.length();
        if (!named || !path.startsWith(MARK, start + AFTER_ATTEMPT)) {
            return 0;
        }
        int end = path.indexOf('-', digits);
        if (end <= digits || end > digits + DIGITS_MAX) {
            return 0;
        }
        int ms = 0;
        for (int i = digits; i < end; i++) {
            char c = path.charAt(i);
            if (c < '0' || c > '9') {
                return 0;
            }
            ms = 10 * ms + (c - '0');
        }
        return ms <= MS_MAX ? ms : 0;
    }

    /** Returns whether the prefix requests no delay or a valid one. */
    public static boolean isValidPrefix(String prefix) {
        return !prefix.startsWith(MARK, AFTER_ATTEMPT) || ms(prefix) > 0;
    }

    /** Returns whether the name could be a tombstone's. The node's kind is authoritative. */
    public static boolean isTombstone(String name) {
        return name.startsWith(TOMBSTONE) && ms(name) > 0;
    }

    /**
     * Returns the tombstone path for the entry at {@code path}. The name differs, so no client mistakes it for the
     * entry.
     */
    public static String tombstone(String path) {
        int name = path.lastIndexOf('/') + 1;
        return path.substring(0, name) + TOMBSTONE + path.substring(name + ENTRY.length());
    }
}
