package io.latchkey.zab.sim;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.DLock;
import io.latchkey.client.Leadership;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LossReason;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An application that acquires and releases locks, several at a time, with the production Java client. It pauses for
 * longer than its session timeout, loses connections and abandons waits. Its client uses either the lock extension or
 * Curator's recipes.
 */
final class SimLocker {
    /** The parent of all lock queues. */
    static final String ROOT = "/l";

    /** Clients with this number or higher acquire locks as often as they can. */
    static final int BUSY = 100;

    /** The largest number of permits in one request. */
    static final int PERMITS_MAX = 2;

    /** The random stream for choices that apply to all lock clients. */
    static final long SHARED_STREAM = -1;

    private static final String ELECTIONS = "/e";
    private static final String ELECTION = "leader";
    private static final String MUTEX = "a";
    private static final String READ_WRITE = "b";
    private static final String DELAYED = "c";
    private static final String SEMAPHORE = "s";
    private static final int TIMEOUT_MIN_MS = 1_500;
    private static final int SILENT_TIMEOUT_MS = 700;
    private static final int KINDS = 15; // seeds per cycle of client behaviors
    private static final int MIN_HOLD_EVERY = 4; // seeds
    private static final int READING = 0;
    private static final int SILENT = 3;
    private static final int READERS = 20_000; // offset of their ReadSpeed numbers

    /** A pending acquisition. The queue is the lock's znode, or the first of several. */
    record Wait(String queue, int number) {}

    private final Simulation sim;
    private final int number;
    private final SimRandom random;
    private final ClientProcess process;
    private final boolean usesExtension;
    private final int timeoutMs;
    private final int everyMs;
    private final LockUse use;
    private final PermitMax permitMax;
    private final KeyPublishing publishing;
    private final int concurrentMax;
    private final boolean readsWhileHolding;
    private final boolean holdsSilently;
    private final Set<Wait> waits = new LinkedHashSet<>();
    private final Set<SimHold> holds = new LinkedHashSet<>();
    private @Nullable LockClient client;
    private @Nullable ConfigClient config;
    private int lastWait;
    private boolean working = true;
    private boolean ended;

    /**
     * @param number selects this client's random stream, and whether it acquires as often as it can
     */
    SimLocker(Simulation sim, int number) {
        this.sim = sim;
        this.number = number;
        boolean busy = number >= BUSY;
        random = SimRandom.of(sim.setup().seed(), SimRandom.Of.LOCKS, number);
        process = new ClientProcess(sim, random, READERS + number);
        holdsSilently = sim.setup().seed() % KINDS == SILENT;
        int drawnMs = random.between(TIMEOUT_MIN_MS, 4_000);
        // each response reveals the server's zxid to the client, which hides what it missed
        readsWhileHolding = sim.setup().seed() % KINDS == READING;
        timeoutMs = holdsSilently || readsWhileHolding ? SILENT_TIMEOUT_MS : drawnMs;
        usesExtension = !random.oneIn(3);
        everyMs = busy ? random.between(2, 40) : random.between(50, 400);
        use = new LockUse(this, random, busy ? random.between(2, 30) : random.between(5, 300));
        permitMax = new PermitMax(process, random);
        publishing = new KeyPublishing(process, random, number);
        concurrentMax = random.between(1, 3);
    }

    /** Returns the n-th seed whose clients read while they hold a lock. */
    static long readingSeed(long n) {
        return n * KINDS + READING;
    }

    /** Returns the n-th seed whose clients send only heartbeats while they hold a lock through a fault. */
    static long silentSeed(long n) {
        return n * KINDS + SILENT;
    }

    ClientProcess process() {
        return process;
    }

    @Nullable
    ConfigClient config() {
        return config;
    }

    void start() {
        process.arrive(this::connect);
        actLater();
    }

