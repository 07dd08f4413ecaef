package io.latchkey.zab.sim;

import io.latchkey.zab.core.Proposal;
import java.util.ArrayList;
import java.util.List;

/** All servers lose power, and several journals are corrupted, each in a different place. */
final class LossFaults {
    private static final int RUNS = 8; // one in this many runs
    private static final int LOST_MAX = 4; // per disk

    private LossFaults() {}

    /** Schedules this fault, if the run is selected for it. */
    static List<PlannedFault> plannedFaults(long seed, int faultMs) {
        SimRandom random = SimRandom.of(seed, SimRandom.Of.LOSSES, -1);
        List<PlannedFault> plannedFaults = new ArrayList<>();
        if (random.oneIn(RUNS)) {
            for (int i = random.between(1, 3); i > 0; i--) {
                plannedFaults.add(new PlannedFault(
                        random.between(500, faultMs), Fault.LOSE_RECORDS, random.below(Integer.MAX_VALUE)));
            }
        }
        return plannedFaults;
    }

    /**
     * Skipped while any disk has other corruption, because that disk may be quarantined and one good copy of each
     * record must remain. Also skips a server whose settings list no peer, which could not repair itself or start.
     */
    static void loseRecords(FaultInjection s) {
        if (!s.sim().atlas().allIntact()) {
            return;
        }
        s.nodes().forEach(s::crash);
        for (SimNode node : s.shuffled()) {
            List<Proposal> log = node.disk().log();
            int lostMax = s.sim().atlas().wouldBootstrap(node) ? 0 : LOST_MAX;
            for (int i = s.random().between(0, lostMax); i > 0 && log.size() > 1; i--) {
                long zxid = log.get(s.random().below(log.size() - 1)).zxid();
                if (hasCopyElsewhere(s, node, zxid)) {
                    node.disk().losses().add(zxid);
                }
            }
        }
        s.sim().rareStates().sawIf(!s.sim().atlas().hasIntactQuorum(), RareState.QUORUM_DAMAGED);
    }

    private static boolean hasCopyElsewhere(FaultInjection s, SimNode node, long zxid) {
        return s.nodes().stream()
                .anyMatch(other -> other != node && other.disk().losses().survives(zxid));
    }
}
