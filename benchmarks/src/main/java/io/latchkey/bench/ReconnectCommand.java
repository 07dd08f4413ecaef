package io.latchkey.bench;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.session.NetworkLoop;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how the clients of a failed server move to the other servers of a secured cluster. */
@Command(
        name = "reconnect",
        usageHelpWidth = 110,
        description = {
            "Kills the leader of three secured servers while it serves all clients, and measures the time until the last",
            "one has reconnected. Each client has default settings, its own TLS connection and a lock. Requires openssl.",
            "The margin is how close any lock came to being lost.",
            "",
            "Exits with code 3 if a lock is lost, or if there is more than the one election that replaces the leader.",
            ""
        })
final class ReconnectCommand extends MeasuringCommand {
    private static final int CONCURRENT_STARTS = 4;
    private static final int CONCURRENT_CLOSES = 1_000;
    private static final long POLL_MS = 100;
    private static final long GIVE_UP_NANOS = TimeUnit.SECONDS.toNanos(45);

    /** Exceeds the default session timeout. */
    private static final long SETTLE_MS = 12_000;
    /** Until two thirds of the session timeout have passed, the clients of a frozen server may still report CONNECTED. */
    private static final long DETECTION_MS = 7_000;

    @Option(
            names = "--clients",
            split = ",",
            defaultValue = "500,5000",
            paramLabel = "N",
            description = "Numbers of clients, each measured on a new cluster. Default: ${DEFAULT-VALUE}.")
    private List<Integer> counts = List.of();

    @Option(
            names = "--commit",
            paramLabel = "COMMIT",
            description = "Run servers of this Git revision or built checkout.")
    private @Nullable String revision;

    @Option(
            names = "--idle",
            defaultValue = "70",
            paramLabel = "S",
            description =
                    "Seconds before and after the failover, in which clients open their standby connections. Default: ${DEFAULT-VALUE}.")
    private int idleSeconds;

    @Option(
            names = "--freeze",
            description = "Pause the leader with SIGSTOP, and kill it only after every client has noticed.")
    private boolean freeze;

    private boolean harmed;

    @Override
    void checkOptions() {
        check(counts.stream().allMatch(count -> count > 0), "--clients must be positive, but is " + counts);
        check(idleSeconds >= 0, "--idle must not be negative, but is " + idleSeconds);
    }

    @Override
    void measure(ServerProcessLauncher usual) throws IOException, InterruptedException, ExecutionException {
        ServerProcessLauncher launcher = revision == null ? usual : usual.with(build(revision));
        System.out.println(
                "| clients | seconds | server CPU ms/client | client CPU ms/client | disconnected | margin s | lost locks | elections |");
        System.out.println("| ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |");
        // The largest run comes first, because the JVM never optimizes the methods that a suspended compiler skipped.
        List<Integer> descending =
                counts.stream().sorted(Comparator.reverseOrder()).toList();
        for (int i = 0; i < descending.size(); i++) {
            // A thread per client would spend this machine's cores on context switches.
            Vertx vertx = Vertx.vertx();
            Vertx second = Vertx.vertx();
            try (Deployment cluster = Deployment.securedLatchkey(launcher, "run-" + i)) {
                measure(
                        cluster,
                        List.of(SharedTimerNetwork.on(vertx), SharedTimerNetwork.on(second)),
                        descending.get(i));
            } finally {
                vertx.close().await();
                second.close().await();
            }
        }
    }

