package io.latchkey.server.lock;

import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.PauseEntry;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.common.Cursor;
import io.latchkey.zab.tree.AccessRules;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.EntryQueue;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the locks and semaphores in a tree: those of the Latchkey client and of any client that names its entries as Curator
 * does. Read-only and thread-safe.
 */
public final class LockInspector {
    /** The root of the Latchkey client's locks. */
    public static final String LOCKS = "/locks/";
    /** The root of the Latchkey client's elections. */
    public static final String ELECTIONS = "/elections/";

    /** The maximum number of queues examined, to avoid stalling an event loop. */
    static final int EXAMINED_MAX = 200_000;

    /** A limit of entries that no queue reaches. */
    static final int ALL_ENTRIES = Integer.MAX_VALUE / 2;

    private static final int OWNER_BYTES_MAX = 200;

    private LockInspector() {}

    /**
     * The result of a listing.
     *
     * @param queues the first queues in the requested order
     * @param total the number of queues in use
     * @param complete false if not all queues were examined, so that others might rank higher
     * @param next the position of the last queue, or null if no more follow
     */
    public record QueueListing(
            List<LockQueue> queues,
            int total,
            boolean complete,
            @Nullable Cursor next) {}

    /** A lock in use, before its entries are read. */
    private record Candidate(String path, @Nullable SemaphoreLayout semaphore) {
        LockQueue describe(DataTree tree, int entriesMax) {
            return semaphore == null
                    ? LockInspector.describe(tree, path, entriesMax)
                    : semaphore.describe(tree, entriesMax);
        }

        int waiting(DataTree tree) {
            return semaphore == null
                    ? tree.queue(path).size() - tree.queue(path).grantedCount()
                    : tree.queue(semaphore.queue()).size();
        }

        /** Returns the path of the oldest holder's znode, or null if a semaphore has only waiters. */
        @Nullable
        String firstHolder(DataTree tree) {
            List<String> names = semaphore == null ? tree.queue(path).first(1) : semaphore.held(tree);
            return names.isEmpty() ? null : ZPath.child(semaphore == null ? path : semaphore.permits(), names.get(0));
        }
    }

    private record Ranked(Candidate lock, Cursor position) {}

    /**
     * Lists the locks in use.
     *
     * @param after the position after which the page starts
     * @param queuesMax the maximum number of queues, at least 1
     * @param entriesMax the maximum number of holders, and of waiters, per queue
     * @param seen tests whether the caller may see a queue; hidden queues are not counted
     * @param heldSinceMs returns when the holder with the given entry path was granted its lock
     */
    public static QueueListing list(
            DataTree tree,
            SortOrder order,
            @Nullable Cursor after,
            int queuesMax,
            int entriesMax,
            Predicate<String> seen,
            ToLongBiFunction<String, ZNode> heldSinceMs) {
        Comparator<Ranked> comparator = Comparator.comparing(Ranked::position);
        PriorityQueue<Ranked> first = new PriorityQueue<>(comparator.reversed());
        List<Candidate> candidates = candidates(tree);
        int total = Math.max(0, tree.queuePaths().size() - EXAMINED_MAX);
        boolean more = false;
        for (Candidate lock : candidates) {
            if (!seen.test(lock.path())) {
                continue;
            }
            total++;
            long rank = switch (order) {
                case NAME -> 0;
                case WAITING -> -lock.waiting(tree);
                case HELD -> {
                    String holder = lock.firstHolder(tree);
                    yield holder == null
                            ? Long.MAX_VALUE
                            : heldSinceMs.applyAsLong(holder, Objects.requireNonNull(tree.node(holder)));
                }
            };
            int group = switch (kind(lock.path())) {
                case LOCK -> 0;
                case ELECTION -> 1;
                case SEMAPHORE, OTHER -> 2;
            };
            // A lock and a semaphore can have the same path.
            String name = group + lock.path() + (lock.semaphore() == null ? "" : " semaphore");
            Cursor position = new Cursor(rank, name);
            if (position.follows(after)) {
                first.add(new Ranked(lock, position));
            }
            if (first.size() > queuesMax) {
                first.poll();
                more = true;
            }
        }
        List<LockQueue> queues = first.stream()
                .sorted(comparator)
                .map(ranked -> ranked.lock().describe(tree, entriesMax))
                .toList();
        boolean complete = Math.max(tree.queuePaths().size(), tree.leasePaths().size()) <= EXAMINED_MAX;
        return new QueueListing(queues, total, complete, more ? first.element().position() : null);
    }

    private static List<Candidate> candidates(DataTree tree) {
        Stream<Candidate> withQueue = tree.queuePaths().stream()
                .limit(EXAMINED_MAX)
                .map(path -> {
                    SemaphoreLayout semaphore = SemaphoreLayout.ofQueue(tree, path);
                    return new Candidate(semaphore == null ? path : semaphore.path(), semaphore);
                });
        Stream<Candidate> withoutQueue = tree.leasePaths().stream()
                .limit(EXAMINED_MAX)
                .flatMap(path -> Stream.ofNullable(SemaphoreLayout.ofPermits(tree, path)))
                .filter(semaphore -> tree.queue(semaphore.queue()).size() == 0)
                .map(semaphore -> new Candidate(semaphore.path(), semaphore));
        return Stream.concat(withQueue, withoutQueue).toList();
    }

    /** Returns what is in use at a path: a lock or an election, a semaphore, or both, as they can share a name. */
    public static List<LockQueue> allAt(DataTree tree, String path, int entriesMax) {
        LockQueue queue = SemaphoreLayout.ofQueue(tree, path) == null ? at(tree, path, entriesMax) : null;
        SemaphoreLayout semaphore = SemaphoreLayout.at(tree, path);
        return Stream.concat(
                        Stream.ofNullable(queue != null ? queue : LeaderLatches.at(tree, path, entriesMax)),
                        Stream.ofNullable(semaphore).map(layout -> layout.describe(tree, entriesMax)))
                .toList();
    }

