package io.latchkey.testing.faults;

import io.latchkey.testing.faults.check.Analysis;
import io.latchkey.testing.faults.check.Verdict;
import io.latchkey.testing.faults.cluster.Distribution;
import io.latchkey.testing.faults.cluster.PlantedBug;
import io.latchkey.testing.faults.cluster.ProcessCluster;
import io.latchkey.testing.faults.history.Entry;
import io.latchkey.testing.faults.injection.Episode;
import io.latchkey.testing.faults.injection.Fault;
import io.latchkey.testing.faults.report.ClientLog;
import io.latchkey.testing.faults.report.JsonLines;
import io.latchkey.testing.faults.report.Timeline;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The command line of {@code bin/latchkey-faults}. */
@Command(
        name = "bin/latchkey-faults",
        description =
                "Start a cluster of server processes on this machine, inject faults while ZooKeeper, lock and HTTP"
                        + " clients use it, and check what the clients observed.",
        sortOptions = false,
        abbreviateSynopsis = true,
        usageHelpWidth = 100,
        footer = {
            "",
            "Faults, by kind:",
            "  kill       kill-leader, kill-minority, kill-majority, kill-all",
            "  pause      pause-leader, pause-minority",
            "  partition  isolate-leader, isolate-minority, bridge, flap-minority",
            "  power      power-leader, power-all; requires root, loop devices, mkfs.ext4 and python3",
            "",
            "Exit codes: 0 valid, 1 invalid (a guarantee was violated), 2 usage error,",
            "3 unknown (too little was verified)."
        },
        exitCodeOnExecutionException = FaultsCommand.UNKNOWN)
public final class FaultsCommand implements Callable<Integer> {
    static final int VALID = 0;
    static final int INVALID = 1;
    static final int UNKNOWN = 3;

    /** The markers of a longer run would not fit in the servers' heap. */
    private static final int SECONDS_MAX = 600;

    private static final int VIOLATIONS_SHOWN = 3;

