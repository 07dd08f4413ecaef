package io.latchkey.zab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.sim.MutationRunner.Kill;
import io.latchkey.zab.testing.SourceEdit;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulator detects each bug that is planted in the source code of the server or the client. */
class SourceMutationsTest {
    static List<SourceMutation> mutations() {
        return SourceMutation.all();
    }

    static List<SourceMutation> easilyExposed() {
        return List.of(ServerMutations.SYNC_WITHOUT_QUORUM, ClientMutations.TOKEN_FROM_NUMBER);
    }

    /** Runs in the default tier, because an ordinary refactoring can outdate an edit. */
    @ParameterizedTest
    @MethodSource("mutations")
    void mutation_applies_to_the_current_source(SourceMutation bug) throws IOException {
        assertThat(SourceEdit.apply(MutatedClassLoader.editsOf(bug))).isNotEmpty();
    }

    @Tag("e2e")
    @ParameterizedTest
    @MethodSource("easilyExposed")
    void easily_exposed_source_bug_is_detected(SourceMutation bug) {
        planted_source_bug_is_detected_by_a_checker(bug);
    }

    @Tag("long")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    @ParameterizedTest
    @MethodSource("mutations")
    void planted_source_bug_is_detected_by_a_checker(SourceMutation bug) {
        Kill kill = MutatedClassLoader.with(bug).hunt(bug.runs(), 1, MutationRunner.SEARCH_SEEDS_MAX);
        System.out.println(bug + ": " + kill);

        assertThat(kill)
                .as("%s (%s) in seeds 1 to %d", bug, bug.description(), MutationRunner.SEARCH_SEEDS_MAX)
                .isNotNull();
        assertThat(Finding.of(bug.runs().plan(kill.seed()), () -> Mutation.NONE))
                .as("seed %d without %s", kill.seed(), bug)
                .isNull();
    }
}
