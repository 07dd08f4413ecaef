package io.latchkey.server.lock.history;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects the holds that overlap a period, whose bounds are inclusive epoch milliseconds.
 *
 * @param path the lock, or null for all
 * @param lostOnly whether to select only holds that were lost or whose outcome is unknown
 * @param before the last hold of the previous page, or null
 * @param visible tests whether the caller may read a lock; must be thread-safe
 */
public record HoldQuery(
        @Nullable String path,
        long fromMs,
        long toMs,
        boolean lostOnly,
        @Nullable Cursor before,
        int limit,
        Predicate<String> visible) {
    /** The position of a hold, which is the same on all servers. */
    public record Cursor(long token, String path) implements Comparable<Cursor> {
        @Override
        public int compareTo(Cursor other) {
            return token != other.token ? Long.compare(token, other.token) : path.compareTo(other.path);
        }
    }

    boolean overlaps(long startMs, long endMs) {
        return startMs <= toMs && endMs >= fromMs;
    }
}
