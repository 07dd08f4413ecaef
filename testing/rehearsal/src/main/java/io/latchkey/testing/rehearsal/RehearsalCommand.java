package io.latchkey.testing.rehearsal;

import io.latchkey.testing.faults.Cleanup;
import io.latchkey.testing.faults.check.Analysis;
import io.latchkey.testing.faults.check.Verdict;
import io.latchkey.testing.faults.history.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code bin/latchkey-rehearsal}, which starts it in a private mount namespace. */
@Command(
        name = "bin/latchkey-rehearsal",
        description = "Deploy a secured cluster and six applications on this machine, perform routine operations and"
                + " mishaps, and check what the applications observed.",
        sortOptions = false,
        usageHelpWidth = 100,
        footer =
                "%nExit codes: 0 valid, 1 invalid (an invariant was violated), 2 usage error, 3 unknown (a command failed).")
public final class RehearsalCommand implements Callable<Integer> {
    private static final int UNKNOWN = 3;
    private static final int VIOLATIONS_SHOWN = 6;

    private final Path home = Path.of(System.getProperty("latchkey.home", "")).toAbsolutePath();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description =
                    "First seed. It determines the applications' routes, the operations and their targets, but not thread timing. Default: random.")
    private long firstSeed = new Random().nextInt(1_000_000_000);

    @Option(names = "--seeds", paramLabel = "N", description = "Number of consecutive seeds. Default: 1.")
    private int seeds = 1;

    @Option(
            names = "--operations",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Operations to perform, in this order: ${COMPLETION-CANDIDATES}. Default: all, in the order of the seed.")
    private List<Operation> operations = new ArrayList<>();

    @Option(
            names = "--wait-max",
            paramLabel = "SECONDS",
            description = "Longest wait for a lock or a leadership while a quorum is healthy. Default: 5.")
    private int waitSeconds = 5;

    @Option(names = "--build", paramLabel = "DIR", description = "Built clone to test. Default: this clone.")
    private Path sources = home;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description =
                    "Directory in which each seed creates a subdirectory. Default: target/rehearsal in the clone.")
    private Path output = home.resolve("target/rehearsal");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    public static void main(String[] args) {
        System.exit(new CommandLine(new RehearsalCommand())
                .setExecutionExceptionHandler((error, command, parsed) -> {
                    System.err.println("latchkey-rehearsal: cannot run the rehearsal: " + error);
                    return UNKNOWN;
                })
                .execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (seeds < 1 || waitSeconds < 1) {
            System.err.println("latchkey-rehearsal: --seeds and --wait-max must be at least 1");
            return CommandLine.ExitCode.USAGE;
        }
        Path scratch = Files.createTempDirectory("latchkey-rehearsal");
        Cleanup cleanup = new Cleanup(() -> Cleanup.deleteTree(scratch));
        try (cleanup) {
            Build latest = Build.unpack(sources.toAbsolutePath(), scratch.resolve("latest"));
            Build released = latest;
            if (operations.isEmpty() || operations.stream().anyMatch(Operation::changesVersion)) {
                System.out.println("Preparing the earlier release, commit " + Build.RELEASED);
                released = Build.unpack(Build.released(home), scratch.resolve("released"));
            }
            Verdict overall = Verdict.VALID;
            for (int i = 0; i < seeds; i++) {
                overall = overall.and(run(firstSeed + i, released, latest));
            }
            return switch (overall) {
                case VALID -> 0;
                case INVALID -> 1;
                case UNKNOWN -> UNKNOWN;
            };
        }
    }

    private boolean startsOnEarlierRelease() {
        return operations.stream().filter(Operation::changesVersion).findFirst().orElse(Operation.UPGRADE)
                == Operation.UPGRADE;
    }

    private Verdict run(long seed, Build released, Build latest) throws IOException, InterruptedException {
        Path directory =
                Files.createTempDirectory(Files.createDirectories(output.toAbsolutePath()), "seed-" + seed + "-");
        System.out.println("Seed " + seed);
        // The first values of Random are similar for consecutive seeds.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Invariants invariants = new Invariants(Duration.ofSeconds(waitSeconds));
        List<String> problems = new ArrayList<>();
        Transcript transcript = new Transcript(directory.resolve("transcript.log"));
        Deployment cluster =
                new Deployment(startsOnEarlierRelease() ? released : latest, latest, directory, transcript);
        Cleanup cleanup = new Cleanup(cluster);
        try (cleanup;
                transcript) {
            Fleet fleet = new Fleet(seed, home.resolve("testing/rehearsal"), cluster, transcript, invariants);
            Operator operator = new Operator(cluster, fleet, invariants, transcript, released, latest, random);
            operator.setUp();
            try (Scraper scraper = new Scraper(cluster, transcript)) {
                for (Operation operation : operations.isEmpty() ? Operation.plan(random) : operations) {
                    if (invariants.recovery.verdict() == Verdict.INVALID) {
                        problems.add("stopped before " + operation + ", because an application has not recovered");
                        break;
                    }
                    System.out.printf("%12s %s%n", History.format(transcript.now()), operation);
                    transcript.note("=== " + operation);
                    operator.perform(operation, scraper);
                }
            }
        } catch (IOException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        if (Cleanup.isExiting()) {
            throw new InterruptedException("interrupted");
        }
        try {
            invariants.alerts.evaluate(
                    latest.sources().resolve("distribution/monitoring/alerts.yaml"), directory.resolve("alerts"));
        } catch (IOException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        Analysis analysis = invariants.check(transcript.observations(), problems);
        Files.write(directory.resolve("result.txt"), analysis.lines(Integer.MAX_VALUE));
        analysis.lines(VIOLATIONS_SHOWN).forEach(System.out::println);
        System.out.println(
                "Verdict: " + analysis.verdict() + " (seed " + seed + "). Transcript and logs: " + directory);
        return analysis.verdict();
    }
}
