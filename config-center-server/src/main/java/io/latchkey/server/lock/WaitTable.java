package io.latchkey.server.lock;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the waiting queue entries of each session. Confined to one thread, except for {@link #isWaiting}. */
final class WaitTable {
    private final Map<Long, Map<String, Long>> bySession = new HashMap<>();
    private final Set<String> entries = ConcurrentHashMap.newKeySet();
    private long changes;

    /** @param czxid the entry's czxid */
    void add(long session, String entry, long czxid) {
        changes++;
        entries.add(entry);
        bySession.computeIfAbsent(session, s -> new HashMap<>()).put(entry, czxid);
    }

    void remove(long session, String entry) {
        Map<String, Long> own = bySession.get(session);
        if (own != null && own.remove(entry) != null) {
            changes++;
            entries.remove(entry);
            if (own.isEmpty()) {
                bySession.remove(session);
            }
        }
    }

    void clear() {
        changes++;
        bySession.clear();
        entries.clear();
    }

    /** Returns whether the entry is waiting. Thread-safe. */
    boolean isWaiting(String entry) {
        return entries.contains(entry);
    }

    /** Returns a session's waiting entries with their czxids. */
    Map<String, Long> of(long session) {
        return bySession.getOrDefault(session, Map.of());
    }

    /** Returns a counter that changes exactly when the table may have changed. */
    long changes() {
        return changes;
    }
}
