package io.latchkey.client.internal.lock;

import io.latchkey.protocol.CuratorLatches;
import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.PauseEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One listing of a queue, in grant order. */
final class QueueSnapshot {
    final List<EntryName> entries;
    /** The children that are not entries. */
    final List<String> otherChildren;

    private final Map<String, Integer> positions = new HashMap<>();

    private QueueSnapshot(List<EntryName> entries, List<String> otherChildren) {
        this.otherChildren = otherChildren;
        this.entries = entries;
        for (int i = 0; i < entries.size(); i++) {
            positions.put(entries.get(i).name(), i);
        }
    }

    /**
     * Sorts a listing. Sequence numbers are compared by their distance from one of them, so the order survives overflow
     * of the 32-bit counter. No queue has two billion entries.
     */
    static QueueSnapshot of(List<String> children) {
        List<EntryName> entries = new ArrayList<>(children.size());
        List<String> otherChildren = new ArrayList<>(0);
        for (String child : children) {
            EntryName entry = EntryName.parse(child);
            if (entry != null) {
                entries.add(entry);
            } else {
                otherChildren.add(child);
            }
        }
        if (!entries.isEmpty()) {
            int pivot = entries.get(0).sequence();
            entries.sort(Comparator.comparingInt((EntryName entry) -> entry.sequence() - pivot)
                    .thenComparing(EntryName::shared) // A writer precedes the reader that replaces it.
                    .thenComparing(EntryName::name));
        }
        return new QueueSnapshot(entries, otherChildren);
    }

    /** Returns the listing without these entries. */
    QueueSnapshot without(Set<String> names) {
        List<String> children = new ArrayList<>(otherChildren);
        entries.stream()
                .map(EntryName::name)
                .filter(name -> !names.contains(name))
                .forEach(children::add);
        return of(children);
    }

    /** Returns this listing as an election, in which Curator's latches are candidates too. */
    CuratorLatches asElection() {
        return new CuratorLatches(Stream.concat(entries.stream().map(EntryName::name), otherChildren.stream())
                .toList());
    }

    /** Returns the entries that hold the lock. */
    List<EntryName> holders() {
        int count = 0;
        while (count < entries.size() && entries.get(count).shared()) {
            count++;
        }
        return entries.subList(0, count > 0 ? count : Math.min(1, entries.size()));
    }

    /** Returns whether a restored cluster blocks the queue. */
    boolean isPaused() {
        return entries.stream().map(EntryName::name).anyMatch(PauseEntry::hasName);
    }

    /** Returns whether a new entry of that kind would be granted immediately. */
    boolean isFree(EntryKind kind) {
        return kind.shared() ? entries.stream().allMatch(EntryName::shared) : entries.isEmpty();
    }

    /** Returns the node's zero-based position, or -1 if it is not in the queue. */
    int indexOf(String node) {
        return positions.getOrDefault(node, -1);
    }

    /**
     * Returns the entry that blocks this node, or null if the node holds the lock. That is the direct predecessor for a
     * writer, and the nearest preceding writer for a reader.
     */
    @Nullable
    EntryName blockerOf(String node) {
        int place = indexOf(node);
        boolean shared = place > 0 && entries.get(place).shared();
        for (int i = place - 1; i >= 0; i--) {
            if (!shared || !entries.get(i).shared()) {
                return entries.get(i);
            }
        }
        return null;
    }

    /** Returns the first entry with this prefix, or null. */
    @Nullable
    EntryName first(String prefix) {
        for (EntryName entry : entries) {
            if (entry.name().startsWith(prefix)) {
                return entry;
            }
        }
        return null;
    }
}
