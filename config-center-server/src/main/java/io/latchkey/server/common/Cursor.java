package io.latchkey.server.common;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A position in a list that is sorted by a number and then by a name. Unlike an offset, it stays valid when entries are
 * added or removed.
 */
public record Cursor(long rank, String name) implements Comparable<Cursor> {
    private static final Comparator<Cursor> ORDER =
            Comparator.comparingLong(Cursor::rank).thenComparing(Cursor::name);

    /** @throws NumberFormatException if the text did not come from {@link #toString} */
    public static Cursor parse(String text) {
        String[] parts = text.split(":", 2);
        return new Cursor(Long.parseLong(parts[0]), parts.length > 1 ? parts[1] : "");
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
