package io.latchkey.zab.tree;

import io.latchkey.protocol.EntryName;
import java.util.Comparator;

/**
 * The position of an entry in a lock queue: by ascending rank, then exclusive before shared, then by name.
 *
 * @param rank the sequence number, extended to 64 bits
 */
public record QueuePosition(long rank, String name) implements Comparable<QueuePosition> {
    private static final Comparator<QueuePosition> ORDER = Comparator.comparingLong(QueuePosition::rank)
            .thenComparing(QueuePosition::shared)
            .thenComparing(QueuePosition::name);

    /** A reader may share the rank of a writer that is about to release. The writer holds the lock until then. */
    private boolean shared() {
        EntryName entry = EntryName.parse(name);
        return entry != null && entry.shared();
    }

    @Override
    public int compareTo(QueuePosition other) {
        return ORDER.compare(this, other);
    }
}