    private void connect() {
        ClientOptions.Builder options = process.options(timeoutMs)
                .requestTimeout(Duration.ofMillis(random.between(1_000, 10_000)))
                .electionRoot(ELECTIONS)
                .configRoot(GuardedWrite.ROOT)
                .stockProtocol(!usesExtension)
                .owner("client " + number);
        process.connect(options, opened -> {
            client = opened;
            config = ConfigClient.sharing(opened);
            for (String lock : List.of(MUTEX, READ_WRITE, DELAYED)) {
                GuardedWrite.prepare(process, config, lock);
            }
        });
    }

    /** Sets whether it acquires more locks. It still releases those that it holds. */
    void setWorking(boolean enabled) {
        working = enabled;
    }

    /** Sets whether the application holds its locks indefinitely. */
    void holdOn(boolean on) {
        use.holdOn(on);
    }

    boolean holds() {
        return !holds.isEmpty();
    }

    /** Stops the random pauses and disconnections. */
    void endFaults() {
        ended = true;
        use.endFaults();
        process.endFaults();
    }

    /** Returns whether it has no holds, no waits and no outstanding requests. */
    boolean isIdle() {
        return waits.isEmpty() && holds.isEmpty() && permitMax.isSettled() && process.isIdle();
    }

    Set<Wait> waits() {
        return waits;
    }

    private void actLater() {
        process.later(random.between(1, 2 * everyMs), () -> {
            LockClient open = client;
            if (open != null) {
                act(open);
            }
            actLater();
        });
    }

    private void act(LockClient open) {
        if (holdsSilently && use.holdsOn() && !ended) {
            return; // only pings keep its session alive
        }
        if (readsWhileHolding && use.holdsOn() && !ended) {
            // Only reads, which a partitioned server still answers.
            process.await(open.lock(MUTEX).inspectAsync(), (info, failure) -> {});
            return;
        }
        if (working && !use.holdsOn() && waits.size() + holds.size() < concurrentMax && sim.mayRequest()) {
            sim.countOperation();
            acquire(open);
        }
        if (!holds.isEmpty() && random.oneIn(4)) {
            verify(holds.iterator().next());
        } else if (!holds.isEmpty() && readsWhileHolding) {
            process.await(open.lock(MUTEX).inspectAsync(), (info, failure) -> {});
        }
        permitMax.act(open.semaphore(SEMAPHORE, PermitMax.INITIAL), !working);
        if (working && config != null && random.oneIn(8)) {
            publishing.act(config);
        }
        if (ended) {
            return;
        } else if (random.oneIn(80)) {
            process.disconnect();
        } else if (random.oneIn(150)) {
            process.process().pause();
            int ms = random.between(timeoutMs / 4, 2 * timeoutMs);
            sim.clock().after(ms, process.process()::resume);
        } else if (random.oneIn(400)) {
            open.close();
            client = null;
            config = null;
            connect();
        }
    }

    // Acquisitions.

    private void acquire(LockClient open) {
        if (random.oneIn(4)) {
            int count = random.between(1, PERMITS_MAX);
            AcquireOptions options = options(false);
            acquire(
                    new Wait(ROOT + "/s/locks", ++lastWait),
                    open.semaphore(SEMAPHORE, PermitMax.INITIAL).acquireAsync(count, options),
                    this::hold);
            return;
        }
        switch (random.below(7)) {
            case 6 ->
                acquire(
                        new Wait(ELECTIONS + "/" + ELECTION, ++lastWait),
                        open.election(ELECTION).campaign(),
                        this::term);
            case 0, 1 -> acquire(MUTEX, open.lock(MUTEX), options(false));
            case 2 -> acquire(READ_WRITE, open.readWriteLock(READ_WRITE).writeLock(), options(false));
            case 3 -> acquire(READ_WRITE, open.readWriteLock(READ_WRITE).readLock(), options(false));
            case 4 -> {
                if (sim.setup().seed() % MIN_HOLD_EVERY == 0 && random.oneIn(2)) {
                    acquireWithMinHold(open.lock(DELAYED));
                } else {
                    acquire(DELAYED, open.lock(DELAYED), options(usesExtension && random.oneIn(2)));
                }
            }
            default -> {
                acquire(
                        new Wait(ROOT + "/" + DELAYED, ++lastWait),
                        open.all(DELAYED, MUTEX).acquireAsync(options(false)),
                        lease -> SimHold.of(lease, process.session()));
            }
        }
    }

