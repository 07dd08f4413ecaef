package io.latchkey.zab.sim;

import io.latchkey.protocol.ZPath;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.DataTree.Applied;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The entries in queues of locks that the connections of one server have claimed, and who is told when one is granted
 * or taken away; by the rules of the server. When an entry goes, only the first of those that wait here are looked at.
 */
final class SimEntries {
    /** What a client knows of its entry. */
    enum State {
        QUEUED,
        GRANTED,
        GONE
    }

    /** @param czxid of the entry; 0 if there is none */
    record Status(String path, long czxid, State state) {
        /** As the tree has it, in the eyes of that session. */
        static Status of(String path, long session, DataTree tree) {
            ZNode node = tree.node(path);
            return node == null || session == 0 || node.stat().ephemeralOwner() != session
                    ? new Status(path, 0, State.GONE)
                    : new Status(path, node.stat().czxid(), state(path, tree));
        }

        private Status in(DataTree tree) {
            ZNode node = tree.node(path);
            boolean there = node != null && node.stat().czxid() == czxid;
            return with(there ? state(path, tree) : State.GONE);
        }

        Status with(State other) {
            return new Status(path, czxid, other);
        }

        private static State state(String path, DataTree tree) {
            return tree.queue(ZPath.parent(path)).isGranted(ZPath.name(path)) ? State.GRANTED : State.QUEUED;
        }
    }

    private record Registration(Status entry, SimConnection connection) {}

    private final Simulation sim;
    private final Map<String, TreeMap<Status, Registration>> queues = new HashMap<>();

    SimEntries(Simulation sim) {
        this.sim = sim;
    }

    /** What the answer to a request for entries says of them. */
    static List<Status> answer(Request request, Applied applied, long session) {
        if (applied.result() instanceof Result.Failed) {
            return List.of();
        }
        List<Status> entries = new ArrayList<>();
        if (request instanceof Request.Acquire r) {
            for (int i = 0; i < r.entries().size(); i++) {
                entries.add(entry(r.entries().get(i), i - r.entries().size(), applied, session));
            }
        } else if (request instanceof Request.TakePermits r) {
            for (String path : permits(r, applied, session)) {
                ZNode node = applied.tree().node(path);
                entries.add(new Status(path, node == null ? 0 : node.stat().czxid(), State.GRANTED));
            }
            if (entries.isEmpty()) {
                entries.add(entry(r.entry(), -1, applied, session));
            }
        }
        return entries;
    }

    private static List<String> permits(Request.TakePermits r, Applied applied, long session) {
        if (!(applied.result() instanceof Result.Multi made)) {
            return r.findHeld(applied.tree(), session);
        }
        List<String> held = new ArrayList<>();
        for (Result op : made.ops()) {
            if (op instanceof Result.Created created && created.stat().ephemeralOwner() != 0) {
                held.add(created.path());
            }
        }
        held.removeIf(path -> ZPath.parent(path).equals(r.entry().queue())); // that is an entry
        return held;
    }

    /** @param fromEnd the entries are what was made last */
    private static Status entry(Request.NewEntry entry, int fromEnd, Applied applied, long session) {
        String path;
        if (applied.result() instanceof Result.Multi made
                && made.ops().get(made.ops().size() + fromEnd) instanceof Result.Created created) {
            path = created.path();
        } else {
            String name = entry.findEntry(applied.tree(), session);
            path = ZPath.child(entry.queue(), name == null ? entry.prefix() : name);
        }
        return Status.of(path, session, applied.tree());
    }

    /** From now on the connection hears of that entry; at once, if something has become of it since it was told. */
    void add(Status told, SimConnection connection, DataTree now) {
        boolean isPermit = !told.path().contains("lock-") && !told.path().contains("__");
        if (isPermit) {
            return; // permits are for the client to watch
        }
        Status entry = told.in(now);
        if (entry.state() != told.state()) {
            connection.onEntry(entry, now.zxid());
        }
        if (entry.state() != State.GONE) {
            queues.computeIfAbsent(ZPath.parent(entry.path()), q -> new TreeMap<>(ORDER))
                    .put(entry, new Registration(entry, connection));
        }
    }

    private static final Comparator<Status> ORDER =
            Comparator.comparingLong(Status::czxid).thenComparing(Status::path);

    /** Tells whose entries the transaction of that session has changed. */
    void fire(long session, Applied applied, long zxid) {
        if (queues.isEmpty()) {
            return;
        }
        for (Change change : applied.changes()) {
            if (change instanceof Change.Deleted deleted) {
                String queue = ZPath.parent(deleted.path());
                TreeMap<Status, Registration> registrations = queues.get(queue);
                if (registrations != null) {
                    left(registrations, deleted, session, applied.tree(), zxid);
                    advance(registrations, queue, applied.tree(), zxid);
                    if (registrations.isEmpty()) {
                        queues.remove(queue);
                    }
                }
            }
        }
    }

    /** Who gave the entry up knows it, and who has lost it with the session hears of that. */
    private void left(
            TreeMap<Status, Registration> registrations,
            Change.Deleted deleted,
            long session,
            DataTree tree,
            long zxid) {
        Registration registration = registrations.remove(
                new Status(deleted.path(), deleted.was().stat().czxid(), State.GONE));
        if (registration != null
                && registration.connection.session() != session
                && tree.session(registration.connection.session()) != null
                && !sim.mistake().losesRemoval(zxid)) {
            registration.connection.onEntry(registration.entry.with(State.GONE), zxid);
        }
    }

    private void advance(TreeMap<Status, Registration> registrations, String queue, DataTree tree, long zxid) {
        List<Status> granted = new ArrayList<>(1);
        for (Registration registration : registrations.values()) {
            if (registration.entry.state() == State.QUEUED) {
                if (!tree.queue(queue).isGranted(ZPath.name(registration.entry.path()))) {
                    break;
                }
                granted.add(registration.entry.with(State.GRANTED));
            }
        }
        for (Status entry : granted) {
            SimConnection connection = registrations.get(entry).connection;
            registrations.put(entry, new Registration(entry, connection));
            if (!sim.mistake().losesGrant(zxid)) {
                connection.onEntry(entry, zxid);
            }
        }
    }

    /** Those whose connections are gone. */
    void forgetClosed() {
        if (!queues.isEmpty()) {
            queues.values().forEach(registrations -> registrations.values().removeIf(c -> !c.connection.isOpen()));
            queues.values().removeIf(Map::isEmpty);
        }
    }
}
