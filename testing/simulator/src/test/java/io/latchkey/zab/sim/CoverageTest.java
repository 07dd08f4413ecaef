package io.latchkey.zab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulation runs must reach rare states and the legal cells of the coverage matrix, and no other cells. */
class CoverageTest {
    private static final int SEEDS = 100;

    @Test
    @Tag("long")
    void runs_reach_most_legal_coverage_cells_and_no_unreachable_one() {
        Coverage coverage = new Coverage(true);
        RareStates states = new RareStates();
        for (long seed = 1; seed <= SEEDS; seed++) {
            Simulation run = new Simulation(new Setup(seed, 3, FaultProfile.STALE), Mutation.NONE, true);
            run.run();
            coverage.addAll(run.coverage());
            states.addAll(run.rareStates());
        }
        List<CoverageCell> impossible = new ArrayList<>();
        int legal = 0;
        int seen = 0;
        for (CoverageCell cell : CoverageCell.all()) {
            if (CoverageRules.unreachableReason(cell) == null) {
                legal++;
                seen += coverage.times(cell) > 0 ? 1 : 0;
            } else if (coverage.times(cell) > 0) {
                impossible.add(cell);
            }
        }
        assertThat(impossible).isEmpty();
        assertThat(seen).isGreaterThan(legal / 2);
        assertThat(states.times(RareState.STALE_PROPOSAL)).isPositive();
        assertThat(states.times(RareState.TWO_LEADERS)).isPositive();
    }

    @Test
    void rare_state_is_missing_until_it_is_seen() {
        RareStates states = new RareStates();
        assertThat(states.missing()).containsExactly(RareState.values());
        states.saw(RareState.TWO_LEADERS);
        assertThat(states.missing()).doesNotContain(RareState.TWO_LEADERS).contains(RareState.STALE_PROPOSAL);
    }
}
