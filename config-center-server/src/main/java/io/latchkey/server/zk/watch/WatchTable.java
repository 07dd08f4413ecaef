package io.latchkey.server.zk.watch;

import io.latchkey.protocol.CuratorLatches;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.common.BufferCharge;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.delivery.AnonymousSubscribers;
import io.latchkey.server.monitoring.MinAvgMax;
import io.latchkey.server.monitoring.ServerReport;
import io.latchkey.server.monitoring.WatchList;
import io.latchkey.server.monitoring.WatchStats;
import io.latchkey.server.zk.stats.MinAvgMaxRecorder;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.HiddenDefaultNodes;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one event loop's connections. Data watches (from exists and getData) and child watches are stored
 * separately. A persistent watch is one of each, and a recursive watch is a data watch.
 *
 * <p>Confined to its event loop, except for the statistics, which any thread may read.
 */
public final class WatchTable {
    /** The map entries of one watch, without its path. Measured: 230 bytes. */
    private static final int WATCH_BYTES = 240;

    /**
     * A connection with more watches than this is rejected a sixteenth of the account earlier than others, so that a
     * client that leaks watches does not affect them. It also cannot use the account's reserve for lock waiters.
     */
    private static final int FEW_WATCHES = 64;

    private final MemoryAccount account;
    private final BufferCharge charge;
    private final ConfigWatchers configWatchers;
    private final int watchesMax;
    private final int watchesMaxEach;
    private final WatchIndex nodes = new WatchIndex();
    private final WatchIndex children = new WatchIndex();

    /** The number of watchers notified per event. */
    private final Map<EventType, MinAvgMaxRecorder> fanOut = Map.of(
            EventType.CREATED, new MinAvgMaxRecorder(),
            EventType.DELETED, new MinAvgMaxRecorder(),
            EventType.DATA, new MinAvgMaxRecorder(),
            EventType.CHILDREN, new MinAvgMaxRecorder());

    private final AtomicInteger total = new AtomicInteger();
    private final AtomicInteger ofNodes = new AtomicInteger();
    private final AtomicInteger paths = new AtomicInteger();
    private final AtomicInteger watchers = new AtomicInteger();

    /** @param watchesMaxEach the limit per watcher */
    public WatchTable(int watchesMax, int watchesMaxEach, MemoryAccount account, AnonymousSubscribers anonymous) {
        this.configWatchers = new ConfigWatchers(anonymous);
        this.account = account;
        this.charge = new BufferCharge(account);
        this.watchesMax = watchesMax;
        this.watchesMaxEach = watchesMaxEach;
    }

    /**
     * Returns whether {@code watcher} may set {@code count} more watches, whose paths have this total length.
     *
     * @param forLocks whether they may use the reserve for lock holders and waiters
     */
    public boolean hasCapacity(WatchingConnection watcher, long count, long pathLengths, boolean forLocks) {
        long own = nodes.sizeOf(watcher) + children.sizeOf(watcher) + count;
        if (nodes.size + children.size + count > watchesMax || own > watchesMaxEach) {
            return false;
        }
        long bytes = bytes(count, pathLengths);
        boolean fits = own > FEW_WATCHES
                ? account.hasCapacity(bytes + account.limit() / 16)
                : forLocks ? account.hasReservedCapacity(bytes) : account.hasCapacity(bytes);
        if (!fits) {
            account.rejected();
        }
        return fits;
    }

    private static long bytes(long count, long pathLengths) {
        return count * WATCH_BYTES + 2 * pathLengths;
    }

    /** Returns whether waiters for locks, elections and semaphores watch znodes of this kind: entries and their parents. */
    public static boolean isLockNode(@Nullable ZNode node) {
        return node != null && node.kind() != NodeKind.PERSISTENT;
    }

    /** Returns the error for setting a watch at {@code path}, or null if it is allowed. */
    public @Nullable ErrorCode admissionError(String path, WatchingConnection watcher, boolean forLock) {
        return hasCapacity(watcher, 2, 2L * path.length(), forLock) ? null : ErrorCode.THROTTLED;
    }

    /** Returns the path of each data watch and each child watch of the watcher. */
    public Stream<String> pathsOf(WatchingConnection watcher) {
        return Stream.concat(
                nodes.byWatcher.getOrDefault(watcher, Set.of()).stream(),
                children.byWatcher.getOrDefault(watcher, Set.of()).stream());
    }

    public boolean isEmpty() {
        return nodes.size + children.size == 0;
    }

    public void addNodeWatch(String path, WatchingConnection watcher) {
        nodes.add(path, watcher, WatchMode.ONE_SHOT);
        configWatchers.add(path, watcher, false);
        publish();
    }

