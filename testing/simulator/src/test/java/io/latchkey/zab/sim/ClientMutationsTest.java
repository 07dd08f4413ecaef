package io.latchkey.zab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulator finds mistakes in the client that applications have, each made in its source. */
@Tag("e2e")
class ClientMutationsTest {
    /** Runs before the seed that is known to find the mistake: it is found, not merely replayed. */
    private static final int SEEDS_BEFORE = 1;

    private static final int SEEDS_MAX = 100;

    @ParameterizedTest
    @EnumSource(ClientMutations.class)
    void a_checker_tells_of_it(ClientMutations mistake) {
        long first = Math.max(1, mistake.foundAt() - SEEDS_BEFORE);
        assertThat(MutatedClientLoader.with(mistake).hunt(first, SEEDS_MAX))
                .as("%s (%s), seeds from %d on", mistake, mistake.what(), first)
                .isNotEmpty();
    }
}
