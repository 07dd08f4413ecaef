package io.latchkey.zab.sim;

import io.latchkey.zab.core.History;
import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Watches all nodes and disks at once, at every step. Names are those of ZooKeeper's TLA+ specification, and ours
 * beside them. Each says what must hold:
 *
 * <ul>
 *   <li>Leadership: an epoch has one leader, and only it proposes in that epoch
 *   <li>PromisedOnce: a server promises an epoch to one leader, restarts included, as long as it has its disk; who
 *       goes on to phase 2 has the promises of a quorum, on disk
 *   <li>Integrity: what is delivered was proposed, byte for byte, and is delivered once
 *   <li>Agreement: no two servers deliver what the other never will
 *   <li>TotalOrder: nobody leaves out what another delivered before
 *   <li>PrefixConsistency: what a server holds as committed is what was delivered there; its tree is at that zxid
 *   <li>LocalPrimaryOrder: the transactions of an epoch come one after the other, from 1
 *   <li>GlobalPrimaryOrder: epochs come one after the other
 *   <li>PrimaryIntegrity: a leader starts with all that was delivered; nothing of an earlier epoch is delivered first
 *       after that
 *   <li>ProcessConsistency: a follower serves only with what its epoch started from
 *   <li>MonotonicRead: a server never goes back, but by a restart
 *   <li>AckedIsDurable: what is acknowledged or promised is on that disk, and still there when it starts again; what
 *       a client was answered is committed
 *   <li>CommittedIsNeverLost: what is delivered is on the disks of a quorum, with the labels that the configuration
 *       names, and never truncated
 *   <li>Recovery: a start finds on the sectors of a disk just what is durable on it, and refuses only what is damaged
 *   <li>Versions: nobody is sent a frame of a version that it does not speak
 *   <li>HistoryBeforeEpoch: an epoch gets to disk after the history that it starts from
 *   <li>EpochsOrdered: epochs on disk never go back, and cover the history on that disk
 *   <li>TreesEqual: digests are equal at equal zxids, however the tree came about; at the end the tree is the model's
 *   <li>Linearizability: each answer is the reference model's at its place in the order, and takes effect between
 *       question and answer; a read after a sync sees all that was complete before
 *   <li>SessionOrder: a session's requests take effect and are answered in order; it never sees an older state; close
 *       deletes its ephemerals
 *   <li>Watches: a client hears of every change that it watches for, once, in order, and before it is shown data that
 *       has the change; what it missed without a connection the next server tells, but not of recursive watches,
 *       which stand there as of then
 *   <li>SessionExpiry: no session expires before its timeout
 *   <li>SessionsEnd: a leader that can propose expires a silent session soon after its timeout
 *   <li>DataLimit: data is rejected only at the limit and never exceeds it; sessions and locks may use the reserve
 *   <li>Releases: a subscriber sees only whole, committed releases, in order, and finally the last one
 *   <li>Deadlocks: the servers end every deadlock with a victim, and fail only waits that allow it and were in a cycle
 *   <li>InboxCapacity: an idle server has released the inbox capacity of all submissions and syncs
 *   <li>MutualExclusion: when a client is granted a lock, nobody whose hold excludes it would call that valid by its
 *       own clock, but one whose entry was taken away and who is about to hear of it; nor would the owner of a
 *       session that ends
 *   <li>LockOrder: a lock is granted to nobody who has another before it
 *   <li>LockTokens: of holds that exclude each other the later one has the greater token, also when the queue has
 *       been deleted in between
 *   <li>LockEntries: an attempt has one entry at most
 *   <li>LockDelay: an expired holder's place is kept for its time, and nobody is granted the lock meanwhile
 *   <li>LockLoss: whose entry is taken away is told before it can see that
 *   <li>LockWakeUp: in the end, nobody waits who is first, or who is first and could have its permits, and all who
 *       take locks get their answers
 *   <li>GuardedWrites: what is written with a guard is written by the present holder, however late it comes
 *   <li>KeyVersions: a key changes over no other version than was asked for, deleted and made again or not; who
 *       changed it is told the right new one
 *   <li>LoggedErrors: neither the client nor the server logs an error
 *   <li>Permits: never more are taken than there are, or were at some time since the taker looked; who believes in
 *       one has it
 *   <li>LockOrphans: in the end no queue has an entry, and all permits are free
 *   <li>Liveness: without faults, a leader within 200 ticks, all members serve, all is answered, all are equal, no
 *       change is left half done, fresh disks have votes again
 * </ul>
 */