    public void addChildWatch(String path, WatchingConnection watcher) {
        children.add(path, watcher, WatchMode.ONE_SHOT);
        configWatchers.add(path, watcher, false);
        publish();
    }

    /** @param mode any mode except ONE_SHOT */
    public void addPersistent(String path, WatchingConnection watcher, WatchMode mode) {
        nodes.add(path, watcher, mode);
        configWatchers.add(path, watcher, mode == WatchMode.RECURSIVE);
        if (mode == WatchMode.PERSISTENT) {
            children.add(path, watcher, mode);
        }
        publish();
    }

    public boolean has(String path, WatchingConnection watcher, WatchSelection selection) {
        return switch (selection) {
            case CHILDREN -> children.has(path, watcher, WatchMode.ONE_SHOT);
            case DATA -> nodes.has(path, watcher, WatchMode.ONE_SHOT);
            case PERSISTENT -> nodes.has(path, watcher, WatchMode.PERSISTENT);
            case RECURSIVE -> nodes.has(path, watcher, WatchMode.RECURSIVE);
            case ANY -> nodes.has(path, watcher, null) || children.has(path, watcher, null);
        };
    }

    /** Removes watches. Returns false if there were none. */
    public boolean remove(String path, WatchingConnection watcher, WatchSelection selection) {
        boolean removed = switch (selection) {
            case CHILDREN -> children.remove(path, watcher, WatchMode.ONE_SHOT);
            case DATA -> nodes.remove(path, watcher, WatchMode.ONE_SHOT);
            case PERSISTENT -> removeBoth(path, watcher, WatchMode.PERSISTENT);
            case RECURSIVE -> nodes.remove(path, watcher, WatchMode.RECURSIVE);
            case ANY -> removeBoth(path, watcher, null);
        };
        publish();
        return removed;
    }

    private boolean removeBoth(String path, WatchingConnection watcher, @Nullable WatchMode mode) {
        boolean ofChildren = children.remove(path, watcher, mode);
        return nodes.remove(path, watcher, mode) || ofChildren;
    }

    public void removeAll(WatchingConnection watcher) {
        nodes.removeAll(watcher);
        children.removeAll(watcher);
        configWatchers.remove(watcher);
        publish();
    }

    /**
     * Returns whether an HTTP campaign has only raised the version of its entry. A Curator latch that waits for the
     * entry does not renew its watch after a data event, so it would miss the deletion and never lead.
     */
    private static boolean isCampaignRewrite(Change.DataChanged change, DataTree before) {
        ZNode was = CuratorLatches.hasFirstRank(change.path()) ? before.node(change.path()) : null;
        return was != null && Arrays.equals(was.data(), change.node().data());
    }

    /** Notifies the watchers of the transaction's changes. {@code before} is the tree before the transaction. */
    public void fire(Committed committed, DataTree before) {
        if (isEmpty()) {
            return;
        }
        Firing firing = new Firing();
        List<Change> changes = committed.changes();
        for (int i = 0; i < changes.size(); i++) {
            switch (changes.get(i)) {
                case Change.DataChanged c
                when !isCampaignRewrite(c, before) ->
                    firing.ofNode(EventType.DATA, c.path(), c.node().acl());
                case Change.Created c -> {
                    firing.ofNode(EventType.CREATED, c.path(), c.node().acl());
                    firing.ofParent(c.path(), committed.tree(), before);
                }
                // A hidden default znode is deleted only to be replaced, so it sends no event.
                case Change.Deleted c
                when !HiddenDefaultNodes.isUnused(c.was()) -> {
                    firing.ofNode(EventType.DELETED, c.path(), c.was().acl());
                    firing.ofParent(c.path(), committed.tree(), before);
                }
                case Change.OfNode _, Change.SessionOpened _, Change.SessionAttached _, Change.SessionClosed _ -> {}
            }
        }
        firing.notifyWatchers(committed.zxid());
        publish();
    }

    /** The watches at one path that an event can trigger. */
    private record Watched(WatchIndex index, String path, boolean recursiveOnly) {}

    /**
     * The events of one transaction, by watched path. The watchers of a path share its list, so the work here is the sum
     * of the events and the watches, not their product.
     */
    private final class Firing {
        private final Map<Watched, List<WatchEvent>> events = new LinkedHashMap<>();
        private int count;