    @Option(names = "--servers", paramLabel = "N", description = "Cluster size: 3 or 5. Default: 3.")
    private int servers = 3;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "First seed. It determines the faults, but not thread timing. Default: random.")
    private long firstSeed = new Random().nextInt(1_000_000_000);

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Number of consecutive seeds, each on a new cluster. Default: 1.")
    private int seeds = 1;

    @Option(
            names = "--duration",
            paramLabel = "SECONDS",
            description = "Total time under faults per seed, at most 600. Recovery time is additional, and each kind"
                    + " of fault occurs at least once. Default: 30.")
    private int seconds = 30;

    @Option(
            names = "--faults",
            paramLabel = "LIST",
            description = "Comma-separated faults or kinds of fault. Default: kill,pause,partition.")
    private String faultNames = "kill,pause,partition";

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Directory in which each seed creates a subdirectory. Default: target/faults in the clone.")
    private Path output;

    @Option(
            names = "--distribution",
            paramLabel = "DIR",
            description = "Unpacked Latchkey archive to test. Default: the build of this clone.")
    private Path distribution;

    @Option(
            names = "--jvm-options",
            paramLabel = "OPTIONS",
            description = "Additional JVM options for the servers. -XX:TieredStopAtLevel=1 saves CPU time.")
    private String jvmOptions = "";

    @Option(
            names = "--recovery-timeout",
            paramLabel = "SECONDS",
            description = "Time for startup and for each recovery, after which the verdict is unknown. Default: 120.")
    private int timeoutSeconds = 120;

    @Option(
            names = "--plant",
            paramLabel = "BUG",
            description = "Test a copy of the server with a deliberate bug: ${COMPLETION-CANDIDATES}.")
    private @Nullable PlantedBug bug;

    @Option(names = "--fail-fast", description = "Stop after the first invalid seed.")
    private boolean failFast;

    private final Path home;
    private final PrintWriter out;
    private final CommandLine commandLine;

    /** @param home the root of the clone */
    FaultsCommand(Path home, PrintWriter out, PrintWriter err) {
        this.home = home;
        this.out = out;
        output = home.resolve("target/faults");
        distribution = home.resolve("distribution");
        commandLine = new CommandLine(this);
        commandLine
                .getCommandSpec()
                .addOption(CommandLine.Model.OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .description("Show this help.")
                        .build());
        commandLine.setOut(out).setErr(err).setParameterExceptionHandler((e, args) -> {
            err.println("latchkey-faults: " + e.getMessage() + "; see --help");
            return CommandLine.ExitCode.USAGE;
        });
    }

    public static void main(String[] args) {
        Path home = Path.of(System.getProperty("latchkey.home", "")).toAbsolutePath();
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        // The JVM's own exit code after an uncaught error is 1, which would mean "invalid".
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace(err);
            System.exit(UNKNOWN);
        });
        System.exit(new FaultsCommand(home, out, err).execute(args));
    }

    int execute(String... args) {
        return commandLine.execute(args);
    }

    @Override
    public Integer call() {
        Set<Fault> faults = validate();
        try {
            Path scratch = Files.createTempDirectory("latchkey-faults");
            Cleanup cleanup = new Cleanup(() -> Cleanup.deleteTree(scratch));
            try (cleanup) {
                Path directory = distribution.toAbsolutePath();
                return runSeeds(
                        faults,
                        bug == null
                                ? Distribution.unmodified(directory, jvmOptions)
                                : Distribution.withBug(directory, jvmOptions, bug, home, scratch));
            }
        } catch (IOException | InterruptedException e) {
            commandLine
                    .getErr()
                    .println("latchkey-faults: " + (Cleanup.isExiting() ? "interrupted" : "cannot run the test: " + e));
            return UNKNOWN;
        }
    }

    private Set<Fault> validate() {
        require(servers == 3 || servers == 5, "--servers must be 3 or 5, but is " + servers);
        require(seeds >= 1, "--seeds must be at least 1, but is " + seeds);
        require(
                seconds >= 1 && seconds <= SECONDS_MAX,
                "--duration must be from 1 to " + SECONDS_MAX + ", but is " + seconds);
        require(timeoutSeconds >= 1, "--recovery-timeout must be at least 1, but is " + timeoutSeconds);
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        for (String name : faultNames.split(",", -1)) {
            List<Fault> named = Fault.named(name.strip());
            require(!named.isEmpty(), "--faults must list faults or kinds of fault, but contains '" + name + "'");
            faults.addAll(named);
        }
        require(
                Distribution.jarIn(distribution).isPresent(),
                "--distribution must contain bin/latchkey and lib/latchkey.jar, but " + distribution + " does not");
        return faults;
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(commandLine, message);
        }
    }

    private int runSeeds(Set<Fault> faults, Distribution build) throws IOException, InterruptedException {
        Map<Verdict, List<Long>> verdicts = new TreeMap<>();
        Verdict overall = Verdict.VALID;
        for (int i = 0; i < seeds && !(failFast && overall == Verdict.INVALID); i++) {
            Verdict verdict = runSeed(firstSeed + i, faults, build);
            verdicts.computeIfAbsent(verdict, key -> new ArrayList<>()).add(firstSeed + i);
            overall = overall.and(verdict);
        }
        if (seeds > 1) {
            out.println("Summary: "
                    + verdicts.entrySet().stream()
                            .map(entry -> entry.getValue().size() + " " + entry.getKey()
                                    + (entry.getKey() == Verdict.VALID ? "" : " (seeds " + entry.getValue() + ")"))
                            .collect(Collectors.joining(", ")));
        }
        return switch (overall) {
            case VALID -> VALID;
            case INVALID -> INVALID;
            case UNKNOWN -> UNKNOWN;
        };
    }

    private Verdict runSeed(long seed, Set<Fault> faults, Distribution build) throws IOException, InterruptedException {
        Path directory = newDirectory(servers + "-servers-seed-" + seed);
        String title = "Seed " + seed + ", " + servers + " servers" + (bug == null ? "" : ", planted bug " + bug);
        out.println(title);
        ClientLog.redirectTo(directory.resolve("clients.log"));
        List<Episode> plan = Episode.plan(seed, faults, Duration.ofSeconds(seconds));
        FaultRun run = new FaultRun(build, servers, seed, plan, Duration.ofSeconds(timeoutSeconds), directory, out);
        Analysis analysis = run.run();
        if (Cleanup.isExiting()) {
            throw new InterruptedException();
        }

        Verdict verdict = analysis.verdict();
        String conclusion = "Verdict: " + verdict + " (seed " + seed + ")";
        List<String> report = new ArrayList<>(List.of(conclusion, "Repeat: " + repeatCommand(seed)));
        report.addAll(analysis.lines(Integer.MAX_VALUE));
        Files.write(directory.resolve("result.txt"), report);
        JsonLines.write(directory.resolve("history.jsonl"), run.history().all(Entry.class));
        JsonLines.write(directory.resolve("replicas.jsonl"), run.replicas());
        Files.writeString(
                directory.resolve("timeline.svg"), Timeline.render(title + ": " + verdict, run.history(), analysis));

        analysis.lines(VIOLATIONS_SHOWN).forEach(out::println);
        out.println(conclusion + ". History, timeline and logs: " + directory);
        if (verdict == Verdict.VALID) {
            Cleanup.deleteTree(directory.resolve(ProcessCluster.DATA));
        } else {
            out.println("Repeat: " + repeatCommand(seed));
        }
        return verdict;
    }

    /** Never reuses a directory, so that repeating a seed keeps the evidence of earlier runs. */
    private Path newDirectory(String name) throws IOException {
        Path parent = Files.createDirectories(output.toAbsolutePath());
        for (int attempt = 1; ; attempt++) {
            try {
                return Files.createDirectory(parent.resolve(attempt == 1 ? name : name + "." + attempt));
            } catch (FileAlreadyExistsException _) {
                // Try the next suffix.
            }
        }
    }

    private String repeatCommand(long seed) {
        return "bin/latchkey-faults --servers " + servers + " --seed " + seed + " --duration " + seconds + " --faults "
                + faultNames.replace(" ", "")
                + (bug == null ? "" : " --plant " + bug)
                + (jvmOptions.isEmpty() ? "" : " --jvm-options='" + jvmOptions + "'")
                + (distribution.equals(home.resolve("distribution")) ? "" : " --distribution '" + distribution + "'");
    }
}
