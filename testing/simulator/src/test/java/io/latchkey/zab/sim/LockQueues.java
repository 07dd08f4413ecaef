package io.latchkey.zab.sim;

import io.latchkey.protocol.EntryName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Lock queues as the committed transactions built them, in creation order rather than by sequence number. */
final class LockQueues {
    static final int DIGITS = 10;

    private static final String WRITER = "__WRIT__";
    private static final String READER = "__READ__";

    /**
     * A queue entry, or the tombstone that replaces it.
     *
     * @param waits whether it was blocked when it was created
     */
    record Entry(String path, long session, long order, long czxid, long sinceMs, boolean waits) {
        boolean isTombstone() {
            return path.contains("/_d_");
        }

        boolean excludes(Entry other) {
            return !(isShared(path) && isShared(other.path));
        }

        String attempt() {
            return path.substring(0, path.length() - DIGITS);
        }
    }

    private final Map<String, TreeMap<Long, Entry>> queues = new TreeMap<>(); // by order
    private final Map<String, Entry> entries = new HashMap<>(); // by path
    private final Map<Long, Set<Entry>> bySession = new HashMap<>();
    private final Map<String, Long> lastRemovals = new HashMap<>(); // zxid by queue
    private long lastOrder;
    private long zxid;

    static boolean isShared(String path) {
        return path.contains(READER);
    }

    static String queue(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    static boolean isEntry(String path) {
        return path.startsWith("_c_", path.lastIndexOf('/') + 1) && !PermitHistory.isPermit(path);
    }

    @Nullable
    Entry get(String path) {
        return entries.get(path);
    }

    Collection<Entry> of(long session) {
        return bySession.getOrDefault(session, Set.of());
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Sets the transaction that makes the following changes. */
    void setZxid(long next) {
        zxid = next;
    }

    /** Appends an entry. A reader that replaces a writer is placed directly after that writer instead. */
    void add(String path, long session, long czxid, long nowMs) {
        Entry writer = isShared(path) ? entries.get(path.replace(READER, WRITER)) : null;
        lastOrder += 2;
        long order = writer == null ? lastOrder : writer.order + 1;
        Entry entry = new Entry(path, session, order, czxid, nowMs, false);
        put(entry);
        if (writer == null && !isFirst(entry)) {
            entry = new Entry(path, session, order, czxid, nowMs, true);
            put(entry);
        }
        bySession.computeIfAbsent(session, s -> new LinkedHashSet<>()).add(entry);
    }

    private void put(Entry entry) {
        queues.computeIfAbsent(queue(entry.path), q -> new TreeMap<>()).put(entry.order, entry);
        entries.put(entry.path, entry);
    }

    void remove(Entry entry) {
        entries.remove(entry.path);
        lastRemovals.put(queue(entry.path), zxid);
        TreeMap<Long, Entry> queue = queues.get(queue(entry.path));
        if (queue != null) {
            queue.remove(entry.order);
        }
        Set<Entry> others = bySession.get(entry.session);
        if (others != null) {
            others.remove(entry);
        }
    }

    /**
     * Removes the entries of a session that has ended.
     *
     * @return the number of tombstones that its holders leave
     */
    int close(long session, Predicate<String> leavesTombstone, long nowMs) {
        List<Entry> ended = new ArrayList<>(of(session));
        List<Entry> delayed = ended.stream()
                .filter(entry -> leavesTombstone.test(entry.path) && isFirst(entry))
                .toList();
        ended.forEach(this::remove);
        bySession.remove(session);
        delayed.forEach(entry -> addTombstone(entry, nowMs));
        return delayed.size();
    }

    void addTombstone(Entry entry, long nowMs) {
        put(new Entry(entry.path.replace("/_c_", "/_d_"), 0, entry.order, entry.czxid, nowMs, false));
    }

    /** Returns whether no earlier entry blocks this one. */
    boolean isFirst(Entry entry) {
        return blocker(entry) == null;
    }

    /** Returns whether the entry was certainly not blocked after the given transaction. */
    boolean wasFirstAt(Entry entry, long pastZxid) {
        return lastRemovals.getOrDefault(queue(entry.path), 0L) <= pastZxid && isFirst(entry);
    }

    @Nullable
    Entry blocker(Entry entry) {
        for (Entry before : queues.get(queue(entry.path)).headMap(entry.order).values()) {
            if (before.excludes(entry)) {
                return before;
            }
        }
        return null;
    }

    /** Returns whether the entry allows being failed, and waits in a cycle of sessions now. */
    boolean isVictimInCycle(Entry entry) {
        return entry.path.contains(EntryName.VICTIM) && waitsFor(entry, entry.session, new HashSet<>());
    }

    private boolean waitsFor(Entry waiter, long session, Set<Long> visited) {
        Entry blocker = blocker(waiter);
        if (blocker == null || !visited.add(blocker.session)) {
            return false;
        }
        return blocker.session == session
                || of(blocker.session).stream().anyMatch(next -> waitsFor(next, session, visited));
    }

    /** Returns the head of each queue. */
    List<Entry> first() {
        return queues.values().stream()
                .filter(queue -> !queue.isEmpty())
                .map(queue -> queue.firstEntry().getValue())
                .toList();
    }

    /** Returns the head of this queue, or null. */
    @Nullable
    Entry first(String queue) {
        TreeMap<Long, Entry> entries = queues.get(queue);
        return entries == null || entries.isEmpty()
                ? null
                : entries.firstEntry().getValue();
    }

    /**
     * Returns a random entry that a session owns, or null. The head of a queue is as likely as all its other entries.
     */
    @Nullable
    Entry any(SimRandom random) {
        List<Entry> candidates = new ArrayList<>();
        for (TreeMap<Long, Entry> queue : queues.values()) {
            List<Entry> entries = queue.values().stream()
                    .filter(entry -> !entry.isTombstone())
                    .toList();
            if (!entries.isEmpty()) {
                candidates.add(random.oneIn(2) ? entries.get(0) : random.of(entries));
            }
        }
        return candidates.isEmpty() ? null : random.of(candidates);
    }

    @Override
    public String toString() {
        return queues.values().toString();
    }
}
