package io.latchkey.zab.sim;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Runs seeds with a planted bug until a checker or an invariant detects it. */
final class MutationRunner {
    /** The seed that exposed the bug, and what detected it: a named checker, or an invariant of the core or tree. */
    record Kill(long seed, String by, boolean isInvariant) {
        /** Parses the result of {@link #huntHere}. */
        static @Nullable Kill of(String result) {
            int space = result.indexOf(' ');
            return space < 0
                    ? null
                    : new Kill(Long.parseLong(result.substring(0, space)), result.substring(space + 1), false);
        }

        @Override
        public String toString() {
            return "seed " + seed + " by " + (isInvariant ? "invariant: " : "") + by;
        }
    }

    /**
     * The tests search the seeds from 1 to this one. Any change to the product shifts the runs, so the range is many
     * times larger than the rarest bug requires. Only a bug that is no longer detected uses all of it.
     */
    static final int SEARCH_SEEDS_MAX = 2_000;

    private static final int HUNTS = 5;

    private MutationRunner() {}

    /** Returns the first seed that detects the bug, or null. */
    static @Nullable Kill hunt(Mutations mutation, long firstSeed, int seeds) {
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            Kill kill = run(mutation.plan(seed), mutation.plant());
            if (kill != null) {
                return kill;
            }
        }
        return null;
    }

    /** Searches for a bug in the classes that {@link MutatedClassLoader} has loaded along with this one. */
    static String huntHere(String runs, long firstSeed, int seeds) {
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            Kill kill = run(SourceMutation.Runs.valueOf(runs).plan(seed), Mutation.NONE);
            if (kill != null) {
                return seed + " " + kill.by();
            }
        }
        return "";
    }

    /** Returns null if nothing detects the bug. An unexpected error or a liveness failure does not count. */
    static @Nullable Kill run(Plan plan, Mutation mutation) {
        Finding finding = Finding.of(plan, () -> mutation);
        if (finding == null
                || finding.kind() == Finding.Kind.ERROR
                || finding.by().equals("Liveness")) {
            return null;
        }
        return new Kill(plan.setup().seed(), finding.by(), finding.kind() == Finding.Kind.INVARIANT);
    }

    /** A search for one bug from a given seed. Returns the detecting seed and checker, or null. */
    private interface Hunt {
        @Nullable
        Kill from(long firstSeed);
    }

    /**
     * Searches five times for each bug, with at most {@code seeds} seeds each, and prints one table row per bug.
     *
     * @return whether every search detected its bug
     */
    static boolean huntAll(int seeds, PrintStream out) {
        boolean all = true;
        for (Mutations mutation : Mutations.values()) {
            all &= hunt(mutation.name(), mutation.description(), first -> hunt(mutation, first, seeds), out);
        }
        for (SourceMutation mutation : SourceMutation.all()) {
            MutatedClassLoader loader = MutatedClassLoader.with(mutation);
            all &= hunt(
                    mutation.name(), mutation.description(), first -> loader.hunt(mutation.runs(), first, seeds), out);
        }
        return all;
    }

    private static boolean hunt(String name, String description, Hunt hunt, PrintStream out) {
        boolean all = true;
        long[] needed = new long[HUNTS];
        Set<String> by = new TreeSet<>();
        for (int i = 0; i < HUNTS; i++) {
            long first = 1 + 1000L * i;
            Kill kill = hunt.from(first);
            needed[i] = kill == null ? Long.MAX_VALUE : kill.seed() - first + 1;
            by.add(kill == null ? "nothing" : kill.isInvariant() ? "an invariant" : kill.by());
            all &= kill != null;
        }
        Arrays.sort(needed);
        out.printf(
                "| `%s` | %s | %d | %d | %s |%n",
                name, description, needed[HUNTS / 2], needed[HUNTS - 1], String.join(", ", by));
        return all;
    }
}
