package io.latchkey.zab.sim;

import java.util.ArrayList;
import java.util.List;

/** What operators do about versions of the program, one server at a time. */
final class UpgradeFaults {
    private UpgradeFaults() {}

    /** When it is done, in a run that is drawn for it. */
    static List<PlannedFault> plannedFaults(long seed, int faultMs) {
        SimRandom dice = SimRandom.of(seed, SimRandom.Of.UPGRADES, 0);
        List<PlannedFault> plannedFaults = new ArrayList<>();
        if (Versions.isDrawn(SimRandom.of(seed, SimRandom.Of.VERSIONS, 0))) {
            int everyMs = dice.between(100, 1_500);
            for (int at = dice.between(1, 2 * everyMs); at < faultMs; at += dice.between(1, 2 * everyMs)) {
                Fault fault = dice.oneIn(4) ? Fault.ROLL_BACK : Fault.UPGRADE;
                plannedFaults.add(new PlannedFault(at, fault, dice.below(Integer.MAX_VALUE)));
            }
        }
        return plannedFaults;
    }

    /** To the next version; at times one is left out. */
    static void upgrade(FaultInjection s) {
        if (s.sim().versions().areMixed()) {
            change(s, s.any(), s.dice().oneIn(4) ? 2 : 1);
        }
    }

    /** To the version before, which may not read what the later one wrote; then back. */
    static void rollBack(FaultInjection s) {
        if (s.sim().versions().areMixed()) {
            SimNode node = s.any();
            change(s, node, -1);
            s.later(2 * s.whileMs(), () -> change(s, node, 1));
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
        s.restart(node, s.whileMs());
    }
}
