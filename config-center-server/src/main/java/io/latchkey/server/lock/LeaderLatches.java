package io.latchkey.server.lock;

import io.latchkey.protocol.CuratorLatches;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the elections of Curator's {@code LeaderLatch}, which Flink and ElasticJob use. The tree does not index them as
 * queues, so an election without other candidates is found only by its path.
 */
public final class LeaderLatches {
    private LeaderLatches() {}

    /** Returns the leader as the holder and the other candidates as waiters, or null if there is no latch. */
    public static @Nullable LockQueue at(DataTree tree, String path, int entriesMax) {
        ZNode parent = tree.node(path);
        if (parent == null || !hasLatch(tree, path)) {
            return null;
        }
        List<String> names = listing(tree, path, parent).names();
        List<LockQueueEntry> entries = names.stream()
                .limit(entriesMax + 1L)
                .map(name -> LockInspector.entry(name, Objects.requireNonNull(parent.child(name))))
                .toList();
        return new LockQueue(
                path,
                LockInspector.name(path),
                QueueType.ELECTION,
                entries.subList(0, 1),
                1,
                entries.subList(1, entries.size()),
                names.size() - 1);
    }

    private static CuratorLatches listing(DataTree tree, String path, ZNode parent) {
        Stream<String> latches = parent.childNames().stream().filter(CuratorLatches::isLatch);
        return new CuratorLatches(
                Stream.concat(tree.queue(path).names().stream(), latches).toList());
    }

    /** Returns whether a Curator latch is a candidate. Scans the children only if some are not queue entries. */
    private static boolean hasLatch(DataTree tree, String path) {
        ZNode parent = tree.node(path);
        return parent != null
                && parent.childCount() > tree.queue(path).size()
                && parent.childNames().stream()
                        .limit(LockInspector.EXAMINED_MAX)
                        .anyMatch(CuratorLatches::isLatch);
    }

    /** Returns whether the path is an election with a Curator latch. Locks ignore latches. */
    public static boolean isShared(DataTree tree, String path) {
        return LockInspector.kind(path) != QueueType.LOCK && hasLatch(tree, path);
    }

    /** Returns the nearest latch that a queue entry must wait for even if its queue grants it, or null. */
    public static @Nullable String latchBefore(DataTree tree, String path, String entry) {
        ZNode parent = tree.node(path);
        return parent != null && parent.child(entry) != null && isShared(tree, path)
                ? listing(tree, path, parent).latchBefore(entry)
                : null;
    }
}
