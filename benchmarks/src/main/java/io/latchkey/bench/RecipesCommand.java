package io.latchkey.bench;

import io.latchkey.bench.Comparison.Rounds;
import io.latchkey.bench.MeasurementSeries.Slice;
import io.latchkey.client.AcquireOptions;
import io.latchkey.client.DLock;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleSupplier;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares application-level locking: Latchkey's client on Latchkey, and Curator on ZooKeeper. */
@Command(
        name = "recipes",
        usageHelpWidth = 110,
        description = {
            "Compares lock-client on three Latchkey servers (A) with Curator's mutex on three ZooKeeper servers (B).",
            "",
            "cycles: each client acquires and releases its own lock. handovers: all clients contend for one lock, and",
            "the latency is from a release until the next client holds it. waiters: how that depends on the queue's",
            "length. refused: the transactions caused by a failed attempt to acquire a held lock.",
            ""
        })
final class RecipesCommand extends MeasuringCommand {
    private static final int SERVERS = 3;
    private static final int CONTENDERS = 32;
    private static final int FEW_WAITERS = 10;
    private static final int MANY_WAITERS = 10_000;
    private static final int REFUSALS = 200;

    /** The scenarios to measure. */
    enum Scenario {
        CYCLES,
        HANDOVERS,
        WAITERS,
        REFUSED
    }

    @Parameters(
            arity = "0..*",
            paramLabel = "LINE",
            description = "Any of cycles, handovers, waiters, refused. Default: all.")
    private List<Scenario> lines = List.of();

    @Option(
            names = "--rounds",
            defaultValue = "9",
            paramLabel = "N",
            description = "Measured rounds per workload. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--warm-up",
            defaultValue = "90",
            paramLabel = "S",
            description = {
                "Seconds of unmeasured load on each target before each workload, at most 600.",
                "New servers spend more CPU time on JIT compilation than on locks.",
                "Default: ${DEFAULT-VALUE}."
            })
    private double warmUp;

    @Option(
            names = "--seconds",
            defaultValue = "1",
            paramLabel = "S",
            description =
                    "Measured seconds per slice, at most 20, after a warm-up of half of that. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Data directory of the servers. Default: the temporary directory.")
    private @Nullable Path dir;

    @Option(
            names = "--against",
            paramLabel = "JAR",
            description = {
                "Compare with another build instead: B is lock-client too, on three servers of this latchkey.jar."
            })
    private @Nullable Path otherJar;

    @Override
    @Nullable
    Path dir() {
        return dir;
    }

