package io.latchkey.zab.sim;

import java.util.List;

/** Injects a plan's faults until the fault phase ends. */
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
        SimRandom random = SimRandom.of(sim.setup().seed(), SimRandom.Of.FAULT, planned.seed());
        planned.fault().inject(new FaultInjection(sim, this, random));
    }

    /** Ends the fault phase: no further faults are injected, and no scheduled recovery runs. */
    void endFaults() {
        ended = true;
        sim.nodes().forEach(node -> node.crashAfterEffects(-1));
        sim.versions().onFaultsEnd();
    }

    boolean hasEnded() {
        return ended;
    }
}
