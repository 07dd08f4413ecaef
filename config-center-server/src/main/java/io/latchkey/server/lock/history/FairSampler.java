package io.latchkey.server.lock.history;

import java.util.Arrays;

/**
 * Selects the holds that are retained for long, within a fixed budget per hour. A hold belongs to four groups: its
 * lock, the locks whose names differ only in IDs, and its session's locks in the same directory and at the same
 * depth. A group may use only a
 * fraction of the budget that is <em>still free</em>, like a port of a switch with dynamic buffer thresholds. Busy
 * groups therefore leave space for a quiet one. Not thread-safe.
 */
final class FairSampler {
    private static final long WINDOW_MS = 3_600_000;
    private static final int LOCK_DIVISOR = 32;
    private static final int PATTERN_DIVISOR = 8;
    private static final int SESSION_DIVISOR = 2;
    private static final int DEPTH_DIVISOR = 1;
    private static final int SLOT_BITS = 15;
    private static final long MIX = 0x9E3779B97F4A7C15L;

    private final long bytesPerHour;
    /** A count-min sketch of the bytes that each group has used in this window. */
    private final int[] used = new int[1 << SLOT_BITS];

    private long window = Long.MIN_VALUE;
    private long free;

    FairSampler(long bytesPerHour) {
        this.bytesPerHour = bytesPerHour;
    }

    boolean selects(Hold hold, int bytes) {
        if (hold.endMs() / WINDOW_MS != window) {
            window = hold.endMs() / WINDOW_MS;
            free = bytesPerHour;
            Arrays.fill(used, 0);
        }
        String path = hold.path();
        int category = category(hold);
        long lock = key(LOCK_DIVISOR, category, path.hashCode());
        if (bytes > free || used(lock) > free / LOCK_DIVISOR) {
            return false;
        }
        long pattern = key(PATTERN_DIVISOR, category, patternHash(path));
        if (used(pattern) > free / PATTERN_DIVISOR) {
            return false;
        }
        long session = key(
                SESSION_DIVISOR,
                category,
                hold.session() * MIX + path.substring(0, path.lastIndexOf('/')).hashCode());
        if (used(session) > free / SESSION_DIVISOR) {
            return false;
        }
        long depth = key(
                DEPTH_DIVISOR,
                category,
                hold.session() * MIX + path.chars().filter(c -> c == '/').count());
        if (used(depth) > free / DEPTH_DIVISOR) {
            return false;
        }
        free -= bytes;
        for (long key : new long[] {lock, pattern, session, depth}) {
            used[slot(key, 1)] += bytes;
            used[slot(key, 2)] += bytes;
        }
        return true;
    }

    /** Separates the groups by kind of hold, so that the one slow or lost hold of a busy lock is selected. */
    private static int category(Hold hold) {
        long ms = hold.endMs() - hold.fromMs();
        return hold.mayBeLost() ? 0 : ms < 1_000 ? 1 : ms < 60_000 ? 2 : 3;
    }

    /** Hashes the words of a path, except IDs: words that contain a digit or are hexadecimal. */
    private static long patternHash(String path) {
        long hash = 0;
        long word = 0;
        boolean digit = false;
        boolean hex = true;
        for (int i = 0; i <= path.length(); i++) {
            char c = i < path.length() ? path.charAt(i) : '/';
            if (Character.isLetterOrDigit(c)) {
                word = 31 * word + c;
                digit |= Character.isDigit(c);
                hex &= Character.digit(c, 16) >= 0;
            } else {
                hash = digit || hex ? hash : hash * MIX + word;
                word = 0;
                digit = false;
                hex = true;
            }
        }
        return hash;
    }

    private static long key(int group, int category, long hash) {
        long mixed = ((hash * MIX + group) * MIX + category) * MIX;
        return (mixed ^ (mixed >>> Integer.SIZE)) * MIX;
    }

    private int used(long key) {
        return Math.min(used[slot(key, 1)], used[slot(key, 2)]);
    }

    private static int slot(long key, int row) {
        return (int) (key >>> (Long.SIZE - row * SLOT_BITS)) & ((1 << SLOT_BITS) - 1);
    }
}
