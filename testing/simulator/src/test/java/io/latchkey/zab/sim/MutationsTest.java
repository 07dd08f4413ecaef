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

/** The simulator must detect each planted bug within a fixed range of seeds. */
class MutationsTest {
    @Tag("e2e")
    @ParameterizedTest
    @EnumSource(names = {"ACK_BEFORE_SYNC", "VOTE_WITHOUT_HISTORY", "HOLE_IN_DIFF", "CHECKSUMS_IGNORED"})
    void easily_exposed_bug_is_detected(Mutations mutation) {
        planted_bug_is_detected_by_a_checker_or_an_invariant(mutation);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(Mutations.class)
    void planted_bug_is_detected_by_a_checker_or_an_invariant(Mutations mutation) {
        Kill kill = MutationRunner.hunt(mutation, 1, MutationRunner.SEARCH_SEEDS_MAX);
        System.out.println(mutation + ": " + kill);
        assertThat(kill)
                .as("%s (%s) in seeds 1 to %d", mutation, mutation.description(), MutationRunner.SEARCH_SEEDS_MAX)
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
