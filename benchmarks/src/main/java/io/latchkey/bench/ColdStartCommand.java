package io.latchkey.bench;

import io.latchkey.bench.MeasurementSeries.Slice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures servers that have just started, before the JIT compiler has optimized their code. */
@Command(
        name = "cold",
        usageHelpWidth = 110,
        description = {
            "Measures three new servers of Latchkey (A) and ZooKeeper (B) from their first request.",
            "Reports intervals of five seconds. Only one cluster runs at a time, so that neither compiles during the",
            "other's interval.",
            ""
        })
final class ColdStartCommand extends MeasuringCommand {
    private static final int SERVERS = 3;
    private static final int INTERVAL_SECONDS = 5;
    private static final int TOOL_WARM_UP_SECONDS = 2;

    /** The workloads to measure. */
    enum Load {
        SEQUENTIAL(1, 0),
        WRITES(16, 0),
        READS(16, 1);

        private final int clientsAndDepth;
        private final double readShare;

        Load(int clientsAndDepth, double readShare) {
            this.clientsAndDepth = clientsAndDepth;
            this.readShare = readShare;
        }

        Workload create() {
            return new DataWorkload(
                    this == READS ? "reads" : "writes", clientsAndDepth, clientsAndDepth, 100, readShare);
        }
    }

    @Parameters(
            arity = "0..*",
            paramLabel = "WORKLOAD",
            description = "sequential (one client writes), writes or reads (16 clients x 16). Default: all.")
    private List<Load> loads = List.of(Load.values());

    @Option(
            names = "--starts",
            defaultValue = "3",
            paramLabel = "N",
            description = "Starts of each cluster per workload. Default: ${DEFAULT-VALUE}.")
    private int starts;

    @Option(
            names = "--seconds",
            defaultValue = "10",
            paramLabel = "S",
            description = "Seconds of load after each start, a multiple of 5. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--against",
            paramLabel = "COMMIT",
            description = "Compare with this commit or build of Latchkey instead, as in 'compare'.")
    private @Nullable String revision;

    private interface Starter {
        BenchEnsemble start() throws IOException, InterruptedException;
    }

    @Override
    void checkOptions() {
        check(starts >= 1, "--starts must be at least 1, but is " + starts);
        check(
                seconds > 0 && seconds % INTERVAL_SECONDS == 0,
                "--seconds must be a positive multiple of " + INTERVAL_SECONDS + ", but is " + seconds);
    }

    @Override
    void prepare() throws IOException, InterruptedException {
        if (revision != null) {
            build(revision); // Cached for the measurement.
        }
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws IOException, InterruptedException {
        Starter first = latchkey(launcher.in("A"));
        Starter second = revision == null
                ? () -> launcher.start("zookeeper", "B", SERVERS)
                : latchkey(launcher.in("B").with(build(revision)));
        warmUpTool(first);
        System.out.printf("ratios are A / B, with quartiles, from %d starts of each%n%n", starts);
        System.out.println("| workload | seconds | A ops/s | B ops/s | **ratio** | A p99 us | B p99 us |");
        System.out.println("| --- | --- | ---: | ---: | :---: | ---: | ---: |");
        for (Load load : loads) {
            List<List<Slice>> a = new ArrayList<>();
            List<List<Slice>> b = new ArrayList<>();
            for (int i = 0; i < starts; i++) {
                a.add(startAndLoad(first, load));
                b.add(startAndLoad(second, load));
            }
            for (int i = 0; i < seconds / INTERVAL_SECONDS; i++) {
                print(load, i, interval(a, i), interval(b, i));
            }
        }
    }

    private static Starter latchkey(ServerProcessLauncher launcher) {
        return () -> launcher.startLatchkey("cold", SERVERS, List.of());
    }

    /** The load generator's own compilation would otherwise slow down the first cluster only. */
    private static void warmUpTool(Starter starter) throws IOException, InterruptedException {
        BenchEnsemble servers = starter.start();
        try (LoadGenerator load = servers.open(Suite.WARM_UP.get())) {
            load.run(0, TOOL_WARM_UP_SECONDS, servers::cpuSeconds);
        } finally {
            servers.discard();
        }
    }

    private List<Slice> startAndLoad(Starter starter, Load load) throws IOException, InterruptedException {
        BenchEnsemble servers = starter.start();
        try (LoadGenerator generator = servers.open(load.create())) {
            List<Slice> intervals = new ArrayList<>();
            while (intervals.size() < seconds / INTERVAL_SECONDS) {
                intervals.add(generator.run(0, INTERVAL_SECONDS, servers::cpuSeconds));
            }
            return intervals;
        } finally {
            servers.discard();
        }
    }

    private static MeasurementSeries interval(List<List<Slice>> runs, int index) {
        return new MeasurementSeries(runs.stream().map(run -> run.get(index)).toList());
    }

    private static void print(Load load, int index, MeasurementSeries a, MeasurementSeries b) {
        System.out.printf(
                Locale.ROOT,
                "| %s | %d to %d | %,.0f | %,.0f | %s | %,.0f | %,.0f |%n",
                load.create().name(),
                index * INTERVAL_SECONDS,
                (index + 1) * INTERVAL_SECONDS,
                a.perSecond(),
                b.perSecond(),
                a.speedRatio(b),
                a.micros(99),
                b.micros(99));
    }
}
