package io.latchkey.server.zk.lock;

import io.latchkey.protocol.ZPath;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.QueuePosition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the lock queue entries created by one event loop's connections. Notifies a connection when its entry is
 * granted or removed. A deletion examines only this event loop's first waiters
 * for that lock. It never holds more entries than those connections' sessions have in the tree.
 *
 * <p>Confined to its event loop.
 */
public final class LockEntries {
    /** A connection that has created an entry. */
    public interface Listener {
        long sessionId();

        void onEntry(LockEntry entry, long zxid);
    }

    /** @param position the position in the queue, or null if the znode is not a queue entry and so is never granted */
    private record Registration(LockEntry entry, @Nullable QueuePosition position, Listener listener) {}

    /** The entries of this event loop's connections in one queue. */
    private static final class LocalQueue {
        final Map<String, Registration> all = new HashMap<>();
        /** In queue order, which may differ from creation order. */
        final TreeMap<QueuePosition, Registration> waiting = new TreeMap<>();

        void stopWaiting(Registration registration) {
            if (registration.position() != null) {
                waiting.remove(registration.position());
            }
        }
    }

    private final Map<String, LocalQueue> queues = new HashMap<>();
    private final Map<Listener, Set<String>> byListener = new HashMap<>();

    public boolean isEmpty() {
        return queues.isEmpty();
    }

    /**
     * Starts notifying the connection about the entry, immediately if it has changed since the last response.
     *
     * @param notified the entry as the client knows it
     * @param now this event loop's current tree
     */
    public void add(LockEntry notified, Listener listener, DataTree now) {
        LockEntry entry = notified.refresh(now);
        if (entry.state() != notified.state()) {
            listener.onEntry(entry, now.zxid());
        }
        if (entry.state() == EntryState.GONE) {
            return;
        }
        QueuePosition position = now.queue(entry.queue()).position(ZPath.name(entry.path()));
        Registration registration = new Registration(entry, position, listener);
        LocalQueue local = queues.computeIfAbsent(entry.queue(), queue -> new LocalQueue());
        Registration before = local.all.put(entry.path(), registration);
        if (before != null) {
            local.stopWaiting(before);
            forget(before);
        }
        byListener.computeIfAbsent(listener, c -> new HashSet<>()).add(entry.path());
        if (entry.state() == EntryState.QUEUED && position != null) {
            local.waiting.put(position, registration);
        }
    }

    public void removeAll(Listener listener) {
        Set<String> paths = byListener.remove(listener);
        if (paths != null) {
            paths.forEach(this::remove);
        }
    }

    private void remove(String path) {
        LocalQueue local = queues.get(ZPath.parent(path));
        Registration registration = local == null ? null : local.all.remove(path);
        if (local != null && registration != null) {
            local.stopWaiting(registration);
            if (local.all.isEmpty()) {
                queues.remove(registration.entry().queue());
            }
        }
    }

    private void forget(Registration registration) {
        Set<String> paths = byListener.get(registration.listener());
        if (paths != null && paths.remove(registration.entry().path()) && paths.isEmpty()) {
            byListener.remove(registration.listener());
        }
    }

    /** Notifies the connections whose entries the transaction changed. */
    public void fire(Committed committed) {
        if (queues.isEmpty()) {
            return;
        }
        List<Change> changes = committed.changes();
        for (int i = 0; i < changes.size(); i++) {
            if (changes.get(i) instanceof Change.Deleted deleted) {
                String queue = ZPath.parent(deleted.path());
                LocalQueue local = queues.get(queue);
                if (local != null) {
                    onDeleted(local, deleted.path(), committed);
                    advance(local, queue, committed);
                }
            }
        }
    }

    /** Handles a deleted entry. The client is notified unless its own session deleted the entry or has ended. */
    private void onDeleted(LocalQueue local, String path, Committed committed) {
        Registration registration = local.all.get(path);
        if (registration == null) {
            return;
        }
        remove(path);
        forget(registration);
        long session = registration.listener().sessionId();
        if (committed.txn().sessionId() != session && committed.tree().session(session) != null) {
            LockEntry gone = new LockEntry(path, registration.entry().czxid(), EntryState.GONE);
            registration.listener().onEntry(gone, committed.zxid());
        }
    }

    private static void advance(LocalQueue local, String queue, Committed committed) {
        List<Registration> granted = new ArrayList<>(1);
        for (Registration first : local.waiting.values()) {
            if (!committed
                    .tree()
                    .queue(queue)
                    .isGranted(ZPath.name(first.entry().path()))) {
                break;
            }
            granted.add(first);
        }
        for (Registration registration : granted) {
            local.stopWaiting(registration);
            LockEntry now = new LockEntry(
                    registration.entry().path(), registration.entry().czxid(), EntryState.GRANTED);
            registration.listener().onEntry(now, committed.zxid());
        }
    }
}
