package io.latchkey.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.bench.MeasurementSeries.Slice;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs against a real Apache ZooKeeper server, started by the benchmark's launcher. */
@Tag("e2e")
class ManagedServersTest {
    @TempDir
    static Path dir;

    private static ServerProcessLauncher launcher;
    private static BenchEnsemble zookeeper;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        launcher = new ServerProcessLauncher(
                Path.of(System.getProperty("java.home")),
                System.getProperty("java.class.path"),
                dir.resolve("no.jar"),
                dir.resolve("no.options"),
                "etcd",
                dir);
        zookeeper = launcher.start("zookeeper", "A", 1);
    }

    @AfterAll
    static void stop() {
        zookeeper.close();
    }

    @Test
    void holder_process_opens_the_requested_number_of_sessions() throws IOException {
        ServerProcess server = zookeeper.processes().get(0);
        try (SessionsCommand.HolderProcess holder =
                SessionsCommand.HolderProcess.start(launcher, server, zookeeper, 1, 120)) {
            holder.awaitReady();
            holder.open();
            holder.awaitOpen();
            assertThat(Integer.parseInt(server.statusValue("Connections: "))).isGreaterThanOrEqualTo(120);
        }
    }

    @Test
    void a_contended_run_counts_only_changes_of_the_holder_as_handoffs() throws Exception {
        try (LockRun singleClient = new LockRun(LockUser.CURATOR, List.of(zookeeper), 1, true)) {
            long operations = 0;
            while (operations < 10) {
                operations += singleClient.run(0, 0.3, zookeeper::cpuSeconds).operations();
            }
            assertThat(singleClient.handoffShare()).isPositive().isLessThanOrEqualTo(0.1);
        }
        deleteTree("/locks");
    }

    @Test
    void push_workload_waits_for_every_subscriber_before_the_next_publish() throws Exception {
        AtomicInteger received = new AtomicInteger();
        ConfigUser.Factory counting = servers -> new ConfigUser() {
            private final ConfigUser real = ConfigUser.LATCHKEY.open(servers);

            @Override
            public void publish(String key, String value) throws Exception {
                assertThat(received.get() % 5)
                        .as("deliveries of the previous value")
                        .isZero();
                real.publish(key, value);
            }

            @Override
            public void subscribe(String key, Consumer<String> listener) throws Exception {
                real.subscribe(key, value -> {
                    received.incrementAndGet();
                    listener.accept(value);
                });
            }

            @Override
            public void close() throws IOException {
                real.close();
            }
        };
        try (ConfigRun run = new ConfigRun(counting, zookeeper)) {
            assertThat(run.pusher(5).run(0, 3).slices()).hasSize(3);
        }
        assertThat(received).hasValue(15);
        deleteTree("/config");
    }

    private static void deleteTree(String path) throws Exception {
        try (ZooKeeper client = new ZooKeeper(address(), 120_000, event -> {})) {
            ZKUtil.deleteRecursive(client, path);
        }
    }

    static List<Workload> workloads() {
        return List.of(
                new DataWorkload("writes", 2, 3, 100, 0),
                new DataWorkload("reads", 2, 3, 100, 1),
                new DataWorkload("mixed", 3, 1, 1024, 0.5),
                new Suite.WatchWorkload(20),
                new Suite.LockWorkload(3));
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void workload_records_latencies_and_cleans_up_its_znodes(Workload workload) throws Exception {
        Slice first;
        Slice second;
        try (ZkLoadGenerator loop = ZkLoadGenerator.open(zookeeper.servers(), workload)) {
            first = busySlice(loop);
            second = busySlice(loop);
        }
        for (Slice slice : List.of(first, second)) {
            assertThat(slice.latencyNanos().getTotalCount()).isEqualTo(slice.operations());
            assertThat(slice.serverCpuSeconds()).isNotNegative();
        }
        try (ZooKeeper client = new ZooKeeper(address(), 120_000, event -> {})) {
            assertThat(Set.copyOf(client.getChildren("/", false))).isEqualTo(Set.of("zookeeper"));
        }
    }

    /**
     * Repeats until a slice has operations, because a short slice may have none on a busy machine. If the generator
     * never makes progress, the build's timeout ends the test.
     */
    private static Slice busySlice(ZkLoadGenerator loop) throws IOException {
        Slice slice = loop.run(0.05, 0.3, zookeeper::cpuSeconds);
        while (slice.operations() == 0) {
            slice = loop.run(0.05, 0.3, zookeeper::cpuSeconds);
        }
        return slice;
    }

    @ParameterizedTest
    @EnumSource
    void growth_workload_reaches_its_size_and_stays_there(DataSizeCommand.GrowthDimension dimension) throws Exception {
        DataSizeCommand.GrowthWorkload workload = new DataSizeCommand.GrowthWorkload(dimension, 30);
        try (ZooKeeper client = new ZooKeeper(address(), 120_000, event -> {})) {
            int before = client.getAllChildrenNumber("/");
            int grown;
            try (ZkLoadGenerator loop = ZkLoadGenerator.open(zookeeper.servers(), workload)) {
                loop.runUntil(workload::isGrown);
                grown = client.getAllChildrenNumber("/");
                assertThat(busySlice(loop).operations()).isPositive();
                // the run may stop between the two writes of a pair
                assertThat(client.getAllChildrenNumber("/")).isBetween(grown - 1, grown + 1);
            }
            assertThat(grown - before)
                    .isGreaterThanOrEqualTo(dimension == DataSizeCommand.GrowthDimension.WATCHES ? 1 : 30);
            for (String path : List.of("/growing", "/config")) {
                if (client.exists(path, false) != null) {
                    ZKUtil.deleteRecursive(client, path);
                }
            }
        }
    }

    @Test
    void error_response_fails_the_run_with_the_error_name() {
        Workload failing = new DeleteMissingZnodeWorkload();
        assertThatThrownBy(() -> {
                    try (ZkLoadGenerator loop = ZkLoadGenerator.open(zookeeper.servers(), failing)) {
                        loop.run(0.05, 0.3, zookeeper::cpuSeconds);
                    }
                })
                .isInstanceOf(IOException.class)
                .hasMessageContaining("-101 NONODE");
    }

    @Test
    void a_comparison_prints_one_line_per_workload() throws IOException, InterruptedException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Comparison comparison = new Comparison(zookeeper, List.of(zookeeper), 2, 0.1, new PrintStream(bytes, true));
        comparison.header();
        comparison.run(() -> new DataWorkload("writes", 1, 1, 100, 0), 0);
        assertThat(bytes.toString(StandardCharsets.UTF_8).lines())
                .last()
                .asString()
                .matches("\\| writes, 1 client x 1, 100 B \\| .+ \\| \\*\\*.+\\*\\* \\(.+\\) \\|.+\\|");
    }

    @Test
    void startup_failure_reports_the_server_and_its_log_file() throws IOException {
        Path jar = Files.writeString(dir.resolve("broken.jar"), "not a jar");
        Path options = Files.writeString(dir.resolve("jvm.options"), "-Xlog:disable");
        ServerProcessLauncher broken = new ServerProcessLauncher(launcher.javaHome(), "", jar, options, "etcd", dir);
        assertThatThrownBy(() -> broken.start("latchkey", "B", 1))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("latchkey is not serving")
                .hasMessageContaining("server.log");
    }

    @Test
    @Tag("long")
    void zookeeper_serves_curator_and_emulated_clients_over_tls() throws Exception {
        try (Deployment cluster = Deployment.zooKeeperWithTls(
                        launcher, Certificates.create(launcher.dir(), false), BenchEnsemble.Timing.ZOOKEEPER_DEFAULT);
                ConfigRun run = new ConfigRun(
                        servers -> new ConfigUser.CuratorUser(cluster.connectCurator(servers.processes())),
                        cluster.servers())) {
            assertThat(run.pusher(2).run(0, 2).slices()).hasSize(2);

            ServerProcess leader = cluster.servers().awaitLeader();
            ServerProcess follower = cluster.servers().processes().stream()
                    .filter(server -> server != leader)
                    .findFirst()
                    .orElseThrow();
            try (Fleet fleet = new Fleet(cluster, Fleet.Kind.ZOOKEEPER, 40_000)) {
                FleetClient client = fleet.start(1, follower, List.of(leader)).get(0);
                follower.kill();
                follower.awaitExit();
                long killed = System.nanoTime();
                while (client.renewedNanos() - killed < 0 && !client.hasLostSession()) {
                    Thread.sleep(20);
                }
                assertThat(client.hasLostSession()).isFalse();
            }
        }
    }

    private static String address() {
        return "127.0.0.1:" + zookeeper.servers().get(0).getPort();
    }

    private static final class DeleteMissingZnodeWorkload implements Workload {
        @Override
        public String name() {
            return "deletes";
        }

        @Override
        public int clients() {
            return 1;
        }

        @Override
        public int depth() {
            return 1;
        }

        @Override
        public void prepare(ZkLoadGenerator loop, List<BenchConnection> clients) {}

        @Override
        public void issue(ZkLoadGenerator loop, BenchConnection client) {
            client.send(1, ZkRequestFrames.delete("/not-there"));
        }

        @Override
        public void onReply(
                ZkLoadGenerator loop, BenchConnection client, BenchConnection.Request request, ByteBuffer body) {}

        @Override
        public void cleanUp(ZkLoadGenerator loop, List<BenchConnection> clients) {}
    }
}
