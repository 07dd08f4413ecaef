package io.latchkey.bench;

import io.latchkey.bench.Comparison.Rounds;
import io.latchkey.bench.MeasurementSeries.Slice;
import io.latchkey.bench.RecipesCommand.LockRun.LockUser;
import io.latchkey.client.AcquireOptions;
import io.latchkey.client.DLock;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares application-level locking: Latchkey's client on Latchkey, and Curator on ZooKeeper. */
@Command(
        name = "recipes",
        usageHelpWidth = 110,
        description = {
            "Measures locks through their client libraries: lock-client on three Latchkey servers (A), and Curator's",
            "InterProcessMutex on three ZooKeeper servers (B), in turns in one run.",
            "",
            "Cycles: each client acquires and releases its own lock. Hand-overs: all contend for one lock; the time is",
            "from giving it back until the next client has it. Waiters: how that depends on the length of the queue.",
            "Refused: transactions of a try to take a lock that is held.",
            ""
        })
final class RecipesCommand extends MeasuringCommand {
    private static final int SERVERS = 3;
    private static final int CONTENDERS = 32;
    private static final int FEW_WAITERS = 10;
    private static final int MANY_WAITERS = 10_000;
    private static final int REFUSALS = 200;
    private static final LockUser.Factory LATCHKEY = LatchkeyUser::new;
    private static final LockUser.Factory CURATOR = CuratorUser::new;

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
            description = "Slices per line and kind. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--warm-up",
            defaultValue = "90",
            paramLabel = "S",
            description = {
                "Time that each kind runs before a line is measured, in slices too, at most 600:",
                "servers that have just started spend more on compiling than on locks.",
                "Default: ${DEFAULT-VALUE}."
            })
    private double warmUp;

    @Option(
            names = "--seconds",
            defaultValue = "1",
            paramLabel = "S",
            description =
                    "Measured time of a slice, at most 20; half of it more to warm up. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Where servers keep their data. Default: the folder for temporary files.")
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
        check(rounds >= 1 && rounds <= 1_000, "--rounds is 1 to 1000, not " + rounds);
        check(seconds >= 0.1 && seconds <= 20, "--seconds is 0.1 to 20, not " + seconds);
        check(warmUp >= 0 && warmUp <= 600, "--warm-up is 0 to 600, not " + warmUp);
        check(otherJar == null || Files.isReadable(otherJar), "--against " + otherJar + " can't be read");
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws Exception {
        try (BenchEnsemble a = launcher.start("latchkey", "A", SERVERS);
                BenchEnsemble b = other(launcher)) {
            System.out.printf(
                    "ratios are A / B, with quartiles; %d slices of %.1f s in turns, after %.0f s of each%n%n",
                    rounds, seconds, warmUp);
            System.out.println("| | A per s | B per s | **ratio** | A p50 us | B p50 us | **p50 ratio** | A CPU s/1,000"
                    + " | B CPU s/1,000 | **CPU ratio** |");
            System.out.println("| --- | ---: | ---: | :---: | ---: | ---: | :---: | ---: | ---: | :---: |");
            if (isWanted(Scenario.CYCLES)) {
                users("cycles, 1 client", a, b, 1, false);
                users("cycles, 16 clients", a, b, 16, false);
            }
            if (isWanted(Scenario.HANDOVERS)) {
                users("hand-overs, 32 clients", a, b, CONTENDERS, true);
            }
            if (isWanted(Scenario.WAITERS)) {
                waiters(a);
            }
            if (isWanted(Scenario.REFUSED)) {
                System.out.println();
                refused("A", LATCHKEY, a);
                refused("B", others(), b);
            }
        }
    }

    private BenchEnsemble other(ServerProcessLauncher launcher) throws IOException, InterruptedException {
        return otherJar == null
                ? launcher.start("zookeeper", "B", SERVERS)
                : launcher.with(otherJar).start("latchkey", "B", SERVERS);
    }

    private LockUser.Factory others() {
        return otherJar == null ? CURATOR : LATCHKEY;
    }

    private boolean isWanted(Scenario line) {
        return lines.isEmpty() || lines.contains(line);
    }

    private void users(String name, BenchEnsemble a, BenchEnsemble b, int clients, boolean contended) throws Exception {
        List<BenchEnsemble> placesOfB = otherJar == null && clients == 1 ? b.perServer() : List.of(b);
        try (LockRun ours = new LockRun(LATCHKEY, List.of(a), clients, contended);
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
                    "hand-overs, A: 10,000 waiters, B: Latchkey too, 10 waiters",
                    (warmUp, measured) -> many.run(warmUp, measured, a::cpuSeconds),
                    (warmUp, measured) -> few.run(warmUp, measured, a::cpuSeconds));
        }
    }

    private void compare(String name, Comparison.SliceRunner first, Comparison.SliceRunner second)
            throws IOException, InterruptedException {
        // The warm-up alternates too, because the first pause and the first drained queue trigger extensive JIT
        // recompilation.
        Rounds.of((int) Math.ceil(warmUp / (seconds * 1.5)), seconds / 2, seconds, first, second);
        Rounds all = Rounds.of(rounds, seconds / 2, seconds, first, second);
        print(name, new MeasurementSeries(all.a()), new MeasurementSeries(all.b()));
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
                    throw new IOException("a held lock was given away");
                }
            }
            System.out.printf("%s: %d refused tries made %d transactions%n", name, REFUSALS, server.zxid() - before);
            holder.release();
        }
    }

    /** Uses Latchkey's client. */
    private static final class LatchkeyUser implements LockUser {
        private final LockClient client;
        private final DLock lock;
        private @Nullable LockLease lease;

        LatchkeyUser(BenchEnsemble servers, String name) {
            client = LockClient.connect(LockUser.connectString(servers));
            lock = client.lock(name);
        }

        @Override
        public void acquire() throws InterruptedException {
            lease = lock.acquire();
        }

        @Override
        public boolean tryAcquire() throws InterruptedException {
            lease = lock.tryAcquire().orElse(null);
            return lease != null;
        }

        @Override
        public void release() {
            if (lease != null) {
                lease.close();
                lease = null;
            }
        }

        @Override
        public void close() {
            client.close();
        }
    }

    /** Uses Curator's mutex. */
    private static final class CuratorUser implements LockUser {
        private static final int RETRY_MS = 100;
        private static final int RETRIES = 10;

        private final CuratorFramework client;
        private final InterProcessMutex mutex;

        CuratorUser(BenchEnsemble servers, String name) throws InterruptedException {
            client = CuratorFrameworkFactory.newClient(
                    LockUser.connectString(servers), new ExponentialBackoffRetry(RETRY_MS, RETRIES));
            client.start();
            client.blockUntilConnected();
            mutex = new InterProcessMutex(client, "/locks/" + name);
        }

        @Override
        public void acquire() throws Exception {
            mutex.acquire();
        }

        @Override
        public boolean tryAcquire() throws Exception {
            return mutex.acquire(0, TimeUnit.MILLISECONDS);
        }

        @Override
        public void release() throws Exception {
            mutex.release();
        }

        @Override
        public void close() {
            client.close();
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
            client = LockClient.connect(LockUser.connectString(servers));
            lock = client.lock("bench-waiters-" + waiters);
            LockLease first = lock.acquire();
            for (int i = 0; i < waiters; i++) {
                ask();
            }
            int waiting = lock.inspect().size() - 1; // Ordered after all their requests.
            if (waiting < waiters) {
                throw new IOException("only " + waiting + " of " + waiters + " stand in the queue");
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

    /**
     * Clients that acquire and release locks as fast as possible, each on a dedicated thread. An operation is one
     * acquisition and release. With a separate lock per client, the latency covers both. With one shared lock, it is
     * the time from the start of a release until the next client holds the lock.
     *
     * <p>A client's latency depends on whether it is connected to the leader. A client that does not seek the leader
     * therefore has a session with each server, and uses each for a while in turn. It thus requests the next lock on
     * the connection that released the last one, like an application with one session.
     */
    static final class LockRun implements AutoCloseable {
        private static final String PREFIX = "bench-";

        /** The number of operations in one session before switching to the next. */
        private static final int OPS_PER_SESSION = 50;

        /** The sessions of each client. */
        private final List<List<LockUser>> clients = new ArrayList<>();

        private final boolean contended;
        private volatile long releasedAt;
        private volatile long measuredFrom;
        private volatile boolean over;

        /** @param places the targets of each client's sessions, used in rotation */
        LockRun(LockUser.Factory kind, List<BenchEnsemble> places, int count, boolean contended) throws Exception {
            this.contended = contended;
            for (int i = 0; i < count; i++) {
                List<LockUser> sessions = new ArrayList<>();
                clients.add(sessions);
                for (BenchEnsemble each : places) {
                    sessions.add(kind.open(each, PREFIX + count + (contended ? "" : "-" + i)));
                }
            }
        }

        /** Runs the clients for the given time, after an unmeasured warm-up. */
        Slice run(double warmUpSeconds, double seconds, DoubleSupplier cpu) throws IOException, InterruptedException {
            over = false;
            measuredFrom = Long.MAX_VALUE;
            ExecutorService threads = Executors.newFixedThreadPool(clients.size());
            try {
                List<Future<Histogram>> parts = new ArrayList<>();
                for (List<LockUser> client : clients) {
                    parts.add(threads.submit(() -> use(client)));
                }
                sleep(warmUpSeconds);
                double cpuBefore = cpu.getAsDouble();
                long from = System.nanoTime();
                measuredFrom = from;
                sleep(seconds);
                over = true;
                double elapsed = (System.nanoTime() - from) / 1e9;
                double used = cpu.getAsDouble() - cpuBefore;
                Histogram all = new Histogram(3);
                for (Future<Histogram> part : parts) {
                    all.add(part.get());
                }
                return new Slice(all.getTotalCount(), elapsed, all, used);
            } catch (ExecutionException e) {
                throw new IOException("a client failed: " + e.getCause(), e);
            } finally {
                over = true;
                threads.shutdown();
            }
        }

        private Histogram use(List<LockUser> sessions) throws Exception {
            Histogram nanos = new Histogram(3);
            for (long i = 0; !over; i++) {
                LockUser user = sessions.get((int) (i / OPS_PER_SESSION % sessions.size()));
                long start = System.nanoTime();
                user.acquire();
                long taken = System.nanoTime();
                long before = releasedAt;
                releasedAt = System.nanoTime();
                user.release();
                long since = contended ? before : start;
                if (since >= measuredFrom && !over) {
                    nanos.recordValue((contended ? taken : System.nanoTime()) - since);
                }
            }
            return nanos;
        }

        private static void sleep(double seconds) throws InterruptedException {
            TimeUnit.MICROSECONDS.sleep((long) (seconds * 1e6));
        }

        @Override
        public void close() {
            clients.forEach(sessions -> sessions.forEach(LockUser::close));
        }

        /** A client with a dedicated session that acquires one lock. Not thread-safe, except for {@link #close}. */
        interface LockUser extends AutoCloseable {
            /** Creates clients of one kind. */
            interface Factory {
                /** Opens a client for the named lock. */
                LockUser open(BenchEnsemble servers, String lock) throws Exception;
            }

            /** Blocks until the lock is acquired. */
            void acquire() throws Exception;

            /** Acquires the lock if it is free. */
            boolean tryAcquire() throws Exception;

            /** Releases the acquired lock. */
            void release() throws Exception;

            @Override
            void close();

            static String connectString(BenchEnsemble servers) {
                List<String> addresses = servers.servers().stream()
                        .map(address -> address.getAddress().getHostAddress() + ":" + address.getPort())
                        .toList();
                return addresses.stream().collect(Collectors.joining(","));
            }
        }
    }
}
