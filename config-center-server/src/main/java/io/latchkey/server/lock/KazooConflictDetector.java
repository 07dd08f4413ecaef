package io.latchkey.server.lock;

import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.EntryQueue;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds queues in which entries of kazoo stand among others. kazoo heeds only its own kinds unless it is told of more,
 * so two clients may take themselves for the holder.
 */
public final class KazooConflictDetector {
    private static final int LOOKED_MAX = 100;
    private static final int TOLD_MAX = 1_000;
    /** All kinds of kazoo's entries have this before the number. */
    private static final String MARK = "lock__";

    private static final Pattern KAZOOS = Pattern.compile(".*__r?lock__(\\d{10}|-\\d{9,10})");

    private final Set<String> told = new HashSet<>();

    /** Whether these names of entries are of both sorts. */
    public static boolean isMixed(Collection<String> names) {
        long kazoos = names.stream().filter(KazooConflictDetector::isKazoos).count();
        return kazoos > 0 && kazoos < names.size();
    }

    /** Whether kazoo has made this entry; its name, or its path. */
    public static boolean isKazoos(String entry) {
        return entry.contains(MARK) && KAZOOS.matcher(entry).matches();
    }

    /** Whether kazoo is among the first who hold the lock or wait for it. */
    public static boolean hasKazoos(EntryQueue queue) {
        return queue.first(LOOKED_MAX).stream().anyMatch(KazooConflictDetector::isKazoos);
    }

    /**
     * Those that it has not returned before. A kazoo that was told of the others does right in such a queue, so once is
     * enough.
     *
     * @param contended the queues in which somebody waits: no other can be mixed
     */
    List<String> fresh(DataTree tree, Set<String> contended) {
        if (told.size() >= TOLD_MAX) {
            return List.of();
        }
        List<String> fresh = contended.stream()
                .filter(path -> !told.contains(path) && isMixed(tree.queue(path).first(LOOKED_MAX)))
                .sorted()
                .toList();
        told.addAll(fresh);
        return fresh;
    }
}
