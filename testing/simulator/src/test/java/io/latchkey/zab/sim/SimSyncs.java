package io.latchkey.zab.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The way of a sync: from a client's node to the leader, to a quorum, and back; as in the server. */
final class SimSyncs {
    private static final long UNKNOWN = -1;

    /** One on its way, at the node that was asked. */
    private static final class Sync {
        final Runnable done;
        final long pinged; // the session that the leader has to hear of before it answers, or 0
        long zxid = UNKNOWN; // to be delivered here before it is answered

        Sync(Runnable done, long pinged) {
            this.done = done;
            this.pinged = pinged;
        }
    }

    /** One that the leader is to answer. */
    private record Asked(int node, long number, long zxid) {}

    private final Simulation sim;
    private final SimNode node;
    private final Map<Long, Sync> waiting = new TreeMap<>(); // by a number that is new for each question
    private List<Asked> next = new ArrayList<>();
    private List<Asked> underWay = List.of();
    private final ArrayDeque<Asked> confirmed = new ArrayDeque<>(); // wait until the leader has committed as much
    private long round;

    SimSyncs(Simulation sim, SimNode node) {
        this.sim = sim;
        this.node = node;
    }

    /** @param leader whether there is one to be asked; otherwise it waits */
    void add(SimConnection connection, Op op, boolean leader) {
        Runnable done = () -> {
            op.result = Results.DONE;
            op.answered = true;
            connection.answer();
            stepBy(connection::letGo);
        };
        ask(new Sync(done, 0), leader);
    }

    /** The pong waits until a leader has heard of the session, and leads: only then does its time begin anew. */
    void addPing(long session, boolean leader, Runnable pong) {
        ask(new Sync(pong, session), leader);
    }

    /** Runs something when this node has all that is committed now. */
    void addLevel(boolean leader, Runnable level) {
        ask(new Sync(() -> stepBy(level), 0), leader);
    }

    /** In a step of its own, since it may lead to a proposal. */
    private void stepBy(Runnable action) {
        sim.clock().after(0, () -> node.step(action));
    }

    private void ask(Sync sync, boolean leader) {
        long number = sim.clients().newNumber();
        waiting.put(number, sync);
        if (!leader) {
            return;
        }
        if (sync.pinged != 0) {
            node.service().touch(sync.pinged);
        }
        if (node.isLeading()) {
            asked(node.id(), number);
            return;
        }
        int from = node.id();
        long epoch = node.zab().acceptedEpoch();
        node.links().tell(node.zab().leader(), to -> {
            if (to.service().isLeading() && to.zab().acceptedEpoch() == epoch) {
                to.service().syncs().asked(from, number);
            }
        });
    }

    /** Asks the new leader for all that the old one has not answered. */
    void askAgain() {
        List<Sync> again = new ArrayList<>();
        waiting.values().removeIf(sync -> sync.zxid == UNKNOWN && again.add(sync));
        again.forEach(sync -> ask(sync, true));
    }

    private void asked(int from, long number) {
        boolean here = sim.mistake().forgetsFollowersCommits();
        long zxid = here ? node.zab().history().committed() : node.zab().maxPossiblyCommitted();
        next.add(new Asked(from, number, zxid));
    }

    /** The leader's: begins a round, if any wait for one and none is under way. */
    void begin() {
        if (!next.isEmpty() && underWay.isEmpty()) {
            round = node.zab().confirm();
            if (round > 0) {
                underWay = next;
                next = new ArrayList<>();
            }
        }
    }

    void confirmed(long confirmedRound) {
        if (confirmedRound < round) {
            return;
        }
        confirmed.addAll(underWay);
        underWay = List.of();
        answerConfirmed();
    }

    private void answerConfirmed() {
        long delivered = node.tree().zxid();
        while (!confirmed.isEmpty() && confirmed.element().zxid() <= delivered) {
            Asked one = confirmed.remove();
            if (one.node() == node.id()) {
                answered(one.number(), one.zxid());
            } else {
                node.links().tell(one.node(), to -> to.service().syncs().answered(one.number(), one.zxid()));
            }
        }
    }

    private void answered(long number, long zxid) {
        Sync sync = waiting.get(number);
        if (sync != null) {
            sync.zxid = zxid;
            release();
        }
    }

    /** Answers those who see by now what they were to see. */
    void release() {
        answerConfirmed();
        List<Sync> done = new ArrayList<>();
        long delivered = node.tree().zxid();
        waiting.values().removeIf(sync -> sync.zxid != UNKNOWN && sync.zxid <= delivered && done.add(sync));
        done.forEach(sync -> sync.done.run());
    }

    /** The role has ended. */
    void resign() {
        next.clear();
        underWay = List.of();
        confirmed.clear();
    }

    /** Nobody will be answered. */
    void clear() {
        waiting.clear();
    }
}