final class Checkers {
    private final Simulation sim;
    private final Verdict verdict;
    private final Deliveries deliveries;
    private final EpochHistory terms;
    private final long[] acked; // by the present disk of each node, and not truncated
    private final Map<String, Long> lost = new HashMap<>(); // of server and disk, what it had acknowledged
    private final int[] disks; // that each node has had
    private final long[][] durableEpochs; // of each node: accepted and current as seen last
    private final List<Map<Long, Long>> offered = new ArrayList<>(); // to each node: bond -> epoch in LEADERINFO
    private QuorumConfig config; // the last that was delivered
    private final RareStateDetector sightings;
    private final boolean[] prefixDue; // of each node: it serves anew since the last look at all that it holds

    Checkers(Simulation sim, int nodes, long epochStart) {
        this.sim = sim;
        config = sim.initialConfig();
        acked = new long[nodes];
        disks = new int[nodes];
        verdict = new Verdict(sim.clock());
        deliveries = new Deliveries(verdict, nodes, epochStart);
        terms = new EpochHistory(verdict, deliveries);
        sightings = new RareStateDetector(sim);
        for (int i = 0; i < nodes; i++) {
            offered.add(new HashMap<>());
        }
        prefixDue = new boolean[nodes];
        durableEpochs = new long[nodes][2];
    }

    Deliveries deliveries() {
        return deliveries;
    }

    RareStateDetector sightings() {
        return sightings;
    }

    void onProposed(SimNode node, Proposal p) {
        deliveries.onProposed(p);
        terms.onProposed(node.id(), p.zxid());
    }

    /** Before {@code p} is applied: order, agreement, integrity, and that a quorum holds what nobody had before. */
    void onDeliver(SimNode node, Proposal p) {
        if (deliveries.onDeliver(node.index(), p)) {
            terms.onFirstDelivery(p.zxid());
            sightings.onFirstDelivery(node, p);
            checkHeld(node, p);
            sim.clients().onCommitted(p, node.tree());
        }
    }

    void onApplied(SimNode node, long digest) {
        sim.clock().note(digest);
        deliveries.onApplied(node.index(), digest);
    }

    /** By a quorum of the configuration that held for it, or of the one that came after while it was under way. */
    private void checkHeld(SimNode node, Proposal p) {
        QuorumConfig brought = p.config();
        config = brought == null ? config : brought;
        sightings.onConfigDelivered(brought);
        verdict.that(
                isHeld(config, p.zxid()) || isHeld(node.zab().quorum(), p.zxid()),
                "CommittedIsNeverLost",
                () -> text(p.zxid()) + " committed, and no quorum of disks has it: " + sim.nodes());
    }

    private boolean isHeld(QuorumConfig quorum, long zxid) {
        return Quorums.isQuorum(quorum, m -> {
            SimDisk disk = sim.node(m.id()).disk();
            return disk.label() == m.disk() ? disk.holds(zxid) : ackedByLost(m) >= zxid;
        });
    }

    /** What a disk had acknowledged when it was lost: it counts, since others can be trusted to have it too. */
    private long ackedByLost(Member m) {
        return lost.getOrDefault(m.id() + "/" + m.disk(), Zxid.NONE);
    }

