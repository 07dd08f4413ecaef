package io.latchkey.server.lock;

import io.latchkey.protocol.CuratorLatches;
import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.PauseEntry;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.lock.history.Hold;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.EntryQueue;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks all locks incrementally, maintains their metrics and reports each hold that ends. A transaction that changes no entry costs only a check of
 * the changed znode names, and each changed entry costs a few lookups. Confined to one thread, except for {@link
 * #grantedMs} and {@link #ownerOf}.
 */
final class LockTracker {
    /** The marker that Latchkey clients write to an entry before deleting it at the maximum hold time. */
    private static final String MAX_HOLD = "__MAX_HOLD__";

    private static final int TOP = 10;
    /** The maximum number of grant times retained. Beyond it, the start of a hold that had to wait is unknown. */
    private static final int GRANTS_MAX = 100_000;
    /** The maximum number of session owners retained, each of at most 200 bytes. */
    private static final int OWNERS_MAX = 2_000;

    private final Map<String, Integer> waitingByQueue = new HashMap<>();
    /** The waiting entries, by session. */
    final WaitTable waits = new WaitTable();
    /** The grant times of entries that had to wait, by entry path. */
    private final Map<String, Long> granted = new ConcurrentHashMap<>();

    /** The owner of each session's first observed entry, retained until the session ends. */
    private final Map<Long, String> owners = new ConcurrentHashMap<>();

    /** The original owners of entries whose data a marker or a release request has replaced, by entry path. */
    private final Map<String, String> replacedOwners = new HashMap<>();

    private final Consumer<Hold> onEnded;
    private final Map<ReleaseCause, Long> ended = new EnumMap<>(ReleaseCause.class);
    private final DurationHistogram waitTimes = new DurationHistogram();
    private final DurationHistogram holdTimes = new DurationHistogram();
    /** Every grant after this zxid was observed. */
    private volatile long seenFromZxid;

    private long changes;
    private int inUse;
    private long held;
    private long waiting;
    private long immediateGrants;
    private long grantsAfterWait;
    private long withdrawn;

    LockTracker(Consumer<Hold> onEnded) {
        this.onEnded = onEnded;
        clearCounters();
    }

    void clearCounters() {
        immediateGrants = 0;
        grantsAfterWait = 0;
        withdrawn = 0;
        waitTimes.clear();
        holdTimes.clear();
        for (ReleaseCause end : ReleaseCause.values()) {
            ended.put(end, 0L);
        }
    }

    /** Restarts from a tree whose history is unknown. */
    void reset(DataTree tree) {
        waitingByQueue.clear();
        waits.clear();
        granted.clear();
        replacedOwners.clear();
        owners.keySet().removeIf(session -> tree.session(session) == null);
        seenFromZxid = tree.zxid();
        changes++;
        inUse = tree.queuePaths().size();
        held = 0;
        waiting = 0;
        for (String path : tree.queuePaths()) {
            EntryQueue queue = tree.queue(path);
            int holders = queue.grantedCount();
            held += holders;
            if (queue.size() > holders) {
                addWaiting(path, queue.size() - holders);
                ZNode parent = tree.node(path);
                for (String name : queue.names().subList(holders, queue.size())) {
                    ZNode node = parent == null ? null : parent.child(name);
                    if (node != null) {
                        waits.add(node.owner(), ZPath.child(path, name), node.czxid());
                    }
                }
            }
        }
    }

    /** Restores what was known about holds before a {@link #reset}, and returns those that have ended since. */
    List<Hold> restore(DataTree tree, List<Hold> known) {
        Map<String, Map<Long, Hold>> byPath = new LinkedHashMap<>();
        known.forEach(hold ->
                byPath.computeIfAbsent(hold.path(), path -> new HashMap<>()).put(hold.token(), hold));
        List<Hold> gone = new ArrayList<>();
        byPath.forEach((path, byToken) -> {
            holds(tree, path).forEach((entry, now) -> {
                Hold was = byToken.remove(now.token());
                if (was != null && was.startMs() != Hold.UNOBSERVED) {
                    granted.put(entry, was.startMs());
                }
                if (was != null && !was.owner().equals(now.owner())) {
                    replacedOwners.put(entry, was.owner());
                }
            });
            gone.addAll(byToken.values());
        });
        return gone;
    }

    /** Returns the open holds of a lock in the tracked tree, by entry path. */
    Map<String, Hold> holds(DataTree tree, String path) {
        Map<String, Hold> holds = new LinkedHashMap<>();
        EntryQueue queue = tree.queue(path);
        for (String name : queue.first(SemaphoreLayout.ofQueue(tree, path) == null ? queue.grantedCount() : 0)) {
            String entry = ZPath.child(path, name);
            ZNode node = tree.node(entry);
            if (node != null && isClients(name, node) && LeaderLatches.latchBefore(tree, path, name) == null) {
                holds.put(entry, hold(path, entry, node, Long.MAX_VALUE, Hold.Outcome.HELD));
            }
        }
        return holds;
    }

    private Hold hold(String path, String entry, ZNode node, long endMs, Hold.Outcome outcome) {
        EntryKind kind = Objects.requireNonNull(EntryName.parse(entry)).kind();
        String owner = node.version() == 0 ? null : replacedOwners.get(entry);
        Long startMs = grantedMs(entry, node.czxid(), node.ctime());
        return new Hold(
                path,
                node.czxid(),
                node.owner(),
                owner != null ? owner : LockInspector.owner(node),
                kind.shared() ? Hold.Mode.READER : kind == EntryKind.WRITER ? Hold.Mode.WRITER : Hold.Mode.MUTEX,
                node.ctime(),
                startMs == null ? Hold.UNOBSERVED : startMs,
                endMs,
                outcome);
    }

    /** One transaction's effect on one queue. */
    private static final class QueueChange {
        final List<Change.Created> created = new ArrayList<>();
        final List<Change.Deleted> deleted = new ArrayList<>();
    }

    /** @param before the tree immediately before the transaction */
    void apply(DataTree before, Committed committed) {
        Map<String, QueueChange> queues = null;
        ReleaseCause sessionEnd = null;
        boolean forced = false;
        for (Change change : committed.changes()) {
            switch (change) {
                case Change.SessionClosed closed -> {
                    owners.remove(closed.id());
                    sessionEnd = causeOf(closed, committed);
                }
                case Change.Created created -> {
                    forced |= created.path().startsWith(ForcedReleases.PATH_PREFIX);
                    if (EntryQueue.isEntry(created.path(), created.node().kind())) {
                        queues = queues == null ? new LinkedHashMap<>() : queues;
                        touched(queues, created.path()).created.add(created);
                        rememberOwner(created.node());
                    }
                }
                case Change.Deleted deleted
                when EntryQueue.isEntry(deleted.path(), deleted.was().kind()) -> {
                    queues = queues == null ? new LinkedHashMap<>() : queues;
                    touched(queues, deleted.path()).deleted.add(deleted);
                }
                case Change.Deleted deleted
                when CuratorLatches.isLatch(deleted.path()) ->
                    latchLeft(ZPath.parent(deleted.path()), before, committed);
                case Change.Deleted deleted when EntryName.isPermit(deleted.path()) -> granted.remove(deleted.path());
                case Change.DataChanged changed
                when EntryQueue.isEntry(changed.path(), changed.node().kind()) -> {
                    ZNode was = before.node(changed.path());
                    if (was != null && replacedOwners.size() < OWNERS_MAX) {
                        replacedOwners.putIfAbsent(changed.path(), LockInspector.owner(was));
                    }
                }
                case Change.Deleted _,
                        Change.DataChanged _,
                        Change.AclChanged _,
                        Change.SessionOpened _,
                        Change.SessionAttached _ -> {}
            }
        }
        if (queues == null) {
            return;
        }
        changes++;
        inUse = committed.tree().queuePaths().size();
        ReleaseCause end = sessionEnd != null ? sessionEnd : forced ? ReleaseCause.FORCED : null;
        queues.forEach((path, touched) -> apply(path, touched, before, committed, end));
    }

    /**
     * Every end that loses a session's locks is an expiry. A server closes a session only to delete a lease, which is
     * how HTTP clients release their locks.
     */
    private static ReleaseCause causeOf(Change.SessionClosed closed, Committed committed) {
        if (closed.expired()) {
            return ReleaseCause.SESSION_EXPIRED;
        }
        return committed.txn().sessionId() == closed.id() ? ReleaseCause.SESSION_CLOSED : ReleaseCause.RELEASED;
    }

    /** Starts the term of a candidate that its queue had granted, but that had to wait for a Curator latch. */
    private void latchLeft(String path, DataTree before, Committed committed) {
        Set<String> leaders = holds(before, path).keySet();
        for (String entry : holds(committed.tree(), path).keySet()) {
            if (!leaders.contains(entry)) {
                rememberGrant(entry, committed);
            }
        }
    }

    private void rememberGrant(String entry, Committed committed) {
        if (granted.size() < GRANTS_MAX) {
            granted.put(entry, committed.txn().timeMs());
        } else {
            seenFromZxid = committed.zxid();
        }
    }

    private void rememberOwner(ZNode entry) {
        if (entry.owner() != 0 && owners.size() < OWNERS_MAX) {
            owners.computeIfAbsent(entry.owner(), session -> LockInspector.owner(entry));
        }
    }

    /** Returns the owner that a session reported in a lock request, or an empty string. Thread-safe. */
    String ownerOf(long session) {
        return owners.getOrDefault(session, "");
    }

    private static QueueChange touched(Map<String, QueueChange> queues, String entry) {
        return queues.computeIfAbsent(ZPath.parent(entry), path -> new QueueChange());
    }

    private void apply(
            String path, QueueChange touched, DataTree before, Committed committed, @Nullable ReleaseCause end) {
        EntryQueue was = before.queue(path);
        EntryQueue now = committed.tree().queue(path);
        boolean holderGone = false;
        boolean exclusiveGone = false;
        for (Change.Deleted deleted : touched.deleted) {
            String name = ZPath.name(deleted.path());
            if (before.node(deleted.path()) == null) {
                touched.created.removeIf(created -> created.path().equals(deleted.path()));
                continue; // Created and deleted within the transaction.
            }
            exclusiveGone |= isExclusive(name);
            if (was.isGranted(name)) {
                holderGone = true;
                ended(path, deleted, before, committed, end);
            } else {
                withdrawn++;
                stopWaiting(path, deleted.path(), deleted.was().owner());
            }
            replacedOwners.remove(deleted.path());
        }
        boolean jumped = false;
        Set<String> fresh = new LinkedHashSet<>();
        for (Change.Created created : touched.created) {
            String name = ZPath.name(created.path());
            fresh.add(name);
            if (now.isGranted(name)) {
                held++;
                if (isClients(name, created.node())) {
                    immediateGrants++;
                    waitTimes.record(0);
                }
                jumped |= isExclusive(name) && was.size() > 0;
            } else {
                addWaiting(path, 1);
                waits.add(created.node().owner(), created.path(), created.node().czxid());
            }
        }
        if (jumped) {
            displace(path, was, now, committed);
        }
        // If one of several readers leaves, the others already hold the lock and the waiters keep waiting.
        if (exclusiveGone || (holderGone && !now.first(1).stream().allMatch(was::isGranted))) {
            grantNext(path, was, now, committed, fresh);
        }
    }

    /**
     * Handles a manually created entry with the lowest sequence number, which displaces the holders and makes them wait
     * again.
     */
    private void displace(String path, EntryQueue was, EntryQueue now, Committed committed) {
        for (String name : was.first(was.grantedCount())) {
            String entry = ZPath.child(path, name);
            ZNode node = committed.tree().node(entry);
            if (node != null && !now.isGranted(name)) {
                if (isClients(name, node)) {
                    onEnded.accept(hold(path, entry, node, committed.txn().timeMs(), Hold.Outcome.REMOVED));
                }
                held--;
                granted.remove(entry);
                addWaiting(path, 1);
                waits.add(node.owner(), entry, node.czxid());
            }
        }
    }

    /** A tombstone or a pause entry is not a grant; it only blocks the lock. */
    private static boolean isClients(String name, ZNode entry) {
        return entry.kind() != NodeKind.TOMBSTONE && !PauseEntry.hasName(name);
    }

    private static boolean isExclusive(String name) {
        EntryName entry = EntryName.parse(name);
        return entry != null && !entry.shared();
    }

    private void ended(
            String path, Change.Deleted deleted, DataTree before, Committed committed, @Nullable ReleaseCause end) {
        held--;
        if (!isClients(ZPath.name(deleted.path()), deleted.was())) {
            return;
        }
        long owner = deleted.was().owner();
        ReleaseCause byOwner =
                deleted.was().version() > 0 && LockInspector.text(deleted.was()).startsWith(MAX_HOLD)
                        ? ReleaseCause.MAX_HOLD
                        : ReleaseCause.RELEASED;
        ReleaseCause how = end != null ? end : committed.txn().sessionId() == owner ? byOwner : ReleaseCause.REMOVED;
        ended.merge(how, 1L, Long::sum);
        Hold hold = hold(path, deleted.path(), deleted.was(), committed.txn().timeMs(), how.outcome);
        granted.remove(deleted.path());
        if (hold.startMs() != Hold.UNOBSERVED) {
            holdTimes.record(hold.endMs() - hold.startMs());
        }
        SemaphoreLayout semaphore = SemaphoreLayout.ofQueue(before, path);
        if (semaphore != null) {
            confirmPermit(semaphore, before, committed);
        } else if (SemaphoreLayout.ofQueue(committed.tree(), path) == null
                && LeaderLatches.latchBefore(before, path, ZPath.name(deleted.path())) == null) {
            onEnded.accept(hold);
        }
    }

    /** A permit of Curator is older than its grant, which is when its owner leaves the queue. */
    private void confirmPermit(SemaphoreLayout semaphore, DataTree before, Committed committed) {
        String name = semaphore.unconfirmed(before);
        String permit = name == null ? null : ZPath.child(semaphore.permits(), name);
        if (permit != null && committed.tree().node(permit) != null) {
            rememberGrant(permit, committed);
        }
    }

    /** Counts the entries that are granted because others have left. */
    private void grantNext(String path, EntryQueue was, EntryQueue now, Committed committed, Set<String> fresh) {
        ZNode parent = committed.tree().node(path);
        if (parent == null) {
            return;
        }
        for (String name : now.first(now.grantedCount())) {
            ZNode node = parent.child(name);
            if (node == null || fresh.contains(name) || was.isGranted(name)) {
                continue;
            }
            String entry = ZPath.child(path, name);
            held++;
            grantsAfterWait++;
            waitTimes.record(committed.txn().timeMs() - node.stat().ctime());
            // Must precede stopWaiting(), or grantedMs() could mistake this for an immediate grant.
            rememberGrant(entry, committed);
            stopWaiting(path, entry, node.owner());
        }
    }

    private void addWaiting(String path, int more) {
        waiting += more;
        waitingByQueue.merge(path, more, Integer::sum);
    }

    private void stopWaiting(String path, String entry, long session) {
        waiting--;
        waitingByQueue.computeIfPresent(path, (p, n) -> n <= 1 ? null : n - 1);
        waits.remove(session, entry);
    }

    /**
     * Returns when a holder was granted its lock in epoch milliseconds, or null if the grant was not observed.
     * Thread-safe.
     */
    @Nullable
    Long grantedMs(String entry, long czxid, long ctimeMs) {
        if (waits.isWaiting(entry)) {
            return null;
        }
        Long after = granted.get(entry);
        if (after != null) {
            return after;
        }
        return czxid > seenFromZxid ? ctimeMs : null;
    }

    /** Returns a counter that increases with each transaction that touches a lock, and on reset. */
    long changes() {
        return changes;
    }

    /** @param tree the tracked tree */
    LockStats stats(DataTree tree) {
        Map<String, Integer> waitingByLock = new HashMap<>(waitingByQueue);
        int locks = inUse;
        long holders = held;
        long waiters = waiting;
        // The holders of a semaphore are its permits, and the first entry of its queue waits like the others.
        for (String permits : tree.leasePaths()) {
            SemaphoreLayout semaphore = SemaphoreLayout.ofPermits(tree, permits);
            if (semaphore == null) {
                continue;
            }
            EntryQueue queue = tree.queue(semaphore.queue());
            holders += tree.leaseCount(permits) - (semaphore.unconfirmed(tree) == null ? 0 : 1) - queue.grantedCount();
            waiters += queue.grantedCount();
            if (queue.size() == 0) {
                locks++;
            } else {
                waitingByLock.remove(semaphore.queue());
                waitingByLock.merge(semaphore.path(), queue.size(), Integer::sum);
            }
        }
        List<QueueLength> top = waitingByLock.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(TOP)
                .map(e -> new QueueLength(e.getKey(), e.getValue()))
                .toList();
        return new LockStats(
                locks,
                holders,
                waiters,
                waitingByLock.size(),
                immediateGrants,
                grantsAfterWait,
                withdrawn,
                Map.copyOf(ended),
                waitTimes.snapshot(),
                holdTimes.snapshot(),
                top);
    }

    /** Returns the locks that have waiters. */
    Set<String> contended() {
        return waitingByQueue.keySet();
    }
}
