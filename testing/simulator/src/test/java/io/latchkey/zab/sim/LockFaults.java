package io.latchkey.zab.sim;

import java.util.ArrayList;
import java.util.List;

/** What is hardest on those who hold locks. */
final class LockFaults {
    private LockFaults() {}

    /** When it is done, in a run in which clients take locks. */
    static List<PlannedFault> plannedFaults(SimRandom dice, int faultMs) {
        List<PlannedFault> plannedFaults = new ArrayList<>();
        if (dice.oneIn(2)) {
            int everyMs = dice.between(1_000, 4_000);
            for (int at = dice.between(1, 2 * everyMs); at < faultMs; at += dice.between(1, 2 * everyMs)) {
                Fault fault = dice.oneIn(2) ? Fault.PART_WITH_LOCKERS : Fault.CUT_LOCKERS;
                plannedFaults.add(new PlannedFault(at, fault, dice.below(Integer.MAX_VALUE)));
            }
        }
        if (dice.oneIn(2)) {
            int everyMs = dice.between(100, 2_000);
            for (int at = dice.between(1, 2 * everyMs); at < faultMs; at += dice.between(1, 2 * everyMs)) {
                plannedFaults.add(new PlannedFault(at, Fault.TAKE_LOCK_AWAY, dice.below(Integer.MAX_VALUE)));
            }
        }
        return plannedFaults;
    }

    /** An operator does it, by any server. */
    static void takeAway(FaultInjection s) {
        LockQueues.Entry entry = s.sim().locks().queues().any(s.dice());
        SimNode server = s.any();
        if (entry != null) {
            server.step(() -> server.engine().forceRelease(entry.path()));
        }
    }

    /**
     * A server, and the clients that it serves, are on one side, and all others on the other; nothing tells of it. What
     * these clients hold they hold on to.
     */
    static void partWithLockers(FaultInjection s) {
        SimNode server = serverOfHolders(s);
        List<SimNode> others = s.nodes().stream().filter(node -> node != server).toList();
        List<SimLocker> lockers = lockersOf(s, server);
        others.forEach(other -> {
            s.network().stall(server.index(), other.index());
            s.network().stall(other.index(), server.index());
        });
        cut(
                s,
                lockers,
                others,
                () -> others.forEach(other -> {
                    s.network().flow(server.index(), other.index());
                    s.network().flow(other.index(), server.index());
                }));
    }

    /** Clients lose all servers at once, and hold on to what they hold; some of them when they have stood still. */
    static void cutLockers(FaultInjection s) {
        List<SimLocker> lockers = lockersOf(s, serverOfHolders(s));
        if (s.dice().oneIn(2)) {
            lockers.forEach(locker -> locker.holdOn(true));
            lockers.forEach(locker -> locker.process().process().pause());
            s.later(s.dice().between(200, 1_500), () -> {
                lockers.forEach(locker -> locker.process().process().resume());
                cut(s, lockers, s.nodes(), () -> {});
            });
        } else {
            cut(s, lockers, s.nodes(), () -> {});
        }
    }

    private static void cut(FaultInjection s, List<SimLocker> lockers, List<SimNode> from, Runnable mend) {
        lockers.forEach(locker -> {
            locker.process().cutFrom(from);
            locker.holdOn(true);
        });
        int ms = s.dice().between(500, 6_000);
        s.later(ms, mend);
        s.sim()
                .clock()
                .after(
                        ms,
                        () -> lockers.forEach(locker -> {
                            locker.process().heal(s.nodes());
                            locker.holdOn(false);
                        }));
    }

    private static SimNode serverOfHolders(FaultInjection s) {
        for (SimNode node : s.shuffled()) {
            if (lockersOf(s, node).stream().anyMatch(SimLocker::holds)) {
                return node;
            }
        }
        return s.any();
    }

    private static List<SimLocker> lockersOf(FaultInjection s, SimNode server) {
        return s.sim().lockers().stream()
                .filter(locker -> locker.process().server() == server)
                .toList();
    }
}
