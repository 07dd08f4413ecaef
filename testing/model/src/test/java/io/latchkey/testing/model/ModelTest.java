package io.latchkey.testing.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.testing.Seeds;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Random sequences of operations satisfy every {@link Invariant}. */
class ModelTest {
    private static final Seeds FIXED_SEEDS = new Seeds(1, 8);
    private static final int NEW_SEEDS = 192;

    @Test
    void fixed_seeds_satisfy_the_invariants_and_cover_every_endpoint() throws Exception {
        Set<String> covered = check(FIXED_SEEDS);

        assertThat(Coverage.uncovered(covered))
                .as("operations without a generator or an exemption in Coverage")
                .isEmpty();
        assertThat(Coverage.unusedExemptions(covered))
                .as("exemptions that are no longer needed")
                .isEmpty();
    }

    /** {@code -Dmodel.seeds=17} or {@code -Dmodel.seeds=1-1000} selects other seeds. */
    @Test
    @Tag("long")
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void new_seeds_satisfy_the_invariants() throws Exception {
        assertThat(check(Seeds.forLongRun(NEW_SEEDS).overriddenBy("model.seeds")))
                .isNotEmpty();
    }

    /** Runs the seeds on all processors, and returns the covered requests. */
    private static Set<String> check(Seeds seeds) throws Exception {
        Set<String> covered = ConcurrentHashMap.newKeySet();
        ExecutorService threads =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors() * 2);
        try {
            List<Future<?>> runs = seeds.stream()
                    .<Future<?>>mapToObj(seed -> threads.submit(() -> Explorer.check(seed, covered)))
                    .toList();
            for (Future<?> run : runs) {
                run.get();
            }
        } catch (ExecutionException e) {
            throw new AssertionError(e.getCause().getMessage(), e.getCause());
        } finally {
            threads.shutdownNow();
        }
        return covered;
    }
}
