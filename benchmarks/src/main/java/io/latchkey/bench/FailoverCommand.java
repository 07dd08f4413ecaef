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

/** How long writes wait when the leader goes. */
@Command(
        name = "failover",
        usageHelpWidth = 110,
        description = {
            "Takes the leader of three servers away under load, and measures how long writes are not answered.",
            "",
            "Four clients, two on each of the other servers, write every other millisecond, whether they are",
            "answered or not. The time is from the signal until the first write sent after it is answered.",
            "A server that has lost its leader may close its clients' connections: those are counted, and the",
            "writes whose outcome is not known then; the clients connect again at once.",
            ""
        })
final class FailoverCommand extends MeasuringCommand {
    private static final int SERVERS = 3;
    static final List<String> KINDS = List.of("latchkey", "zookeeper");

    @Option(
            names = "--kills",
            defaultValue = "20",
            paramLabel = "N",
            description = "How often the leader gets SIGKILL. Default: ${DEFAULT-VALUE}.")
    private int kills;

    @Option(
            names = "--freezes",
            defaultValue = "5",
            paramLabel = "N",
            description = "How often it gets SIGSTOP, and SIGCONT later. Default: ${DEFAULT-VALUE}.")
    private int freezes;

    @Option(
            names = "--of",
            split = ",",
            paramLabel = "KIND",
            description = "latchkey, zookeeper, or both with a comma between. Default: latchkey.")
    private List<String> kinds = List.of("latchkey");

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Where servers keep their data. Default: the folder for temporary files.")
    private @Nullable Path dir;

    @Override
    @Nullable
    Path dir() {
        return dir;
    }

