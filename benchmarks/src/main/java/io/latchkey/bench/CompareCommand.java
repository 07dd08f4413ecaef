package io.latchkey.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Compares the working tree's server with an earlier commit's, to detect performance regressions. */
@Command(
        name = "compare",
        usageHelpWidth = 110,
        description = {
            "Compares three servers of the working tree (A) with three of an earlier commit (B) on six workloads.",
            "Takes about five minutes, including the build of the commit, which is cached. Run it on an idle machine.",
            "",
            "Exits with code 3 if the working tree is more than 5%% slower in three quarters of a workload's rounds.",
            ""
        })
final class CompareCommand extends MeasuringCommand {
    static final int REGRESSION = 3;

    private static final int SERVERS = 3;
    private static final double SLICE_SECONDS = 0.5;
    private static final double SLOWER = 0.95;

    private static final List<Supplier<Workload>> WORKLOADS = List.of(
            () -> new DataWorkload("writes", 16, 16, 100, 0),
            () -> new DataWorkload("writes", 1, 1, 100, 0),
            () -> new DataWorkload("reads", 16, 16, 100, 1),
            () -> new Suite.LockWorkload(16),
            () -> new SyncWorkload(16),
            () -> new Suite.WatchWorkload(1_000));

    @Parameters(
            paramLabel = "COMMIT",
            description = "A Git revision such as main or HEAD~3, or the path of a built checkout or unpacked release.")
    private String revision = "";

    @Mixin
    private final RoundOptions options = new RoundOptions();

    private final List<String> regressions = new ArrayList<>();

    @Override
    void checkOptions() {
        options.check(this);
    }

    @Override
    void prepare() throws IOException, InterruptedException {
        build(revision); // Cached for the measurement.
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws IOException, InterruptedException {
        ServerProcessLauncher earlier = launcher.with(build(revision));
        try (BenchEnsemble a = launcher.start(ServerProcessLauncher.WITH_SECRET, "A", SERVERS);
                BenchEnsemble b = earlier.start(ServerProcessLauncher.WITH_SECRET, "B", SERVERS)) {
            System.out.println("A is the working tree, and B is " + revision + ".");
            Comparison comparison = new Comparison(a, List.of(b), options.rounds(), SLICE_SECONDS, System.out);
            comparison.header();
            comparison.warmUp(Suite.WARM_UP, options.warmUpSeconds());
            for (Supplier<Workload> workload : WORKLOADS) {
                List<MeasurementSeries> both = comparison.run(workload, options.laterWarmUpSeconds());
                if (isRegression(both.get(0), both.get(1))) {
                    regressions.add(workload.get().name());
                }
            }
        }
        System.out.println(
                regressions.isEmpty()
                        ? "\nNo workload is significantly slower."
                        : "\nMore than 5% slower than " + revision + " in three quarters of the rounds: "
                                + String.join("; ", regressions));
    }

    static boolean isRegression(MeasurementSeries current, MeasurementSeries earlier) {
        return current.speedRatio(earlier, 0.75) < SLOWER;
    }

    @Override
    int exitCode() {
        return regressions.isEmpty() ? 0 : REGRESSION;
    }
}
