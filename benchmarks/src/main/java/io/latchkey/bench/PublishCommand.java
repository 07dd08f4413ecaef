package io.latchkey.bench;

import io.latchkey.bench.Comparison.SliceRunner;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures what publishing configuration costs beyond a znode write, in CPU time and in memory. */
@Command(
        name = "publish",
        usageHelpWidth = 110,
        description = {
            "Compares publishing over HTTP with znode writes, and reports the resident memory of the servers.",
            "",
            "16 clients write 100 bytes through one follower of three servers, which run with their shipped JVM",
            "options. The 160 keys retain about 4 MB of history. Requires Linux.",
            ""
        })
final class PublishCommand extends MeasuringCommand {
    private static final int SERVERS = 3;
    private static final double SLICE_SECONDS = 1;
    private static final int SETTLE_SECONDS = 3;
    private static final double MIB = 1 << 20;

    private static final String FORMATS = """
            {"check": "refuse", "keys": {"*": {"format": "json", "schema": {"type": "object", "required": ["number"],
              "properties": {"number": {"type": "integer", "minimum": 0}, "padding": {"type": "string"}}}}}}
            """;

    @Option(names = "--secured", description = "Publish with an access token, which is audited, and with a schema.")
    private boolean secured;

    @Option(
            names = "--rest",
            defaultValue = "0",
            paramLabel = "S",
            description = "Report the memory again after this many seconds without load. Default: ${DEFAULT-VALUE}.")
    private int restSeconds;

    @Mixin
    private final VariantOptions variant = new VariantOptions();

    @Mixin
    private final RoundOptions options = new RoundOptions();

    @Override
    void checkOptions() {
        options.check(this);
        variant.check(this);
        check(restSeconds >= 0, "--rest must not be negative, but is " + restSeconds);
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws IOException, InterruptedException {
        ServerProcessLauncher other = variant.launcher(this, launcher);
        try (BenchEnsemble others = other == null ? null : other.startLatchkey("B", SERVERS, AdminApi.FLAGS);
                BenchEnsemble servers = launcher.startLatchkey("A", SERVERS, AdminApi.FLAGS)) {
            TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
            double idle = largestResidentMib(servers);
            compare(servers, others);
            System.out.printf(
                    Locale.ROOT,
                    "%nResident memory of the largest server: %.0f MiB after the start, %.0f MiB after the load%n",
                    idle,
                    largestResidentMib(servers));
            if (restSeconds > 0) {
                TimeUnit.SECONDS.sleep(restSeconds);
                System.out.printf(
                        Locale.ROOT, "After %d s of rest: %.0f MiB%n", restSeconds, largestResidentMib(servers));
            }
        }
    }

    /** @param variant the servers whose publishes are the baseline, or null to compare with znode writes */
    private void compare(BenchEnsemble servers, @Nullable BenchEnsemble variant)
            throws IOException, InterruptedException {
        BenchEnsemble baselineServers = variant == null ? servers : variant;
        try (LoadGenerator baseline = variant == null
                        ? ZkLoadGenerator.open(List.of(follower(servers).address), workload())
                        : publishes(variant);
                LoadGenerator publishes = publishes(servers)) {
            List<SliceRunner> loads = List.of(
                    (warmUp, measured) -> baseline.run(warmUp, measured, baselineServers::cpuSeconds),
                    (warmUp, measured) -> publishes.run(warmUp, measured, servers::cpuSeconds));
            List<MeasurementSeries> both = options.alternate(loads, options.warmUpSeconds(), SLICE_SECONDS);
            System.out.println("| workload | ops/s | p50 us | p99 us | server CPU us/op | **CPU ratio** |");
            System.out.println("| --- | ---: | ---: | ---: | ---: | :---: |");
            print(variant == null ? "znode writes" : "publishes on the variant", both.get(0), both.get(0));
            print("publishes over HTTP", both.get(1), both.get(0));
            System.out.println(
                    "\nThroughput relative to the first row: " + both.get(1).speedRatio(both.get(0)));
        }
    }

    private LoadGenerator publishes(BenchEnsemble servers) throws IOException, InterruptedException {
        String url = ZooServers.httpUrl(follower(servers));
        return HttpPublishes.open(url, workload(), secure(new AdminApi(url)));
    }

    private static ServerProcess follower(BenchEnsemble servers) throws IOException, InterruptedException {
        return servers.processes().get(servers.processes().get(0) == servers.awaitLeader() ? 1 : 0);
    }

    private static DataWorkload workload() {
        return new DataWorkload("writes", 16, 1, 100, 0);
    }

    /** Returns the access token to publish with, or null without {@code --secured}. */
    private @Nullable String secure(AdminApi api) throws IOException, InterruptedException {
        if (!secured) {
            return null;
        }
        String namespace = "namespaces/" + ConfigSubscriber.NAMESPACE;
        api.send("PUT", namespace + "/keys/first", "{\"number\": 0}");
        api.send("PUT", namespace + "/formats", FORMATS);
        api.send("PUT", namespace + "/settings", "{\"description\": \"Benchmark\"}");
        api.createFirstUser();
        return api.createToken(ConfigSubscriber.NAMESPACE);
    }

    private static void print(String name, MeasurementSeries series, MeasurementSeries writes) {
        System.out.printf(
                Locale.ROOT,
                "| %s | %,.0f | %,.0f | %,.0f | %,.0f | **%.2f** |%n",
                name,
                series.perSecond(),
                series.micros(50),
                series.micros(99),
                series.cpuPerThousand() * 1e3,
                series.cpuPerThousand() / writes.cpuPerThousand());
    }

    private static double largestResidentMib(BenchEnsemble servers) throws IOException {
        double bytes = 0;
        for (ServerProcess server : servers.processes()) {
            bytes = Math.max(bytes, server.residentBytes());
        }
        return bytes / MIB;
    }
}