        void ofNode(EventType type, String path, List<Acl> acl) {
            WatchEvent event = new WatchEvent(count++, type, path, path, acl);
            add(nodes, path, false, event);
            if (type == EventType.DELETED) {
                add(children, path, false, event);
            }
            for (String above = path; nodes.recursive > 0 && above.length() > 1; ) {
                above = ZPath.parent(above);
                add(nodes, above, true, event);
            }
        }

        void ofParent(String path, DataTree after, DataTree before) {
            String parent = ZPath.parent(path);
            if (children.byPath.containsKey(parent)) {
                ZNode node = after.node(parent);
                if (node == null) {
                    node = before.node(parent); // The parent is deleted later in the same transaction.
                }
                List<Acl> acl = node == null ? null : node.acl();
                add(children, parent, false, new WatchEvent(count++, EventType.CHILDREN, parent, path, acl));
            }
        }

        private void add(WatchIndex index, String path, boolean recursiveOnly, WatchEvent event) {
            if (index.byPath.containsKey(path)) {
                events.computeIfAbsent(new Watched(index, path, recursiveOnly), _ -> new ArrayList<>(1))
                        .add(event);
            }
        }

        void notifyWatchers(long zxid) {
            if (events.isEmpty()) {
                return;
            }
            Map<WatchingConnection, List<List<WatchEvent>>> byWatcher = new LinkedHashMap<>();
            events.forEach((watched, all) -> {
                int notified = watched.index()
                        .trigger(
                                watched,
                                all,
                                (watcher, triggered) -> byWatcher
                                        .computeIfAbsent(watcher, _ -> new ArrayList<>(1))
                                        .add(triggered));
                if (notified > 0) {
                    all.forEach(event ->
                            Objects.requireNonNull(fanOut.get(event.type())).add(notified));
                }
            });
            byWatcher.forEach((watcher, lists) -> watcher.onEvents(zxid, () -> merged(lists)));
        }

        /** A client with several matching watches receives an event once. */
        private static List<WatchEvent> merged(List<List<WatchEvent>> lists) {
            return lists.size() == 1
                    ? lists.getFirst()
                    : lists.stream()
                            .flatMap(List::stream)
                            .distinct()
                            .sorted(Comparator.comparingInt(WatchEvent::position))
                            .toList();
        }
    }

    private void publish() {
        charge.resize(nodes.bytes + children.bytes + configWatchers.bytes());
        total.lazySet(nodes.size + children.size);
        ofNodes.lazySet(nodes.size);
        paths.lazySet(nodes.byPath.size());
        watchers.lazySet(nodes.byWatcher.size());
    }

    /** Thread-safe. */
    public WatchStats stats() {
        return new WatchStats(total.get(), ofNodes.get(), paths.get(), watchers.get(), fanOut());
    }

    private ServerReport.WatchFanOut fanOut() {
        return new ServerReport.WatchFanOut(
                fanOut(EventType.CREATED),
                fanOut(EventType.DELETED),
                fanOut(EventType.DATA),
                fanOut(EventType.CHILDREN));
    }

    private MinAvgMax fanOut(EventType type) {
        MinAvgMaxRecorder tally = fanOut.get(type);
        return tally == null ? MinAvgMax.NONE : tally.summary();
    }

    public void resetFanOut() {
        fanOut.values().forEach(MinAvgMaxRecorder::reset);
    }

    /** Lists the watches. */
    public WatchList list() {
        return nodes.list();
    }

    /** An index of one kind of watch, data or child, by path and watcher. Confined to one event loop. */
    private static final class WatchIndex {
        /** The {@link WatchMode} bits, by path and then by watcher. */
        private final Map<String, Map<WatchingConnection, Integer>> byPath = new HashMap<>();

        private final Map<WatchingConnection, Set<String>> byWatcher = new HashMap<>();
        /** The number of pairs of path and watcher. */
        private int size;

        private int recursive;
        private long bytes;

        int sizeOf(WatchingConnection watcher) {
            Set<String> paths = byWatcher.get(watcher);
            return paths == null ? 0 : paths.size();
        }

        void add(String path, WatchingConnection watcher, WatchMode mode) {
            Map<WatchingConnection, Integer> watchers = byPath.computeIfAbsent(path, p -> new HashMap<>(4));
            Integer bits = watchers.get(watcher);
            if (bits == null) {
                byWatcher.merge(watcher, Set.of(path), WatchIndex::joined);
                size++;
                bytes += bytes(1, path.length());
                bits = 0;
            }
            if (mode == WatchMode.RECURSIVE && (bits & mode.bit) == 0) {
                recursive++;
            }
            watchers.put(watcher, bits | mode.bit);
        }

