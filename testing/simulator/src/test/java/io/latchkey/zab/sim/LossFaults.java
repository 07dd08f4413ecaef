package io.latchkey.zab.sim;

import io.latchkey.zab.core.Proposal;
import java.util.ArrayList;
import java.util.List;

/** Power is lost everywhere, and journals on several disks are damaged, each in another place. */
final class LossFaults {
    private static final int RUNS = 8; // in one of so many
    private static final int LOST_MAX = 4; // by one disk

    private LossFaults() {}

    /** When it is done, in a run that is drawn for it. */
    static List<PlannedFault> plannedFaults(long seed, int faultMs) {
        SimRandom dice = SimRandom.of(seed, SimRandom.Of.LOSSES, -1);
        List<PlannedFault> plannedFaults = new ArrayList<>();
        if (dice.oneIn(RUNS)) {
            for (int i = dice.between(1, 3); i > 0; i--) {
                plannedFaults.add(new PlannedFault(
                        dice.between(500, faultMs), Fault.LOSE_RECORDS, dice.below(Integer.MAX_VALUE)));
            }
        }
        return plannedFaults;
    }

    /**
     * Not while a disk has another damage: it may be set aside, and one good copy of each record must be left. Nor from
     * a server whose settings name nobody else: that one has nobody to ask, and does not start.
     */
    static void loseRecords(FaultInjection s) {
        if (!s.sim().atlas().allSound()) {
            return;
        }
        s.nodes().forEach(s::crash);
        for (SimNode node : s.shuffled()) {
            List<Proposal> log = node.disk().log();
            int lostMax = s.sim().atlas().startsAnew(node) ? 0 : LOST_MAX;
            for (int i = s.dice().between(0, lostMax); i > 0 && log.size() > 1; i--) {
                long zxid = log.get(s.dice().below(log.size() - 1)).zxid();
                if (hasCopyElsewhere(s, node, zxid)) {
                    node.disk().losses().add(zxid);
                }
            }
        }
        s.sim().rareStates().sawIf(!s.sim().atlas().hasSoundQuorum(), RareState.QUORUM_DAMAGED);
    }

    private static boolean hasCopyElsewhere(FaultInjection s, SimNode node, long zxid) {
        return s.nodes().stream()
                .anyMatch(other -> other != node && other.disk().losses().hasLeft(zxid));
    }
}
