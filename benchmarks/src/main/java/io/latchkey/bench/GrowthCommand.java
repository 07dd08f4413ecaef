package io.latchkey.bench;

import io.latchkey.bench.GrowthCase.Operation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Finds work that grows faster than its job. */
@Command(
        name = "growth",
        usageHelpWidth = 110,
        description = {
            "Times each feature through each interface, at a usual size and at ten times that, and prints the growth",
            "next to the growth that the job needs. The last column is the longest renewal of an unrelated lease at",
            "the larger size. Requires python3 and node for their cases, and openssl for TLS.",
            "",
            "Exits with 3 if a case grows more than three times as fast as its job, or a renewal takes a second.",
            ""
        })
final class GrowthCommand extends MeasuringCommand {
    private static final int TOLERANCE = 3;
    private static final int RENEWAL_MS_MAX = 1_000;
    private static final int RUNS_MIN = 3;

    /** The servers to measure. */
    enum Cluster {
        ONE,
        THREE,
        TLS
    }

    @Parameters(
            arity = "0..*",
            paramLabel = "CASE",
            description = "Run the cases whose names contain this, such as python/ or fan-out. Default: all.")
    private List<String> names = List.of("");

    @Option(
            names = "--cluster",
            split = ",",
            paramLabel = "KIND",
            description = "one server, three servers, or tls: three with TLS and an access token. Default: all.")
    private List<Cluster> clusters = List.of(Cluster.values());

    @Option(
            names = "--seconds",
            defaultValue = "1",
            paramLabel = "S",
            description = "Measured seconds per size. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--scale",
            defaultValue = "1",
            paramLabel = "FACTOR",
            description = "Multiplies every size. Default: ${DEFAULT-VALUE}.")
    private double scale;

    @Option(
            names = "--value-bytes",
            defaultValue = "100000",
            paramLabel = "N",
            description = "The size of the value in the fan-out cases. Default: ${DEFAULT-VALUE}.")
    private int valueBytes;

    @Option(names = "--list", description = "List the cases without running them.")
    private boolean list;

    private int exitCode;

    private List<GrowthCase> cases(String name) {
        return GrowthCases.all(valueBytes).stream()
                .filter(each -> each.name().contains(name))
                .toList();
    }

    @Override
    void checkOptions() {
        check(seconds > 0 && seconds <= 600, "--seconds must be above 0 and at most 600, but is " + seconds);
        check(scale > 0 && scale <= 100, "--scale must be above 0 and at most 100, but is " + scale);
        check(
                valueBytes >= 100 && valueBytes <= 1_000_000,
                "--value-bytes must be between 100 and 1000000, but is " + valueBytes);
        names.forEach(name -> check(!cases(name).isEmpty(), "no case is named '" + name + "'; see growth --list"));
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws Exception {
        List<GrowthCase> cases = cases("").stream()
                .filter(each -> names.stream().anyMatch(each.name()::contains))
                .toList();
        if (list) {
            cases.forEach(
                    each -> System.out.printf(Locale.ROOT, "%-36s %,d %s%n", each.name(), size(each), each.unit()));
            return;
        }
        System.out.println("| cluster | case | usual size | ms | ms at 10x | **growth** | needed | renewal ms |");
        System.out.println("| --- | --- | --- | ---: | ---: | :---: | :---: | ---: |");
        for (Cluster kind : clusters) {
            try (GrowthCluster cluster = GrowthCluster.start(launcher, kind, repository());
                    RenewalProbe renewals = RenewalProbe.start(cluster)) {
                renewals.longestMs(); // Waits for its JVM to start.
                for (GrowthCase each : cases) {
                    String row = "| %s | %s | %,d %s | "
                            .formatted(kind.name().toLowerCase(Locale.ROOT), each.name(), size(each), each.unit());
                    try {
                        System.out.println(row + measure(cluster, renewals, each));
                    } catch (UnsupportedOperationException e) {
                        System.out.println(row + "skipped: " + e.getMessage() + " |");
                    } catch (IOException | ExecutionException e) {
                        System.out.println(row + "**failed**: " + e.getMessage() + " |");
                        exitCode = 1;
                    }
                }
            }
        }
    }

    @Override
    int exitCode() {
        return exitCode;
    }

    private int size(GrowthCase of) {
        return (int) Math.max(1, of.size() * scale);
    }

    /** The usual size runs first for the cases that see all data of the cluster, and last because the code is then warm. */
    private String measure(GrowthCluster cluster, RenewalProbe renewals, GrowthCase of) throws Exception {
        try (GrowthFixture usual = new GrowthFixture(cluster, size(of));
                GrowthFixture tenfold = new GrowthFixture(cluster, 10 * size(of))) {
            Operation small = of.setup().prepare(usual);
            double smallMs = medianMs(small, seconds / 2);
            Operation large = of.setup().prepare(tenfold);
            renewals.longestMs(); // Discards the renewals during the setup.
            double largeMs = medianMs(large, seconds);
            long renewalMs = renewals.longestMs();
            smallMs = Math.min(smallMs, medianMs(small, seconds / 2));
            double growth = largeMs / smallMs;
            boolean tooSlow = growth > TOLERANCE * of.needed() || renewalMs >= RENEWAL_MS_MAX;
            exitCode = tooSlow && exitCode == 0 ? 3 : exitCode;
            return String.format(
                    Locale.ROOT,
                    "%,.2f | %,.2f | **%.1f** | %d | %,d |%s",
                    smallMs,
                    largeMs,
                    growth,
                    of.needed(),
                    renewalMs,
                    tooSlow ? " too slow" : "");
        }
    }

    /** The first run is not timed, because it can include the start of a process and its initial load. */
    private static double medianMs(Operation operation, double seconds) throws Exception {
        operation.reset();
        operation.run();
        List<Long> nanos = new ArrayList<>();
        long end = System.nanoTime() + (long) (seconds * 1e9);
        while (nanos.size() < RUNS_MIN || System.nanoTime() < end) {
            operation.reset();
            long start = System.nanoTime();
            operation.run();
            nanos.add(System.nanoTime() - start);
        }
        nanos.sort(null);
        return nanos.get((nanos.size() - 1) / 2) / 1e6;
    }
}
