package io.latchkey.server.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.zab.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the safety and liveness of rollouts in {@link SimulatedFleet random fleets}. */
class FleetSimulationTest {
    private static final int EXAMPLES_MAX = 5;

    @Test
    @Tag("e2e")
    void harmful_rollouts_are_contained_and_harmless_ones_complete() {
        assertThat(violations(new Seeds(1, 300))).isEmpty();
    }

    /** A new instance's worker exits just after a server failure, and leaves only its parent. */
    @Test
    void step_does_not_pass_on_a_parent_process_whose_worker_exited_unobserved() {
        assertThat(violations(new Seeds(17_726, 17_726))).isEmpty();
    }

    /** The cluster restarts just after an instance is selected, and its workers exit before the new leader sees them. */
    @Test
    void step_does_not_pass_on_a_parent_process_that_was_selected_before_a_restart() {
        assertThat(violations(new Seeds(15_128, 15_128))).isEmpty();
    }

    /** A disconnected worker is selected, and then reconnects and exits between two observations. */
    @Test
    void step_does_not_pass_on_a_parent_process_whose_worker_returned_and_exited_unobserved() {
        assertThat(violations(new Seeds(75_673_157, 75_673_157))).isEmpty();
    }

    /** Select other seeds with {@code -Dfleet.seeds=FIRST-LAST}. */
    @Test
    @Tag("long")
    @Timeout(7_200)
    void new_fleets_are_safe_and_live() {
        assertThat(violations(Seeds.forLongRun(10_000).overriddenBy("fleet.seeds")))
                .isEmpty();
    }

    private static String describe(long seed, String problem) {
        return "seed " + seed + ": " + problem
                + "; replay: bin/test FleetSimulationTest#new_fleets_are_safe_and_live -Dfleet.seeds=" + seed;
    }

    /** Prints how the rollouts ended, and returns the first violations. */
    private static List<String> violations(Seeds seeds) {
        Map<String, Integer> tally = new TreeMap<>();
        List<String> violations = new ArrayList<>();
        for (long seed = seeds.first(); seed <= seeds.last(); seed++) {
            SimulatedFleet fleet;
            SimulatedFleet.Result result;
            try {
                fleet = new SimulatedFleet(seed);
                result = fleet.run();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(describe(seed, e.toString()), e);
            }
            boolean resumed = result.paused() && result.outcome() == RolloutState.COMPLETED;
            tally.merge(
                    (result.harmful() ? "harmful " : "harmless ") + result.conditions() + " " + result.outcome()
                            + (resumed ? " after a pause" : "")
                            + (result.unrelatedCrash() && !result.harmful() ? " with an unrelated crash" : ""),
                    1,
                    Integer::sum);
            if (result.violation() != null) {
                tally.merge(result.violation().replaceAll("step .*", "exposure"), 1, Integer::sum);
                if (violations.size() < EXAMPLES_MAX) {
                    violations.add(describe(seed, result.violation()));
                    System.out.printf("seed %d: %s%n%s%n", seed, result.violation(), fleet);
                }
            }
        }
        tally.forEach((outcome, count) -> System.out.printf("%7d %s%n", count, outcome));
        return violations;
    }
}
