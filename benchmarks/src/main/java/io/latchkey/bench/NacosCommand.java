package io.latchkey.bench;

import io.latchkey.bench.Comparison.SliceRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares configuration centers: Latchkey's client on Latchkey, and Nacos' client on Nacos. */
@Command(
        name = "nacos",
        usageHelpWidth = 110,
        description = {
            "Compares Latchkey with a Nacos 3 server, each with its own Java client.",
            "Measures startup, publishing, pushing a value to many subscribers, and the servers' CPU time and memory.",
            "",
            "Both run with the JVM options that they ship with, and Nacos uses its embedded database. Requires Linux,",
            "and about 10 GB of memory for three servers.",
            ""
        })
final class NacosCommand extends MeasuringCommand {
    private static final int PUBLISHERS = 16;
    private static final double SLICE_SECONDS = 1;
    private static final double MIB = 1 << 20;

    @Parameters(paramLabel = "DIR", description = "An unpacked Nacos distribution, which is not modified.")
    private Path distribution = Path.of("");

    @Option(
            names = "--nodes",
            defaultValue = "1",
            paramLabel = "N",
            description = "Servers of each product: 1 or 3. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(
            names = "--subscribers",
            defaultValue = "1000",
            paramLabel = "N",
            description = "Subscribers, each with a dedicated client. Default: ${DEFAULT-VALUE}.")
    private int subscribers;

    @Mixin
    private final RoundOptions options = new RoundOptions();

    @Override
    void checkOptions() {
        options.check(this);
        check(nodes == 1 || nodes == 3, "--nodes must be 1 or 3, but is " + nodes);
        check(subscribers >= 1, "--subscribers must be at least 1, but is " + subscribers);
        check(
                Files.isReadable(NacosServers.jarOf(distribution)),
                NacosServers.jarOf(distribution) + " not found; DIR must be an unpacked Nacos 3 distribution");
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws Exception {
        ConfigUser.NacosUser.configureProcess(launcher.dir());
        // An installation's first start creates the class archive, which is not measured.
        ZooServers kind = new ZooServers(
                launcher.latchkey(List.of("--http-enabled", "true")), BenchEnsemble.Timing.ZOOKEEPER_DEFAULT);
        long begin = System.nanoTime();
        try (BenchEnsemble latchkey = launcher.start("latchkey", kind, "A", nodes)) {
            long between = System.nanoTime();
            try (BenchEnsemble nacos =
                    launcher.start("nacos", new NacosServers(launcher.java(), distribution), "B", nodes)) {
                long end = System.nanoTime();
                System.out.printf("Servers of each product: %d. CPU time and memory are totals.%n%n", nodes);
                System.out.println("| measurement | Latchkey | Nacos | **Latchkey's advantage** |");
                System.out.println("| --- | ---: | ---: | :---: |");
                printCost("startup (s)", (between - begin) / 1e9, (end - between) / 1e9);
                comparePublishing(latchkey, nacos);
                comparePushes(latchkey, nacos, launcher.javaHome());
            }
        }
    }

    private void comparePublishing(BenchEnsemble latchkey, BenchEnsemble nacos) throws Exception {
        try (ConfigRun a = new ConfigRun(ConfigUser.LATCHKEY, latchkey);
                ConfigRun b = new ConfigRun(ConfigUser.NACOS, nacos)) {
            List<MeasurementSeries> many =
                    run(a.publishers(PUBLISHERS), b.publishers(PUBLISHERS), options.warmUpSeconds());
            printThroughput("publishes/s, 16 clients", many);
            printCost("server CPU per publish, 16 clients (us)", many, series -> series.cpuPerThousand() * 1e3);

            List<MeasurementSeries> one = run(a.publishers(1), b.publishers(1), options.laterWarmUpSeconds());
            printCost("publish latency, 1 client, p50 (ms)", one, series -> series.micros(50) / 1e3);
            printCost("publish latency, 1 client, p99 (ms)", one, series -> series.micros(99) / 1e3);
        }
    }

    /**
     * Only one product's subscribers are connected at a time, because the thousands of threads of idle Nacos clients
     * would delay the other product. Latchkey is measured before and after Nacos, and its slower run is reported.
     */
    private void comparePushes(BenchEnsemble latchkey, BenchEnsemble nacos, Path javaHome) throws Exception {
        Pushes before = push(ConfigUser.LATCHKEY, latchkey, javaHome);
        Pushes b = push(ConfigUser.NACOS, nacos, javaHome);
        Pushes after = push(ConfigUser.LATCHKEY, latchkey, javaHome);
        Pushes a = before.series().micros(50) > after.series().micros(50) ? before : after;
        List<MeasurementSeries> both = List.of(a.series(), b.series());
        String push = "push to the last of %,d subscribers".formatted(subscribers);
        printCost(push + ", median (ms)", both, series -> series.micros(50) / 1e3);
        printCost(push + ", worst (ms)", both, series -> series.micros(100) / 1e3);
        printCost("server CPU per push (ms)", both, MeasurementSeries::cpuPerThousand);
        // Latchkey's first run, which like Nacos' was not preceded by a forced garbage collection.
        printCost("resident memory (MiB)", before.residentBytes() / MIB, b.residentBytes() / MIB);
        printCost("live heap (MiB)", before.liveHeapBytes() / MIB, b.liveHeapBytes() / MIB);
    }

    /** The memory is measured while the subscribers are connected. */
    private record Pushes(MeasurementSeries series, double residentBytes, double liveHeapBytes) {}

    private Pushes push(ConfigUser.Factory kind, BenchEnsemble servers, Path javaHome) throws Exception {
        System.err.println("pushing to subscribers of " + servers.name() + " ...");
        try (ConfigRun run = new ConfigRun(kind, servers)) {
            MeasurementSeries series = run.pusher(subscribers).run(options.warmUpSeconds(), options.rounds());
            return new Pushes(series, servers.residentBytes(), servers.liveHeapBytes(javaHome));
        }
    }

    private List<MeasurementSeries> run(SliceRunner latchkey, SliceRunner nacos, double warmUpSeconds)
            throws IOException, InterruptedException {
        return options.alternate(List.of(latchkey, nacos), warmUpSeconds, SLICE_SECONDS);
    }

    private static void printThroughput(String name, List<MeasurementSeries> both) {
        MeasurementSeries a = both.get(0);
        MeasurementSeries b = both.get(1);
        System.out.printf(
                Locale.ROOT, "| %s | %,.0f | %,.0f | %s |%n", name, a.perSecond(), b.perSecond(), a.speedRatio(b));
    }

    private static void printCost(String name, List<MeasurementSeries> both, ToDoubleFunction<MeasurementSeries> cost) {
        printCost(name, cost.applyAsDouble(both.get(0)), cost.applyAsDouble(both.get(1)));
    }

    private static void printCost(String name, double latchkey, double nacos) {
        System.out.printf(Locale.ROOT, "| %s | %,.1f | %,.1f | **%.2f** |%n", name, latchkey, nacos, nacos / latchkey);
    }
}
