package io.latchkey.zab.sim;

import java.util.ArrayList;
import java.util.List;

/** Faults that target lock holders. */
final class LockFaults {
    private LockFaults() {}

    /** Schedules these faults for a run with lock clients. */
    static List<PlannedFault> plannedFaults(SimRandom random, int faultMs) {
        List<PlannedFault> plannedFaults = new ArrayList<>();
        if (random.oneIn(2)) {
            int everyMs = random.between(1_000, 4_000);
            for (int at = random.between(1, 2 * everyMs); at < faultMs; at += random.between(1, 2 * everyMs)) {
                Fault fault = random.oneIn(2) ? Fault.PART_WITH_LOCKERS : Fault.CUT_LOCKERS;
                plannedFaults.add(new PlannedFault(at, fault, random.below(Integer.MAX_VALUE)));
            }
        }
        if (random.oneIn(2)) {
            int everyMs = random.between(100, 2_000);
            for (int at = random.between(1, 2 * everyMs); at < faultMs; at += random.between(1, 2 * everyMs)) {
                plannedFaults.add(new PlannedFault(at, Fault.TAKE_LOCK_AWAY, random.below(Integer.MAX_VALUE)));
            }
        }
        return plannedFaults;
    }

    /** An operator force-releases an entry through any server. */
    static void forceRelease(FaultInjection s) {
        LockQueues.Entry entry = s.sim().locks().queues().any(s.random());
        SimNode server = s.any();
        if (entry != null) {
            server.step(() -> server.engine().forceRelease(entry.path()));
        }
    }

    /**
     * Silently partitions a server and its clients from all other servers. The clients keep the locks that they hold.
     */
    static void partitionWithLockers(FaultInjection s) {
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

    /**
     * Partitions clients from all servers at once, sometimes after a pause. The clients keep the locks that they hold.
     */
    static void cutLockers(FaultInjection s) {
        List<SimLocker> lockers = lockersOf(s, serverOfHolders(s));
        if (s.random().oneIn(2)) {
            lockers.forEach(locker -> locker.holdOn(true));
            lockers.forEach(locker -> locker.process().process().pause());
            s.later(s.random().between(200, 1_500), () -> {
                lockers.forEach(locker -> locker.process().process().resume());
                cut(s, lockers, s.nodes(), () -> {});
            });
        } else {
            cut(s, lockers, s.nodes(), () -> {});
        }
    }

    private static void cut(FaultInjection s, List<SimLocker> lockers, List<SimNode> from, Runnable heal) {
        lockers.forEach(locker -> {
            locker.process().cutFrom(from);
            locker.holdOn(true);
        });
        int ms = s.random().between(500, 6_000);
        s.later(ms, heal);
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
