package io.latchkey.zab.tree;

import io.latchkey.protocol.EntryName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import kotlinx.collections.immutable.ExtensionsKt;
import kotlinx.collections.immutable.PersistentMap;
import org.jspecify.annotations.Nullable;

/**
 * The children of one node that are entries in a lock's queue, immutable, in the order of granting: that of the numbers
 * in their names, a writer before the reader that takes its place, then of the names, as every recipe has it. Names
 * tell who is exclusive and who is shared, see {@link EntryName}.
 *
 * <p>The numbers are 32 bits of a counter that may overflow: after 2147483647 comes -2147483648. So each is understood
 * as the nearest to that of the entry that came last, and no queue is two thousand million entries long.
 */
public final class EntryQueue {
    static final EntryQueue EMPTY = new EntryQueue(QueueOrder.EMPTY, QueueOrder.EMPTY, 0, 0, 0);

    private final QueueOrder all;
    /** The exclusive entries alone. The same object as {@link #all} while there are no others. */
    private final QueueOrder exclusive;

    private final int size;
    private final int sharedCount;
    /** Of the entry that came last. */
    private final long latestRank;

    private EntryQueue(QueueOrder all, QueueOrder exclusive, int size, int sharedCount, long latestRank) {
        this.all = all;
        this.exclusive = sharedCount == 0 ? all : exclusive;
        this.size = size;
        this.sharedCount = sharedCount;
        this.latestRank = latestRank;
    }

    /** The number in a name, with the higher bits that it lacks. */
    private long rank(EntryName entry) {
        return size == 0 ? entry.sequence() : latestRank + (entry.sequence() - (int) latestRank);
    }

    public int size() {
        return size;
    }

    /** Whether one more of that kind would be granted as soon as it is there. */
    public boolean isFree(boolean shared) {
        return shared ? exclusive.isEmpty() : all.isEmpty();
    }

    /**
     * Whether the entry holds the lock: an exclusive one if it is the first of all, a shared one if none that is
     * exclusive stands before it.
     *
     * @return false if there is no such entry
     */
    public boolean isGranted(String name) {
        EntryName entry = EntryName.parse(name);
        if (entry == null || size == 0) {
            return false;
        }
        if (name.equals(all.iterator().next())) {
            return true;
        }
        long rank = rank(entry);
        return entry.shared() && all.has(rank, name) && exclusive.isBeforeAll(rank, name);
    }

    /** Where the entry stands among the others; stays the same as long as it is there. Null if it is not. */
    public @Nullable QueuePosition position(String name) {
        EntryName entry = EntryName.parse(name);
        if (entry == null) {
            return null;
        }
        long likely = rank(entry);
        Long rank = all.has(likely, name) ? Long.valueOf(likely) : all.rankOf(name);
        return rank == null ? null : new QueuePosition(rank, name);
    }

    /** All entries in the order of granting; a new list. */
    public List<String> names() {
        return first(size);
    }

    /** The first of {@link #names}; a new list. */
    public List<String> first(int limit) {
        List<String> names = new ArrayList<>(Math.min(limit, size));
        for (String name : all) {
            if (names.size() >= limit) {
                return names;
            }
            names.add(name);
        }
        return names;
    }

    /** How many hold the lock: one, or as many as share it. Costs a look at each of those that share. */
    public int grantedCount() {
        if (sharedCount == 0 || size == 0) {
            return Math.min(1, size);
        }
        int shared = 0;
        for (String name : all) {
            EntryName entry = EntryName.parse(name);
            if (entry != null && !entry.shared()) {
                return Math.max(1, shared);
            }
            shared++;
        }
        return shared;
    }

    EntryQueue adding(String name, EntryName entry) {
        long rank = rank(entry);
        QueueOrder more = all.adding(rank, name);
        return entry.shared()
                ? new EntryQueue(more, exclusive, size + 1, sharedCount + 1, rank)
                : new EntryQueue(
                        more, sharedCount == 0 ? more : exclusive.adding(rank, name), size + 1, sharedCount, rank);
    }

    EntryQueue removing(String name, EntryName entry) {
        QueueOrder less = removing(all, name, entry);
        return entry.shared()
                ? new EntryQueue(less, exclusive, size - 1, sharedCount - 1, latestRank)
                : new EntryQueue(
                        less,
                        sharedCount == 0 ? less : removing(exclusive, name, entry),
                        size - 1,
                        sharedCount,
                        latestRank);
    }

    private QueueOrder removing(QueueOrder line, String name, EntryName entry) {
        QueueOrder less = line.removing(rank(entry), name);
        if (less
                == null) { // made by hand under a number far from all others, it may have had another rank when it came
            Long rank = line.rankOf(name);
            less = rank == null ? null : line.removing(rank, name);
        }
        if (less == null) {
            throw new InconsistentStateException("queue entry " + name + " is not in a queue");
        }
        return less;
    }