    private void acquire(String name, DLock lock, AcquireOptions options) {
        acquire(new Wait(ROOT + "/" + name, ++lastWait), lock.acquireAsync(options), this::hold);
    }

    /** Fails without the extension. */
    private void acquireWithMinHold(DLock lock) {
        int ms = random.between(1, random.oneIn(5) ? 1_500 : 300);
        acquire(
                new Wait(ROOT + "/" + lock.name(), ++lastWait),
                lock.acquireAsync(options(false).withMinHold(Duration.ofMillis(ms))),
                lease -> {
                    sim.locks().minHolds().onGranted(lease.guard().path(), ms);
                    return hold(lease);
                });
    }

    private AcquireOptions options(boolean delayed) {
        AcquireOptions options = random.oneIn(8)
                ? AcquireOptions.within(Duration.ZERO)
                : random.oneIn(6)
                        ? AcquireOptions.within(Duration.ofMillis(random.between(1, 1_500)))
                        : AcquireOptions.waitForever();
        options = random.oneIn(6) ? options.withMaxHold(Duration.ofMillis(use.limitMs())) : options;
        return delayed ? options.withLockDelay(Duration.ofMillis(random.between(1, 600))) : options;
    }

    private SimHold hold(LockLease lease) {
        return SimHold.of(lease, process.session(), false);
    }

    private SimHold term(Leadership leadership) {
        sim.rareStates().saw(RareState.ELECTION_WON);
        return SimHold.of(leadership, process.session(), process::offer);
    }

    private <L> void acquire(Wait wait, CompletionStage<L> request, Function<L, SimHold> hold) {
        waits.add(wait);
        process.await(request, (lease, failure) -> {
            waits.remove(wait);
            if (lease != null) {
                onGranted(hold.apply(lease));
            }
        });
        if (random.oneIn(3)) {
            process.later(
                    random.between(1, 1_500),
                    () -> request.toCompletableFuture().cancel(false));
        }
    }

    // Holds.

    private void onGranted(SimHold hold) {
        holds.add(hold);
        sim.locks().onGranted(hold);
        sim.stats().grants++;
        if (sim.locks().hasWaited(hold)) {
            sim.stats().handoffs++;
            sim.rareStates().saw(RareState.LOCK_HANDED_OVER);
        }
        process.whenever(hold.lost(), reason -> {
            sim.rareStates().sawIf(reason == LossReason.MAX_HOLD, RareState.HOLD_ENDED_BY_ITSELF);
            ended(hold);
        });
        use.begin(hold);
    }

    private void ended(SimHold hold) {
        hold.end();
        holds.remove(hold);
        sim.locks().onEnded(hold);
    }

    /** Verifies the lease with the server, as any holder may. */
    private void verify(SimHold hold) {
        LockLease lease = hold.lease();
        if (lease != null) {
            process.await(lease.verify(), (held, failure) -> {});
        }
    }

    void release(SimHold hold) {
        if (hold.isHeld()) {
            ended(hold);
            process.await(hold.release(), (held, failure) -> {});
        }
    }

    /** Downgrades a write lock to a read lock. */
    void downgrade(SimHold writer) {
        LockClient open = client;
        LockLease lease = writer.lease();
        if (open == null || lease == null || !writer.isHeld()) {
            release(writer);
            return;
        }
        ended(writer);
        process.await(open.readWriteLock(READ_WRITE).downgradeAsync(lease), (reader, failure) -> {
            if (reader != null) {
                onGranted(SimHold.of(reader, writer.session(), true));
            }
        });
    }

    @Override
    public String toString() {
        return "client " + number + " waits for " + waits + " and holds " + holds;
    }
}
