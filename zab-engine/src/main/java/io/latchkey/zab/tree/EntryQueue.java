package io.latchkey.zab.tree;

import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.PauseEntry;
import io.latchkey.protocol.ZPath;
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
 * The immutable queue of a lock: the entry children of one node, in grant order. As in all lock recipes, that is by
 * sequence number, then a writer before the reader that replaces it, then by name. The name determines whether an entry
 * is exclusive or shared; see {@link EntryName}.
 *
 * <p>Sequence numbers are 32 bits and wrap from 2147483647 to -2147483648. Each is interpreted as the value nearest to
 * that of the latest entry, which is safe because no queue has two billion entries.
 */
public final class EntryQueue {
    static final EntryQueue EMPTY = new EntryQueue(QueueOrder.EMPTY, QueueOrder.EMPTY, 0, 0, 0, RecipeCounts.NONE);

    private final QueueOrder all;
    /** Only the exclusive entries. The same instance as {@link #all} while there are no shared ones. */
    private final QueueOrder exclusive;

    private final int size;
    private final int sharedCount;
    /** The rank of the most recently added entry. */
    private final long latestRank;

    private final RecipeCounts recipes;

    private EntryQueue(
            QueueOrder all, QueueOrder exclusive, int size, int sharedCount, long latestRank, RecipeCounts recipes) {
        this.recipes = recipes;
        this.all = all;
        this.exclusive = sharedCount == 0 ? all : exclusive;
        this.size = size;
        this.sharedCount = sharedCount;
        this.latestRank = latestRank;
    }

    /** Returns whether the znode is in its parent's queue. */
    public static boolean isEntry(String path, NodeKind kind) {
        return EntryName.parse(path) != null && entry(ZPath.parent(path), ZPath.name(path), kind) != null;
    }

    /** Returns whether a znode may be a permit of a semaphore. kazoo names its permits with 32 hexadecimal digits. */
    public static boolean isPermit(String name, NodeKind kind) {
        return EntryName.isPermit(name)
                || (kind == NodeKind.EPHEMERAL
                        && name.length() == 32
                        && name.chars().allMatch(c -> Character.digit(c, 16) >= 0));
    }

    /** Returns null unless the znode is an entry. A lock or counter named {@code user-lock-1234567890} is none. */
    static @Nullable EntryName entry(String parent, String name, NodeKind kind) {
        EntryName entry = EntryName.parse(name);
        if (entry == null || entry.isGenerated()) {
            return entry;
        }
        return kind == NodeKind.CONTAINER || EntryName.isOfOtherRecipe(parent) ? null : entry;
    }

    /** Returns the entry's sequence number, extended to 64 bits. */
    private long rank(EntryName entry) {
        return size == 0 ? entry.sequence() : latestRank + (entry.sequence() - (int) latestRank);
    }

    public int size() {
        return size;
    }

    /** Returns whether a client of kazoo is in the queue. */
    public boolean hasKazooEntries() {
        return recipes.kazoo() > 0;
    }

    /** Returns whether the queue has a client's entry that a stock recipe with entries of this kind ignores. */
    public boolean hasEntriesOfOtherRecipe(EntryKind kind) {
        return recipes.mutex() + recipes.readWrite() + recipes.kazoo() > recipes.of(kind);
    }

    /** Returns whether a new entry of that kind would be granted immediately. */
    public boolean isFree(boolean shared) {
        return shared ? exclusive.isEmpty() : all.isEmpty();
    }

    /**
     * Returns whether the entry holds the lock: an exclusive entry if it is first, a shared entry if no exclusive one
     * precedes it.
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
        return entry.shared() && all.contains(rank, name) && exclusive.isBeforeAll(rank, name);
    }

    /** Returns the entry's position, which is stable for its lifetime, or null if there is no such entry. */
    public @Nullable QueuePosition position(String name) {
        EntryName entry = EntryName.parse(name);
        if (entry == null) {
            return null;
        }
        long likely = rank(entry);
        Long rank = all.contains(likely, name) ? Long.valueOf(likely) : all.rankOf(name);
        return rank == null ? null : new QueuePosition(rank, name);
    }

    /** Returns a new list of all entries in grant order. */
    public List<String> names() {
        return first(size);
    }

    /** Returns a new list of the first of {@link #names}. */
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

