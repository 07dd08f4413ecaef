package io.latchkey.testing.faults.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The entries of one run, and the monotonic clock that all of them use. Thread-safe. */
public final class History {
    private final long origin = System.nanoTime();
    private final List<Entry> entries = new ArrayList<>();

    /** Returns the nanoseconds since the start of the run. */
    public long now() {
        return System.nanoTime() - origin;
    }

    public synchronized void add(Entry entry) {
        entries.add(entry);
    }

    /** Returns the entries of one type, in the order in which they were added. */
    public synchronized <T extends Entry> List<T> all(Class<T> type) {
        return entries.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Formats a time of the run, for example {@code 12.345 s}. */
    public static String format(long time) {
        return String.format(Locale.ROOT, "%.3f s", time / 1e9);
    }
}