    private void measure(Deployment cluster, List<NetworkLoop> loops, int count)
            throws IOException, InterruptedException, ExecutionException {
        List<ServerProcess> survivors = new ArrayList<>(cluster.servers().processes());
        List<LockClient> clients = new CopyOnWriteArrayList<>();
        List<LockLease> leases = start(cluster, loops, count, clients);
        System.err.println("all " + count + " clients hold their locks ...");
        TimeUnit.SECONDS.sleep(idleSeconds);
        // Recompiling for the failure would take twice as much CPU time from the servers as the clients do.
        OptimizingCompiler.suspend();
        ServerProcess leader = cluster.servers().awaitLeader();
        survivors.remove(leader);
        long epoch = leader.zxid() >> Integer.SIZE;
        double serverCpu =
                -survivors.stream().mapToDouble(ServerProcess::cpuSeconds).sum();
        double clientCpu = -ownCpuSeconds();
        System.err.println((freeze ? "pausing" : "killing") + " the leader ...");
        long start = System.nanoTime();
        long marginMs = Long.MAX_VALUE;
        if (freeze) {
            leader.freeze();
            marginMs = observeMargin(leases, DETECTION_MS);
        }
        leader.kill();
        leader.awaitExit();
        long disconnected;
        do {
            marginMs = Math.min(marginMs, observeMargin(leases, POLL_MS));
            disconnected = clients.stream()
                    .filter(client -> client.state() != ConnectionState.CONNECTED)
                    .count();
        } while (disconnected > 0 && System.nanoTime() - start < GIVE_UP_NANOS);
        double seconds = (System.nanoTime() - start) / 1e9;
        serverCpu += survivors.stream().mapToDouble(ServerProcess::cpuSeconds).sum();
        clientCpu += ownCpuSeconds();
        // The clients now open new standby connections, which must not cost a lock either.
        marginMs = Math.min(marginMs, observeMargin(leases, Math.max(SETTLE_MS, idleSeconds * 1_000L)));
        long lost = leases.stream().filter(lease -> !lease.isValid()).count();
        OptimizingCompiler.resume();
        close(clients);
        long elections = (cluster.servers().awaitLeader().zxid() >> Integer.SIZE) - epoch;
        harmed |= lost > 0 || elections > 1;
        System.out.printf(
                Locale.ROOT,
                "| %,d | %.1f | %.2f | %.2f | %,d | %.1f | %,d | %d |%n",
                count,
                seconds,
                serverCpu * 1e3 / count,
                clientCpu * 1e3 / count,
                disconnected,
                marginMs / 1e3,
                lost,
                elections);
    }

    /** Waits, and returns the shortest remaining validity of any lease during the wait, in milliseconds. */
    private static long observeMargin(List<LockLease> leases, long millis) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        long margin = Long.MAX_VALUE;
        do {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            for (LockLease lease : leases) {
                margin = Math.min(margin, lease.remaining().toMillis());
            }
        } while (System.nanoTime() - end < 0);
        return margin;
    }

    /** Adds the clients to the list, and returns their leases. */
    private static List<LockLease> start(
            Deployment cluster, List<NetworkLoop> loops, int count, List<LockClient> clients)
            throws InterruptedException, ExecutionException {
        List<Callable<LockLease>> starts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            NetworkLoop loop = loops.get(i % loops.size());
            String name = "bench/" + i;
            starts.add(() -> {
                LockClient client = LockClient.connect(
                        cluster.clientOptions(cluster.servers().processes())
                                .loop(loop)
                                .build());
                clients.add(client);
                return client.lock(name).acquire();
            });
        }
        return runAll(starts, CONCURRENT_STARTS);
    }

    private static <T> List<T> runAll(List<Callable<T>> tasks, int concurrency)
            throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newFixedThreadPool(concurrency);
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> task : threads.invokeAll(tasks)) {
                results.add(task.get());
            }
            return results;
        } finally {
            threads.shutdown();
        }
    }

    /** On an overloaded cluster, each client waits seconds for its close request. */
    private static void close(List<LockClient> clients) throws InterruptedException, ExecutionException {
        runAll(
                clients.stream()
                        .map(client -> Executors.callable(client::close, client))
                        .toList(),
                CONCURRENT_CLOSES);
    }

    private static double ownCpuSeconds() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(time -> time.toMillis() / 1e3)
                .orElse(Double.NaN);
    }

    @Override
    int exitCode() {
        return harmed ? CompareCommand.REGRESSION : 0;
    }
}
