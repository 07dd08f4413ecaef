package io.latchkey.zab.sim;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.LockDelay;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The queues of locks as the transactions made them: entries in the order in which they were made, not by their
 * numbers.
 */
final class LockQueues {
    static final int DIGITS = 10;

    private static final String WRITER = "__WRIT__";
    private static final String READER = "__READ__";

    /**
     * An entry in a queue, or the tombstone in its stead.
     *
     * @param waits whether somebody stood before it when it came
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
    private final List<String> victims = new ArrayList<>(); // paths of waits that may be failed
    private long lastOrder;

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

    /** At the end; but a reader that replaces a writer stands right behind it until that goes. */
    void add(String path, long session, long czxid, long nowMs) {
        Entry writer = isShared(path) ? entries.get(path.replace(READER, WRITER)) : null;
        if (path.contains(EntryName.VICTIM)) {
            victims.add(path);
        }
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
     * The session ends, and its entries go with it.
     *
     * @return how many tombstones are left, if it has expired
     */
    int close(long session, boolean expired, long nowMs) {
        List<Entry> ended = new ArrayList<>(of(session));
        List<Entry> buried = ended.stream()
                .filter(entry -> expired && LockDelay.ms(entry.path) > 0 && isFirst(entry))
                .toList();
        ended.forEach(this::remove);
        bySession.remove(session);
        for (Entry entry : buried) {
            put(new Entry(entry.path.replace("/_c_", "/_d_"), 0, entry.order, entry.czxid, nowMs, false));
        }
        return buried.size();
    }

    /** Whether nobody stands before it whom it has to wait for. */
    boolean isFirst(Entry entry) {
        return blocker(entry) == null;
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

    /** Returns the waiting entries that allow being failed, and whose sessions wait for each other in a cycle. */
    List<String> victimsInCycles() {
        victims.removeIf(path -> !entries.containsKey(path));
        return victims.stream()
                .filter(path -> waitsFor(entries.get(path), entries.get(path).session, new HashSet<>()))
                .toList();
    }

    private boolean waitsFor(Entry waiter, long session, Set<Long> visited) {
        Entry blocker = blocker(waiter);
        if (blocker == null || !visited.add(blocker.session)) {
            return false;
        }
        return blocker.session == session
                || of(blocker.session).stream().anyMatch(next -> waitsFor(next, session, visited));
    }

    /** Who stands first in each queue. */
    List<Entry> first() {
        return queues.values().stream()
                .filter(queue -> !queue.isEmpty())
                .map(queue -> queue.firstEntry().getValue())
                .toList();
    }

    /** Who stands first in that queue, or null. */
    @Nullable
    Entry first(String queue) {
        TreeMap<Long, Entry> entries = queues.get(queue);
        return entries == null || entries.isEmpty()
                ? null
                : entries.firstEntry().getValue();
    }

    /** Any entry of a session; of each queue the first is as likely as all others. Null if there is none. */
    @Nullable
    Entry any(SimRandom dice) {
        List<Entry> candidates = new ArrayList<>();
        for (TreeMap<Long, Entry> queue : queues.values()) {
            List<Entry> entries = queue.values().stream()
                    .filter(entry -> !entry.isTombstone())
                    .toList();
            if (!entries.isEmpty()) {
                candidates.add(dice.oneIn(2) ? entries.get(0) : dice.of(entries));
            }
        }
        return candidates.isEmpty() ? null : dice.of(candidates);
    }

    @Override
    public String toString() {
        return queues.values().toString();
    }
}