    /** Returns the number of holders. Takes time linear in the number of shared holders. */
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
        RecipeCounts counts = recipes.plus(entry, 1);
        return entry.shared()
                ? new EntryQueue(more, exclusive, size + 1, sharedCount + 1, rank, counts)
                : new EntryQueue(
                        more,
                        sharedCount == 0 ? more : exclusive.adding(rank, name),
                        size + 1,
                        sharedCount,
                        rank,
                        counts);
    }

    EntryQueue removing(String name, EntryName entry) {
        QueueOrder less = removing(all, name, entry);
        RecipeCounts counts = recipes.plus(entry, -1);
        return entry.shared()
                ? new EntryQueue(less, exclusive, size - 1, sharedCount - 1, latestRank, counts)
                : new EntryQueue(
                        less,
                        sharedCount == 0 ? less : removing(exclusive, name, entry),
                        size - 1,
                        sharedCount,
                        latestRank,
                        counts);
    }

    private QueueOrder removing(QueueOrder line, String name, EntryName entry) {
        QueueOrder less = line.removing(rank(entry), name);
        if (less == null) { // A manually created entry with a distant number may have had a different rank when it was
            // added.
            Long rank = line.rankOf(name);
            less = rank == null ? null : line.removing(rank, name);
        }
        if (less == null) {
            throw new InconsistentStateException("queue entry " + name + " is not in a queue");
        }
        return less;
    }

    /** The number of entries of each recipe. A {@link PauseEntry} is not counted, because each recipe gets its own. */
    private record RecipeCounts(int mutex, int readWrite, int kazoo) {
        static final RecipeCounts NONE = new RecipeCounts(0, 0, 0);

        int of(EntryKind kind) {
            return switch (kind) {
                case LOCK -> mutex;
                case WRITER, READER -> readWrite;
                case KAZOOS, KAZOOS_READER -> kazoo;
            };
        }

        RecipeCounts plus(EntryName entry, int more) {
            if (PauseEntry.hasName(entry.name())) {
                return this;
            }
            return switch (entry.kind()) {
                case LOCK -> new RecipeCounts(mutex + more, readWrite, kazoo);
                case WRITER, READER -> new RecipeCounts(mutex, readWrite + more, kazoo);
                case KAZOOS, KAZOOS_READER -> new RecipeCounts(mutex, readWrite, kazoo + more);
            };
        }
    }

    /**
     * An immutable set of names ordered by {@link QueuePosition}. Nearly all are appended, in O(log n). One that sorts
     * earlier, such as a tombstone, goes to a separate list that is copied on each change.
     */
    private static final class QueueOrder implements Iterable<String> {
        static final QueueOrder EMPTY = new QueueOrder(ExtensionsKt.persistentMapOf(), Long.MIN_VALUE, List.of());

        /** In insertion order, which is rank order. */
        private final PersistentMap<Long, String> inOrder;
        /** The highest rank ever appended. */
        private final long last;
        /** Sorted. */
        private final List<QueuePosition> outOfOrder;

        private QueueOrder(PersistentMap<Long, String> inOrder, long last, List<QueuePosition> outOfOrder) {
            this.inOrder = inOrder;
            this.last = last;
            this.outOfOrder = outOfOrder;
        }

        boolean isEmpty() {
            return inOrder.isEmpty() && outOfOrder.isEmpty();
        }

        boolean contains(long rank, String name) {
            return name.equals(inOrder.get(rank)) || indexOf(rank, name) >= 0;
        }

        /** Returns whether the position precedes all others. */
        boolean isBeforeAll(long rank, String name) {
            QueuePosition position = new QueuePosition(rank, name);
            if (!outOfOrder.isEmpty() && position.compareTo(outOfOrder.get(0)) > 0) {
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
                return new QueueOrder(inOrder.putting(rank, name), rank, outOfOrder);
            }
            int index = indexOf(rank, name);
            List<QueuePosition> more = new ArrayList<>(outOfOrder.size() + 1);
            more.addAll(outOfOrder);
            more.add(index < 0 ? -index - 1 : index, new QueuePosition(rank, name));
            return new QueueOrder(inOrder, last, Collections.unmodifiableList(more));
        }

        /** Returns null if the entry is absent. */
        @Nullable
        QueueOrder removing(long rank, String name) {
            if (name.equals(inOrder.get(rank))) {
                return new QueueOrder(inOrder.removing(rank), last, outOfOrder);
            }
            int index = indexOf(rank, name);
            if (index < 0) {
                return null;
            }
            List<QueuePosition> rest = new ArrayList<>(outOfOrder);
            rest.remove(index);
            return new QueueOrder(inOrder, last, Collections.unmodifiableList(rest));
        }

        /** Returns a negative value if the entry is not in the out-of-order list. */
        private int indexOf(long rank, String name) {
            return Collections.binarySearch(outOfOrder, new QueuePosition(rank, name));
        }

        /** Returns the rank that the name was added with, or null if it is absent. Scans all entries. */
        @Nullable
        Long rankOf(String name) {
            for (QueuePosition position : outOfOrder) {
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
            return outOfOrder.isEmpty() ? inOrder.values().iterator() : new Merge(outOfOrder.iterator(), inOrder);
        }

        private static final class Merge implements Iterator<String> {
            private final Iterator<QueuePosition> outOfOrder;
            private final Iterator<Map.Entry<Long, String>> inOrder;
            private @Nullable QueuePosition nextOutOfOrder;
            private @Nullable QueuePosition nextInOrder;

            Merge(Iterator<QueuePosition> outOfOrder, PersistentMap<Long, String> inOrder) {
                this.outOfOrder = outOfOrder;
                this.inOrder = inOrder.entrySet().iterator();
                advanceEarly();
                advanceInOrder();
            }

            private void advanceEarly() {
                nextOutOfOrder = outOfOrder.hasNext() ? outOfOrder.next() : null;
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
                return nextOutOfOrder != null || nextInOrder != null;
            }

            @Override
            public String next() {
                QueuePosition a = nextOutOfOrder;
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
