package io.latchkey.zab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.testing.Seeds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Simulates three- and five-server clusters with each fault profile. Use bin/latchkey-sim for longer runs. */
class SimulationTest {
    @ParameterizedTest
    @EnumSource(FaultProfile.class)
    @Tag("e2e")
    void three_server_runs_have_no_violation(FaultProfile profile) {
        for (long seed = 1; seed <= 5; seed++) {
            run(new Setup(seed, 3, profile));
        }
    }

    @ParameterizedTest
    @EnumSource(FaultProfile.class)
    @Tag("e2e")
    void five_server_runs_have_no_violation(FaultProfile profile) {
        for (long seed = 1; seed <= 3; seed++) {
            run(new Setup(seed, 5, profile));
        }
    }

    @ParameterizedTest
    @EnumSource(FaultProfile.class)
    @Tag("long")
    void three_and_five_server_runs_have_no_violation_for_new_seeds(FaultProfile profile) {
        Seeds.forLongRun(50).stream().forEach(seed -> {
            run(new Setup(seed, 3, profile));
            run(new Setup(seed, 5, profile));
        });
    }

    @Test
    @Tag("e2e")
    void http_waiters_withstand_lost_late_and_repeated_requests() {
        for (long seed = 1; seed <= 3; seed++) {
            run(SourceMutation.Runs.WAITERS.plan(seed));
        }
    }

    @Test
    @Tag("long")
    void http_waiters_have_no_violation_for_new_seeds() {
        Seeds.forLongRun(100).stream().forEach(seed -> run(SourceMutation.Runs.WAITERS.plan(seed)));
    }

    @ParameterizedTest
    @EnumSource(FaultProfile.class)
    @Tag("e2e")
    void same_setup_produces_the_same_trace(FaultProfile profile) {
        Setup setup = new Setup(7, 3, profile);
        long trace = run(setup).trace();
        assertThat(run(setup).trace()).as("%s", setup).isEqualTo(trace);
        assertThat(run(setup.withSeed(8)).trace()).isNotEqualTo(trace);
    }

    /**
     * Regression: a leader mistook a late response for its earlier epoch, on the same link, for a promise of the new
     * one.
     */
    @Test
    void late_promise_for_an_earlier_epoch_is_not_counted() {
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
     * Regression: a leader resumed after the fault phase, started a pending reconfiguration, and waited for a voter
     * that stayed down.
     */
    @Test
    void pending_reconfiguration_does_not_start_after_the_fault_phase() {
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
    void runs_exercise_commits_crashes_truncations_snapshots_and_expiries() {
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
