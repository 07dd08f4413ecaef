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
 * Checks the invariants of all servers and disks at every step. The names come from ZooKeeper's TLA+ specification,
 * with additions:
 *
 * <ul>
 *   <li>Leadership: an epoch has one leader, and only that leader proposes in it
 *   <li>PromisedOnce: a server promises an epoch to one leader, across restarts, as long as it keeps its disk; a leader
 *       that enters phase 2 has durable promises from a quorum
 *   <li>Integrity: a delivered transaction was proposed, byte for byte, and is delivered once
 *   <li>Agreement: no two servers each deliver a transaction that the other never will
 *   <li>TotalOrder: no server skips a transaction that another delivered earlier
 *   <li>PrefixConsistency: a server's committed history matches the delivered sequence, and its tree is at that zxid
 *   <li>LocalPrimaryOrder: the transactions of an epoch are consecutive, starting at 1
 *   <li>GlobalPrimaryOrder: epochs are delivered in increasing order
 *   <li>PrimaryIntegrity: a leader starts with every delivered transaction; after that, no transaction of an earlier
 *       epoch is delivered for the first time
 *   <li>ProcessConsistency: a follower serves only once it has its epoch's initial history
 *   <li>MonotonicRead: a server's state never regresses, except by a restart
 *   <li>AckedIsDurable: acks and promises are on the sender's disk, and still there after a restart; a write that was
 *       acknowledged to a client is committed
 *   <li>CommittedIsNeverLost: a delivered transaction is on the disks of a quorum, with the labels that the
 *       configuration specifies, and is never truncated
 *   <li>Recovery: recovery finds exactly the durable state in a disk's sectors, and rejects only corrupt disks
 *   <li>Versions: no server is sent a frame in a version that it does not support
 *   <li>HistoryBeforeEpoch: an epoch becomes durable only after its initial history
 *   <li>EpochsOrdered: durable epochs never decrease, and cover the history on that disk
 *   <li>TreesEqual: digests are equal at equal zxids, however the tree was built; the final tree equals the model's
 *   <li>Linearizability: each response matches the reference model at its position in the order, and takes effect
 *       between request and response; a read after a sync sees all previously completed writes
 *   <li>SyncIsCurrent: a sync includes what any server had applied, and completes in the latest established epoch
 *   <li>StaleReadBound: a partitioned server stops serving after the peer timeout and the election grace period
 *   <li>SessionOrder: a session's requests take effect and are answered in order; it never sees an older state; close
 *       deletes its ephemerals
 *   <li>Watches: a client receives every watched change once, in order, and before any data that reflects it; after a
 *       reconnect the next server reports missed changes, except for recursive watches, which restart from that point
 *   <li>SessionExpiry: no session expires before its timeout
 *   <li>LeaseDeadline: no client's deadline is later than the earliest time at which any leader may expire its session
 *   <li>SessionsEnd: a leader that can propose expires an idle session soon after its timeout
 *   <li>DataLimit: data is rejected only at the limit and never exceeds its ceiling; sessions and locks may use the reserve
 *   <li>Releases: a view has exactly the values published to it at its position, in order, and finally the last
 *   <li>DeliveryStatus: no server reports values as applied before the application has read them
 *   <li>Deadlocks: the servers end every deadlock with a victim, and fail only waits that allow it and were in a cycle
 *   <li>InboxCapacity: an idle server has released the inbox capacity of all submissions and syncs
 *   <li>MutualExclusion: when a lock is granted, no conflicting lease is valid by its owner's clock, unless its entry
 *       was force-released and the notification is in flight; no lease is valid when its session ends or its owner
 *       deletes its entry
 *   <li>LockOrder: a lock is never granted while a conflicting entry precedes the waiter
 *   <li>LockTokens: a fencing token is the zxid that created its entry; of two conflicting holds, the later has the
 *       greater token, even if the queue was deleted in between
 *   <li>LockEntries: an attempt has at most one entry
 *   <li>LockDelay: an expiry retains the holder's position for the whole delay, during which the lock is not granted
 *   <li>MinHold: unless it is force-released, a lock stays blocked for its minimum hold, less any forward step of the
 *       leaders' clock
 *   <li>LockLoss: a holder is notified of a forced release before it can observe it
 *   <li>StopTime: no session ends within its client's stop time after a loss
 *   <li>LockWakeUp: a client without a request in flight does not wait for a lock or permits that were available at the
 *       zxid of its last response; at the end, every lock request has a response
 *   <li>GuardedWrites: a guarded write takes effect only for the current holder, however late it arrives
 *   <li>KeyVersions: a conditional publish applies only to the expected version, even if the key was deleted and
 *       re-created; the publisher receives the correct new version
 *   <li>LoggedErrors: neither the client nor the server logs an error
 *   <li>Permits: the acquired permits never exceed the maximum, or a maximum in effect since the client read it; a
 *       valid lease owns its permits
 *   <li>LockOrphans: at the end, all queues are empty and all permits are free
 *   <li>Liveness: without faults, a leader is elected within 200 ticks, all members serve, all requests are answered,
 *       all trees are equal, no membership change is incomplete, and servers with replaced disks vote again
 * </ul>
 */