    @Override
    void checkOptions() {
        check(rounds >= 1 && rounds <= 1_000, "--rounds must be between 1 and 1000, but is " + rounds);
        check(seconds >= 0.1 && seconds <= 20, "--seconds must be between 0.1 and 20, but is " + seconds);
        check(warmUp >= 0 && warmUp <= 600, "--warm-up must be between 0 and 600, but is " + warmUp);
        check(otherJar == null || Files.isReadable(otherJar), "--against " + otherJar + " is not readable");
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws Exception {
        try (BenchEnsemble a = launcher.start("latchkey", "A", SERVERS);
                BenchEnsemble b = other(launcher)) {
            System.out.printf(
                    "ratios are A / B, with quartiles; %d alternating slices of %.1f s, after a warm-up of %.0f s%n%n",
                    rounds, seconds, warmUp);
            System.out.println("| | A per s | B per s | **ratio** | A p50 us | B p50 us | **p50 ratio** | A CPU s/1,000"
                    + " | B CPU s/1,000 | **CPU ratio** |");
            System.out.println("| --- | ---: | ---: | :---: | ---: | ---: | :---: | ---: | ---: | :---: |");
            if (isWanted(Scenario.CYCLES)) {
                users("cycles, 1 client", a, b, 1, false);
                users("cycles, 16 clients", a, b, 16, false);
            }
            if (isWanted(Scenario.HANDOVERS)) {
                users("handoffs, 32 clients", a, b, CONTENDERS, true);
            }
            if (isWanted(Scenario.WAITERS)) {
                waiters(a);
            }
            if (isWanted(Scenario.REFUSED)) {
                System.out.println();
                refused("A", LockUser.LATCHKEY, a);
                refused("B", others(), b);
            }
        }
    }

    private BenchEnsemble other(ServerProcessLauncher launcher) throws IOException, InterruptedException {
        return otherJar == null
                ? launcher.start("zookeeper", "B", SERVERS)
                : launcher.with(new Build(otherJar, otherJar.resolveSibling("../conf/jvm.options")))
                        .start("latchkey", "B", SERVERS);
    }

    private LockUser.Factory others() {
        return otherJar == null ? LockUser.CURATOR : LockUser.LATCHKEY;
    }

    private boolean isWanted(Scenario line) {
        return lines.isEmpty() || lines.contains(line);
    }

    private void users(String name, BenchEnsemble a, BenchEnsemble b, int clients, boolean contended) throws Exception {
        List<BenchEnsemble> placesOfB = otherJar == null && clients == 1 ? b.perServer() : List.of(b);
        try (LockRun ours = new LockRun(LockUser.LATCHKEY, List.of(a), clients, contended);
                LockRun theirs = new LockRun(others(), placesOfB, clients, contended)) {
            compare(
                    name,
                    (warmUp, measured) -> ours.run(warmUp, measured, a::cpuSeconds),
                    (warmUp, measured) -> theirs.run(warmUp, measured, b::cpuSeconds));
        }
    }

    private void waiters(BenchEnsemble a) throws IOException, InterruptedException {
        try (WaiterRun many = new WaiterRun(a, MANY_WAITERS);
                WaiterRun few = new WaiterRun(a, FEW_WAITERS)) {
            compare(
                    "handoffs, A: 10,000 waiters, B: Latchkey too, 10 waiters",
                    (warmUp, measured) -> many.run(warmUp, measured, a::cpuSeconds),
                    (warmUp, measured) -> few.run(warmUp, measured, a::cpuSeconds));
        }
    }

    private void compare(String name, Comparison.SliceRunner first, Comparison.SliceRunner second)
            throws IOException, InterruptedException {
        // The warm-up alternates too, because the first pause and the first drained queue trigger extensive JIT
        // recompilation.
        Rounds.of((int) Math.ceil(warmUp / (seconds * 1.5)), seconds / 2, seconds, List.of(first, second));
        List<MeasurementSeries> both =
                Rounds.of(rounds, seconds / 2, seconds, List.of(first, second)).series();
        print(name, both.get(0), both.get(1));
    }

    private static void print(String name, MeasurementSeries a, MeasurementSeries b) {
        System.out.printf(
                "| %s | %,.0f | %,.0f | %s | %,.0f | %,.0f | **%.2f** | %.4f | %.4f | **%.2f** |%n",
                name,
                a.perSecond(),
                b.perSecond(),
                a.speedRatio(b),
                a.micros(50),
                b.micros(50),
                a.micros(50) / b.micros(50),
                a.cpuPerThousand(),
                b.cpuPerThousand(),
                a.cpuPerThousand() / b.cpuPerThousand());
    }

    private static void refused(String name, LockUser.Factory kind, BenchEnsemble servers) throws Exception {
        try (LockUser holder = kind.open(servers, "bench-held");
                LockUser other = kind.open(servers, "bench-held")) {
            holder.acquire();
            ServerProcess server = servers.processes().get(0);
            long before = server.zxid();
            for (int i = 0; i < REFUSALS; i++) {
                if (other.tryAcquire()) {
                    throw new IOException("a second client acquired a held lock");
                }
            }
            System.out.printf(
                    "%s: %d failed attempts caused %d transactions%n", name, REFUSALS, server.zxid() - before);
            holder.release();
        }
    }

    /**
     * Maintains a queue of constant length, in which each holder requests the lock again. An operation is a handoff,
     * from the start of a release until the next client holds the lock.
     */
    private static final class WaiterRun implements AutoCloseable {
        private final LockClient client;
        private final DLock lock;
        private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        private @Nullable LockLease kept;
        private Histogram nanos = new Histogram(3);
        private long releasedAt;
        private boolean paused;
        private boolean measured;

        /** Creates one holder and the given number of waiters in its session. */
        WaiterRun(BenchEnsemble servers, int waiters) throws InterruptedException, IOException {
            client = LockClient.connect(servers.connectString());
            lock = client.lock("bench-waiters-" + waiters);
            LockLease first = lock.acquire();
            for (int i = 0; i < waiters; i++) {
                ask();
            }
            int waiting = lock.inspect().size() - 1; // Ordered after all their requests.
            if (waiting < waiters) {
                throw new IOException("only " + waiting + " of " + waiters + " clients are waiting");
            }
            kept = first;
            paused = true;
        }

        private void ask() {
            var unused = lock.acquireAsync(AcquireOptions.waitForever()).whenComplete((lease, problem) -> {
                if (problem != null) {
                    failure.compareAndSet(null, problem instanceof CompletionException ? problem.getCause() : problem);
                } else {
                    onGranted(lease);
                }
            });
        }

        private synchronized void onGranted(LockLease lease) {
            long now = System.nanoTime();
            if (measured) {
                nanos.recordValue(now - releasedAt);
            }
            if (paused) {
                kept = lease;
            } else {
                pass(lease);
            }
        }

        private synchronized void pass(LockLease lease) {
            ask();
            releasedAt = System.nanoTime();
            lease.close();
        }

        /** Performs handoffs for the given time, after an unmeasured warm-up. */
        Slice run(double warmUpSeconds, double seconds, DoubleSupplier cpu) throws IOException, InterruptedException {
            synchronized (this) {
                LockLease lease = kept;
                paused = false;
                kept = null;
                if (lease != null) {
                    pass(lease);
                }
            }
            TimeUnit.MICROSECONDS.sleep((long) (warmUpSeconds * 1e6));
            double cpuBefore = cpu.getAsDouble();
            long from = System.nanoTime();
            synchronized (this) {
                nanos = new Histogram(3);
                measured = true;
            }
            TimeUnit.MICROSECONDS.sleep((long) (seconds * 1e6));
            Throwable problem = failure.get();
            if (problem != null) {
                throw new IOException("a client failed: " + problem, problem);
            }
            synchronized (this) {
                measured = false;
                paused = true;
                return new Slice(
                        nanos.getTotalCount(), (System.nanoTime() - from) / 1e9, nanos, cpu.getAsDouble() - cpuBefore);
            }
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
