package io.latchkey.zab.sim;

import io.latchkey.zab.codec.QuorumNode;
import io.latchkey.zab.codec.SubmissionFormat;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.leader.SessionDeadlines;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.DataTree.Applied;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the server does for clients, on one node, as long as the process lives: requests, sessions, their expiry. */
final class SimService {
    private static final Caller ANYBODY = new Caller(List.of(), false);

    private final Simulation sim;
    private final SimNode node;
    private final SimMembership membership;
    private final Preparer preparer = new Preparer(List.of(new VersionRule()));
    private final SessionDeadlines sessions = new SessionDeadlines(SimNode.TICK_MS, 5);
    private final Map<Long, Long> heardAt = new HashMap<>(); // when the leader last heard of each session: to check it
    private final SimSubmissions submissions;
    private final SimRequests requests;
    private final SimSyncs syncs;
    private final SimEntries entries;
    private final SimCleanup tidying = new SimCleanup();
    private final List<SimConnection> connections = new ArrayList<>();
    private DataTree ahead = DataTree.empty();
    private boolean leading;
    private long ticks;
    private long lastTimeMs;

    SimService(Simulation sim, SimNode node) {
        this.sim = sim;
        this.node = node;
        membership = new SimMembership(node, this);
        submissions = new SimSubmissions(node);
        requests = new SimRequests(sim, this::propose);
        syncs = new SimSyncs(sim, node);
        entries = new SimEntries(sim);
    }

    // Clients.

    void onConnect(SimConnection c, long seenZxid, Request request, boolean seeksLeader) {
        if (!isServing()) {
            c.refused(SessionRejection.NOT_SERVING);
            return;
        }
        if (seenZxid > node.tree().zxid()) {
            sim.rareStates().saw(RareState.CLIENT_AHEAD);
            connections.add(c); // so that it is closed when this node stops serving
            syncs.addLevel(reachesLeader(), () -> onLevel(c, seenZxid, request, seeksLeader));
            return;
        }
        if (seeksLeader && !leading && submissions.isInBroadcast()) {
            c.refused(SessionRejection.LEADER_ELSEWHERE);
            return;
        }
        connections.add(c);
        Submission submission = Submission.ofServer(request);
        boolean taken = submit(submission, 0, (zxid, applied) -> {
            if (applied.result() instanceof Result.Attached a) {
                c.attached(a.session().id(), zxid);
            } else {
                c.refused(SessionRejection.EXPIRED);
            }
        });
        if (!taken) {
            c.close();
        }
    }

    /** This node has all that was committed when the client came, which has seen more than the node had then. */
    private void onLevel(SimConnection c, long seenZxid, Request request, boolean seeksLeader) {
        if (connections.remove(c) && c.isOpen()) {
            if (seenZxid > node.tree().zxid()) {
                c.refused(SessionRejection.BEHIND);
            } else {
                onConnect(c, seenZxid, request, seeksLeader);
            }
        }
    }

    void onRequest(SimConnection c, Op op) {
        if (!isServing() || c.session() == 0) {
            c.close();
            return;
        }
        if (c.holds(op)) {
            return;
        }
        c.queue(op);
        if (op.unordered) {
            if (!sim.mistake().answersSyncAlone(node, op)) {
                syncs.add(c, op, reachesLeader());
            }
        } else if (op.request != null) {
            Submission submission = new Submission(c.session(), c.attachment(), ANYBODY, null, op.request);
            Request request = op.request;
            boolean taken = submit(submission, op.seq, (zxid, applied) -> {
                op.zxid = zxid;
                op.reply = applied.result();
                op.result = Results.of(applied.result());
                op.entries = SimEntries.answer(request, applied, c.session());
                op.answered = true;
            });
            if (!taken) {
                c.close();
            }
        }
        touch(c.session());
        c.answer();
    }

    /** A client says that it is there. */
    void onPing(SimConnection c, boolean countsItsTime, Runnable pong) {
        if (!countsItsTime || sim.mistake().answersPingsAlone()) {
            touch(c.session());
            pong.run();
        } else if (isServing()) {
            syncs.addPing(c.session(), reachesLeader(), pong);
        }
    }

    /** As an operator does it by the server's API: somebody has to do without that entry in a queue. */
    void takeAway(String entry) {
        Submission delete = Submission.ofServer(new Request.Delete(entry, Request.ANY_VERSION));
        submit(
                delete,
                0,
                (zxid, applied) -> sim.rareStates()
                        .sawIf(!(applied.result() instanceof Result.Failed), RareState.PLACE_TAKEN_AWAY));
    }

