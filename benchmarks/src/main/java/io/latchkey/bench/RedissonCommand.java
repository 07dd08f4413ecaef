package io.latchkey.bench;

import io.latchkey.bench.Comparison.SliceRunner;
import io.latchkey.client.LockClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import org.apache.curator.framework.CuratorFramework;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Compares application-level locking: Latchkey's client on Latchkey, Redisson on Redis and Curator on ZooKeeper. */
@Command(
        name = "redisson",
        usageHelpWidth = 110,
        description = {
            "Compares lock-client on Latchkey with Redisson's RLock and fair lock on Redis, and with Curator on three",
            "ZooKeeper servers, in alternating rounds. As in an application, the threads share one client with default",
            "settings. Requires redis-server on the PATH.",
            "",
            "Latchkey fsyncs every write, and runs with one and with three servers. Redis runs as one server, with",
            "its default snapshots and with an fsync per write. Ratios are Latchkey divided by the row.",
            ""
        })
final class RedissonCommand extends MeasuringCommand {
    private static final int THREADS = 16;
    private static final double SLICE_SECONDS = 0.5;

    @Mixin
    private final RoundOptions options = new RoundOptions();

    /** Connects the client that the users of one workload share. */
    private interface Library {
        LockUser.Factory connect(BenchEnsemble servers) throws Exception;
    }

    private record Setup(String name, Library client, BenchEnsemble servers) {}

    private static LockUser.Factory latchkey(BenchEnsemble servers) {
        LockClient client = LockClient.connect(servers.connectString());
        return (_, name) -> new LockUser.LatchkeyUser(client, name);
    }

    private static LockUser.Factory curator(BenchEnsemble servers) throws InterruptedException {
        CuratorFramework client = LockUser.CuratorUser.connect(servers);
        return (_, name) -> new LockUser.CuratorUser(client, name);
    }

    private static Library redisson(BiFunction<RedissonClient, String, RLock> kind) {
        return servers -> {
            Config config = new Config();
            config.useSingleServer().setAddress("redis://" + servers.connectString());
            RedissonClient client = Redisson.create(config);
            return (_, name) -> new LockUser.RedissonUser(client, kind.apply(client, name));
        };
    }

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
                BenchEnsemble three = launcher.start("latchkey", "three", 3);
                BenchEnsemble zooKeeper = launcher.start(ServerProcessLauncher.ZOOKEEPER, "zookeeper", 3)) {
            Library plain = redisson(RedissonClient::getLock);
            Library fair = redisson((client, name) -> client.getFairLock("fair-" + name));
            List<Setup> setups = List.of(
                    new Setup("Latchkey, 1 server", RedissonCommand::latchkey, one),
                    new Setup("Latchkey, 3 servers", RedissonCommand::latchkey, three),
                    new Setup("Curator, 3 ZooKeeper servers", RedissonCommand::curator, zooKeeper),
                    new Setup("fair lock, Redis with fsync", fair, durable),
                    new Setup("RLock, Redis with fsync", plain, durable),
                    new Setup("fair lock, Redis defaults", fair, defaults),
                    new Setup("RLock, Redis defaults", plain, defaults));
            System.out.println(
                    "| workload | setup | ops/s | **ratio, 1 server** | **ratio, 3 servers** | p50 us | p99 us"
                            + " | server CPU us/op | holder changed |");
            System.out.println("| --- | --- | ---: | :---: | :---: | ---: | ---: | ---: | ---: |");
            // The busiest workload runs first, because it warms up the servers and clients fastest.
            compare("16 threads, own locks", setups, THREADS, false, options.warmUpSeconds());
            compare("1 thread", setups, 1, false, options.laterWarmUpSeconds());
            compare("16 threads, one lock", setups, THREADS, true, options.laterWarmUpSeconds());
        }
    }

    private void compare(String workload, List<Setup> setups, int threads, boolean contended, double warmUpSeconds)
            throws Exception {
        System.err.println("measuring " + workload + " ...");
        List<LockRun> runs = new ArrayList<>();
        try {
            List<SliceRunner> runners = new ArrayList<>();
            for (Setup setup : setups) {
                LockRun run = new LockRun(
                        setup.client().connect(setup.servers()), List.of(setup.servers()), threads, contended);
                runs.add(run);
                runners.add((warmUp, measured) -> run.run(warmUp, measured, setup.servers()::cpuSeconds));
            }
            List<MeasurementSeries> results = options.alternate(runners, warmUpSeconds, SLICE_SECONDS);
            for (int i = 0; i < setups.size(); i++) {
                MeasurementSeries row = results.get(i);
                boolean isLatchkey = setups.get(i).name().startsWith("Latchkey");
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
