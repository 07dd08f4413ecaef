package io.latchkey.server.lock;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.EntryName.EntryKind;
import io.latchkey.server.lock.LockQueue.Entry;
import io.latchkey.server.lock.LockQueue.Kind;
import io.latchkey.server.lock.LockQueue.Mode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.EntryQueue;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the queues of locks in a tree: those of our own client, and those of all clients that name their entries as
 * Curator does. It changes nothing, so any thread may use it.
 */
public final class LockInspector {
    /** The path under which our own client keeps locks. */
    public static final String LOCKS = "/locks/";
    /** The path under which our own client keeps elections. */
    public static final String ELECTIONS = "/elections/";

    /** How many queues are looked at, so that this does not hold up an event loop for long. */
    private static final int LOOKED_MAX = 200_000;

    private static final int OWNER_BYTES_MAX = 200;

    private LockInspector() {}

    /** Which queues come first. */
    public enum Order {
        /** By path, but locks before elections before all others. */
        NAME,
        /** The longest queues first. */
        WAITING
    }

    /**
     * What was found.
     *
     * @param queues the queues that come first in the given order
     * @param total the number of all queues that are in use
     * @param complete false if not all were looked at, so that others might come first
     */
    public record Found(List<LockQueue> queues, int total, boolean complete) {}

    private record Candidate(String path, Kind kind, int size) {}

    /**
     * Looks at all locks that are in use.
     *
     * @param queuesMax how many queues to return at most; 1 or more
     * @param entriesMax how many holders, and how many who wait, to return of each queue at most
     * @param seen whether the caller may see the queue with this path; others are not even counted
     */
    public static Found of(DataTree tree, Order order, int queuesMax, int entriesMax, Predicate<String> seen) {
        Comparator<Candidate> byName = Comparator.comparing(Candidate::kind).thenComparing(Candidate::path);
        Comparator<Candidate> comparator = order == Order.NAME
                ? byName
                : Comparator.comparingInt(Candidate::size).reversed().thenComparing(byName);
        PriorityQueue<Candidate> first = new PriorityQueue<>(comparator.reversed());
        int looked = 0;
        int unseen = 0;
        for (String path : tree.queuePaths()) {
            if (++looked > LOOKED_MAX) {
                break;
            }
            if (!seen.test(path)) {
                unseen++;
                continue;
            }
            first.add(new Candidate(path, kind(path), tree.queue(path).size()));
            if (first.size() > queuesMax) {
                first.poll();
            }
        }
        List<LockQueue> queues = first.stream()
                .sorted(comparator)
                .map(candidate -> describe(tree, candidate.path(), entriesMax))
                .toList();
        return new Found(queues, tree.queuePaths().size() - unseen, looked <= LOOKED_MAX);
    }

    /**
     * One lock.
     *
     * @return null if nobody holds it or waits for it
     */
    public static @Nullable LockQueue at(DataTree tree, String path, int entriesMax) {
        return tree.queue(path).size() == 0 ? null : describe(tree, path, entriesMax);
    }

    private static LockQueue describe(DataTree tree, String path, int entriesMax) {
        EntryQueue queue = tree.queue(path);
        int held = queue.grantedCount();
        // even if many share the lock, some of those who wait are returned too
        List<String> names = queue.first(entriesMax + Math.max(held, 1));
        ZNode parent = tree.node(path);
        List<Entry> holders = new ArrayList<>();
        List<Entry> waiting = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            List<Entry> side = i < held ? holders : waiting;
            ZNode node = parent == null ? null : parent.child(names.get(i));
            if (node != null && side.size() < entriesMax) {
                side.add(entry(names.get(i), node));
            }
        }
        return new LockQueue(
                path, name(path), kind(path), List.copyOf(holders), held, List.copyOf(waiting), queue.size() - held);
    }

    /** One entry in the queue of any lock. */
    public static Entry entry(String name, ZNode node) {
        Mode mode = node.kind() == NodeKind.TOMBSTONE ? Mode.DELAY : mode(name);
        return new Entry(name, mode, node.owner(), node.czxid(), node.stat().ctime(), owner(node));
    }

    private static Mode mode(String name) {
        EntryName entry = EntryName.parse(name);
        if (entry != null && entry.shared()) {
            return Mode.READER;
        }
        return entry != null && entry.kind() == EntryKind.WRITER ? Mode.WRITER : Mode.MUTEX;
    }

    private static String owner(ZNode node) {
        byte[] data = node.data();
        return data == null || data.length > OWNER_BYTES_MAX ? "" : new String(data, StandardCharsets.UTF_8);
    }

    static Kind kind(String path) {
        if (path.startsWith(LOCKS)) {
            return Kind.LOCK;
        }
        return path.startsWith(ELECTIONS) ? Kind.ELECTION : Kind.OTHER;
    }

    /** The name by which people know the lock at that path. */
    public static String name(String path) {
        return switch (kind(path)) {
            case LOCK -> path.substring(LOCKS.length());
            case ELECTION -> path.substring(ELECTIONS.length());
            case OTHER -> path;
        };
    }
}