    private boolean isServing() {
        return submissions.isInBroadcast() || submissions.isInElectionGrace();
    }

    /** The core may be a step further than what was heard of it. */
    private boolean reachesLeader() {
        return submissions.isInBroadcast() && node.isServing();
    }

    private boolean submit(Submission submission, long seq, BiConsumer<Long, Applied> answer) {
        if (!isServing()) {
            return false;
        }
        long number = sim.clients().onSubmitted(submission, seq);
        submissions.add(number, submission, answer);
        if (reachesLeader()) {
            send(number, submission);
        }
        return true;
    }

    private void send(long number, Submission submission) {
        if (leading) {
            requests.take(new SimRequests.Asked(node.id(), number, submission));
        } else {
            byte[] forwarded = SubmissionFormat.encode(submission);
            int origin = node.id();
            long epoch = node.zab().acceptedEpoch();
            Consumer<SimNode> propose = leader -> {
                // otherwise its sender submits it again
                if (leader.service().leading && leader.zab().acceptedEpoch() == epoch) {
                    Submission request = SubmissionFormat.decode(forwarded);
                    leader.service().requests.take(new SimRequests.Asked(origin, number, request));
                }
            };
            int to = node.zab().leader();
            if (sim.mistake().delaysRequest(number)) {
                sim.clock().after(50, () -> node.links().tell(to, propose));
            } else {
                node.links().tell(to, propose);
            }
        }
    }

    /** There is a leader again: what was lost with the last one is submitted again, before anything newer. */
    void resume() {
        if (submissions.resumes() && reachesLeader()) {
            syncs.askAgain();
        }
        submissions.takeLost().forEach((number, submission) -> {
            if (reachesLeader()) {
                send(number, submission);
            }
        });
        if (node.isUp()) {
            syncs.begin();
        }
    }

    SimEntries entries() {
        return entries;
    }

    SimSyncs syncs() {
        return syncs;
    }

    boolean isLeading() {
        return leading;
    }

    void touch(long session) {
        if (leading) {
            sessions.touch(session, ticks);
            heardAt.replace(session, sim.clock().nowMs());
        } else if (reachesLeader()) {
            node.links().tell(node.zab().leader(), leader -> {
                if (leader.service().leading) {
                    leader.service().touch(session);
                }
            });
        }
    }

    // The leader.

    SimMembership membership() {
        return membership;
    }

    /** Proposes the transaction that brings this configuration. */
    void proposeConfig(QuorumConfig next) {
        long zxid = node.zab().nextZxid();
        if (leading && zxid != Zxid.NONE) {
            Submission store = Submission.ofServer(QuorumNode.store(next, zxid));
            propose(new SimRequests.Asked(node.id(), 0, store), next);
        }
    }

    private boolean propose(SimRequests.Asked asked) {
        return propose(asked, null);
    }

    /** False if nothing can be proposed now: an end of the epoch is near, or is about to be given up again. */
    private boolean propose(SimRequests.Asked asked, @Nullable QuorumConfig config) {
        node.drain(); // who prepares must know of all that was committed
        if (!leading || !node.isUp()) {
            return true; // it is lost, like the role
        }
        long zxid = node.zab().nextZxid();
        if (zxid == 0) {
            return false;
        }
        Submission submission = asked.submission();
        if (submission.sessionId() != 0) {
            touch(submission.sessionId());
        }
        lastTimeMs = Math.max(lastTimeMs, node.wallClock().nowMs());
        DataTree base = sim.mistake().preparesAgainst(node.tree(), ahead, submission);
        Preparer.Prepared prepared =
                preparer.prepare(base, zxid, asked.origin(), asked.number(), lastTimeMs, submission);
        byte[] txn = TxnFormat.encode(prepared.txn());
        boolean proposed = node.zab().onPropose(txn, 0, config);
        if (proposed) {
            Proposal proposal = new Proposal(zxid, txn, config);
            sim.checkers().onProposed(node, proposal);
            sim.atlas().onProposed(proposal);
            ahead = prepared.applied().tree();
            if (sim.mistake().firesWhenProposed()) {
                prepared.applied().changes().forEach(change -> fireWatches(change, zxid));
            }
        }
        return true;
    }

