package io.latchkey.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures write downtime after a leader failure. */
@Command(
        name = "failover",
        usageHelpWidth = 110,
        description = {
            "Kills or pauses the leader of three servers under load, and measures the write outage.",
            "",
            "Four clients, two on each follower, write every two milliseconds without waiting for responses.",
            "The outage lasts from the signal until the first later write is acknowledged. A server without a",
            "leader may close client connections; the clients reconnect immediately, and the closed connections",
            "and the writes with an unknown outcome are counted.",
            ""
        })
final class FailoverCommand extends MeasuringCommand {
    private static final int SERVERS = 3;
    static final List<String> KINDS = List.of("latchkey", "zookeeper");

    @Option(
            names = "--kills",
            defaultValue = "20",
            paramLabel = "N",
            description = "Number of times to kill the leader with SIGKILL. Default: ${DEFAULT-VALUE}.")
    private int kills;

    @Option(
            names = "--freezes",
            defaultValue = "5",
            paramLabel = "N",
            description = "Number of times to pause the leader with SIGSTOP. Default: ${DEFAULT-VALUE}.")
    private int freezes;

    @Option(
            names = "--of",
            split = ",",
            paramLabel = "KIND",
            description = "Comma-separated products to measure: latchkey, zookeeper. Default: latchkey.")
    private List<String> kinds = List.of("latchkey");

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Data directory of the servers. Default: the temporary directory.")
    private @Nullable Path dir;

    @Override
    @Nullable
    Path dir() {
        return dir;
    }

