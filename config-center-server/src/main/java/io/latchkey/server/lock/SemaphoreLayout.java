package io.latchkey.server.lock;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ZPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.EntryQueue;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The znodes of a semaphore that is in use. Every recipe lines up its waiters in a lock queue, so the first entry of
 * that queue is a waiter like the others, and the holders are elsewhere.
 *
 * @param path the path that clients name
 * @param queue the parent of the waiters
 * @param permits the parent of the held permits
 */
public record SemaphoreLayout(String path, String queue, String permits) {
    private static final String QUEUE = "/locks";
    private static final String PERMITS = "/leases";
    private static final String KAZOO_QUEUE = "-__lock__";

    /** Returns the semaphore at this path, or null. */
    public static @Nullable SemaphoreLayout at(DataTree tree, String path) {
        SemaphoreLayout kazoo = kazoo(tree, path);
        return kazoo != null ? kazoo : curator(tree, path);
    }

    /** Returns the semaphore whose waiters are the children of this path, or null. */
    static @Nullable SemaphoreLayout ofQueue(DataTree tree, String queue) {
        if (queue.endsWith(KAZOO_QUEUE)) {
            return kazoo(tree, withoutSuffix(queue, KAZOO_QUEUE));
        }
        return queue.endsWith(QUEUE) ? curator(tree, withoutSuffix(queue, QUEUE)) : null;
    }

    /** Returns the semaphore whose permits are the children of this path, or null. */
    static @Nullable SemaphoreLayout ofPermits(DataTree tree, String permits) {
        SemaphoreLayout kazoo = kazoo(tree, permits);
        return kazoo != null || !permits.endsWith(PERMITS) ? kazoo : curator(tree, withoutSuffix(permits, PERMITS));
    }

    /** The layout of Curator and Latchkey. Without a permit or a limit, the queue is a lock named {@code NAME/locks}. */
    private static @Nullable SemaphoreLayout curator(DataTree tree, String path) {
        SemaphoreLayout layout = new SemaphoreLayout(path, path + QUEUE, path + PERMITS);
        ZNode max = tree.node(path + "/max");
        boolean hasLimit = max != null && max.dataLength() == Integer.BYTES;
        boolean inUse = tree.leaseCount(layout.permits) > 0
                || (hasLimit && tree.queue(layout.queue).size() > 0);
        return inUse && !path.isEmpty() ? layout : null;
    }

    private static @Nullable SemaphoreLayout kazoo(DataTree tree, String path) {
        SemaphoreLayout layout = new SemaphoreLayout(path, path + KAZOO_QUEUE, path);
        boolean inUse = tree.leaseCount(path) > 0 || tree.queue(layout.queue).size() > 0;
        return inUse && tree.node(layout.queue) != null ? layout : null;
    }

    private static String withoutSuffix(String path, String suffix) {
        return path.substring(0, path.length() - suffix.length());
    }

    /** Returns one holder per permit, and the waiters. */
    LockQueue describe(DataTree tree, int entriesMax) {
        List<String> held = held(tree);
        EntryQueue waiters = tree.queue(queue);
        return new LockQueue(
                path,
                LockInspector.name(path),
                QueueType.SEMAPHORE,
                entries(tree, permits, held.subList(0, Math.min(entriesMax, held.size()))),
                held.size(),
                entries(tree, queue, waiters.first(entriesMax)),
                waiters.size());
    }

    private static List<LockQueueEntry> entries(DataTree tree, String parent, List<String> names) {
        return names.stream()
                .map(name -> LockInspector.entry(name, child(tree, parent, name), LockMode.PERMIT))
                .toList();
    }

    /** Returns the names of the held permits, oldest first. */
    List<String> held(DataTree tree) {
        List<String> names = permitNames(tree);
        names.remove(unconfirmed(tree));
        names.sort(byAge(tree));
        return names;
    }

    /**
     * Returns the name of a permit that exists but is not held, or null. Curator's first waiter creates its permit, and
     * then waits until the number of permits is within the limit.
     */
    @Nullable
    String unconfirmed(DataTree tree) {
        List<String> first = tree.queue(queue).first(1);
        if (first.isEmpty() || queue.endsWith(KAZOO_QUEUE) || EntryName.isLatchkeys(first.getFirst())) {
            return null;
        }
        ZNode waiter = child(tree, queue, first.getFirst());
        return permitNames(tree).stream()
                .max(byAge(tree))
                .filter(name -> child(tree, permits, name).owner() == waiter.owner())
                .filter(name -> child(tree, permits, name).czxid() > waiter.czxid())
                .orElse(null);
    }

    private Comparator<String> byAge(DataTree tree) {
        return Comparator.comparingLong(
                        (String name) -> child(tree, permits, name).czxid())
                .thenComparing(Comparator.naturalOrder());
    }

    private List<String> permitNames(DataTree tree) {
        ZNode parent = tree.node(permits);
        if (parent == null) {
            return new ArrayList<>();
        }
        List<String> names = new ArrayList<>(parent.childNames());
        names.removeIf(
                name -> !EntryQueue.isPermit(name, child(tree, permits, name).kind()));
        return names;
    }

    private static ZNode child(DataTree tree, String parent, String name) {
        return Objects.requireNonNull(tree.node(ZPath.child(parent, name)));
    }
}