    void onTick() {
        if (submissions.onTick()) {
            lose();
        }
        if (!leading) {
            return;
        }
        ticks++;
        membership.goOn();
        requests.onTick();
        List<Long> due = sessions.expired(sim.mistake().expiryTicks(node, ticks));
        due.forEach(this::checkExpiry); // before anything is heard of one of them while another is proposed
        for (long id : due) {
            Session session = ahead.session(id);
            if (session != null && !proposeOwn(sim.mistake().expiry(id))) {
                sessions.add(session, ticks);
            }
        }
        tidying.onTick(ahead, ticks).forEach(this::proposeOwn);
    }

    private boolean proposeOwn(Request request) {
        return propose(new SimRequests.Asked(node.id(), 0, Submission.ofServer(request)));
    }

    private void checkExpiry(long id) {
        Session session = ahead.session(id);
        if (session != null) {
            long silentMs = sim.clock().nowMs() - heardAt.getOrDefault(id, Long.MIN_VALUE / 2);
            sim.checkers().onExpiry(id, silentMs, session.timeoutMs());
        }
    }

    void onRoleChanged(Role role, Phase phase) {
        leading = role == Role.LEADING && phase == Phase.BROADCAST;
        requests.clear();
        syncs.resign();
        if (leading) {
            ahead = node.tree();
            long since = sim.mistake().keepsOldDeadlines() ? ticks - 1000 : ticks;
            sessions.reset(ahead.sessions(), since);
            tidying.reset(sim.mistake().forgetsTombstones() ? DataTree.empty() : ahead, ticks);
            heardAt.clear();
            ahead.sessions().forEach(s -> heardAt.put(s.id(), sim.clock().nowMs()));
        }
        if (submissions.onRoleChanged(phase)) {
            lose();
        }
    }

    /** The tree has changed by more than its transactions: nobody knows what has become of requests. */
    void onRestore() {
        if (!sim.mistake().keepsRequestsAfterSnap()) {
            lose();
        }
    }

    private void lose() {
        submissions.clear();
        syncs.clear();
        connections.forEach(SimConnection::close);
        connections.clear();
        entries.forgetClosed();
    }

    /** The process is gone, and its connections with it. */
    void onCrash() {
        connections.forEach(SimConnection::close);
    }

    // Every server.

    DataTree onDeliver(Proposal p) {
        TxnRecord txn = TxnFormat.decode(p.txn());
        Applied applied = sim.mistake().apply(node, p.zxid(), txn);
        applied.changes().forEach(change -> onChange(change, p.zxid()));
        entries.fire(txn.sessionId(), applied, p.zxid());
        BiConsumer<Long, Applied> answer = submissions.takeCommitted(txn);
        if (answer != null) {
            answer.accept(p.zxid(), applied);
        }
        return applied.tree();
    }

    /** What was delivered can now be seen and answered. */
    void onDelivered() {
        syncs.release();
        if (connections.removeIf(c -> !c.isOpen())) {
            entries.forgetClosed();
        }
        List.copyOf(connections).forEach(SimConnection::answer);
    }

    /** Before anybody is shown the change. */
    private void fireWatches(Change change, long zxid) {
        SimEvent what = SimEvent.of(change);
        String path = SimWatches.path(change);
        if (what != null && path != null) {
            connections.forEach(c -> c.onChange(what, path, zxid));
        }
    }

    private void onChange(Change change, long zxid) {
        fireWatches(change, zxid);
        if (leading) {
            tidying.onChange(change, ticks);
        }
        if (change instanceof Change.SessionOpened c && leading) {
            sessions.add(c.session(), ticks);
            heardAt.put(c.session().id(), sim.clock().nowMs());
        } else if (change instanceof Change.SessionAttached c) {
            if (leading) {
                sessions.touch(c.session().id(), ticks);
                heardAt.put(c.session().id(), sim.clock().nowMs());
            }
            closeConnectionsOf(c.session().id(), zxid);
        } else if (change instanceof Change.SessionClosed c) {
            sessions.remove(c.id());
            closeSoon(c.id());
        }
    }

    private void closeConnectionsOf(long session, long exceptAttachment) {
        for (SimConnection c : connections) {
            if (c.session() == session && c.attachment() != exceptAttachment) {
                c.close();
            }
        }
    }

    /** After the answer to the request that closed it. */
    private void closeSoon(long session) {
        for (SimConnection c : List.copyOf(connections)) {
            if (c.session() == session) {
                sim.clock().after(1, c::closeWhenRead);
            }
        }
    }
}
