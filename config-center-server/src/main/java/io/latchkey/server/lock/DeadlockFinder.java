package io.latchkey.server.lock;

import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.HeldLocksMarker;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.lock.Deadlock.Wait;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.EntryQueue;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds cycles in the wait-for graph. A writer waits for all holders of its lock, and a reader waits for the first
 * writer ahead of it. The entries in between wait for the same ones and can be ignored, so the cost depends on the
 * number of contended locks and their holders, not on the length of the queues.
 *
 * <p>Two graphs are searched. In the first, the nodes are blocked threads, identified by waits that carry a
 * {@link HeldLocksMarker}; a cycle there is a <em>certain</em> deadlock. In the second, the nodes are sessions; a cycle there
 * is a <em>possible</em> deadlock, because another thread of a session may still release the lock.
 *
 * <p>The second graph omits a session's waits for itself, election candidates, and waits of a stock client that has
 * since acquired another lock: its calls block, so that was another thread.
 */
final class DeadlockFinder {
    private static final int FOUND_MAX = 100;
    /** Identifies our client's candidates, including those under a custom election root. */
    private static final String CANDIDATE = "-" + EntryName.CANDIDATE + EntryKind.LOCK.mark();
    /** Matches the entry names of Curator and kazoo. Our UUIDs have version 8. */
    private static final Pattern STOCK = Pattern.compile(
            "_c_[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}-.*|[0-9a-f]{32}__r?lock__-?\\d+");

    /** The maximum number of readers examined per lock. */
    private static final int HOLDERS_MAX = 1_000;

    private final DataTree tree;
    private final WaitTable waits;
    /** For each lock that is waited for: the entries that block others. */
    private final Map<String, Blockers> blockers = new HashMap<>();

    /** For each session the first of its entries that block others. */
    private final Map<Long, Long> firstBlocking = new HashMap<>();

    private final TreeSet<Long> suspects = new TreeSet<>();
    /** The paths of the entries that carry a mark, by token. The entries of a multi-lock share one token. */
    private final Map<Long, List<String>> markedWaits = new HashMap<>();
    /** For each entry that cannot leave its queue until a marked wait ends: the token of that wait. */
    private final Map<Owned, Long> blockedBy = new HashMap<>();

    private final List<Deadlock> found = new ArrayList<>();
    private final Set<String> identities = new HashSet<>();

    /** Includes the session, so that a mark cannot make claims about another client's entries. */
    private record Owned(long session, long token) {}

    /** An entry that blocks others. */
    private record Entry(String name, long session, long token, boolean holds) {}

    /** @param first the first exclusive entry, null if there is none */
    private record Blockers(List<Entry> holders, @Nullable Entry first) {}

    /** The waiting entry with the given path and token is blocked by another entry, which belongs to node {@code next}. */
    private record Edge(String entry, long token, Entry blocker, long next) {}

    private DeadlockFinder(DataTree tree, WaitTable waits) {
        this.tree = tree;
        this.waits = waits;
    }

    /**
     * Finds at most 100 distinct cycles, certain ones first. Of cycles that share sessions, at least one is found.
     *
     * @param contended paths of the locks that are waited for
     */
    static List<Deadlock> find(DataTree tree, WaitTable waits, Iterable<String> contended) {
        DeadlockFinder finder = new DeadlockFinder(tree, waits);
        for (String path : contended) {
            finder.readQueue(path);
        }
        finder.suspects.forEach(finder::readMarks);
        finder.search(new TreeSet<>(finder.markedWaits.keySet()), finder::threadEdges, true);
        finder.search(finder.suspects, finder::sessionEdges, false);
        return List.copyOf(finder.found);
    }

    private void readQueue(String path) {
        ZNode parent = tree.node(path);
        EntryQueue queue = tree.queue(path);
        // The first in a semaphore's queue waits too, and any one of the holders can end that wait.
        if (parent == null || queue.size() == 0 || SemaphoreLayout.ofQueue(tree, path) != null) {
            return;
        }
        List<String> names = queue.first(Math.min(HOLDERS_MAX, queue.grantedCount()) + 1);
        List<Entry> holders = new ArrayList<>();
        Entry first = null;
        for (String name : names) {
            ZNode node = parent.child(name);
            EntryName parsed = EntryName.parse(name);
            if (node == null || parsed == null || node.owner() == 0) {
                continue; // An entry without a session cannot be waiting.
            }
            Entry entry = new Entry(name, node.owner(), node.czxid(), queue.isGranted(name));
            if (entry.holds()) {
                holders.add(entry);
            }
            first = first == null && !parsed.shared() ? entry : first;
            if (!waits.of(node.owner()).isEmpty()) {
                suspects.add(node.owner());
            }
        }
        holders.forEach(this::blocks);
        if (first != null) {
            blocks(first);
        }
        blockers.put(path, new Blockers(holders, first));
    }

    private void blocks(Entry entry) {
        firstBlocking.merge(entry.session(), entry.token(), Math::min);
    }

