package io.latchkey.server.http.support;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A position in a list that is sorted by a number and then by a name. Unlike an offset, it stays valid when entries are
 * added or removed.
 */
public record Cursor(long rank, String name) implements Comparable<Cursor> {
    public static final String AFTER = "after";

    private static final Comparator<Cursor> ORDER =
            Comparator.comparingLong(Cursor::rank).thenComparing(Cursor::name);

    /** Returns the position after which a page starts, or null for the first page. */
    public static @Nullable Cursor of(ApiRequest request) {
        String text = request.query(AFTER);
        if (text == null || text.isEmpty()) {
            return null;
        }
        String[] parts = text.split(":", 2);
        try {
            return new Cursor(Long.parseLong(parts[0]), parts.length > 1 ? parts[1] : "");
        } catch (NumberFormatException e) {
            throw ProblemException.badRequest(
                    "query parameter after must be the \"next\" value of the previous page, but is '" + text + "'");
        }
    }

    public boolean follows(@Nullable Cursor other) {
        return other == null || compareTo(other) > 0;
    }

    @Override
    public int compareTo(Cursor other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return rank + ":" + name;
    }
}
