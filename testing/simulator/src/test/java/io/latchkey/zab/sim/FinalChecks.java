package io.latchkey.zab.sim;

import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.QuorumConfig;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The end of a run: the faults stop, and the cluster must recover. For some seeds, only a quorum is healed first and
 * must recover without the other servers.
 */
final class FinalChecks {
    /** A healed quorum must have a leader within this many ticks. */
    private static final int LEADER_TICKS = 200;

    private static final int SETTLED_MS = 1_000;
    private static final int CLIENTS_SETTLED_MS = 4_000;
    private static final int LOCKS_SETTLED_MS = 30_000; // exceeds any session and delay, even across two epoch changes

    private final Simulation sim;
    private final SimClock clock;
    private final SimRandom random;
    private final Verdict verdict;

    FinalChecks(Simulation sim) {
        this.sim = sim;
        clock = sim.clock();
        random = SimRandom.of(sim.setup().seed(), SimRandom.Of.CALM, 0);
        verdict = new Verdict(clock);
    }

    void run() {
        sim.network().setDelays(3, 3);
        boolean quorumFirst = random.oneIn(3) && sim.nodes().size() > 1;
        sim.nodes().stream().filter(n -> quorumFirst && !n.isUp()).forEach(SimNode::start);
        if (quorumFirst && allVote()) {
            Set<SimNode> healed = quorum();
            leaveOut(healed);
            heal(healed);
            mustLead(healed);
            mustServe(healed);
            sim.rareStates().saw(RareState.CALM_FOR_A_QUORUM);
        }
        Set<SimNode> all = new HashSet<>(sim.nodes());
        heal(all);
        mustLead(all);
        mustServe(all);
        mustReleaseLocks();
        mustConverge();
        mustReleaseCapacity();
    }

    /**
     * Returns whether all servers are up and use one settled configuration, no change is in flight, and each voter has
     * the disk that the others know. While a server with a replaced disk awaits readmission, which needs a quorum
     * without it, not every majority is a quorum.
     */
    private boolean allVote() {
        if (!sim.nodes().stream().allMatch(SimNode::isUp)) {
            return false;
        }
        QuorumConfig config = sim.nodes().get(0).zab().quorum();
        return !config.isJoint()
                && !sim.atlas().awaitsDecision()
                && sim.nodes().stream().allMatch(node -> node.zab().quorum().equals(config))
                && config.members().stream().allMatch(this::isKnown);
    }

    private boolean isKnown(Member m) {
        SimDisk disk = sim.node(m.id()).disk();
        return !m.isVoter() || (disk.label() == m.disk() && !disk.isCorrupt());
    }

    private Set<SimNode> quorum() {
        QuorumConfig config = sim.nodes().get(0).zab().quorum();
        List<SimNode> rest = new ArrayList<>(sim.nodes());
        Set<SimNode> quorum = new HashSet<>();
        while (!Quorums.isQuorum(config, m -> quorum.contains(sim.node(m.id())))) {
            quorum.add(rest.remove(random.below(rest.size())));
        }
        return quorum;
    }

    /** Crashes, partitions or pauses the other servers. Their earlier messages may still arrive. */
    private void leaveOut(Set<SimNode> healed) {
        for (SimNode node : sim.nodes()) {
            if (healed.contains(node)) {
                continue;
            }
            switch (random.below(3)) {
                case 0 -> node.crashIfUp();
                case 1 -> node.pause();
                default -> partition(node);
            }
        }
    }

    private void partition(SimNode node) {
        for (SimNode other : sim.nodes()) {
            if (other != node) {
                sim.network().cut(node.index(), other.index());
            }
        }
    }

    private void heal(Set<SimNode> healed) {
        List<SimNode> reachable = sim.nodes().stream().filter(healed::contains).toList();
        sim.clientList().forEach(client -> client.heal(reachable));
        sim.lockers().forEach(locker -> {
            locker.endFaults();
            locker.process().heal(reachable);
        });
        sim.workloads().forEach(workload -> workload.heal(reachable));
        for (SimNode a : sim.nodes()) {
            if (!healed.contains(a)) {
                continue;
            }
            a.disk().queue().heal();
            if (!a.isUp()) {
                a.start();
            }
            a.resume();
            for (SimNode b : sim.nodes()) {
                if (a.index() < b.index() && healed.contains(b)) {
                    sim.network().heal(a.index(), b.index());
                }
            }
        }
    }

