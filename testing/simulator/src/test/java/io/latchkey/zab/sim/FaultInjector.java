package io.latchkey.zab.sim;

import java.util.List;

/** Injects the faults that a plan has, until they end. */
final class FaultInjector {
    private final Simulation sim;
    private boolean ended;

    FaultInjector(Simulation sim) {
        this.sim = sim;
    }

    void start(List<PlannedFault> plannedFaults) {
        for (PlannedFault planned : plannedFaults) {
            sim.clock().after(planned.atMs(), () -> {
                if (!ended) {
                    inject(planned);
                }
            });
        }
    }

    void inject(PlannedFault planned) {
        if (planned.fault().isBetweenNodes() && sim.nodes().size() == 1) {
            return;
        }
        SimRandom dice = SimRandom.of(sim.setup().seed(), SimRandom.Of.FAULT, planned.dice());
        planned.fault().inject(new FaultInjection(sim, this, dice));
    }

    /** From now on nothing breaks any more, and nothing is mended by itself. */
    void endFaults() {
        ended = true;
        sim.nodes().forEach(node -> node.crashAfterEffects(-1));
        sim.versions().onFaultsEnd();
    }

    boolean hasEnded() {
        return ended;
    }
}
