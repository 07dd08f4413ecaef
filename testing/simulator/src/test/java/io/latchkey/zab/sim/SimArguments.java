package io.latchkey.zab.sim;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The command line of {@link SimMain}.
 *
 * @param nodes 0 to derive it from each seed
 * @param profile null to derive it from each seed
 */
record SimArguments(
        long seeds,
        long firstSeed,
        int nodes,
        @Nullable FaultProfile profile,
        int jobs,
        boolean locks,
        boolean holders,
        boolean coverage,
        boolean mistakes,
        boolean shrink,
        boolean help) {
    private static final String PROFILES =
            Arrays.stream(FaultProfile.values()).map(FaultProfile::option).collect(Collectors.joining(", "));

    static final String USAGE = """
            usage: bin/latchkey-sim [OPTIONS]
              --seeds N        run N seeds (1000)
              --first-seed S   start with seed S (1)
              --seed S         run only seed S, and show where it failed
              --nodes N        1, 3 or 5 nodes, or 7 for five and two observers, instead of what each seed says
              --profile P      faults of one kind: %s, instead of what each seed says
              --jobs J         run J seeds at a time (1)
              --locks          clients take locks in every seed, as often as they can
              --holders        every seed has a few lock clients, most of which only renew their leases
              --shrink         make what fails smaller, and print it as a test
              --mistakes       plant each known mistake, and tell after how many seeds (N at most) it is found
              --coverage       also print how often each rare state and each cell of the matrix was seen
            exit code 0, or 1 after a violation, or 2 for wrong arguments""".formatted(PROFILES);

    static SimArguments parse(String[] args) {
        return new Parser(args).parse();
    }

    Setup setup(long seed) {
        Setup setup = Setup.of(seed);
        if (nodes != 0) {
            setup = setup.withNodes(nodes);
        }
        return profile == null ? setup : setup.withProfile(profile);
    }

    /** Returns the plan for a setup. */
    Plan plan(Setup setup) {
        Plan plan = Plan.of(setup);
        if (locks) {
            return plan.locked();
        }
        return holders ? plan.withHolders() : plan;
    }

    /** Returns the option that selects the same clients, with a leading space, or an empty string. */
    String clientsOption() {
        if (locks) {
            return " --locks";
        }
        return holders ? " --holders" : "";
    }

    private static final class Parser {
        private final String[] args;
        private int at;
        private long seeds = 1000;
        private long first = 1;
        private int nodes;
        private @Nullable FaultProfile profile;
        private int jobs = 1;
        private boolean locks;
        private boolean holders;
        private boolean coverage;
        private boolean mistakes;
        private boolean shrink;
        private boolean help;

        Parser(String[] args) {
            this.args = args;
        }

        SimArguments parse() {
            while (at < args.length) {
                String option = args[at++];
                switch (option) {
                    case "--seeds" -> seeds = number(option, 1, 1L << 40);
                    case "--first-seed" -> first = number(option, -(1L << 60), 1L << 60);
                    case "--seed" -> {
                        first = number(option, -(1L << 60), 1L << 60);
                        seeds = 1;
                    }
                    case "--nodes" -> nodes = nodes(option);
                    case "--profile", "--weather" -> profile = profile(option);
                    case "--jobs" -> jobs = (int) number(option, 1, 256);
                    case "--locks" -> locks = true;
                    case "--holders" -> holders = true;
                    case "--coverage" -> coverage = true;
                    case "--mistakes", "--faults" -> mistakes = true;
                    case "--shrink" -> shrink = true;
                    case "--help", "-h" -> help = true;
                    default -> throw new IllegalArgumentException("unknown option " + option);
                }
            }
            return new SimArguments(
                    seeds, first, nodes, profile, jobs, locks, holders, coverage, mistakes, shrink, help);
        }

        private String value(String option) {
            if (at == args.length) {
                throw new IllegalArgumentException(option + " needs a value");
            }
            return args[at++];
        }

        private long number(String option, long min, long max) {
            String value = value(option);
            long number;
            try {
                number = Long.parseLong(value);
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException(option + " needs a whole number, not " + value, e);
            }
            if (number < min || number > max) {
                throw new IllegalArgumentException(option + " must be from " + min + " to " + max + ", not " + value);
            }
            return number;
        }

        private int nodes(String option) {
            long number = number(option, 1, 7);
            if (number % 2 == 0) {
                throw new IllegalArgumentException(option + " must be 1, 3, 5, or 7 for five and two observers");
            }
            return (int) number;
        }

        private FaultProfile profile(String option) {
            String value = value(option);
            FaultProfile named = FaultProfile.byOption(value);
            if (named == null) {
                throw new IllegalArgumentException(option + " must be one of " + PROFILES + ", not " + value);
            }
            return named;
        }
    }
}