    @Override
    void checkOptions() {
        check(kills >= 0 && freezes >= 0 && kills + freezes > 0, "there is nothing to do");
        check(KINDS.containsAll(kinds), "--of is latchkey or zookeeper, not " + String.join(",", kinds));
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws IOException, InterruptedException {
        System.out.println("| servers | leader | times | median ms | least | most | connections lost | writes lost |");
        System.out.println("| --- | --- | ---: | ---: | ---: | ---: | ---: | ---: |");
        for (String kind : kinds) {
            try (BenchEnsemble ensemble = launcher.start(kind, "A", SERVERS, BenchEnsemble.Timing.ALERT)) {
                Failover failover = new Failover(ensemble);
                print(kind, "killed", kills == 0 ? null : failover.run(Failover.Fault.KILLED, kills));
                print(kind, "frozen", freezes == 0 ? null : failover.run(Failover.Fault.FROZEN, freezes));
            }
        }
    }

    private static void print(String kind, String blow, @Nullable List<Failover.Outage> outages) {
        if (outages == null) {
            return;
        }
        Outages all = new Outages(outages);
        System.out.printf(
                "| %s | %s | %d | **%,.0f** | %,.0f | %,.0f | %d | %d |%n",
                kind,
                blow,
                outages.size(),
                all.medianMillis(),
                all.bestMillis(),
                all.worstMillis(),
                all.connectionsLost(),
                all.writesLost());
    }

    /** Summary of what many faults of one kind did. */
    record Outages(List<Failover.Outage> all) {
        /** Until a write was answered again. */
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

    /**
     * Kills or freezes the leader of an ensemble under load, several times, and measures how long writes are not
     * answered.
     */
    static final class Failover {
        private static final int WRITERS_PER_SERVER = 2;
        private static final long CALM_MS = 500;
        private static final int LOOKS_MAX = 100;
        private static final long ANSWER_WITHIN_SECONDS = 60;

        /** What happens to the leader. */
        enum Fault {
            /** Its process is gone at once. */
            KILLED,
            /** Its process stands still, and its connections stay. */
            FROZEN
        }

        /**
         * What one fault did to clients of the other servers.
         *
         * @param millis from the fault until a write that was sent after it was answered
         * @param connectionsLost how many of their connections ended
         * @param writesLost writes of theirs that failed, or whose outcome they were not told
         */
        record Outage(double millis, int connectionsLost, int writesLost) {}

        private final BenchEnsemble ensemble;
        private final String path = ZkRequestFrames.newPath("failover");

        /** @param ensemble three servers, started here */
        Failover(BenchEnsemble ensemble) {
            this.ensemble = ensemble;
        }

        /** One after the other; each time until all servers serve again. */
        List<Outage> run(Fault fault, int times) throws IOException, InterruptedException {
            List<Outage> outages = new ArrayList<>();
            for (int i = 0; i < times; i++) {
                outages.add(injectFault(fault));
                ensemble.awaitServing();
            }
            return outages;
        }

        private Outage injectFault(Fault fault) throws IOException, InterruptedException {
            ServerProcess leader = leader();
            List<SteadyWriter> writers = new ArrayList<>();
            try {
                for (ServerProcess server : ensemble.processes()) {
                    for (int i = 0; i < WRITERS_PER_SERVER && server != leader; i++) {
                        writers.add(new SteadyWriter(server.address, path));
                    }
                }
                for (SteadyWriter writer : writers) {
                    await(writer.answeredAfter(System.nanoTime()));
                }
                TimeUnit.MILLISECONDS.sleep(CALM_MS);
                apply(leader, fault);
                long struck = System.nanoTime(); // a moment later: the leader answers nothing that is sent from now on
                CompletableFuture<?>[] answers =
                        writers.stream().map(w -> w.answeredAfter(struck)).toArray(CompletableFuture[]::new);
                long answered = (Long) await(CompletableFuture.anyOf(answers));
                for (CompletableFuture<?> each : answers) {
                    await(each); // so that whoever loses its connection has lost it by now
                }
                return new Outage(
                        (answered - struck) / 1e6,
                        writers.stream().mapToInt(SteadyWriter::connectionsLost).sum(),
                        writers.stream().mapToInt(SteadyWriter::writesLost).sum());
            } finally {
                writers.forEach(SteadyWriter::close);
                undo(leader, fault);
            }
        }

        /**
         * The leader. A server that was frozen may believe for a moment that it still leads, so this waits until there
         * is only one.
         */
        private ServerProcess leader() throws IOException, InterruptedException {
            ServerProcess before = null;
            for (int i = 0; i < LOOKS_MAX; i++) {
                List<ServerProcess> leaders = ensemble.processes().stream()
                        .filter(server -> server.mode().equals("leader"))
                        .toList();
                ServerProcess now = leaders.size() == 1 ? leaders.get(0) : null;
                if (now != null && now == before) {
                    return now;
                }
                before = now;
                TimeUnit.MILLISECONDS.sleep(CALM_MS);
            }
            throw new IOException(ensemble.describe() + " has no leader");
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
                    leader.awaitEnd();
                    leader.startAgain();
                }
                case FROZEN -> leader.thaw();
            }
        }

        private static <T> T await(CompletableFuture<T> future) throws IOException, InterruptedException {
            try {
                return future.get(ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                throw new IOException("no write was answered for " + ANSWER_WITHIN_SECONDS + " s", e);
            } catch (ExecutionException e) {
                throw new IllegalStateException(e);
            }
        }

        /**
         * A client that writes every two milliseconds, without waiting for answers, on a thread of its own. If it loses
         * its connection, it tries to open a new one until the server accepts it.
         */
        private static final class SteadyWriter implements BenchConnection.Listener, AutoCloseable {
            private static final int OUTSTANDING_MAX = 2_000;
            private static final int EVERY_MS = 2;
            private static final int DATA_BYTES = 100;
            private static final int CREATE = 0;
            private static final int WRITE = 1;

            /** A moment, and when the first write that was sent after it was answered. */
            private record Mark(long sinceNanos, CompletableFuture<Long> answeredAtNanos) {}

            private final InetSocketAddress server;
            private final String path;
            private final Thread thread;
            private final AtomicInteger connectionsLost = new AtomicInteger();
            private final AtomicInteger writesLost = new AtomicInteger();
            private volatile Mark mark;
            private volatile boolean ending;

            /** @param path the znode to write, which it makes if need be */
            SteadyWriter(InetSocketAddress server, String path) {
                this.server = server;
                this.path = path;
                mark = new Mark(System.nanoTime(), new CompletableFuture<>());
                thread = new Thread(this::run, "writer-" + server.getPort());
                thread.start();
            }

            /** From now on: when a write that is sent after this moment is answered. */
            CompletableFuture<Long> answeredAfter(long momentNanos) {
                Mark now = new Mark(momentNanos, new CompletableFuture<>());
                mark = now;
                return now.answeredAtNanos();
            }

            /** How often its server closed the connection on it. */
            int connectionsLost() {
                return connectionsLost.get();
            }

            /** Writes that failed, or whose outcome the client was never told. */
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
                // as a rule it is there already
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

            /** @param connection null if there was none, which is not a loss */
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
                    now.answeredAtNanos().complete(System.nanoTime());
                }
            }

            @Override
            public void onEvent(BenchConnection connection) throws IOException {
                throw new IOException("an event, though nothing is watched");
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