    @Override
    void checkOptions() {
        check(
                kills >= 0 && freezes >= 0 && kills + freezes > 0,
                "--kills and --freezes must not be negative, and one of them must be positive");
        check(KINDS.containsAll(kinds), "--of must be latchkey or zookeeper, but is " + String.join(",", kinds));
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws IOException, InterruptedException {
        System.out.println(
                "| servers | leader | times | median ms | min ms | max ms | connections lost | unknown outcomes |");
        System.out.println("| --- | --- | ---: | ---: | ---: | ---: | ---: | ---: |");
        for (String kind : kinds) {
            try (BenchEnsemble ensemble = start(kind, launcher)) {
                Failover failover = new Failover(ensemble);
                print(kind, "killed", kills == 0 ? null : failover.run(Failover.Fault.KILLED, kills));
                print(kind, "frozen", freezes == 0 ? null : failover.run(Failover.Fault.FROZEN, freezes));
            }
        }
    }

    private static BenchEnsemble start(String kind, ServerProcessLauncher launcher)
            throws IOException, InterruptedException {
        return launcher.start(kind, "A", SERVERS, BenchEnsemble.Timing.LATCHKEY_DEFAULT);
    }

    private static void print(String kind, String fault, @Nullable List<Failover.Outage> outages) {
        if (outages == null) {
            return;
        }
        Outages all = new Outages(outages);
        System.out.printf(
                "| %s | %s | %d | **%,.0f** | %,.0f | %,.0f | %d | %d |%n",
                kind,
                fault,
                outages.size(),
                all.medianMillis(),
                all.bestMillis(),
                all.worstMillis(),
                all.connectionsLost(),
                all.writesLost());
    }

    /** A summary of repeated faults of one kind. */
    record Outages(List<Failover.Outage> all) {
        /** Returns the median time until a write succeeded again. */
        double medianMillis() {
            double[] sorted = sortedMillis();
            int half = sorted.length / 2;
            return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
        }

        double worstMillis() {
            double[] sorted = sortedMillis();
            return sorted[sorted.length - 1];
        }

        double bestMillis() {
            return sortedMillis()[0];
        }

        private double[] sortedMillis() {
            return all.stream().mapToDouble(Failover.Outage::millis).sorted().toArray();
        }

        int connectionsLost() {
            return all.stream().mapToInt(Failover.Outage::connectionsLost).sum();
        }

        int writesLost() {
            return all.stream().mapToInt(Failover.Outage::writesLost).sum();
        }
    }

    /** Repeatedly kills or freezes the leader of a loaded cluster, and measures the write downtime. */
    static final class Failover {
        private static final int WRITERS_PER_SERVER = 2;
        private static final long SETTLE_MS = 500;
        private static final long RESPONSE_TIMEOUT_SECONDS = 60;

        /** The fault injected into the leader. */
        enum Fault {
            /** The process is killed. */
            KILLED,
            /** The process is paused, and its connections stay open. */
            FROZEN
        }

        /**
         * The effect of one fault on the other servers' clients.
         *
         * @param millis the time from the fault until a write sent after it was acknowledged
         * @param connectionsLost the number of closed connections
         * @param writesLost the number of writes that failed or have an unknown outcome
         */
        record Outage(double millis, int connectionsLost, int writesLost) {}

        private final BenchEnsemble ensemble;
        private final String path = ZkRequestFrames.newPath("failover");

        /** @param ensemble three servers started by this tool */
        Failover(BenchEnsemble ensemble) {
            this.ensemble = ensemble;
        }

        /** Injects the fault repeatedly, waiting each time until all servers are serving again. */
        List<Outage> run(Fault fault, int times) throws IOException, InterruptedException {
            List<Outage> outages = new ArrayList<>();
            for (int i = 0; i < times; i++) {
                outages.add(injectFault(fault));
                ensemble.awaitServing();
            }
            return outages;
        }

        private Outage injectFault(Fault fault) throws IOException, InterruptedException {
            ServerProcess leader = ensemble.awaitLeader();
            List<SteadyWriter> writers = new ArrayList<>();
            try {
                for (ServerProcess server : ensemble.processes()) {
                    for (int i = 0; i < WRITERS_PER_SERVER && server != leader; i++) {
                        writers.add(new SteadyWriter(server.address, path));
                    }
                }
                for (SteadyWriter writer : writers) {
                    await(writer.acknowledgedAfter(System.nanoTime()));
                }
                TimeUnit.MILLISECONDS.sleep(SETTLE_MS);
                apply(leader, fault);
                long faultNanos =
                        System.nanoTime(); // Taken after the fault, so the leader responds to nothing sent from now on.
                CompletableFuture<?>[] responses = writers.stream()
                        .map(w -> w.acknowledgedAfter(faultNanos))
                        .toArray(CompletableFuture[]::new);
                long answered = (Long) await(CompletableFuture.anyOf(responses));
                for (CompletableFuture<?> each : responses) {
                    await(each); // Ensures that any connection loss has happened by now.
                }
                return new Outage(
                        (answered - faultNanos) / 1e6,
                        writers.stream().mapToInt(SteadyWriter::connectionsLost).sum(),
                        writers.stream().mapToInt(SteadyWriter::writesLost).sum());
            } finally {
                writers.forEach(SteadyWriter::close);
                undo(leader, fault);
            }
        }

        private static void apply(ServerProcess leader, Fault fault) throws IOException, InterruptedException {
            switch (fault) {
                case KILLED -> leader.kill();
                case FROZEN -> leader.freeze();
            }
        }

        private static void undo(ServerProcess leader, Fault fault) throws IOException, InterruptedException {
            switch (fault) {
                case KILLED -> {
                    leader.awaitExit();
                    leader.restart();
                }
                case FROZEN -> leader.thaw();
            }
        }

        private static <T> T await(CompletableFuture<T> future) throws IOException, InterruptedException {
            try {
                return future.get(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                throw new IOException("no write was acknowledged for " + RESPONSE_TIMEOUT_SECONDS + " s", e);
            } catch (ExecutionException e) {
                throw new IllegalStateException(e);
            }
        }

        /**
         * A client that writes every two milliseconds on a dedicated thread, without waiting for responses. After a
         * connection loss, it reconnects until the server accepts it.
         */
        private static final class SteadyWriter implements BenchConnection.Listener, AutoCloseable {
            private static final int OUTSTANDING_MAX = 2_000;
            private static final int EVERY_MS = 2;
            private static final int DATA_BYTES = 100;
            private static final int CREATE = 0;
            private static final int WRITE = 1;

            /** A point in time, and when the first write sent after it was acknowledged. */
            private record Mark(long sinceNanos, CompletableFuture<Long> acknowledgedAtNanos) {}

            private final InetSocketAddress server;
            private final String path;
            private final Thread thread;
            private final AtomicInteger connectionsLost = new AtomicInteger();
            private final AtomicInteger writesLost = new AtomicInteger();
            private volatile Mark mark;
            private volatile boolean ending;

            /** @param path the znode to write, which is created if necessary */
            SteadyWriter(InetSocketAddress server, String path) {
                this.server = server;
                this.path = path;
                mark = new Mark(System.nanoTime(), new CompletableFuture<>());
                thread = new Thread(this::run, "writer-" + server.getPort());
                thread.start();
            }

            /** Returns the time at which a write sent after the given moment is first acknowledged. */
            CompletableFuture<Long> acknowledgedAfter(long momentNanos) {
                Mark now = new Mark(momentNanos, new CompletableFuture<>());
                mark = now;
                return now.acknowledgedAtNanos();
            }

            /** Returns how often the server closed the connection. */
            int connectionsLost() {
                return connectionsLost.get();
            }

            /** Returns the number of writes that failed or have an unknown outcome. */
            int writesLost() {
                return writesLost.get();
            }

            private void run() {
                while (!ending) {
                    BenchConnection connection = null;
                    try (Selector selector = Selector.open()) {
                        connection = new BenchConnection(0, server, false, this);
                        connection.awaitSession(selector);
                        write(connection, selector);
                    } catch (IOException e) {
                        lost(connection);
                    }
                }
            }

            private void write(BenchConnection connection, Selector selector) throws IOException {
                // Usually it already exists.
                connection.send(CREATE, ZkRequestFrames.create(path, new byte[0]));
                byte[] frame = ZkRequestFrames.setData(path, new byte[DATA_BYTES]);
                while (!ending) {
                    if (connection.outstanding() < OUTSTANDING_MAX) {
                        connection.send(WRITE, frame);
                    }
                    connection.flush();
                    BenchConnection.readAll(selector, EVERY_MS);
                }
                connection.close();
            }

            /** @param connection null if there was none, which does not count as a loss */
            private void lost(@Nullable BenchConnection connection) {
                if (connection != null && connection.outstanding() > 0) {
                    connectionsLost.incrementAndGet();
                    writesLost.addAndGet(connection.outstanding());
                }
                try {
                    if (connection != null) {
                        connection.close();
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(EVERY_MS));
            }

            @Override
            public void onReply(
                    BenchConnection connection, BenchConnection.Request request, int error, ByteBuffer body) {
                if (request.tag() == CREATE) {
                    return;
                }
                if (error != 0) {
                    writesLost.incrementAndGet();
                    return;
                }
                Mark now = mark;
                if (request.sentNanos() - now.sinceNanos() > 0) {
                    now.acknowledgedAtNanos().complete(System.nanoTime());
                }
            }

            @Override
            public void onEvent(BenchConnection connection) throws IOException {
                throw new IOException("received an unexpected event");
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
        }
    }
}
