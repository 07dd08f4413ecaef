package io.latchkey.zab.sim;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Runs seeds with a mistake planted until a checker or an invariant tells of it. */
final class MutationRunner {
    /**
     * Which seed found the mistake, and what told of it: a checker by its name, or an invariant of the core or tree.
     */
    record Kill(long seed, String by, boolean isInvariant) {
        /** Parses the result of {@link #huntHere}. */
        static @Nullable Kill of(String words) {
            int space = words.indexOf(' ');
            return space < 0
                    ? null
                    : new Kill(Long.parseLong(words.substring(0, space)), words.substring(space + 1), false);
        }

        @Override
        public String toString() {
            return "seed " + seed + " by " + (isInvariant ? "invariant: " : "") + by;
        }
    }

    private static final int HUNTS = 5;

    private MutationRunner() {}

    /** The first seed that finds the mistake, or null. */
    static @Nullable Kill hunt(Mutations mistake, long firstSeed, int seeds) {
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            Kill kill = run(mistake.plan(seed), mistake.plant());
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
                return kill.seed() + " " + kill.by();
            }
        }
        return "";
    }

    /** Null if nothing tells of the mistake; a run that merely breaks off or does not come good does not count. */
    static @Nullable Kill run(Plan plan, Mutation mistake) {
        Finding finding = Finding.of(plan, () -> mistake);
        if (finding == null
                || finding.kind() == Finding.Kind.ERROR
                || finding.by().equals("Liveness")) {
            return null;
        }
        return new Kill(plan.setup().seed(), finding.by(), finding.kind() == Finding.Kind.INVARIANT);
    }

    /**
     * Where a hunt begins, and what it gives: the seeds that it took, and what told of the mistake; null if nothing
     * did.
     */
    private interface Hunt {
        @Nullable
        Kill from(long firstSeed);
    }

    /**
     * Five hunts for each mistake, of at most so many seeds each; a line of a table for each.
     *
     * @return whether all hunts were successful
     */
    static boolean huntAll(int seeds, PrintStream out) {
        boolean all = true;
        for (Mutations mistake : Mutations.values()) {
            all &= hunt(mistake.name(), mistake.what(), first -> hunt(mistake, first, seeds), out);
        }
        for (SourceMutation mistake : SourceMutation.all()) {
            MutatedClassLoader loader = MutatedClassLoader.with(mistake);
            all &= hunt(mistake.name(), mistake.what(), first -> loader.hunt(mistake.runs(), first, seeds), out);
        }
        return all;
    }

    private static boolean hunt(String name, String what, Hunt hunt, PrintStream out) {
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
                name, what, needed[HUNTS / 2], needed[HUNTS - 1], String.join(", ", by));
        return all;
    }
}