    /**
     * Names in the order of their {@link QueuePosition}s; immutable. Nearly all are added at the end, which costs O(log
     * n). One that belongs before others, as a tombstone does, is kept in a separate list, and each of these costs a
     * copy of that list.
     */
    private static final class QueueOrder implements Iterable<String> {
        static final QueueOrder EMPTY = new QueueOrder(ExtensionsKt.persistentMapOf(), Long.MIN_VALUE, List.of());

        /** Keeps the order of putting, which is that of ranks. */
        private final PersistentMap<Long, String> inOrder;
        /** The highest rank that was ever put there. */
        private final long last;
        /** Sorted. */
        private final List<QueuePosition> early;

        private QueueOrder(PersistentMap<Long, String> inOrder, long last, List<QueuePosition> early) {
            this.inOrder = inOrder;
            this.last = last;
            this.early = early;
        }

        boolean isEmpty() {
            return inOrder.isEmpty() && early.isEmpty();
        }

        boolean has(long rank, String name) {
            return name.equals(inOrder.get(rank)) || indexOf(rank, name) >= 0;
        }

        /** Whether that position is before all others. */
        boolean isBeforeAll(long rank, String name) {
            QueuePosition position = new QueuePosition(rank, name);
            if (!early.isEmpty() && position.compareTo(early.get(0)) > 0) {
                return false;
            }
            if (inOrder.isEmpty()) {
                return true;
            }
            var first = inOrder.entrySet().iterator().next();
            return position.compareTo(new QueuePosition(first.getKey(), first.getValue())) < 0;
        }

        QueueOrder adding(long rank, String name) {
            if (inOrder.isEmpty() || rank > last) {
                return new QueueOrder(inOrder.putting(rank, name), rank, early);
            }
            int index = indexOf(rank, name);
            List<QueuePosition> more = new ArrayList<>(early.size() + 1);
            more.addAll(early);
            more.add(index < 0 ? -index - 1 : index, new QueuePosition(rank, name));
            return new QueueOrder(inOrder, last, Collections.unmodifiableList(more));
        }

        /** Null if it is not there. */
        @Nullable
        QueueOrder removing(long rank, String name) {
            if (name.equals(inOrder.get(rank))) {
                return new QueueOrder(inOrder.removing(rank), last, early);
            }
            int index = indexOf(rank, name);
            if (index < 0) {
                return null;
            }
            List<QueuePosition> rest = new ArrayList<>(early);
            rest.remove(index);
            return new QueueOrder(inOrder, last, Collections.unmodifiableList(rest));
        }

        /** Negative if it is not among the early ones. */
        private int indexOf(long rank, String name) {
            return Collections.binarySearch(early, new QueuePosition(rank, name));
        }

        /** The rank that it was added with, null if it is not there; looks at all of them. */
        @Nullable
        Long rankOf(String name) {
            for (QueuePosition position : early) {
                if (position.name().equals(name)) {
                    return position.rank();
                }
            }
            for (var entry : inOrder.entrySet()) {
                if (entry.getValue().equals(name)) {
                    return entry.getKey();
                }
            }
            return null;
        }

        @Override
        public Iterator<String> iterator() {
            return early.isEmpty() ? inOrder.values().iterator() : new Merge(early.iterator(), inOrder);
        }

        private static final class Merge implements Iterator<String> {
            private final Iterator<QueuePosition> early;
            private final Iterator<Map.Entry<Long, String>> inOrder;
            private @Nullable QueuePosition nextEarly;
            private @Nullable QueuePosition nextInOrder;

            Merge(Iterator<QueuePosition> early, PersistentMap<Long, String> inOrder) {
                this.early = early;
                this.inOrder = inOrder.entrySet().iterator();
                advanceEarly();
                advanceInOrder();
            }

            private void advanceEarly() {
                nextEarly = early.hasNext() ? early.next() : null;
            }

            private void advanceInOrder() {
                if (inOrder.hasNext()) {
                    var next = inOrder.next();
                    nextInOrder = new QueuePosition(next.getKey(), next.getValue());
                } else {
                    nextInOrder = null;
                }
            }

            @Override
            public boolean hasNext() {
                return nextEarly != null || nextInOrder != null;
            }

            @Override
            public String next() {
                QueuePosition a = nextEarly;
                QueuePosition b = nextInOrder;
                if (a != null && (b == null || a.compareTo(b) < 0)) {
                    advanceEarly();
                    return a.name();
                } else if (b != null) {
                    advanceInOrder();
                    return b.name();
                }
                throw new NoSuchElementException();
            }
        }
    }
}
