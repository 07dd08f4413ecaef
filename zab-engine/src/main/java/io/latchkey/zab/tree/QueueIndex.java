package io.latchkey.zab.tree;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ZPath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import kotlinx.collections.immutable.ExtensionsKt;
import kotlinx.collections.immutable.PersistentMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable index of the nodes that have a lock queue, derived from the nodes so that granting needs no listing.
 * Costs a name check per created or deleted node, and O(log n) for queue entries.
 */
final class QueueIndex {
    static final QueueIndex EMPTY =
            new QueueIndex(ExtensionsKt.persistentHashMapOf(), ExtensionsKt.persistentHashMapOf(), AttemptIndex.EMPTY);

    private final PersistentMap<String, EntryQueue> byParent;

    /** The number of held semaphore permits per parent node, if any. */
    private final PersistentMap<String, Integer> leases;

    final AttemptIndex attempts;

    private QueueIndex(
            PersistentMap<String, EntryQueue> byParent, PersistentMap<String, Integer> leases, AttemptIndex attempts) {
        this.byParent = byParent;
        this.leases = leases;
        this.attempts = attempts;
    }

    int leaseCount(String parent) {
        Integer count = leases.get(parent);
        return count == null ? 0 : count;
    }

    Collection<String> leaseParents() {
        return leases.keySet();
    }

    private QueueIndex counting(String parent, int more) {
        int count = leaseCount(parent) + more;
        return new QueueIndex(byParent, count == 0 ? leases.removing(parent) : leases.putting(parent, count), attempts);
    }

    EntryQueue of(String parent) {
        EntryQueue queue = byParent.get(parent);
        return queue == null ? EntryQueue.EMPTY : queue;
    }

    /** Returns the nodes that have a queue, in no particular order. */
    Collection<String> parents() {
        return byParent.keySet();
    }

    /** Returns the number of queues. */
    int count() {
        return byParent.size();
    }

    /** Returns the sorted paths of the entries whose names match. Scans all entries. */
    List<String> find(Predicate<String> name) {
        List<String> found = new ArrayList<>();
        byParent.forEach((parent, queue) -> {
            for (String entry : queue.names()) {
                if (name.test(entry)) {
                    found.add(ZPath.child(parent, entry));
                }
            }
        });
        Collections.sort(found);
        return found;
    }

    /** Returns the index after a node was created. */
    QueueIndex adding(String parent, String name, NodeKind kind) {
        EntryName entry = EntryQueue.entry(parent, name, kind);
        if (entry == null) {
            return EntryQueue.isPermit(name, kind) ? counting(parent, 1) : this;
        }
        EntryQueue queue = of(parent).adding(name, entry);
        return new QueueIndex(byParent.putting(parent, queue), leases, attempts.adding(parent, name));
    }

    QueueIndex removing(String parent, String name, NodeKind kind) {
        EntryName entry = EntryQueue.entry(parent, name, kind);
        if (entry == null) {
            return EntryQueue.isPermit(name, kind) ? counting(parent, -1) : this;
        }
        EntryQueue rest = of(parent).removing(name, entry);
        return new QueueIndex(
                rest.size() == 0 ? byParent.removing(parent) : byParent.putting(parent, rest),
                leases,
                attempts.removing(parent, name));
    }

    /** A queue entry from a snapshot. */
    record LoadedEntry(String name, EntryName entry, long czxid) {
        static @Nullable LoadedEntry of(String parent, String name, NodeView node) {
            EntryName entry = EntryQueue.entry(parent, name, node.kind());
            return entry == null ? null : new LoadedEntry(name, entry, node.czxid());
        }
    }

    /** Adds all entries of one node. Sorts the given list so that they are added in creation order. */
    QueueIndex loading(String parent, List<LoadedEntry> entries) {
        entries.sort(Comparator.comparingLong(LoadedEntry::czxid));
        EntryQueue queue = EntryQueue.EMPTY;
        AttemptIndex all = attempts;
        for (LoadedEntry e : entries) {
            queue = queue.adding(e.name(), e.entry());
            all = all.adding(parent, e.name());
        }
        return new QueueIndex(byParent.putting(parent, queue), leases, all);
    }

    /** Sets the number of permits held under one node. */
    QueueIndex loadingLeases(String parent, int count) {
        return counting(parent, count);
    }

    /**
     * An immutable index of queue entries by acquisition attempt, derived from the nodes. After a connection loss,
     * clients look up their entries, and thousands of them cannot each scan a queue of thousands.
     */
    static final class AttemptIndex {
        static final AttemptIndex EMPTY = new AttemptIndex(ExtensionsKt.persistentHashMapOf());

        /** Keyed by path without the sequence number. An attempt that spanned several sessions has several names. */
        private final PersistentMap<String, List<String>> names;

        private AttemptIndex(PersistentMap<String, List<String>> names) {
            this.names = names;
        }

        /** Returns the names under {@code parent} that consist of {@code prefix} and a sequence number. */
        List<String> names(String parent, String prefix) {
            return names.getOrDefault(ZPath.child(parent, prefix), List.of());
        }

        AttemptIndex adding(String parent, String name) {
            String attempt = EntryName.attempt(name);
            if (attempt == null) {
                return this;
            }
            String path = ZPath.child(parent, attempt);
            List<String> before = names.get(path);
            if (before == null) {
                return new AttemptIndex(names.putting(path, List.of(name)));
            }
            List<String> more = new ArrayList<>(before);
            more.add(name);
            return new AttemptIndex(names.putting(path, List.copyOf(more)));
        }

        AttemptIndex removing(String parent, String name) {
            String attempt = EntryName.attempt(name);
            if (attempt == null) {
                return this;
            }
            List<String> rest = new ArrayList<>(names(parent, attempt));
            rest.remove(name);
            String path = ZPath.child(parent, attempt);
            return new AttemptIndex(rest.isEmpty() ? names.removing(path) : names.putting(path, List.copyOf(rest)));
        }
    }
}
