package io.latchkey.testing.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Runs sequences of steps, and shrinks those that violate an invariant. */
final class Explorer {
    static final int STEPS_PER_SEED = 1_000;

    static final String UNEXPECTED = "the step failed with ";
    private static final int SHRINK_RUNS_MAX = 300;
    /** A violation that is detected by a timeout takes minutes in every run. */
    private static final Duration SHRINK_TIME_MAX = Duration.ofMinutes(10);

    /** @param steps the steps up to and including the one that failed */
    record Failure(Violation violation, List<Run.Step> steps, List<String> trace) {}

    private Explorer() {}

    /**
     * Prints the first violation among the seeds from 1 up to the argument, for {@link PlantedMistakesTest}. Exits with 0 if
     * there is none.
     */
    public static void main(String[] arguments) {
        for (long seed = 1; seed <= Long.parseLong(arguments[0]); seed++) {
            Failure failure = run(Operations.sequence(seed, STEPS_PER_SEED), new HashSet<>());
            if (failure != null) {
                System.out.println("seed " + seed + ", step " + failure.steps().size() + " violates "
                        + failure.violation().getMessage());
                System.exit(1);
            }
        }
        System.exit(0);
    }

    /**
     * Returns null if every invariant holds.
     *
     * @param covered receives {@link Run#covered}
     */
    static Failure run(List<Run.Step> steps, Set<String> covered) {
        return run(new Run(), steps, covered);
    }

    /** Applies the steps to this cluster, and closes it. */
    static Failure run(Run run, List<Run.Step> steps, Set<String> covered) {
        try (run) {
            run.prepare();
            for (int i = 0; i < steps.size(); i++) {
                try {
                    run.apply(steps.get(i));
                } catch (Violation violation) {
                    return new Failure(violation, steps.subList(0, i + 1), run.trace);
                } catch (RuntimeException | AssertionError e) {
                    Violation unexpected = new Violation(Invariant.OUTCOMES, UNEXPECTED + e);
                    unexpected.initCause(e);
                    return new Failure(unexpected, steps.subList(0, i + 1), run.trace);
                }
            }
            covered.addAll(run.covered);
            return null;
        }
    }

    /** @throws AssertionError with the seed and a shrunk sequence, if an invariant is violated */
    static void check(long seed, Set<String> covered) {
        Failure failure = run(Operations.sequence(seed, STEPS_PER_SEED), covered);
        if (failure != null) {
            Failure shrunk = shrink(failure);
            throw new AssertionError(
                    "seed " + seed + " violates " + shrunk.violation().getMessage()
                            + "\nReplay it with bin/test ModelTest#new_seeds_satisfy_the_invariants -Dmodel.seeds="
                            + seed
                            + "\nThese " + shrunk.steps().size() + " of its first "
                            + failure.steps().size() + " steps suffice:\n"
                            + String.join("\n", shrunk.trace()),
                    shrunk.violation());
        }
    }

    /** Removes ever smaller runs of steps for as long as the same invariant is violated. */
    static Failure shrink(Failure failure) {
        Failure smallest = failure;
        int runs = 0;
        long deadline = System.nanoTime() + SHRINK_TIME_MAX.toNanos();
        for (int size = failure.steps().size() / 2;
                size > 0;
                size = Math.min(size / 2, smallest.steps().size() / 2)) {
            for (int from = 0; from + size < smallest.steps().size() && runs++ < SHRINK_RUNS_MAX; ) {
                if (System.nanoTime() - deadline > 0) {
                    return smallest;
                }
                List<Run.Step> fewer = new ArrayList<>(smallest.steps());
                fewer.subList(from, from + size).clear();
                Failure again = run(fewer, new HashSet<>());
                if (again != null && again.violation().invariant == failure.violation().invariant) {
                    smallest = again;
                } else {
                    from += size;
                }
            }
        }
        return smallest;
    }
}
