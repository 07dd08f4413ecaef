package io.latchkey.server.lock;

import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.EntryQueue;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Detects queues that mix kazoo's entries with those of other clients. By default kazoo recognizes only its own
 * entries, so two clients may both consider themselves the holder.
 */
public final class KazooConflictDetector {
    private static final int EXAMINED_MAX = 100;
    private static final int REPORTED_MAX = 1_000;
    /** Precedes the sequence number in all of kazoo's entry names. */
    private static final String MARK = "lock__";

    private static final Pattern KAZOOS = Pattern.compile(".*__r?lock__(\\d{10}|-\\d{9,10})");

    private final Set<String> reported = new HashSet<>();

    /** Returns whether the names include both kazoo and other entries. */
    public static boolean isMixed(Collection<String> names) {
        long kazoos = names.stream().filter(KazooConflictDetector::isKazooEntry).count();
        return kazoos > 0 && kazoos < names.size();
    }

    /** Returns whether kazoo created the entry, given its name or path. */
    public static boolean isKazooEntry(String entry) {
        return entry.contains(MARK) && KAZOOS.matcher(entry).matches();
    }

    /** Returns whether kazoo is among the first holders or waiters. */
    public static boolean hasKazooEntry(EntryQueue queue) {
        return queue.first(EXAMINED_MAX).stream().anyMatch(KazooConflictDetector::isKazooEntry);
    }

    /**
     * Returns the mixed queues not reported before. Reporting once suffices, because a properly configured kazoo
     * handles such a queue correctly.
     *
     * @param contended the queues with waiters; no other queue can be mixed
     */
    List<String> newlyMixed(DataTree tree, Set<String> contended) {
        if (reported.size() >= REPORTED_MAX) {
            return List.of();
        }
        List<String> fresh = contended.stream()
                .filter(path ->
                        !reported.contains(path) && isMixed(tree.queue(path).first(EXAMINED_MAX)))
                .sorted()
                .toList();
        reported.addAll(fresh);
        return fresh;
    }
}
