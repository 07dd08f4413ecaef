package io.latchkey.testing.faults.injection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EpisodeTest {
    private static final Set<Fault> ALL = EnumSet.allOf(Fault.class);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static Stream<Episode.Step> steps(List<Episode> plan) {
        return plan.stream().flatMap(episode -> episode.steps().stream());
    }

    @Test
    void the_seed_determines_the_plan() {
        assertThat(Episode.plan(1, ALL, MINUTE))
                .isEqualTo(Episode.plan(1, new HashSet<>(ALL), MINUTE))
                .isNotEqualTo(Episode.plan(2, ALL, MINUTE));
    }

    @Test
    void the_shortest_plan_contains_every_kind() {
        for (long seed = 0; seed < 50; seed++) {
            assertThat(steps(Episode.plan(seed, ALL, Duration.ofSeconds(1)))
                            .map(step -> step.fault().kind()))
                    .contains(FaultKind.values());
        }
    }

    @Test
    void a_plan_fills_the_duration_with_the_selected_faults() {
        List<Episode> plan = Episode.plan(1, EnumSet.of(Fault.BRIDGE, Fault.KILL_ALL), MINUTE);
        assertThat(steps(plan).map(Episode.Step::fault)).containsOnly(Fault.BRIDGE, Fault.KILL_ALL);
        assertThat(steps(plan).map(Episode.Step::duration).reduce(Duration.ZERO, Duration::plus))
                .isBetween(MINUTE, MINUTE.plusSeconds(10));
        assertThat(plan).anyMatch(episode -> episode.steps().size() == 2);
    }
}
