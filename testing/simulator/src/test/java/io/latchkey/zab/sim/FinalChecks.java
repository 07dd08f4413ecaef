package io.latchkey.zab.sim;

import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.QuorumConfig;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The end of a run: faults end, and everything must come good. In a part of the seeds it comes good for a quorum first,
 * which has to do without the others; then for all.
 */
final class FinalChecks {
    /** Within this, a quorum that is healed has a leader. */
    private static final int LEADER_TICKS = 200;

    private static final int SETTLED_MS = 1_000;
    private static final int CLIENTS_SETTLED_MS = 4_000;
    private static final int LOCKS_SETTLED_MS =
            30_000; // longer than any session and any delay, also if an epoch or two end meanwhile

    private final Simulation sim;
    private final SimClock clock;
    private final SimRandom dice;
    private final Verdict verdict;

    FinalChecks(Simulation sim) {
        this.sim = sim;
        clock = sim.clock();
        dice = SimRandom.of(sim.setup().seed(), SimRandom.Of.CALM, 0);
        verdict = new Verdict(clock);
    }

    void run() {
        sim.network().setDelays(3, 3);
        boolean quorumFirst = dice.oneIn(3) && sim.nodes().size() > 1;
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
        mustGiveBack();
        mustBeLevel();
        mustReleaseCapacity();
    }

    /**
     * Whether each server is up, all go by one settled configuration, no other is under way, and each voter has the
     * disk that the others know. While one has a fresh disk that is not yet readmitted, which needs a quorum without
     * it, not every majority is a quorum.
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
        return !m.isVoter() || (disk.label() == m.disk() && !disk.isDamaged());
    }

    private Set<SimNode> quorum() {
        QuorumConfig config = sim.nodes().get(0).zab().quorum();
        List<SimNode> rest = new ArrayList<>(sim.nodes());
        Set<SimNode> quorum = new HashSet<>();
        while (!Quorums.isQuorum(config, m -> quorum.contains(sim.node(m.id())))) {
            quorum.add(rest.remove(dice.below(rest.size())));
        }
        return quorum;
    }

    /** The others are dead, cut off, or stand still; what they said before may still arrive. */
    private void leaveOut(Set<SimNode> healed) {
        for (SimNode node : sim.nodes()) {
            if (healed.contains(node)) {
                continue;
            }
            switch (dice.below(3)) {
                case 0 -> node.crashIfUp();
                case 1 -> node.pause();
                default -> cutOff(node);
            }
        }
    }

    private void cutOff(SimNode node) {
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
            a.disk().queue().mend();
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
        long patienceMs = clock.nowMs() + LEADER_TICKS * SimNode.TICK_MS;
        while (!isLed(healed)) {
            verdict.that(
                    clock.nowMs() < patienceMs,
                    "Liveness",
                    () -> "no leader after " + LEADER_TICKS + " ticks without faults: " + sim.nodes());
            clock.runUntil(clock.nowMs() + SimNode.TICK_MS);
        }
    }

    /** Whether one of them leads, and all others of them that are members serve with it. */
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

    /** Clients find their way back; then transactions are committed, and all who are connected get their answers. */
    private void mustServe(Set<SimNode> healed) {
        long settledMs = clock.nowMs() + CLIENTS_SETTLED_MS;
        clock.runUntil(clock.nowMs() + SETTLED_MS);
        while (clock.nowMs() < settledMs && !allConnected()) {
            clock.runUntil(clock.nowMs() + SimNode.TICK_MS);
        }
        int before = sim.checkers().deliveries().size();
        boolean asks = sim.mayAsk() && !sim.clientList().isEmpty();
        long patienceMs = clock.nowMs() + (asks ? CLIENTS_SETTLED_MS : 0); // clients may be few, and silent for a while
        while (asks && sim.checkers().deliveries().size() == before) {
            verdict.that(
                    clock.nowMs() < patienceMs, "Liveness", () -> "an ensemble without faults commits: " + sim.nodes());
            clock.runUntil(clock.nowMs() + SimNode.TICK_MS);
        }
        sim.clientList().forEach(client -> client.setWorking(false));
        clock.runUntil(clock.nowMs() + 2 * SETTLED_MS); // sessions may expire meanwhile
        for (SimClient client : sim.clientList()) {
            verdict.that(
                    !client.isWaiting() || !healed.contains(client.server()),
                    "Liveness",
                    () -> "an ensemble without faults answers: " + sim.nodes());
            client.setWorking(true);
        }
    }

    /** Nobody asks for locks any more: all who wait get them, all is given back, and nothing is left of the dead. */
    private void mustGiveBack() {
        if (sim.lockers().isEmpty()) {
            return;
        }
        sim.clientList().forEach(client -> client.setWorking(false)); // where epochs are short, no session would expire
        sim.lockers().forEach(locker -> locker.setWorking(false));
        sim.workloads().forEach(Workload::finish);
        long patienceMs = clock.nowMs() + LOCKS_SETTLED_MS;
        while (!isGivenBack() && clock.nowMs() < patienceMs) {
            clock.runUntil(clock.nowMs() + SimNode.TICK_MS);
        }
        sim.workloads().forEach(workload -> verdict.that(workload.isIdle(), workload.checker(), workload::toString));
        sim.locks().onEnd(sim.lockers());
    }

    private boolean isGivenBack() {
        return sim.locks().isEmpty()
                && sim.lockers().stream().allMatch(SimLocker::isIdle)
                && sim.workloads().stream().allMatch(Workload::isIdle);
    }

    private boolean allConnected() {
        return sim.clientList().stream().allMatch(SimClient::isConnected);
    }

    /** Heartbeats and reconnections continue, so each server needs to be idle only at some point. */
    private void mustReleaseCapacity() {
        long patienceMs = clock.nowMs() + CLIENTS_SETTLED_MS;
        for (SimNode node : sim.nodes()) {
            while (node.isUp() && node.engine().pending() != 0) {
                verdict.that(
                        clock.nowMs() < patienceMs,
                        "InboxCapacity",
                        () -> node + " still counts " + node.engine().pending() + " submissions");
                clock.runUntil(clock.nowMs() + 1);
            }
        }
    }

    /** A last expiry, a new session or a full epoch may be under way: some moment soon must be without. */
    private void mustBeLevel() {
        sim.clientList().forEach(client -> client.setWorking(false));
        clock.runUntil(clock.nowMs() + 20);
        long patienceMs = clock.nowMs() + SETTLED_MS;
        while (clock.nowMs() < patienceMs && !sim.checkers().isLevel()) {
            clock.runUntil(clock.nowMs() + 10);
        }
        sim.checkers().onEnd();
        SimNode leader =
                sim.nodes().stream().filter(SimNode::isLeading).findFirst().orElseThrow();
        sim.clients().onEnd(leader.tree());
    }
}
