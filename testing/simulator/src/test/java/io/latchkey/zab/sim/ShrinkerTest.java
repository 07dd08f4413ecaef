package io.latchkey.zab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests reducing a failing seed to a short test. */
class ShrinkerTest {
    @Test
    @Tag("e2e")
    void failing_plan_shrinks_to_a_few_faults_with_the_same_failure() {
        Mutations mutation = Mutations.TRUNC_SKIPPED;
        MutationRunner.Kill kill = MutationRunner.hunt(mutation, 1, 50);
        assertThat(kill).isNotNull();
        Plan whole = mutation.plan(kill.seed());
        Shrinker.Failing smallest = new Shrinker(mutation::plant).shrink(whole);
        assertThat(smallest).isNotNull();
        assertThat(smallest.finding().by()).isEqualTo(kill.by());
        assertThat(smallest.plan().plannedFaults().size())
                .as("of %d faults", whole.plannedFaults().size())
                .isLessThanOrEqualTo(whole.plannedFaults().size() / 10);
        assertThat(smallest.plan().clients().size())
                .as("of %d clients", whole.clients().size())
                .isLessThanOrEqualTo(whole.clients().size() / 2);
        assertThat(smallest.plan().operationsMax()).isLessThan(100);
        assertThat(smallest.plan().setup().nodes()).isEqualTo(3);
        assertThat(Finding.of(smallest.plan(), mutation::plant)).isEqualTo(smallest.finding());
        assertThat(Finding.of(smallest.plan(), () -> Mutation.NONE))
                .as("without the mutation")
                .isNull();
    }

    @Test
    void passing_plan_is_not_shrunk() {
        assertThat(new Shrinker(() -> Mutation.NONE).shrink(Plan.of(Setup.of(1))))
                .isNull();
    }

    @Test
    void plan_is_printed_as_a_junit_test() {
        Plan plan = new Plan(
                new Setup(-7, 3, FaultProfile.FLAPPING),
                1_500,
                List.of(new PlannedFault(12, Fault.RESET, 34), new PlannedFault(56, Fault.CRASH, 78)),
                List.of(0, 4),
                List.of(3),
                9);
        String text =
                JUnitText.of(plan, new Finding(Finding.Kind.CHECKER, "TotalOrder", "TotalOrder: out of order", 1_400));
        assertThat(text).isEqualTo("""
                /** TotalOrder: out of order */
                @Test
                void seed__7_totalorder() {
                    run(new Plan(
                            new Setup(-7L, 3, 0, FaultProfile.FLAPPING),
                            1500,
                            List.of(
                                    new PlannedFault(12, Fault.RESET, 34),
                                    new PlannedFault(56, Fault.CRASH, 78)),
                            List.of(0, 4),
                            List.of(3),
                            9));
                }
                """);
    }
}
