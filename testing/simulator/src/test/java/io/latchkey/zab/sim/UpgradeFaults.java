package io.latchkey.zab.sim;

import java.util.ArrayList;
import java.util.List;

/** Rolling upgrades and rollbacks, one server at a time. */
final class UpgradeFaults {
    private UpgradeFaults() {}

    /** Schedules these faults, if the run is selected for them. */
    static List<PlannedFault> plannedFaults(long seed, int faultMs) {
        SimRandom random = SimRandom.of(seed, SimRandom.Of.UPGRADES, 0);
        List<PlannedFault> plannedFaults = new ArrayList<>();
        if (Versions.isDrawn(SimRandom.of(seed, SimRandom.Of.VERSIONS, 0))) {
            int everyMs = random.between(100, 1_500);
            for (int at = random.between(1, 2 * everyMs); at < faultMs; at += random.between(1, 2 * everyMs)) {
                Fault fault = random.oneIn(4) ? Fault.ROLL_BACK : Fault.UPGRADE;
                plannedFaults.add(new PlannedFault(at, fault, random.below(Integer.MAX_VALUE)));
            }
        }
        return plannedFaults;
    }

    /** Upgrades to the next version, occasionally skipping one. */
    static void upgrade(FaultInjection s) {
        if (s.sim().versions().areMixed()) {
            change(s, s.any(), s.random().oneIn(4) ? 2 : 1);
        }
    }

    /** Rolls back to the previous version, which may not read the newer data, and later upgrades again. */
    static void rollBack(FaultInjection s) {
        if (s.sim().versions().areMixed()) {
            SimNode node = s.any();
            change(s, node, -1);
            s.later(2 * s.durationMs(), () -> change(s, node, 1));
        }
    }

    private static void change(FaultInjection s, SimNode node, int steps) {
        Program next = node.program().plus(steps);
        Program last = s.sim().versions().last();
        if (node.isUp()) {
            s.sim().stats().crashes++;
            node.crash();
        }
        node.setProgram(next.compareTo(last) > 0 ? last : next);
        s.restart(node, s.durationMs());
    }
}
