package io.latchkey.bench;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how long a killed leader needs to start, replay its journal and catch up with a busy cluster. */
@Command(
        name = "restart",
        usageHelpWidth = 110,
        description = {
            "Kills the leader of three servers under load, restarts it at once, and measures when it serves again.",
            "",
            "16 clients write through the other two servers as fast as they can, so a faster product also has more",
            "writes to replay and to catch up on.",
            ""
        })
final class RestartCommand extends ServersCommand {
    private static final int SERVERS = 3;

    @Option(
            names = "--kills",
            defaultValue = "7",
            paramLabel = "N",
            description = "Number of times to kill the leader. Default: ${DEFAULT-VALUE}.")
    private int kills;

    @Option(
            names = "--seconds",
            defaultValue = "10",
            paramLabel = "S",
            description = "Seconds of load before each kill. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Override
    void checkOptions() {
        super.checkOptions();
        check(kills >= 1, "--kills must be at least 1, but is " + kills);
        check(seconds >= 1, "--seconds must be at least 1, but is " + seconds);
    }

    @Override
    String tableHeader() {
        return "| 3 servers | writes/s | median s | min s | max s |\n| --- | ---: | ---: | ---: | ---: |";
    }

    @Override
    int nodes() {
        return SERVERS;
    }

    @Override
    void measure(String kind, BenchEnsemble servers, ServerProcessLauncher launcher)
            throws IOException, InterruptedException {
        List<Double> restarts = new ArrayList<>();
        long writes = 0;
        for (int i = 0; i < kills; i++) {
            ServerProcess leader = servers.awaitLeader();
            try (BackgroundWrites load = new BackgroundWrites(servers.servers().stream()
                    .filter(address -> !address.equals(leader.address))
                    .toList())) {
                TimeUnit.SECONDS.sleep(seconds);
                writes += load.acknowledged.sum();
                restarts.add(restart(servers, leader));
                load.requireProgress();
            }
        }
        Collections.sort(restarts);
        System.out.printf(
                Locale.ROOT,
                "| %s | %,d | **%.2f** | %.2f | %.2f |%n",
                kind,
                writes / kills / seconds,
                restarts.get(kills / 2),
                restarts.get(0),
                restarts.get(kills - 1));
    }

    /** Returns the seconds from the start of the new process until all servers are serving. */
    private static double restart(BenchEnsemble servers, ServerProcess leader)
            throws IOException, InterruptedException {
        leader.kill();
        leader.awaitExit();
        long begin = System.nanoTime();
        leader.restart();
        servers.awaitServing();
        return (System.nanoTime() - begin) / 1e9;
    }

    /** Clients on a dedicated thread, which reconnect when an election interrupts them. */
    private static final class BackgroundWrites implements AutoCloseable {
        private static final long RETRY_NANOS = 20_000_000;
        private static final long PROGRESS_WITHIN_NANOS = 30_000_000_000L;

        private final LongAdder acknowledged = new LongAdder();
        private final Thread thread;
        private volatile @Nullable IOException lastFailure;
        private volatile boolean ending;

        BackgroundWrites(List<InetSocketAddress> servers) {
            thread = new Thread(() -> write(servers), "writes");
            thread.start();
        }

        private void write(List<InetSocketAddress> servers) {
            while (!ending) {
                try (ZkLoadGenerator load = ZkLoadGenerator.open(servers, new CountedWrites())) {
                    load.runUntil(() -> ending);
                } catch (IOException e) {
                    lastFailure = e;
                    LockSupport.parkNanos(RETRY_NANOS);
                }
            }
        }

        /** Ensures that the restart was not measured on an idle cluster because the clients keep failing. */
        void requireProgress() throws IOException {
            long before = acknowledged.sum();
            long deadline = System.nanoTime() + PROGRESS_WITHIN_NANOS;
            while (acknowledged.sum() == before) {
                if (System.nanoTime() > deadline) {
                    throw new IOException("the clients stopped writing", lastFailure);
                }
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }

        @Override
        public void close() {
            ending = true;
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private final class CountedWrites extends DataWorkload {
            CountedWrites() {
                super("writes", 16, 1, 100, 0);
            }

            @Override
            public void onReply(
                    ZkLoadGenerator loop, BenchConnection client, BenchConnection.Request request, ByteBuffer body) {
                acknowledged.increment();
            }

            /** Leaves the znodes, because the connections may have been lost. */
            @Override
            public void cleanUp(ZkLoadGenerator loop, List<BenchConnection> all) {}
        }
    }
}
