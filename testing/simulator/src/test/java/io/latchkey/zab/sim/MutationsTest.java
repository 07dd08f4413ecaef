package io.latchkey.zab.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.core.Message;
import io.latchkey.zab.sim.MutationRunner.Kill;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulator must detect each planted bug within a few seeds. */
@Tag("e2e")
class MutationsTest {
    /** The search starts before the known seed, so that the bug is found and not merely replayed. */
    private static final int SEEDS_BEFORE = 2;

    private static final int SEEDS_MAX = 300;

    @ParameterizedTest
    @EnumSource(Mutations.class)
    void planted_bug_is_detected_by_a_checker_or_an_invariant(Mutations mutation) {
        long first = Math.max(1, mutation.foundAt() - SEEDS_BEFORE);
        Kill kill = MutationRunner.hunt(mutation, first, SEEDS_MAX);
        assertThat(kill)
                .as(
                        "%s (%s) was not found by seeds %d to %d",
                        mutation, mutation.description(), first, first + SEEDS_MAX - 1)
                .isNotNull();
        assertThat(MutationRunner.run(mutation.plan(kill.seed()), Mutation.NONE))
                .as("without %s, seed %d passes", mutation, kill.seed())
                .isNull();
    }

    @Test
    void cluster_that_never_elects_a_leader_fails_the_liveness_check() {
        Mutation leaderless = new Mutation() {
            @Override
            @Nullable
            Message onSend(SimNode node, int to, Message m) {
                return m instanceof Message.LeaderInfo ? null : m;
            }
        };
        assertThatThrownBy(() -> new Simulation(new Setup(1, 3, FaultProfile.MIXED), leaderless, false).run())
                .isInstanceOfSatisfying(
                        SimFailure.class, e -> assertThat(e.checker()).isEqualTo("Liveness"));
    }
}
