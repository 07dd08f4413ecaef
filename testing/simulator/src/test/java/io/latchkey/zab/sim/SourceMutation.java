package io.latchkey.zab.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A planted bug in the form of an edit to production source code, which therefore needs no test hooks. */
interface SourceMutation {
    /**
     * Replaces text that occurs exactly once.
     *
     * @param file relative to the root of the repository
     */
    record Edit(String file, String right, String wrong) {}

    /** The runs in which a bug is searched for. */
    enum Runs {
        WITHOUT_LOCKS,
        WITH_LOCKS,
        /** Lock clients that mostly just renew their leases. */
        HOLDERS,
        /** A minute in which only the lock clients and their requests suffer faults. */
        WAITERS,
        /** Three servers whose only faults are leadership transfers. */
        TRANSFERS,
        /** Three servers whose only faults are pauses of the leader. */
        PAUSES,
        /** Three servers whose links fail faster than elections complete. */
        FLAPPING,
        /** Three servers whose only faults are very slow disks and links that stall in one direction. */
        STALLS,
        /** Lock holders that only read while their server is partitioned from the others. */
        READING_HOLDERS,
        /** Lock holders that only send heartbeats while their server is partitioned from the others. */
        SILENT_HOLDERS;

        Plan plan(long seed) {
            return switch (this) {
                case WITHOUT_LOCKS -> Plan.of(Setup.of(seed)).withLockers(List.of());
                case WITH_LOCKS -> Plan.of(Setup.of(seed)).locked();
                case HOLDERS -> Plan.of(Setup.of(seed)).withHolders();
                case WAITERS ->
                    new Plan(
                            new Setup(seed, 3, FaultProfile.MIXED),
                            60_000,
                            List.of(),
                            List.of(),
                            List.of(0),
                            Integer.MAX_VALUE);
                case TRANSFERS -> only(seed, 6, Fault.TRANSFER);
                case PAUSES -> only(seed, 4, Fault.PAUSE_LEADER);
                case FLAPPING ->
                    Plan.of(new Setup(seed, 3, FaultProfile.FLAPPING)).withLockers(List.of());
                case STALLS -> only(seed, 1, Fault.STALL_ONE_WAY, Fault.STALL_ONE_WAY, Fault.CRAWLING_DISK);
                case READING_HOLDERS -> holders(SimLocker.readingSeed(seed));
                case SILENT_HOLDERS -> holders(SimLocker.silentSeed(seed));
            };
        }

        /** Returns a run of three servers with only lock clients, whose server is repeatedly partitioned. */
        private static Plan holders(long seed) {
            Plan plan = Plan.of(new Setup(seed, 3, FaultProfile.MIXED)).locked().withClients(List.of());
            SimRandom random = SimRandom.of(seed, SimRandom.Of.FAULTS, 1);
            List<PlannedFault> faults = new ArrayList<>();
            for (int atMs = 1_000; atMs < plan.faultMs(); atMs += 3_000) {
                faults.add(new PlannedFault(atMs, Fault.PART_WITH_LOCKERS, random.below(Integer.MAX_VALUE)));
            }
            return plan.withFaults(faults);
        }

        /** Replaces every {@code step}-th planned fault, and drops the others. */
        private static Plan only(long seed, int step, Fault... kinds) {
            Plan plan = Plan.of(new Setup(seed, 3, FaultProfile.CHANGES)).withLockers(List.of());
            List<PlannedFault> faults = new ArrayList<>();
            for (int i = step - 1; i < plan.plannedFaults().size(); i += step) {
                PlannedFault planned = plan.plannedFaults().get(i);
                faults.add(new PlannedFault(planned.atMs(), kinds[i % kinds.length], planned.seed()));
            }
            return plan.withFaults(faults);
        }
    }

    static List<SourceMutation> all() {
        return Stream.<SourceMutation>concat(Stream.of(ServerMutations.values()), Stream.of(ClientMutations.values()))
                .toList();
    }

    String name();

    String description();

    Runs runs();

    List<Edit> edits();
}
