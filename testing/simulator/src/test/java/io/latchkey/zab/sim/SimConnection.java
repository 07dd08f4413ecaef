package io.latchkey.zab.sim;

import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;

/**
 * A client's connection to one server: both ends of it. Frames keep their order; when it breaks, what is under way is
 * gone. At the server, answers leave in the order of the questions.
 */
final class SimConnection {
    private static final long NO_ZXID = -1; // of events that tell what was missed

    private final Simulation sim;
    private final ClientEnd client;
    private final SimNode server;
    private final ArrayDeque<Op> unanswered = new ArrayDeque<>(); // at the server, in order
    private final ArrayDeque<Op> held = new ArrayDeque<>(); // at the server, behind a sync
    private final ArrayDeque<Runnable> notTaken = new ArrayDeque<>(); // by the server, while the client reads nothing
    private final UnreadOutput unread = new UnreadOutput(); // at the server
    private boolean serverOpen = true;
    private boolean clientOpen = true;
    private final SimWatches watches = new SimWatches(); // at the server
    private boolean waits; // for the client to read
    private boolean severed; // nothing arrives any more, and neither end is told
    private long toServerAt;
    private long toClientAt;
    private long session;
    private long attachment;

    SimConnection(Simulation sim, ClientEnd client, SimNode server) {
        this.sim = sim;
        this.client = client;
        this.server = server;
    }

    long session() {
        return session;
    }

    long attachment() {
        return attachment;
    }

    SimNode server() {
        return server;
    }

    // The client's end.

    void ask(Op op) {
        toServer(() -> server.service().onRequest(this, op));
    }

    /**
     * Asks for a session.
     *
     * @param request to open it or to attach it
     * @param seeksLeader whether the client would rather be sent away than be served by one that follows
     */
    void connect(long seenZxid, Request request, boolean seeksLeader) {
        toServer(() -> server.service().onConnect(this, seenZxid, request, seeksLeader));
    }

    /** The same as {@link #setWatches}, by ZooKeeper's protocol. */
    void setWatches(SimWatches.Brought brought) {
        toServer(() -> {
            if (!server.isServing()) {
                close();
                return;
            }
            watches.takeOver(brought, server.tree(), (what, path) -> {
                sim.rareStates().saw(RareState.WATCH_MISSED);
                toClient(() -> client.onEvent(this, what, path, NO_ZXID));
            });
            long zxid = server.tree().zxid();
            toClient(() -> client.onWatchesSet(this, zxid, List.of()));
        });
    }

    void setWatches(List<ClientWatches.Watch> brought, List<String> recursive) {
        toServer(() -> {
            if (!server.isServing()) {
                close();
                return;
            }
            long zxid = server.tree().zxid();
            boolean compares = !sim.mistake().forgetsToCompareWatches();
            List<String> fired = watches.takeOver(brought, server.tree(), compares);
            if (!sim.mistake().forgetsRecursiveWatches()) {
                recursive.forEach(watches::addRecursive);
            }
            sim.rareStates().sawIf(!fired.isEmpty(), RareState.WATCH_MISSED);
            toClient(() -> client.onWatchesSet(this, zxid, fired));
        });
    }

    void ping() {
        toServer(() -> {
            if (session != 0) {
                server.service().onPing(this, client.countsItsTime(), () -> {
                    long zxid = server.tree().zxid();
                    toClient(() -> client.onPing(this, zxid));
                });
            }
        });
    }

    private void toServer(Runnable arrival) {
        toServerAt =
                Math.max(toServerAt + 1, sim.clock().nowMs() + client.dice().between(1, 8));
        sim.clock()
                .after(
                        toServerAt - sim.clock().nowMs(),
                        () -> server.step(() -> {
                            if (serverOpen && !severed) {
                                take(arrival);
                            }
                        }));
    }

    /** Unless something is not taken yet that came before, or what was written is not read: then it waits. */
    private void take(Runnable arrival) {
        if (!unread.isNotRead() && notTaken.isEmpty()) {
            arrival.run();
        } else {
            sim.rareStates().saw(RareState.READER_HELD_UP);
            notTaken.add(arrival);
        }
    }

    /** The client's end breaks: the server may learn of it late. */
    void abandon() {
        clientOpen = false;
        sim.clock().after(client.dice().between(1, 100), () -> serverOpen = false);
    }

    /** The network loses all that is under way, and all that will be sent. */
    void sever() {
        severed = true;
    }

    boolean isSevered() {
        return severed;
    }

    // The server's end.

    boolean isOpen() {
        return serverOpen;
    }

    void attached(long id, long zxid) {
        session = id;
        attachment = zxid;
        toClient(() -> client.onAttached(this, id, zxid));
    }

    void refused(SessionRejection why) {
        serverOpen = false;
        toClient(() -> client.onRefused(this, why));
    }

    /** The node at {@code path} has changed. */
    void onChange(SimEvent what, String path, long zxid) {
        if (!serverOpen) {
            return;
        }
        boolean ofChildren = what == SimEvent.DELETED && watches.fireOfChildren(path);
        boolean at = watches.fire(path) | ofChildren;
        boolean above = watches.isWatchedFromAbove(path);
        if (at || above) {
            sim.rareStates().saw(RareState.WATCH_FIRED);
            sim.rareStates().sawIf(above, RareState.RECURSIVE_FIRED);
            sim.rareStates().sawIf(at && above, RareState.RECURSIVE_BESIDE_OTHER);
            if (at && above && sim.mistake().tellsEachWatch()) {
                toClient(() -> client.onEvent(this, what, path, zxid));
            }
            if (!unread.isFull() || !sim.mistake().dropsEventsWhenFull()) {
                toClient(() -> client.onEvent(this, what, path, zxid));
            }
        }
        String parent = SimWatches.parent(path);
        if (what != SimEvent.DATA && serverOpen && watches.fireOfChildren(parent)) {
            toClient(() -> client.onEvent(this, SimEvent.CHILDREN, parent, zxid));
        }
    }

