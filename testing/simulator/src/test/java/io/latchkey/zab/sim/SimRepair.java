package io.latchkey.zab.sim;

import io.latchkey.zab.core.History;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.recovery.ProposalFetchRound;
import java.util.List;
import java.util.stream.Stream;

/**
 * Repairs a server whose journal has lost proposals. Before it starts, it fetches them with the production logic from
 * its peers, including those that are repairing themselves. Every running peer is reachable.
 */
final class SimRepair {
    private static final int ROUND_MAX_MS = 60;

    private final Simulation sim;
    private final SimNode node;
    private final SimRandom random;
    private boolean fetching;

    SimRepair(Simulation sim, SimNode node) {
        this.sim = sim;
        this.node = node;
        random = SimRandom.of(sim.setup().seed(), SimRandom.Of.LOSSES, node.index());
    }

    /** Returns true if the server cannot start yet. It then starts when the repair is complete. */
    boolean delaysStart() {
        if (node.disk().losses().isEmpty()) {
            return false;
        }
        if (!fetching) {
            fetching = true;
            fetchLater();
        }
        return true;
    }

    private void fetchLater() {
        sim.clock().after(random.between(1, ROUND_MAX_MS), this::fetch);
    }

    private void fetch() {
        SimLostRecords losses = node.disk().losses();
        ProposalFetchRound round = new ProposalFetchRound(losses.zxids());
        for (SimNode peer : sim.nodes()) {
            if (peer != node && (peer.isUp() || peer.repair().fetching)) {
                round.fetchFrom(peer.id(), peer.repair().availableProposals(), peer.isServing());
            }
        }
        if (node.disk().queue().isFull() || (!round.isDone() && !round.isNeedless())) {
            fetchLater();
            return;
        }
        fetching = false;
        if (round.isDone()) {
            sim.rareStates().sawIf(!losses.isEmpty(), RareState.LOSS_MENDED);
            losses.restore(round.found());
        } else {
            sim.rareStates().saw(RareState.DISK_SET_ASIDE);
            node.replaceDisk();
        }
        if (!node.isUp()) {
            node.start();
        }
    }

    /** Returns the proposals that this server can supply to others. */
    private List<Proposal> availableProposals() {
        if (!node.isUp()) {
            return node.disk().losses().surviving();
        }
        History history = node.zab().history();
        Stream<Proposal> older = node.disk().log().stream().filter(p -> p.zxid() <= history.floor());
        return Stream.concat(older, history.between(history.floor(), history.last()))
                .toList();
    }
}
