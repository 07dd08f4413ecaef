package io.latchkey.zab.sim;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The contents of a run: everything that its setup generates, or what a {@link Shrinker} has left of it.
 *
 * @param faultMs the virtual time at which the faults end
 * @param plannedFaults the faults, in time order
 * @param clients the numbers of the participating clients; each number has its own random stream
 * @param lockers the numbers of the lock clients, likewise
 * @param operationsMax the total number of operations that the clients may request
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
        SimRandom random = SimRandom.of(setup.seed(), SimRandom.Of.FAULTS, 0);
        FaultProfile profile = setup.profile();
        int faultMs = random.between(3_000, 15_000);
        List<Integer> clients =
                IntStream.range(0, random.between(3, 12)).boxed().toList();
        List<Fault> faults = someOf(profile.faults(), random);
        int everyMs = random.between(profile.faultEveryMinMs(), profile.faultEveryMaxMs());
        List<PlannedFault> plannedFaults = new ArrayList<>();
        for (int at = random.between(1, 2 * everyMs); at < faultMs; at += random.between(1, 2 * everyMs)) {
            plannedFaults.add(new PlannedFault(at, random.of(faults), random.below(Integer.MAX_VALUE)));
        }
        plannedFaults.addAll(UpgradeFaults.plannedFaults(setup.seed(), faultMs));
        plannedFaults.addAll(LossFaults.plannedFaults(setup.seed(), faultMs));
        plannedFaults.sort(Comparator.comparingInt(PlannedFault::atMs));
        Plan plan = new Plan(setup, faultMs, plannedFaults, clients, List.of(), Integer.MAX_VALUE);
        SimRandom lockRandom = SimRandom.of(setup.seed(), SimRandom.Of.LOCKS, SimLocker.SHARED_STREAM);
        boolean locked = lockRandom.oneIn(LOCKED_EVERY);
        return locked
                ? plan.locked(lockRandom, lockRandom.oneIn(10) ? SimLocker.BUSY : 0, lockRandom.between(2, 4))
                : plan;
    }

    private Plan locked(SimRandom random, int first, int count) {
        List<PlannedFault> more = new ArrayList<>(plannedFaults);
        more.addAll(LockFaults.plannedFaults(random, faultMs));
        more.sort(Comparator.comparingInt(PlannedFault::atMs));
        return withFaults(more).withLockers(lockers(first, count));
    }

    private static List<Integer> lockers(int first, int count) {
        return IntStream.range(first, first + count).boxed().toList();
    }

    /**
     * Returns this plan with more lock clients, at their maximum rate. In half of the runs, only they suffer faults.
     */
    Plan locked() {
        SimRandom random = SimRandom.of(setup.seed(), SimRandom.Of.LOCKS, SimLocker.SHARED_STREAM);
        boolean onlyLockers = random.oneIn(2);
        List<PlannedFault> others = plannedFaults.stream()
                .filter(planned -> !onlyLockers && !planned.fault().isForLocks())
                .toList();
        return withFaults(others).locked(random, SimLocker.BUSY, random.between(2, 8));
    }

    /** Returns this plan with lock clients and little other traffic, so that most sessions depend on their renewals. */
    Plan withHolders() {
        SimRandom random = SimRandom.of(setup.seed(), SimRandom.Of.LOCKS, SimLocker.SHARED_STREAM);
        return (lockers.isEmpty() ? locked(random, 0, 1) : this)
                .withLockers(lockers(0, 2))
                .withClients(clients.subList(0, 1));
    }

    /** Selects about half of the faults, and at least one. Omitting some lets the others happen more often. */
    private static List<Fault> someOf(List<Fault> all, SimRandom random) {
        List<Fault> some = new ArrayList<>();
        for (Fault fault : all) {
            if (random.oneIn(2)) {
                some.add(fault);
            }
        }
        return some.isEmpty() ? List.of(random.of(all)) : some;
    }

    /** Returns the number of running servers outside the initial configuration, for runs with membership changes. */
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

    /** Returns this plan with an earlier end of the fault phase, and without the faults after it. */
    Plan endingAt(int ms) {
        List<PlannedFault> before =
                plannedFaults.stream().filter(planned -> planned.atMs() < ms).toList();
        return new Plan(setup, Math.min(faultMs, ms), before, clients, lockers, operationsMax);
    }
}