final class Checkers {
    private final Simulation sim;
    private final Verdict verdict;
    private final Deliveries deliveries;
    private final EpochHistory epochHistory;
    private final long[] acked; // per server: acked from its current disk and not truncated
    private final Map<String, Long> lost = new HashMap<>(); // by server and disk: its last ack
    private final int[] disks; // per server: how often its disk was replaced
    private final long[][] durableEpochs; // per server: the last seen accepted and current epoch
    private final List<Map<Long, Long>> offeredEpochs = new ArrayList<>(); // per server: session -> LEADERINFO epoch
    private QuorumConfig config; // the last delivered configuration
    private final RareStateDetector detector;
    private final boolean[] prefixDue; // per server: it has rejoined since its whole history was last checked

    Checkers(Simulation sim, int nodes, long epochStart) {
        this.sim = sim;
        config = sim.initialConfig();
        acked = new long[nodes];
        disks = new int[nodes];
        verdict = new Verdict(sim.clock());
        deliveries = new Deliveries(verdict, nodes, epochStart);
        epochHistory = new EpochHistory(verdict, deliveries);
        detector = new RareStateDetector(sim);
        for (int i = 0; i < nodes; i++) {
            offeredEpochs.add(new HashMap<>());
        }
        prefixDue = new boolean[nodes];
        durableEpochs = new long[nodes][2];
    }

    Deliveries deliveries() {
        return deliveries;
    }

    RareStateDetector detector() {
        return detector;
    }

    void onProposed(SimNode node, Proposal p) {
        deliveries.onProposed(p);
        epochHistory.onProposed(node.id(), p.zxid());
    }

    /**
     * Runs before {@code p} is applied. Checks order, agreement, integrity, and that a new commit is durable on a
     * quorum.
     */
    void onDeliver(SimNode node, Proposal p) {
        if (deliveries.onDeliver(node.index(), p)) {
            epochHistory.onFirstDelivery(p.zxid());
            detector.onFirstDelivery(node, p);
            checkDurableOnQuorum(node, p);
            sim.clients().onCommitted(p, node.tree());
        }
    }

    void onApplied(SimNode node, long digest) {
        sim.clock().note(digest);
        deliveries.onApplied(node.index(), digest);
        sim.published().onApplied(node.tree());
    }

    /** Accepts a quorum of the proposal's own configuration, or of one that followed while it was in flight. */
    private void checkDurableOnQuorum(SimNode node, Proposal p) {
        QuorumConfig proposed = p.config();
        config = proposed == null ? config : proposed;
        detector.onConfigDelivered(proposed);
        verdict.that(
                isDurableOnQuorum(config, p.zxid())
                        || isDurableOnQuorum(node.zab().quorum(), p.zxid()),
                "CommittedIsNeverLost",
                () -> text(p.zxid()) + " was committed, but is not durable on a quorum: " + sim.nodes());
    }

    private boolean isDurableOnQuorum(QuorumConfig quorum, long zxid) {
        return Quorums.isQuorum(quorum, m -> {
            SimDisk disk = sim.node(m.id()).disk();
            return disk.label() == m.disk() ? disk.holds(zxid) : ackedByLost(m) >= zxid;
        });
    }

    /** Returns what a lost disk had acknowledged. That still counts, because other servers must have it too. */
    private long ackedByLost(Member m) {
        return lost.getOrDefault(m.id() + "/" + m.disk(), Zxid.NONE);
    }

