package io.latchkey.zab.sim;

import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Zxid;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which disks may be lost without losing committed data. In every configuration that any server knows, or may
 * still learn from a message in flight, the voters with intact and recognized disks must form a quorum without that
 * disk.
 */
final class FaultAtlas {
    private record Undecided(long zxid, QuorumConfig config) {}

    private final Simulation sim;
    private final List<Undecided> undecided = new ArrayList<>();

    FaultAtlas(Simulation sim) {
        this.sim = sim;
    }

    boolean mayLose(SimNode node) {
        return !wouldBootstrap(node)
                && configs().stream()
                        .allMatch(config -> Quorums.isQuorum(config, m -> m.id() != node.id() && isIntact(m)));
    }

    /**
     * Returns whether a quorum of this configuration has intact disks. Otherwise an operator who changes the membership
     * just after a disk loss, before the leader has noticed it, would be left without a quorum.
     */
    boolean mayBecome(QuorumConfig next) {
        return Quorums.isQuorum(next, this::isIntact);
    }

    void onProposed(Proposal p) {
        QuorumConfig config = p.config();
        if (config != null) {
            undecided.add(new Undecided(p.zxid(), config));
        }
    }

    /**
     * Returns whether a configuration is neither committed nor known to be lost. It may currently be in no history, but
     * in a delayed frame.
     */
    boolean awaitsDecision() {
        Deliveries deliveries = sim.checkers().deliveries();
        long decided = deliveries.size() == 0 ? Zxid.NONE : deliveries.at(deliveries.size() - 1);
        undecided.removeIf(p -> p.zxid() <= decided);
        return !undecided.isEmpty();
    }

    /**
     * Returns whether the server, with an empty disk, would bootstrap a new cluster because no other voter in its
     * initial configuration can report an existing one.
     */
    boolean wouldBootstrap(SimNode node) {
        return sim.initialConfig().members().stream()
                .filter(m -> m.isVoter() && m.id() != node.id())
                .noneMatch(m -> sim.node(m.id()).disk().acceptedEpoch() > 0
                        && !sim.node(m.id()).disk().isCorrupt());
    }

    /** Returns whether all disks are intact, and all voters have the disks that the configurations specify. */
    boolean allIntact() {
        return configs().stream()
                        .flatMap(config -> config.members().stream())
                        .allMatch(m -> !m.isVoter() || isIntact(m))
                && sim.nodes().stream().noneMatch(node -> node.disk().hasLatentCorruption());
    }

    /** Returns whether every configuration has a quorum of intact disks. */
    boolean hasIntactQuorum() {
        return configs().stream().allMatch(this::mayBecome);
    }

    /** Returns whether the server has the disk that the configuration specifies, and that disk is intact. */
    private boolean isIntact(Member m) {
        SimDisk disk = sim.node(m.id()).disk();
        return disk.label() == m.disk() && !disk.hasLatentCorruption();
    }

    private List<QuorumConfig> configs() {
        List<QuorumConfig> configs = new ArrayList<>();
        for (SimNode node : sim.nodes()) {
            configs.add(node.isUp() ? node.zab().quorum() : node.disk().config(sim.initialConfig()));
        }
        if (awaitsDecision()) {
            undecided.forEach(p -> configs.add(p.config()));
        }
        return configs;
    }
}
