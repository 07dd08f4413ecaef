package io.latchkey.server.lock;

import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.PauseEntry;
import io.latchkey.protocol.ZPath;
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
import org.jspecify.annotations.Nullable;

/**
 * Reads the lock queues in a tree: those of the Latchkey client and of any client that names its entries as Curator
 * does. Read-only and thread-safe.
 */
public final class LockInspector {
    /** The root of the Latchkey client's locks. */
    public static final String LOCKS = "/locks/";
    /** The root of the Latchkey client's elections. */
    public static final String ELECTIONS = "/elections/";

    /** The maximum number of queues examined, to avoid stalling an event loop. */
    static final int EXAMINED_MAX = 200_000;

    private static final int OWNER_BYTES_MAX = 200;

    private LockInspector() {}

    /**
     * The result of a listing.
     *
     * @param queues the first queues in the requested order
     * @param total the number of queues in use
     * @param complete false if not all queues were examined, so that others might rank higher
     */
    public record QueueListing(List<LockQueue> queues, int total, boolean complete) {}

    private record Candidate(String path, QueueType kind, long rank) {}

    /**
     * Lists the locks in use.
     *
     * @param queuesMax the maximum number of queues, at least 1
     * @param entriesMax the maximum number of holders, and of waiters, per queue
     * @param seen tests whether the caller may see a queue; hidden queues are not counted
     * @param heldSinceMs returns when the holder with the given entry path was granted its lock
     */
    public static QueueListing list(
            DataTree tree,
            SortOrder order,
            int queuesMax,
            int entriesMax,
            Predicate<String> seen,
            ToLongBiFunction<String, ZNode> heldSinceMs) {
        Comparator<Candidate> comparator = Comparator.comparingLong(Candidate::rank)
                .thenComparing(Candidate::kind)
                .thenComparing(Candidate::path);
        PriorityQueue<Candidate> first = new PriorityQueue<>(comparator.reversed());
        int looked = 0;
        int unseen = 0;
        for (String path : tree.queuePaths()) {
            if (++looked > EXAMINED_MAX) {
                break;
            }
            if (!seen.test(path)) {
                unseen++;
                continue;
            }
            long rank = switch (order) {
                case NAME -> 0;
                case WAITING -> -tree.queue(path).size();
                case HELD -> {
                    String holder = ZPath.child(path, tree.queue(path).first(1).get(0));
                    yield heldSinceMs.applyAsLong(holder, Objects.requireNonNull(tree.node(holder)));
                }
            };
            first.add(new Candidate(path, kind(path), rank));
            if (first.size() > queuesMax) {
                first.poll();
            }
        }
        List<LockQueue> queues = first.stream()
                .sorted(comparator)
                .map(candidate -> describe(tree, candidate.path(), entriesMax))
                .toList();
        return new QueueListing(queues, tree.queuePaths().size() - unseen, looked <= EXAMINED_MAX);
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
        ZNode parent = tree.node(path);
        return parent != null
                && tree.queue(path).names().stream()
                        .map(parent::child)
                        .anyMatch(entry -> entry != null && entry.czxid() == token);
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

    /** Describes one entry of a lock queue. */
    public static LockQueueEntry entry(String name, ZNode node) {
        LockMode mode = node.kind() == NodeKind.TOMBSTONE ? LockMode.DELAY : mode(name);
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
            case OTHER -> path;
        };
    }
}