    /** An empty disk takes the place of another: it may say anything anew. */
    void onDiskReplaced(SimNode node) {
        lost.put(node.id() + "/" + node.disk().label(), acked[node.index()]);
        durableEpochs[node.index()] = new long[2];
        acked[node.index()] = Zxid.NONE;
        disks[node.index()]++;
    }

    void onRestore(SimNode node, long zxid, long digest) {
        deliveries.onRestore(node.index(), zxid, digest);
    }

    void onStart(SimNode node, DataTree tree) {
        offered.get(node.index()).clear();
        verdict.that(
                node.disk().last() >= acked[node.index()],
                "AckedIsDurable",
                () -> node.id() + " starts with " + text(node.disk().last()) + ", and had acknowledged "
                        + text(acked[node.index()]));
        sightings.onStart(node);
        deliveries.onRecover(node.index(), tree.zxid(), tree.digest());
    }

    void onCrash(SimNode node) {
        checkDisk(node);
    }

    /** An epoch is entered on disk after the history that it starts from, never before. */
    void onEpochsDurable(SimNode node, long historyEnd) {
        verdict.that(
                node.disk().last() >= historyEnd,
                "HistoryBeforeEpoch",
                () -> node.id() + " has its epochs on disk, and its history only up to "
                        + text(node.disk().last()));
    }

    /** Something leaves a disk for good: nothing that was committed may. */
    void onTruncate(SimNode node, long keepTo) {
        acked[node.index()] = Math.min(acked[node.index()], keepTo);
        List<Proposal> log = node.disk().log();
        for (int i = log.size() - 1; i >= 0 && log.get(i).zxid() > keepTo; i--) {
            long zxid = log.get(i).zxid();
            sim.stats().truncations++;
            verdict.that(
                    !deliveries.contains(zxid),
                    "CommittedIsNeverLost",
                    () -> node.id() + " truncates " + text(zxid) + ", which was delivered");
        }
    }

    void onSend(SimNode node, int to, Message m) {
        sightings.onSend(m);
        SimDisk disk = node.disk();
        if (m instanceof Message.Ack ack) {
            boolean epochOnly = Zxid.counter(ack.zxid()) == 0;
            // the first ack says that all of the history is there; a snapshot may be ahead of what later ones speak of
            acked[node.index()] = Math.max(acked[node.index()], epochOnly ? disk.last() : ack.zxid());
            verdict.that(
                    disk.currentEpoch() >= Zxid.epoch(ack.zxid()), "AckedIsDurable", "ack before the epoch is on disk");
            verdict.that(
                    epochOnly || disk.last() >= ack.zxid(),
                    "AckedIsDurable",
                    () -> node.id() + " acks " + text(ack.zxid()) + ", and has " + text(disk.last()) + " on disk");
        } else if (m instanceof Message.CommitIfDurable told) { // the leader's ack, and the follower counts it
            acked[node.index()] = Math.max(acked[node.index()], told.zxid());
            verdict.that(
                    disk.last() >= told.zxid(),
                    "AckedIsDurable",
                    () -> node.id() + " tells that it has " + text(told.zxid()) + ", and has " + text(disk.last()));
        } else if (m instanceof Message.AckEpoch ack) {
            checkPromise(node, to, ack);
        }
    }

    private void checkPromise(SimNode node, int to, Message.AckEpoch ack) {
        Long epoch = offered.get(node.index()).get(ack.followerSession());
        verdict.that(epoch != null, "PromisedOnce", () -> node.id() + " promises what nobody asked for: " + ack);
        if (ack.promised()) {
            terms.onPromise(node.id(), disks[node.index()], epoch, to);
        }
        long durable = node.disk().acceptedEpoch();
        verdict.that(
                durable >= epoch,
                "AckedIsDurable",
                () -> node.id() + " promises " + epoch + " with " + durable + " on disk");
    }

    void onReceive(SimNode node, int from, Message m) {
        sightings.onReceive(node, m);
        if (m instanceof Message.LeaderInfo info) {
            offered.get(node.index())
                    .putIfAbsent(info.followerSession(), info.newEpoch()); // later ones come to a bond that is left
        }
    }