    private void mustLead(Set<SimNode> healed) {
        long deadlineMs = clock.nowMs() + LEADER_TICKS * SimNode.TICK_MS;
        while (!isLed(healed)) {
            verdict.that(
                    clock.nowMs() < deadlineMs,
                    "Liveness",
                    () -> "no leader after " + LEADER_TICKS + " ticks without faults: " + sim.nodes());
            clock.runUntil(clock.nowMs() + SimNode.TICK_MS);
        }
    }

    /** Returns whether one healed server leads and all other healed members follow it. */
    private boolean isLed(Set<SimNode> healed) {
        List<SimNode> leaders = healed.stream().filter(SimNode::isLeading).toList();
        if (leaders.size() != 1) {
            return false;
        }
        SimNode leader = leaders.get(0);
        return leader.zab().quorum().ids().stream()
                .map(sim::node)
                .filter(healed::contains)
                .allMatch(node -> node.isServing() && node.zab().leader() == leader.id());
    }

    /** Clients must reconnect, transactions must commit, and all connected clients must receive their responses. */
    private void mustServe(Set<SimNode> healed) {
        long settledMs = clock.nowMs() + CLIENTS_SETTLED_MS;
        clock.runUntil(clock.nowMs() + SETTLED_MS);
        while (clock.nowMs() < settledMs && !allConnected()) {
            clock.runUntil(clock.nowMs() + SimNode.TICK_MS);
        }
        int before = sim.checkers().deliveries().size();
        boolean sendsRequests = sim.mayRequest() && !sim.clientList().isEmpty();
        long deadlineMs =
                clock.nowMs() + (sendsRequests ? CLIENTS_SETTLED_MS : 0); // the few clients may be idle for a while
        while (sendsRequests && sim.checkers().deliveries().size() == before) {
            verdict.that(
                    clock.nowMs() < deadlineMs, "Liveness", () -> "a fault-free cluster must commit: " + sim.nodes());
            clock.runUntil(clock.nowMs() + SimNode.TICK_MS);
        }
        sim.clientList().forEach(client -> client.setWorking(false));
        clock.runUntil(clock.nowMs() + 2 * SETTLED_MS); // sessions may expire during this time
        for (SimClient client : sim.clientList()) {
            verdict.that(
                    !client.isWaiting() || !healed.contains(client.server()),
                    "Liveness",
                    () -> "a fault-free cluster must respond: " + sim.nodes());
            client.setWorking(true);
        }
    }

    /** After the last lock request, all waiters must be granted, all locks released, and all orphans removed. */
    private void mustReleaseLocks() {
        if (sim.lockers().isEmpty()) {
            return;
        }
        sim.clientList().forEach(client -> client.setWorking(false)); // with short epochs, no session would expire
        sim.lockers().forEach(locker -> locker.setWorking(false));
        sim.workloads().forEach(Workload::finish);
        long deadlineMs = clock.nowMs() + LOCKS_SETTLED_MS;
        while (!allLocksReleased() && clock.nowMs() < deadlineMs) {
            clock.runUntil(clock.nowMs() + SimNode.TICK_MS);
        }
        sim.workloads().forEach(workload -> verdict.that(workload.isIdle(), workload.checker(), workload::toString));
        sim.locks().onEnd(sim.lockers());
    }

    private boolean allLocksReleased() {
        return sim.locks().isEmpty()
                && sim.lockers().stream().allMatch(SimLocker::isIdle)
                && sim.workloads().stream().allMatch(Workload::isIdle);
    }

    private boolean allConnected() {
        return sim.clientList().stream().allMatch(SimClient::isConnected);
    }

    /** Heartbeats and reconnections continue, so each server needs to be idle only at some point. */
    private void mustReleaseCapacity() {
        long deadlineMs = clock.nowMs() + CLIENTS_SETTLED_MS;
        for (SimNode node : sim.nodes()) {
            while (node.isUp() && node.engine().pending() != 0) {
                verdict.that(
                        clock.nowMs() < deadlineMs,
                        "InboxCapacity",
                        () -> node + " still counts " + node.engine().pending() + " submissions");
                clock.runUntil(clock.nowMs() + 1);
            }
        }
    }

    /** An expiry, a new session or an epoch rollover may be in flight, so the servers must converge at some point. */
    private void mustConverge() {
        sim.clientList().forEach(client -> client.setWorking(false));
        clock.runUntil(clock.nowMs() + 20);
        long deadlineMs = clock.nowMs() + SETTLED_MS;
        while (clock.nowMs() < deadlineMs && !sim.checkers().allCaughtUp()) {
            clock.runUntil(clock.nowMs() + 10);
        }
        sim.checkers().onEnd();
        SimNode leader =
                sim.nodes().stream().filter(SimNode::isLeading).findFirst().orElseThrow();
        sim.clients().onEnd(leader.tree());
    }
}
