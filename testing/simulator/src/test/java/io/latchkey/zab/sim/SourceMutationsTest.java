package io.latchkey.zab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.sim.MutationRunner.Kill;
import io.latchkey.zab.testing.SourceEdit;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulator detects each bug that is planted in the source code of the server or the client. */
class SourceMutationsTest {
    /** A change to the production code can shift the runs, so the search continues after the known seed. */
    private static final int SEEDS_MAX = 300;

    static List<SourceMutation> mutations() {
        return SourceMutation.all();
    }

    /** Runs in the default tier, because an ordinary refactoring can outdate an edit. */
    @ParameterizedTest
    @MethodSource("mutations")
    void mutation_applies_to_the_current_source(SourceMutation bug) throws IOException {
        assertThat(SourceEdit.apply(MutatedClassLoader.editsOf(bug))).isNotEmpty();
    }

    @Tag("e2e")
    @ParameterizedTest
    @MethodSource("mutations")
    void planted_source_bug_is_detected_by_a_checker(SourceMutation bug) {
        Kill kill = MutatedClassLoader.with(bug).hunt(bug.runs(), bug.foundAt(), SEEDS_MAX);

        assertThat(kill)
                .as("%s (%s), from seed %d", bug, bug.description(), bug.foundAt())
                .isNotNull();
        assertThat(Finding.of(bug.runs().plan(kill.seed()), () -> Mutation.NONE))
                .as("seed %d without %s", kill.seed(), bug)
                .isNull();
    }
}