        /** Very many clients watch a single path, and an immutable set takes an eighth of the memory. */
        private static Set<String> joined(Set<String> paths, Set<String> one) {
            Set<String> more = paths instanceof HashSet ? paths : new HashSet<>(paths);
            more.addAll(one);
            return more;
        }

        /** @param mode null for any */
        boolean has(String path, WatchingConnection watcher, @Nullable WatchMode mode) {
            Map<WatchingConnection, Integer> watchers = byPath.get(path);
            Integer bits = watchers == null ? null : watchers.get(watcher);
            return bits != null && (mode == null || (bits & mode.bit) != 0);
        }

        /**
         * @param mode null for all
         * @return whether a watch was removed
         */
        boolean remove(String path, WatchingConnection watcher, @Nullable WatchMode mode) {
            if (!has(path, watcher, mode)) {
                return false;
            }
            Map<WatchingConnection, Integer> watchers = byPath.getOrDefault(path, Map.of());
            int bits = watchers.getOrDefault(watcher, 0);
            int left = mode == null ? 0 : bits & ~mode.bit;
            forgetRecursive(bits, left);
            if (left != 0) {
                watchers.put(watcher, left);
                return true;
            }
            watchers.remove(watcher);
            if (watchers.isEmpty()) {
                byPath.remove(path);
            }
            forget(watcher, path);
            return true;
        }

        void removeAll(WatchingConnection watcher) {
            Set<String> paths = byWatcher.remove(watcher);
            if (paths == null) {
                return;
            }
            for (String path : paths) {
                Map<WatchingConnection, Integer> watchers = byPath.getOrDefault(path, Map.of());
                Integer bits = watchers.remove(watcher);
                bytes -= bytes(1, path.length());
                forgetRecursive(bits == null ? 0 : bits, 0);
                if (watchers.isEmpty()) {
                    byPath.remove(path);
                }
            }
            size -= paths.size();
        }

        /** Lists the watches, up to the maximum length. */
        WatchList list() {
            List<WatchList.WatchEntry> watching = new ArrayList<>();
            int capacity = WatchList.LISTED_MAX;
            for (Map.Entry<WatchingConnection, Set<String>> entry : byWatcher.entrySet()) {
                if (capacity > 0) {
                    List<String> paths =
                            entry.getValue().stream().limit(capacity).toList();
                    watching.add(new WatchList.WatchEntry(entry.getKey().sessionId(), paths));
                    capacity -= paths.size();
                }
            }
            return new WatchList(watching, size - (WatchList.LISTED_MAX - capacity));
        }

        /** Passes each watcher the events that its watches at the path report, and consumes one-shot watches. */
        int trigger(Watched watched, List<WatchEvent> events, BiConsumer<WatchingConnection, List<WatchEvent>> notify) {
            Map<WatchingConnection, Integer> watchers = byPath.getOrDefault(watched.path(), Map.of());
            int modes = watched.recursiveOnly() ? WatchMode.RECURSIVE.bit : ~0;
            int notified = 0;
            for (var entries = watchers.entrySet().iterator(); entries.hasNext(); ) {
                Map.Entry<WatchingConnection, Integer> entry = entries.next();
                WatchingConnection watcher = entry.getKey();
                int lasting = entry.getValue() & ~WatchMode.ONE_SHOT.bit;
                WatchEvent once =
                        (entry.getValue() & modes & WatchMode.ONE_SHOT.bit) == 0 ? null : firstSeen(events, watcher);
                if ((lasting & modes) != 0) {
                    notify.accept(watcher, events);
                    notified++;
                } else if (once != null) {
                    notify.accept(watcher, List.of(once));
                    notified++;
                }
                if (once != null && lasting == 0) {
                    entries.remove();
                    forget(watcher, watched.path());
                } else if (once != null) {
                    entry.setValue(lasting);
                }
            }
            if (watchers.isEmpty()) {
                byPath.remove(watched.path());
            }
            return notified;
        }

        private static @Nullable WatchEvent firstSeen(List<WatchEvent> events, WatchingConnection watcher) {
            for (WatchEvent event : events) {
                if (watcher.canSeeEvent(event.type(), event.changedPath())) {
                    return event;
                }
            }
            return null;
        }

        private void forget(WatchingConnection watcher, String path) {
            size--;
            bytes -= bytes(1, path.length());
            Set<String> paths = byWatcher.get(watcher);
            if (paths == null || paths.size() == 1) {
                byWatcher.remove(watcher);
            } else {
                paths.remove(path);
            }
        }

        private void forgetRecursive(int bits, int left) {
            if ((bits & ~left & WatchMode.RECURSIVE.bit) != 0) {
                recursive--;
            }
        }
    }
}