    /**
     * Returns one lock.
     *
     * @return null if it has no holders or waiters
     */
    public static @Nullable LockQueue at(DataTree tree, String path, int entriesMax) {
        return tree.queue(path).size() == 0 ? null : describe(tree, path, entriesMax);
    }

    /** Returns whether a holder or waiter of the lock has this fencing token. */
    public static boolean hasToken(DataTree tree, String path, long token) {
        return allAt(tree, path, ALL_ENTRIES).stream()
                .flatMap(LockQueue::entries)
                .anyMatch(entry -> entry.token() == token);
    }

    /**
     * Returns whether a path without a queue may be in use by a recipe with another layout. The children of a Latchkey
     * lock are other locks, so they do not count.
     */
    public static boolean hasUnknownLayout(DataTree tree, String path) {
        ZNode node = tree.node(path);
        if (node == null) {
            return false;
        } else if (node.kind() == NodeKind.EPHEMERAL) {
            return true;
        } else if (kind(path) == QueueType.OTHER) {
            return node.childCount() > 0 || node.dataLength() > 0;
        }
        return node.childNames().stream()
                .limit(EXAMINED_MAX)
                .map(node::child)
                .anyMatch(child -> child != null && child.kind() == NodeKind.EPHEMERAL);
    }

    private static LockQueue describe(DataTree tree, String path, int entriesMax) {
        LockQueue election = kind(path) == QueueType.LOCK ? null : LeaderLatches.at(tree, path, entriesMax);
        if (election != null) {
            return election;
        }
        EntryQueue queue = tree.queue(path);
        int held = queue.grantedCount();
        // Include some waiters even if many readers share the lock.
        List<String> names = queue.first(entriesMax + Math.max(held, 1));
        ZNode parent = tree.node(path);
        List<LockQueueEntry> holders = new ArrayList<>();
        List<LockQueueEntry> waiting = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            List<LockQueueEntry> side = i < held ? holders : waiting;
            ZNode node = parent == null ? null : parent.child(names.get(i));
            if (node != null && side.size() < entriesMax) {
                side.add(entry(names.get(i), node));
            }
        }
        int waiters = queue.size() - held;
        // Applications use the leader's owner, for example as an address, so a paused election must have no leader.
        if (kind(path) == QueueType.ELECTION && holders.removeIf(holder -> PauseEntry.hasName(holder.name()))) {
            held = 0;
        }
        return new LockQueue(path, name(path), kind(path), List.copyOf(holders), held, List.copyOf(waiting), waiters);
    }

    /** Whether the owner of a znode holds the lock or semaphore at a path, or waits for it. */
    public record Standing(String path, boolean held) {}

    /** Returns null unless the znode is a queue entry or a held permit. */
    public static @Nullable Standing standing(DataTree tree, String path, ZNode node) {
        String parent = ZPath.parent(path);
        String name = ZPath.name(path);
        if (tree.queue(parent).position(name) == null) {
            SemaphoreLayout semaphore =
                    EntryQueue.isPermit(name, node.kind()) ? SemaphoreLayout.ofPermits(tree, parent) : null;
            return semaphore == null || name.equals(semaphore.unconfirmed(tree))
                    ? null
                    : new Standing(semaphore.path(), true);
        }
        SemaphoreLayout semaphore = SemaphoreLayout.ofQueue(tree, parent);
        return semaphore != null
                ? new Standing(semaphore.path(), false)
                : new Standing(
                        parent,
                        tree.queue(parent).isGranted(name) && LeaderLatches.latchBefore(tree, parent, name) == null);
    }

    /** Describes one entry of a lock queue. */
    public static LockQueueEntry entry(String name, ZNode node) {
        return entry(name, node, mode(name));
    }

    static LockQueueEntry entry(String name, ZNode node, LockMode requested) {
        LockMode mode = node.kind() == NodeKind.TOMBSTONE ? LockMode.DELAY : requested;
        MinHold minHold = MinHold.of(node);
        long sinceMs = mode == LockMode.DELAY && minHold != null
                ? minHold.sinceMs()
                : node.stat().ctime();
        return new LockQueueEntry(name, mode, node.owner(), node.czxid(), sinceMs, owner(node), minHold);
    }

    private static LockMode mode(String name) {
        EntryName entry = EntryName.parse(name);
        if (entry != null && entry.shared()) {
            return LockMode.READER;
        }
        return entry != null && entry.kind() == EntryKind.WRITER ? LockMode.WRITER : LockMode.MUTEX;
    }

    /** Empty if the entry is protected, because the owner reaches histories, logs and webhooks, which have no ACL. */
    static String owner(ZNode node) {
        return AccessRules.isWorldReadable(node.acl()) ? text(node) : "";
    }

    static String text(ZNode node) {
        byte[] data = node.data();
        return data == null || data.length > OWNER_BYTES_MAX ? "" : new String(data, StandardCharsets.UTF_8);
    }

    public static QueueType kind(String path) {
        if (path.startsWith(LOCKS)) {
            return QueueType.LOCK;
        }
        return path.startsWith(ELECTIONS) ? QueueType.ELECTION : QueueType.OTHER;
    }

    /** Returns the display name of the lock at the path. */
    public static String name(String path) {
        return switch (kind(path)) {
            case LOCK -> path.substring(LOCKS.length());
            case ELECTION -> path.substring(ELECTIONS.length());
            case SEMAPHORE, OTHER -> path;
        };
    }
}
