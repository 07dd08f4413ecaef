package io.latchkey.zab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Hundreds of simulated ensembles of three and five in every build; long runs are bin/latchkey-sim's. */
class SimulationTest {
    @ParameterizedTest
    @EnumSource(FaultProfile.class)
    void no_checker_finds_anything_with_three_nodes(FaultProfile profile) {
        for (long seed = 1; seed <= 15; seed++) {
            run(new Setup(seed, 3, profile));
        }
    }

    @ParameterizedTest
    @EnumSource(FaultProfile.class)
    void no_checker_finds_anything_with_five_nodes(FaultProfile profile) {
        for (long seed = 1; seed <= 10; seed++) {
            run(new Setup(seed, 5, profile));
        }
    }

    @ParameterizedTest
    @EnumSource(FaultProfile.class)
    void the_same_setup_gives_the_same_run(FaultProfile profile) {
        Setup setup = new Setup(7, 3, profile);
        assertThat(run(setup).trace()).as("%s", setup).isEqualTo(run(setup).trace());
        assertThat(run(setup.withSeed(8)).trace()).isNotEqualTo(run(setup).trace());
    }

    /** A leader took what had answered its epoch of before, late and by the same link, for a promise of the new one. */
    @Test
    void a_promise_of_an_earlier_epoch_does_not_count() {
        run(new Plan(
                new Setup(6L, 3, 0, FaultProfile.STALE),
                4702,
                List.of(
                        new PlannedFault(330, Fault.STALL_NODE, 1386799492),
                        new PlannedFault(417, Fault.MUTE_IN_SYNC, 560868081),
                        new PlannedFault(586, Fault.MUTE_IN_SYNC, 1443087008),
                        new PlannedFault(816, Fault.STALL_NODE, 2102917356),
                        new PlannedFault(1291, Fault.STALL_NODE, 845124889),
                        new PlannedFault(1540, Fault.STALL_NODE, 290324548),
                        new PlannedFault(4410, Fault.MUTE_IN_SYNC, 1483085226)),
                List.of(1, 2, 3, 4, 5),
                List.of(),
                0));
    }

    /**
     * A leader woke up when the faults were over, came to what an operator had asked for, and waited for a voter that
     * stayed away.
     */
    @Test
    void what_an_operator_asked_for_is_not_begun_in_calm() {
        run(new Plan(
                new Setup(1000194L, 1, 0, FaultProfile.MIXED),
                4562,
                List.of(
                        new PlannedFault(1604, Fault.PAUSE, 852386245),
                        new PlannedFault(4076, Fault.RECONFIGURE, 766102392)),
                List.of(),
                List.of(),
                0));
    }

    @Test
    void a_run_does_what_it_is_for() {
        SimStats total = new SimStats();
        for (long seed = 1; seed <= 8; seed++) {
            total.add(run(Setup.of(seed)).stats());
        }
        assertThat(total.committed).isGreaterThan(1_000);
        assertThat(total.requests).isGreaterThan(1_000);
        assertThat(total.reads).isGreaterThan(500);
        assertThat(total.epochs).isGreaterThan(8);
        assertThat(total.crashes).isPositive();
        assertThat(total.truncations).isPositive();
        assertThat(total.snaps).isPositive();
        assertThat(total.expiries).isPositive();
    }

    private static Simulation run(Setup setup) {
        return run(Plan.of(setup));
    }

    private static Simulation run(Plan plan) {
        Simulation simulation = new Simulation(plan, Mutation.NONE, false);
        try {
            simulation.run();
        } catch (RuntimeException | Error e) {
            Setup setup = plan.setup();
            throw new AssertionError(setup + ": " + e.getMessage() + "; replay: " + setup.replay(), e);
        }
        return simulation;
    }
}