    void onRoleChanged(SimNode node, Role role, Phase phase, long epoch) {
        sightings.onRoleChanged(node, role, phase, epoch);
        if (role == Role.LEADING && phase == Phase.SYNCHRONIZATION) {
            checkPromised(node, epoch);
        }
        if (phase != Phase.BROADCAST) {
            return;
        }
        prefixDue[node.index()] = true;
        int position = deliveries.position(node.index());
        if (role == Role.LEADING) {
            sim.stats().epochs++;
            terms.onEstablished(node.id(), epoch, position);
        } else {
            terms.onFollows(node.id(), epoch, position);
        }
    }

    /** Who goes on to phase 2 has the promises of a quorum, on disk: that no older leader commits rests on it. */
    private void checkPromised(SimNode leader, long epoch) {
        boolean promised = Quorums.isQuorum(leader.zab().quorum(), m -> {
            SimDisk disk = sim.node(m.id()).disk();
            return disk.label() == m.disk() ? disk.acceptedEpoch() >= epoch : lost.containsKey(m.id() + "/" + m.disk());
        });
        verdict.that(
                promised,
                "PromisedOnce",
                () -> leader.id() + " leads epoch " + epoch + " without the promises of a quorum: " + sim.nodes());
    }

    private static List<Proposal> committed(History history) {
        return history.between(history.floor(), history.committed()).toList();
    }

    /** After each drain: what can be seen of one node from outside. */
    void onDrained(SimNode node) {
        Zab zab = node.zab();
        History history = zab.history();
        verdict.that(history.committed() == node.tree().zxid(), "PrefixConsistency", "the tree is what is committed");
        if (prefixDue[node.index()]) {
            prefixDue[node.index()] = false;
            deliveries.checkPrefix(node.index(), committed(history));
        }
        verdict.that(zab.acceptedEpoch() >= zab.currentEpoch(), "EpochsOrdered", "acceptedEpoch below currentEpoch");
        verdict.that(
                history.floor() <= history.committed() && history.committed() <= history.last(),
                "HistoryOrdered",
                () -> "floor, committed, last of " + node);
        checkDisk(node);
    }

    private void checkDisk(SimNode node) {
        SimDisk disk = node.disk();
        long[] before = durableEpochs[node.index()];
        verdict.that(
                disk.acceptedEpoch() >= before[0] && disk.currentEpoch() >= before[1],
                "EpochsOrdered",
                "epochs went back");
        verdict.that(
                disk.acceptedEpoch() >= Zxid.epoch(disk.last()),
                "EpochsOrdered",
                "a history on disk of an epoch that was never promised");
        before[0] = disk.acceptedEpoch();
        before[1] = disk.currentEpoch();
    }

    /** Whether every node has delivered everything. */
    boolean isLevel() {
        return members().allMatch(node -> node.isServing() && deliveries.position(node.index()) == deliveries.size());
    }

    /** Those that must come good: who belongs to nobody may look on. */
    private Stream<SimNode> members() {
        return config.ids().stream().map(sim::node);
    }

    /** At the end, without faults: everybody has everything. */
    void onEnd() {
        verdict.that(!config.isJoint(), "Liveness", () -> "a change of membership does not end: " + config);
        for (Member m : config.members()) {
            verdict.that(
                    !m.isVoter() || sim.node(m.id()).disk().label() == m.disk(),
                    "Liveness",
                    () -> m.id() + " has a fresh disk, and is not readmitted to " + config);
        }
        for (SimNode node : members().toList()) {
            verdict.that(node.isServing(), "Liveness", () -> node + " does not serve");
            deliveries.checkPrefix(node.index(), committed(node.zab().history()));
            verdict.that(
                    deliveries.position(node.index()) == deliveries.size(),
                    "Liveness",
                    () -> node + " has not caught up");
        }
    }

    private static String text(long zxid) {
        return Zxid.toString(zxid);
    }
}
