package io.latchkey.zab.sim;

import io.latchkey.zab.core.History;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.recovery.ProposalFetchRound;
import java.util.List;
import java.util.stream.Stream;

/**
 * A node whose journal has lost proposals: before it starts it asks the others, by the rules of the real server, those
 * too that ask themselves. Nobody is out of reach for it who is there.
 */
final class SimRepair {
    private static final int ROUND_MAX_MS = 60;

    private final Simulation sim;
    private final SimNode node;
    private final SimRandom dice;
    private boolean asking;

    SimRepair(Simulation sim, SimNode node) {
        this.sim = sim;
        this.node = node;
        dice = SimRandom.of(sim.setup().seed(), SimRandom.Of.LOSSES, node.index());
    }

    /** True if the node can't start yet; it will when it can. */
    boolean delaysStart() {
        if (node.disk().losses().isEmpty()) {
            return false;
        }
        if (!asking) {
            asking = true;
            askLater();
        }
        return true;
    }

    private void askLater() {
        sim.clock().after(dice.between(1, ROUND_MAX_MS), this::ask);
    }

    private void ask() {
        SimLostRecords losses = node.disk().losses();
        ProposalFetchRound round = new ProposalFetchRound(losses.zxids());
        for (SimNode peer : sim.nodes()) {
            if (peer != node && (peer.isUp() || peer.repair().asking)) {
                round.ask(peer.id(), peer.repair().has(), peer.isServing());
            }
        }
        if (node.disk().queue().isFull() || (!round.isDone() && !round.isNeedless())) {
            askLater();
            return;
        }
        asking = false;
        if (round.isDone()) {
            sim.rareStates().sawIf(!losses.isEmpty(), RareState.LOSS_MENDED);
            losses.regain(round.found());
        } else {
            sim.rareStates().saw(RareState.DISK_SET_ASIDE);
            node.replaceDisk();
        }
        if (!node.isUp()) {
            node.start();
        }
    }

    /** What this node can give to others. */
    private List<Proposal> has() {
        if (!node.isUp()) {
            return node.disk().losses().left();
        }
        History history = node.zab().history();
        Stream<Proposal> older = node.disk().log().stream().filter(p -> p.zxid() <= history.floor());
        return Stream.concat(older, history.between(history.floor(), history.last()))
                .toList();
    }
}
