package io.latchkey.bench.micro;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigDefault;
import io.latchkey.client.ConfigValue;
import io.latchkey.client.ConfigView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Measures configuration reads in a view of a thousand keys. Reads are local, so any server will do. */
@State(Scope.Benchmark)
public class ConfigBenchmark extends MicroBenchmark {
    private static final int KEYS = 1_000;
    private static final int TICK_MILLIS = 2_000;

    /** The bound record. */
    public record Pool(
            @ConfigDefault("20") int max,
            @ConfigDefault("2s") Duration timeout) {}

    /** The resources of one run. */
    private record Fixture(
            Path dir,
            ServerCnxnFactory server,
            ConfigClient client,
            ConfigView view,
            ConfigValue<Integer> max,
            ConfigValue<Pool> pool) {}

    @SuppressWarnings("NullAway.Init") // Initialized by JMH.
    private Fixture parts;

    /** Starts an in-process server and publishes the keys. */
    @Setup
    public void publish() throws IOException, InterruptedException {
        Path dir = Files.createTempDirectory("latchkey-bench");
        ServerCnxnFactory server = new NIOServerCnxnFactory();
        server.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        server.startup(new ZooKeeperServer(dir.toFile(), dir.toFile(), TICK_MILLIS));
        ConfigClient client = ConfigClient.connect("127.0.0.1:" + server.getLocalPort());
        for (int i = 0; i < KEYS; i++) {
            client.publish("bench/pool-" + i + ".max", String.valueOf(i))
                    .toCompletableFuture()
                    .join();
        }
        ConfigView view = client.view("bench").ready(Duration.ofMinutes(1));
        parts = new Fixture(
                dir,
                server,
                client,
                view,
                view.value("pool-500.max", Integer.class, 20),
                view.bind("pool-500", Pool.class));
    }

    /** Releases all resources. */
    @TearDown
    public void stop() throws IOException {
        parts.client().close();
        parts.server().shutdown();
        try (Stream<Path> files = Files.walk(parts.dir())) {
            files.sorted(Comparator.reverseOrder()).forEach(ConfigBenchmark::delete);
        }
    }

    private static void delete(Path file) {
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Benchmark
    public Optional<String> get() {
        return parts.view().get("pool-500.max");
    }

    @Benchmark
    public int getInt() {
        return parts.view().getInt("pool-500.max", 20);
    }

    @Benchmark
    public int getAbsentInt() {
        return parts.view().getInt("pool-500.min", 20);
    }

    @Benchmark
    public int liveValue() {
        return parts.max().get();
    }

    @Benchmark
    public int liveRecord() {
        return parts.pool().get().max();
    }
}