    void queue(Op op) {
        unanswered.add(op);
    }

    /** True if the server must not take it yet: what is written behind a sync must not be seen before it is done. */
    boolean holds(Op op) {
        boolean write = !op.isRead() && !op.unordered;
        boolean behindSync = unanswered.stream().anyMatch(before -> before.unordered && !before.answered);
        if (held.isEmpty() && !(write && behindSync)) {
            return false;
        }
        held.add(op);
        return true;
    }

    /** A sync is done: what was held behind it may go on. */
    void letGo() {
        List<Op> ops = List.copyOf(held);
        held.clear();
        if (serverOpen) {
            ops.forEach(op -> server.service().onRequest(this, op));
        }
    }

    /**
     * Answers all that can be answered now, whether the client reads or not: a read shows the tree as it is when its
     * turn comes, and must show nothing that was asked for behind it.
     */
    void answer() {
        while (serverOpen
                && !unanswered.isEmpty()
                && !(unread.isNotRead() && sim.mistake().holdsAnswersBack())) {
            Op op = unanswered.element();
            if (op.isRead()) {
                read(op);
            } else if (!op.answered) {
                return;
            } else if (op.unordered) {
                op.zxid = server.tree().zxid();
            }
            unanswered.remove();
            String result = op.result; // as it is now, not as a mistake may change it
            long zxid = op.zxid;
            Runnable answer = () -> client.onAnswer(this, op, result, zxid);
            if (sim.mistake().answersOvertakeEvents()) {
                send(answer);
            } else {
                toClient(answer);
            }
            follow(op.entries);
        }
    }

    private void read(Op op) {
        DataTree tree = server.tree();
        op.zxid = tree.zxid();
        if (op.kind == Op.Kind.REJOIN) {
            op.entries = op.paths.stream()
                    .map(path -> SimEntries.Status.of(path, session, tree))
                    .toList();
        } else if (op.kind == Op.Kind.READ_ALL) {
            op.nodes = op.paths.stream().map(tree::node).toList();
        } else if (op.kind == Op.Kind.UNWATCH) {
            watches.remove(op.path);
        } else if (op.kind == Op.Kind.LIST) {
            ZNode parent = tree.node(op.path);
            op.nodes = Collections.singletonList(parent);
            op.result = Results.list(parent);
            if (parent != null && op.watch != Op.Watch.NONE) {
                watches.addOfChildren(op.path);
            }
        } else {
            ZNode node = tree.node(op.path);
            op.nodes = Collections.singletonList(node);
            op.result = Results.of(node);
            if (op.watch == Op.Watch.RECURSIVE) {
                watches.addRecursive(op.path);
            } else if (op.watch != Op.Watch.NONE && !(op.onlyIfThere && node == null)) {
                watches.add(op.path, op.watch == Op.Watch.PERSISTENT);
            }
        }
    }

    /** From now on the client is told what becomes of these; at once, if something has since the answer was made. */
    private void follow(List<SimEntries.Status> told) {
        for (SimEntries.Status entry : told) {
            server.service().entries().add(entry, this, server.tree());
        }
    }

    /** Something has become of an entry that the client has made here. */
    void onEntry(SimEntries.Status entry, long zxid) {
        if (serverOpen) {
            toClient(() -> client.onEntry(this, entry, zxid));
        }
    }

    /** The server breaks it, with what is not read; the client learns of it a little later. */
    void close() {
        if (serverOpen) {
            unread.clear();
            closeWhenRead();
        }
    }

    /** The server has no more to say. */
    void closeWhenRead() {
        if (serverOpen) {
            serverOpen = false;
            toClient(() -> {
                if (clientOpen) {
                    clientOpen = false;
                    client.onConnectionLost(this);
                }
            });
        }
    }

    private void toClient(Runnable frame) {
        if (unread.isEmpty() && !client.reading().isSlow()) {
            send(frame);
            return;
        }
        if (serverOpen && unread.isFull()) {
            sim.rareStates().saw(RareState.READER_CUT_OFF);
            close();
            return;
        }
        unread.add(frame);
        if (!waits) {
            waitForReader();
        }
    }

    private void waitForReader() {
        waits = true;
        int waitMs = client.reading().isSlow() ? client.reading().waitMs() : 1;
        sim.clock().after(waitMs, () -> {
            waits = false;
            if (!unread.isEmpty()) {
                send(unread.take());
            }
            if (!unread.isEmpty()) {
                waitForReader();
            }
            if (serverOpen && !(unanswered.isEmpty() && notTaken.isEmpty())) {
                server.step(this::goOn);
            }
        });
    }

    /** The client has read something. */
    private void goOn() {
        answer();
        while (serverOpen && !unread.isNotRead() && !notTaken.isEmpty()) {
            notTaken.remove().run();
        }
    }

    private void send(Runnable arrival) {
        toClientAt =
                Math.max(toClientAt + 1, sim.clock().nowMs() + client.dice().between(1, 8));
        sim.clock().after(toClientAt - sim.clock().nowMs(), () -> {
            if (clientOpen && !severed) {
                client.arrive(arrival);
            }
        });
    }
}
