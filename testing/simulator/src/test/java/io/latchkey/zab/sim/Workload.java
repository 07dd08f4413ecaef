package io.latchkey.zab.sim;

import java.util.ArrayList;
import java.util.List;

/** A group of applications with one purpose, in runs with locks. */
interface Workload {
    /** Returns the workloads of a run with locks. */
    static List<Workload> of(Simulation sim) {
        List<Workload> workloads = new ArrayList<>(TwoSemaphores.of(sim));
        SimRandom random = SimRandom.of(sim.setup().seed(), SimRandom.Of.WORKLOADS, 0);
        if (random.oneIn(3)) {
            workloads.add(new ReleaseWorkload(sim));
        }
        if (random.oneIn(4)) {
            workloads.add(new DeadlockWorkload(sim));
        }
        workloads.add(new IdleHolders(sim));
        workloads.add(new HttpLeaseHolders(sim));
        workloads.add(new HttpWaiters(sim));
        return workloads;
    }

    void start();

    /** Ends all faults of the applications. Only the given servers accept their connections. */
    void heal(List<SimNode> reachable);

    /** Starts no further operations. */
    void finish();

    /** Returns whether everything that was started has had its expected outcome. */
    boolean isIdle();

    /** Returns the name of the checker that fails if the workload does not become idle. */
    String checker();
}
