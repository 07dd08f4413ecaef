package io.latchkey.bench;

import io.latchkey.bench.Comparison.SliceRunner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Compares application-level locking: Latchkey's client on Latchkey, and Redisson on Redis. */
@Command(
        name = "redisson",
        usageHelpWidth = 110,
        description = {
            "Compares lock-client on Latchkey with Redisson's RLock and fair lock on Redis, in alternating rounds.",
            "Requires redis-server on the PATH.",
            "",
            "Latchkey fsyncs every write, and runs with one and with three servers. Redis runs as one server, with",
            "its default snapshots and with an fsync per write. Ratios are Latchkey divided by the row.",
            ""
        })
final class RedissonCommand extends MeasuringCommand {
    private static final int CYCLING_CLIENTS = 16;
    private static final int CONTENDERS = 32;
    private static final double SLICE_SECONDS = 0.5;

    @Mixin
    private final RoundOptions options = new RoundOptions();

    private record Setup(String name, LockUser.Factory client, BenchEnsemble servers) {}

    @Override
    void checkOptions() {
        options.check(this);
    }

    @Override
    void prepare() throws IOException {
        System.out.print(RedisServers.version());
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws Exception {
        try (BenchEnsemble defaults = launcher.start("redis", RedisServers.DEFAULTS, "defaults", 1);
                BenchEnsemble durable = launcher.start("redis", RedisServers.FSYNC_ALWAYS, "durable", 1);
                BenchEnsemble one = launcher.start("latchkey", "one", 1);
                BenchEnsemble three = launcher.start("latchkey", "three", 3)) {
            List<Setup> setups = List.of(
                    new Setup("Latchkey, 1 server", LockUser.LATCHKEY, one),
                    new Setup("Latchkey, 3 servers", LockUser.LATCHKEY, three),
                    new Setup("fair lock, Redis with fsync", LockUser.REDISSON_FAIR, durable),
                    new Setup("RLock, Redis with fsync", LockUser.REDISSON, durable),
                    new Setup("fair lock, Redis defaults", LockUser.REDISSON_FAIR, defaults),
                    new Setup("RLock, Redis defaults", LockUser.REDISSON, defaults));
            System.out.println(
                    "| workload | setup | ops/s | **ratio, 1 server** | **ratio, 3 servers** | p50 us | p99 us"
                            + " | server CPU us/op | holder changed |");
            System.out.println("| --- | --- | ---: | :---: | :---: | ---: | ---: | ---: | ---: |");
            // The busiest workload runs first, because it warms up the servers and clients fastest.
            compare("cycles, 16 clients", setups, CYCLING_CLIENTS, false, options.warmUpSeconds());
            compare("cycles, 1 client", setups, 1, false, options.laterWarmUpSeconds());
            compare("one lock, 32 clients", setups, CONTENDERS, true, options.laterWarmUpSeconds());
        }
    }

    private void compare(String workload, List<Setup> setups, int clients, boolean contended, double warmUpSeconds)
            throws Exception {
        System.err.println("measuring " + workload + " ...");
        List<LockRun> runs = new ArrayList<>();
        try {
            List<SliceRunner> runners = new ArrayList<>();
            for (Setup setup : setups) {
                LockRun run = new LockRun(setup.client(), List.of(setup.servers()), clients, contended);
                runs.add(run);
                runners.add((warmUp, measured) -> run.run(warmUp, measured, setup.servers()::cpuSeconds));
            }
            List<MeasurementSeries> results = options.alternate(runners, warmUpSeconds, SLICE_SECONDS);
            for (int i = 0; i < setups.size(); i++) {
                MeasurementSeries row = results.get(i);
                boolean isLatchkey = setups.get(i).client().equals(LockUser.LATCHKEY);
                System.out.printf(
                        Locale.ROOT,
                        "| %s | %s | %,.0f | %s | %s | %,.0f | %,.0f | %,.0f | %s |%n",
                        workload,
                        setups.get(i).name(),
                        row.perSecond(),
                        isLatchkey ? "-" : results.get(0).speedRatio(row),
                        isLatchkey ? "-" : results.get(1).speedRatio(row),
                        row.micros(50),
                        row.micros(99),
                        row.cpuPerThousand() * 1e3,
                        contended ? Math.round(100 * runs.get(i).handoffShare()) + "%" : "-");
            }
        } finally {
            runs.forEach(LockRun::close);
        }
    }
}
