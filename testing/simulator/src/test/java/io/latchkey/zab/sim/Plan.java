package io.latchkey.zab.sim;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What a run does: all that its setup draws, or as much of it as a {@link Shrinker} has left.
 *
 * @param faultMs when the faults end, in virtual time
 * @param plannedFaults in order of time
 * @param clients numbers of those that take part; each number makes its own random choices
 * @param lockers numbers of the clients that take locks, likewise
 * @param operationsMax how many operations clients may ask for, all together
 */
record Plan(
        Setup setup,
        int faultMs,
        List<PlannedFault> plannedFaults,
        List<Integer> clients,
        List<Integer> lockers,
        int operationsMax) {
    private static final int SPARES = 2;
    private static final int LOCKED_EVERY = 6; // seeds

    Plan {
        plannedFaults = List.copyOf(plannedFaults);
        clients = List.copyOf(clients);
        lockers = List.copyOf(lockers);
    }

    static Plan of(Setup setup) {
        SimRandom dice = SimRandom.of(setup.seed(), SimRandom.Of.FAULTS, 0);
        FaultProfile profile = setup.profile();
        int faultMs = dice.between(3_000, 15_000);
        List<Integer> clients = IntStream.range(0, dice.between(3, 12)).boxed().toList();
        List<Fault> faults = someOf(profile.faults(), dice);
        int everyMs = dice.between(profile.faultEveryMinMs(), profile.faultEveryMaxMs());
        List<PlannedFault> plannedFaults = new ArrayList<>();
        for (int at = dice.between(1, 2 * everyMs); at < faultMs; at += dice.between(1, 2 * everyMs)) {
            plannedFaults.add(new PlannedFault(at, dice.of(faults), dice.below(Integer.MAX_VALUE)));
        }
        plannedFaults.addAll(UpgradeFaults.plannedFaults(setup.seed(), faultMs));
        plannedFaults.addAll(LossFaults.plannedFaults(setup.seed(), faultMs));
        plannedFaults.sort(Comparator.comparingInt(PlannedFault::atMs));
        Plan plan = new Plan(setup, faultMs, plannedFaults, clients, List.of(), Integer.MAX_VALUE);
        SimRandom ofLocks = SimRandom.of(setup.seed(), SimRandom.Of.LOCKS, SimLocker.OF_ALL);
        boolean locked = ofLocks.oneIn(LOCKED_EVERY);
        return locked ? plan.locked(ofLocks, ofLocks.oneIn(10) ? SimLocker.BUSY : 0, ofLocks.between(2, 4)) : plan;
    }

    private Plan locked(SimRandom dice, int first, int count) {
        List<PlannedFault> more = new ArrayList<>(plannedFaults);
        more.addAll(LockFaults.plannedFaults(dice, faultMs));
        more.sort(Comparator.comparingInt(PlannedFault::atMs));
        return withFaults(more).withLockers(lockers(first, count));
    }

    private static List<Integer> lockers(int first, int count) {
        return IntStream.range(first, first + count).boxed().toList();
    }

    /** The same, with more clients that take locks, as often as they can; in half of the runs faults hit only them. */
    Plan locked() {
        SimRandom dice = SimRandom.of(setup.seed(), SimRandom.Of.LOCKS, SimLocker.OF_ALL);
        boolean onlyLockers = dice.oneIn(2);
        List<PlannedFault> others = plannedFaults.stream()
                .filter(planned -> !onlyLockers && !planned.fault().isForLocks())
                .toList();
        return withFaults(others).locked(dice, SimLocker.BUSY, dice.between(2, 8));
    }

    /** About half of them, at least one: what never happens in a run makes room for what does. */
    private static List<Fault> someOf(List<Fault> all, SimRandom dice) {
        List<Fault> some = new ArrayList<>();
        for (Fault fault : all) {
            if (dice.oneIn(2)) {
                some.add(fault);
            }
        }
        return some.isEmpty() ? List.of(dice.of(all)) : some;
    }

    /** Servers that are there and belong to nobody, where servers may come and go. */
    int spares() {
        return plannedFaults.stream().anyMatch(planned -> planned.fault() == Fault.RECONFIGURE) ? SPARES : 0;
    }

    Plan withFaults(List<PlannedFault> some) {
        return new Plan(setup, faultMs, some, clients, lockers, operationsMax);
    }

    Plan withClients(List<Integer> some) {
        return new Plan(setup, faultMs, plannedFaults, some, lockers, operationsMax);
    }

    Plan withLockers(List<Integer> some) {
        return new Plan(setup, faultMs, plannedFaults, clients, some, operationsMax);
    }

    Plan withOperationsMax(int max) {
        return new Plan(setup, faultMs, plannedFaults, clients, lockers, max);
    }

    Plan withNodes(int nodes) {
        return new Plan(setup.withNodes(nodes), faultMs, plannedFaults, clients, lockers, operationsMax);
    }

    /** The faults end earlier, and those planned for later never happen. */
    Plan endingAt(int ms) {
        List<PlannedFault> before =
                plannedFaults.stream().filter(planned -> planned.atMs() < ms).toList();
        return new Plan(setup, Math.min(faultMs, ms), before, clients, lockers, operationsMax);
    }
}