    private void readMarks(long session) {
        waits.of(session).forEach((entry, token) -> {
            List<Long> held = HeldLocksMarker.parse(ZPath.name(entry));
            if (!held.isEmpty()) {
                markedWaits.computeIfAbsent(token, ignored -> new ArrayList<>()).add(entry);
                blockedBy.put(new Owned(session, token), token);
                held.forEach(czxid -> blockedBy.merge(new Owned(session, czxid), token, Math::max));
            }
        });
    }

    /** Iterative depth-first search. An edge back to a node on the current path closes a cycle. */
    private void search(SortedSet<Long> nodes, LongFunction<List<Edge>> edgesOf, boolean certain) {
        Set<Long> done = new HashSet<>();
        for (long start : nodes) {
            List<Edge> way = new ArrayList<>();
            List<List<Edge>> open = new ArrayList<>();
            Map<Long, Integer> place = new TreeMap<>();
            if (!done.contains(start)) {
                place.put(start, 0);
                open.add(inSearchOrder(edgesOf.apply(start)));
            }
            while (!open.isEmpty() && identities.size() < FOUND_MAX) {
                List<Edge> rest = open.getLast();
                if (rest.isEmpty()) {
                    open.removeLast();
                    long left = way.isEmpty() ? start : way.removeLast().next();
                    place.remove(left);
                    done.add(left);
                    continue;
                }
                Edge edge = rest.removeLast();
                Integer back = place.get(edge.next());
                if (back != null) {
                    List<Edge> cycle = new ArrayList<>(way.subList(back, way.size()));
                    cycle.add(edge);
                    add(new Deadlock(fromOldestWait(cycle), certain));
                } else if (!done.contains(edge.next())) {
                    way.add(edge);
                    place.put(edge.next(), way.size());
                    open.add(inSearchOrder(edgesOf.apply(edge.next())));
                }
            }
        }
    }

    /** Many waiters can close the same cycle. A duplicate is kept only if it offers a wait that may be aborted. */
    private void add(Deadlock deadlock) {
        if (identities.add(deadlock.identity()) || DeadlockBreaker.victim(deadlock) != null) {
            found.add(deadlock);
        }
    }

    private List<Wait> fromOldestWait(List<Edge> cycle) {
        Edge first = Collections.min(cycle, Comparator.comparingLong(Edge::token));
        Collections.rotate(cycle, -cycle.indexOf(first));
        List<Wait> waiting = new ArrayList<>();
        for (Edge edge : cycle) {
            ZNode node = Objects.requireNonNull(tree.node(edge.entry()), "an entry that waits is in the tree");
            waiting.add(waiting(edge, node));
        }
        return List.copyOf(waiting);
    }

    private List<Edge> sessionEdges(long session) {
        List<Edge> edges = new ArrayList<>();
        waits.of(session).forEach((entry, token) -> {
            for (Entry blocker : isNonBlocking(session, entry, token) ? List.<Entry>of() : blockersOf(entry)) {
                if (blocker.session() != session && suspects.contains(blocker.session())) {
                    edges.add(new Edge(entry, token, blocker, blocker.session()));
                }
            }
        });
        return edges;
    }

    /** Omits a thread's wait for itself, which the client detects and fails. */
    private List<Edge> threadEdges(long token) {
        List<Edge> edges = new ArrayList<>();
        for (String entry : markedWaits.getOrDefault(token, List.of())) {
            for (Entry blocker : blockersOf(entry)) {
                Long next = blockedBy.get(new Owned(blocker.session(), blocker.token()));
                if (next != null && next != token) {
                    edges.add(new Edge(entry, token, blocker, next));
                }
            }
        }
        return edges;
    }

    private List<Entry> blockersOf(String entry) {
        Blockers ahead = blockers.get(ZPath.parent(entry));
        EntryName name = EntryName.parse(entry);
        if (ahead == null || name == null) {
            return List.of();
        }
        return !name.shared() ? ahead.holders() : ahead.first() == null ? List.of() : List.of(ahead.first());
    }

    /** The search takes edges from the end of the list, so the oldest wait goes last. */
    private static List<Edge> inSearchOrder(List<Edge> edges) {
        edges.sort(Comparator.comparingLong(Edge::token)
                .thenComparingLong(Edge::next)
                .reversed());
        return edges;
    }

    /** Whether the owner of an entry continues to work while the entry waits. */
    private boolean isNonBlocking(long session, String path, long token) {
        String entry = ZPath.name(path);
        return path.startsWith(LockInspector.ELECTIONS)
                || entry.contains(CANDIDATE)
                || (token < firstBlocking.getOrDefault(session, 0L)
                        && STOCK.matcher(entry).matches());
    }

    private static Wait waiting(Edge edge, ZNode node) {
        String name = ZPath.name(edge.entry());
        return new Wait(
                node.owner(),
                LockInspector.entry(name, node).owner(),
                ZPath.parent(edge.entry()),
                name,
                node.czxid(),
                node.stat().ctime(),
                edge.blocker().name(),
                edge.blocker().token(),
                edge.blocker().holds());
    }
}