    /** An empty disk replaces the server's disk, so its earlier acks and promises no longer bind it. */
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
        offeredEpochs.get(node.index()).clear();
        verdict.that(
                node.disk().last() >= acked[node.index()],
                "AckedIsDurable",
                () -> node.id() + " starts with " + text(node.disk().last()) + ", but had acknowledged "
                        + text(acked[node.index()]));
        detector.onStart(node);
        deliveries.onRecover(node.index(), tree.zxid(), tree.digest());
    }

    void onCrash(SimNode node) {
        checkDisk(node);
    }

    /** An epoch must become durable after its initial history, never before. */
    void onEpochsDurable(SimNode node, long historyEnd) {
        verdict.that(
                node.disk().last() >= historyEnd,
                "HistoryBeforeEpoch",
                () -> node.id() + " has its epochs on disk, but its history only up to "
                        + text(node.disk().last()));
    }

    /** Checks that a durable truncation removes no committed proposal. */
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
        detector.onSend(m);
        SimDisk disk = node.disk();
        switch (m) {
            case Message.Ack ack -> {
                boolean epochOnly = Zxid.counter(ack.zxid()) == 0;
                // the first ack covers the whole history; a snapshot may be ahead of the zxids in later acks
                acked[node.index()] = Math.max(acked[node.index()], epochOnly ? disk.last() : ack.zxid());
                verdict.that(
                        disk.currentEpoch() >= Zxid.epoch(ack.zxid()),
                        "AckedIsDurable",
                        "ack before the epoch is on disk");
                verdict.that(
                        epochOnly || disk.last() >= ack.zxid(),
                        "AckedIsDurable",
                        () -> node.id() + " acks " + text(ack.zxid()) + ", but has " + text(disk.last()) + " on disk");
            }
            case Message.CommitIfDurable commit -> {
                // The follower counts this as the leader's ack.
                acked[node.index()] = Math.max(acked[node.index()], commit.zxid());
                verdict.that(
                        disk.last() >= commit.zxid(),
                        "AckedIsDurable",
                        () -> node.id() + " reports that it has " + text(commit.zxid()) + ", but has "
                                + text(disk.last()));
            }
            case Message.AckEpoch ack -> checkPromise(node, to, ack);
            case Message.Notification _,
                    Message.FollowerInfo _,
                    Message.LeaderInfo _,
                    Message.Trunc _,
                    Message.Snap _,
                    Message.NewLeader _,
                    Message.UpToDate _,
                    Message.Propose _,
                    Message.Commit _,
                    Message.Abdicate _,
                    Message.Ping _ -> {}
        }
    }

    private void checkPromise(SimNode node, int to, Message.AckEpoch ack) {
        Long epoch = offeredEpochs.get(node.index()).get(ack.followerSession());
        verdict.that(
                epoch != null, "PromisedOnce", () -> node.id() + " promises an epoch that was not proposed: " + ack);
        if (ack.promised()) {
            epochHistory.onPromise(node.id(), disks[node.index()], epoch, to);
        }
        long durable = node.disk().acceptedEpoch();
        verdict.that(
                durable >= epoch,
                "AckedIsDurable",
                () -> node.id() + " promises " + epoch + " with " + durable + " on disk");
    }

    void onReceive(SimNode node, int from, Message m) {
        detector.onReceive(node, m);
        if (m instanceof Message.LeaderInfo info) {
            offeredEpochs
                    .get(node.index())
                    .putIfAbsent(info.followerSession(), info.newEpoch()); // later ones are for an abandoned session
        }
    }

    void onRoleChanged(SimNode node, Role role, Phase phase, long epoch) {
        detector.onRoleChanged(node, role, phase, epoch);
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
            sim.leases().onEstablished(node, epoch);
            epochHistory.onEstablished(node.id(), epoch, position);
        } else {
            epochHistory.onFollows(node.id(), epoch, position);
        }
    }

    /** A leader that enters phase 2 needs durable promises from a quorum, which stop older leaders from committing. */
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

    /** Checks the externally visible state of one server after each drain. */
    void onDrained(SimNode node) {
        Zab zab = node.zab();
        History history = zab.history();
        verdict.that(
                history.committed() == node.tree().zxid(),
                "PrefixConsistency",
                "the tree differs from the committed history");
        if (prefixDue[node.index()]) {
            prefixDue[node.index()] = false;
            deliveries.checkPrefix(node.index(), committed(history));
        }
        verdict.that(zab.acceptedEpoch() >= zab.currentEpoch(), "EpochsOrdered", "acceptedEpoch below currentEpoch");
        verdict.that(
                history.floor() <= history.committed() && history.committed() <= history.last(),
                "HistoryOrdered",
                () -> "floor, committed and last are out of order on " + node);
        checkDisk(node);
    }

    private void checkDisk(SimNode node) {
        SimDisk disk = node.disk();
        long[] before = durableEpochs[node.index()];
        verdict.that(
                disk.acceptedEpoch() >= before[0] && disk.currentEpoch() >= before[1],
                "EpochsOrdered",
                "an epoch decreased");
        verdict.that(
                disk.acceptedEpoch() >= Zxid.epoch(disk.last()),
                "EpochsOrdered",
                "a history on disk of an epoch that was never promised");
        before[0] = disk.acceptedEpoch();
        before[1] = disk.currentEpoch();
    }

    /** Returns whether every member has delivered every transaction. */
    boolean allCaughtUp() {
        return members().allMatch(node -> node.isServing() && deliveries.position(node.index()) == deliveries.size());
    }

    /** Returns the servers that must converge. Servers outside the configuration need not. */
    private Stream<SimNode> members() {
        return config.ids().stream().map(sim::node);
    }

    /** Checks at the end, without faults, that every member has every transaction. */
    void onEnd() {
        verdict.that(!config.isJoint(), "Liveness", () -> "a membership change did not complete: " + config);
        for (Member m : config.members()) {
            verdict.that(
                    !m.isVoter() || sim.node(m.id()).disk().label() == m.disk(),
                    "Liveness",
                    () -> m.id() + " has an empty disk and was not readmitted to " + config);
        }
        for (SimNode node : members().toList()) {
            verdict.that(node.isServing(), "Liveness", () -> node + " is not serving");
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
