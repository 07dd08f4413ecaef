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
 * An application that takes locks and gives them back, several at once, with the client that applications have; that
 * stands still for longer than its session lives, loses connections, gives up waiting. Its client asks servers for
 * entries, or goes Curator's way.
 */
final class SimLocker {
    /** Below which all queues are. */
    static final String ROOT = "/l";

    /** Numbers from here on are of those that ask as often as they can. */
    static final int BUSY = 100;

    /** The number from which the random choices of all of them together are made. */
    static final long OF_ALL = -1;

    private static final String ELECTIONS = "/e";
    private static final String ELECTION = "leader";
    private static final String MUTEX = "a";
    private static final String READ_WRITE = "b";
    private static final String DELAYED = "c";
    private static final String SEMAPHORE = "s";
    private static final int TIMEOUT_MIN_MS = 1_500;
    private static final int SILENT_TIMEOUT_MS = 700;
    private static final int KINDS = 15; // of seeds
    private static final int LOOKING = 0;
    private static final int SILENT = 3;
    private static final int READERS = 20_000; // their numbers among the slow and quick readers

    /** What somebody waits for: the node whose children are the queue, or the first of several. */
    record Wait(String queue, int number) {}

    private final Simulation sim;
    private final int number;
    private final SimRandom dice;
    private final ClientProcess process;
    private final boolean asksServers;
    private final int timeoutMs;
    private final int everyMs;
    private final LockUse use;
    private final PermitMax permitMax;
    private final KeyPublishing publishing;
    private final int atOnceMax;
    private final boolean looksAround;
    private final boolean holdsSilently;
    private final Set<Wait> waits = new LinkedHashSet<>();
    private final Set<SimHold> holds = new LinkedHashSet<>();
    private @Nullable LockClient client;
    private @Nullable ConfigClient config;
    private int lastWait;
    private boolean working = true;
    private boolean ended;

    /**
     * @param number makes the random choices of one differ from those of others, and whether it asks as often as it can
     */
    SimLocker(Simulation sim, int number) {
        this.sim = sim;
        this.number = number;
        boolean busy = number >= BUSY;
        dice = SimRandom.of(sim.setup().seed(), SimRandom.Of.LOCKS, number);
        process = new ClientProcess(sim, dice, READERS + number);
        holdsSilently = sim.setup().seed() % KINDS == SILENT;
        int drawnMs = dice.between(TIMEOUT_MIN_MS, 4_000);
        // each answer tells a client how far its server is, and hides what it missed
        looksAround = sim.setup().seed() % KINDS == LOOKING;
        timeoutMs = holdsSilently || looksAround ? SILENT_TIMEOUT_MS : drawnMs;
        asksServers = !dice.oneIn(3);
        everyMs = busy ? dice.between(2, 40) : dice.between(50, 400);
        use = new LockUse(this, dice, busy ? dice.between(2, 30) : dice.between(5, 300));
        permitMax = new PermitMax(process, dice);
        publishing = new KeyPublishing(process, dice, number);
        atOnceMax = dice.between(1, 3);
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
                .requestTimeout(Duration.ofMillis(dice.between(1_000, 10_000)))
                .electionRoot(ELECTIONS)
                .configRoot(GuardedWrite.ROOT)
                .stockProtocol(!asksServers)
                .owner("client " + number);
        process.connect(options, opened -> {
            client = opened;
            config = ConfigClient.sharing(opened);
            for (String lock : List.of(MUTEX, READ_WRITE, DELAYED)) {
                GuardedWrite.prepare(process, config, lock);
            }
        });
    }

    /** Whether it asks for more locks; what it has it gives back. */
    void setWorking(boolean asks) {
        working = asks;
    }

    /** Whether it gives nothing back. */
    void holdOn(boolean on) {
        use.holdOn(on);
    }

    boolean holds() {
        return !holds.isEmpty();
    }

    /** It neither stands still any more nor loses its connection for no reason. */
    void endFaults() {
        ended = true;
        use.endFaults();
        process.endFaults();
    }

    /** Whether it neither holds nor wants anything, and all that it has asked for is answered. */
    boolean isIdle() {
        return waits.isEmpty() && holds.isEmpty() && permitMax.isSettled() && process.isIdle();
    }

    Set<Wait> waits() {
        return waits;
    }

    private void actLater() {
        process.later(dice.between(1, 2 * everyMs), () -> {
            LockClient open = client;
            if (open != null) {
                act(open);
            }
            actLater();
        });
    }

    private void act(LockClient open) {
        if (holdsSilently && use.holdsOn() && !ended) {
            return; // its session lives by pings alone
        }
        if (looksAround && use.holdsOn() && !ended) {
            // Only reads, which a partitioned server still answers.
            process.await(open.lock(MUTEX).inspectAsync(), (info, failure) -> {});
            return;
        }
        if (working && !use.holdsOn() && waits.size() + holds.size() < atOnceMax && sim.mayAsk()) {
            sim.countOperation();
            ask(open);
        }
        if (!holds.isEmpty() && dice.oneIn(4)) {
            verify(holds.iterator().next());
        } else if (!holds.isEmpty() && looksAround) {
            process.await(open.lock(MUTEX).inspectAsync(), (info, failure) -> {});
        }
        permitMax.act(open.semaphore(SEMAPHORE, PermitMax.INITIAL), !working);
        if (working && config != null && dice.oneIn(8)) {
            publishing.act(config);
        }
        if (ended) {
            return;
        } else if (dice.oneIn(80)) {
            process.disconnect();
        } else if (dice.oneIn(150)) {
            process.process().pause();
            int ms = dice.between(timeoutMs / 4, 2 * timeoutMs);
            sim.clock().after(ms, process.process()::resume);
        } else if (dice.oneIn(400)) {
            open.close();
            client = null;
            config = null;
            connect();
        }
    }

    // What it wants.

    private void ask(LockClient open) {
        if (dice.oneIn(4)) {
            int count = dice.between(1, 2);
            AcquireOptions options = options(false);
            ask(
                    new Wait(ROOT + "/s/locks", ++lastWait),
                    open.semaphore(SEMAPHORE, PermitMax.INITIAL).acquireAsync(count, options),
                    this::hold);
            return;
        }
        switch (dice.below(7)) {
            case 6 ->
                ask(
                        new Wait(ELECTIONS + "/" + ELECTION, ++lastWait),
                        open.election(ELECTION).campaign(),
                        this::term);
            case 0, 1 -> ask(MUTEX, open.lock(MUTEX), options(false));
            case 2 -> ask(READ_WRITE, open.readWriteLock(READ_WRITE).writeLock(), options(false));
            case 3 -> ask(READ_WRITE, open.readWriteLock(READ_WRITE).readLock(), options(false));
            case 4 -> ask(DELAYED, open.lock(DELAYED), options(asksServers && dice.oneIn(2)));
            default -> {
                ask(
                        new Wait(ROOT + "/" + DELAYED, ++lastWait),
                        open.all(DELAYED, MUTEX).acquireAsync(options(false)),
                        lease -> SimHold.of(lease, process.session()));
            }
        }
    }

    private void ask(String name, DLock lock, AcquireOptions options) {
        ask(new Wait(ROOT + "/" + name, ++lastWait), lock.acquireAsync(options), this::hold);
    }

    private AcquireOptions options(boolean delayed) {
        AcquireOptions options = dice.oneIn(8)
                ? AcquireOptions.within(Duration.ZERO)
                : dice.oneIn(6)
                        ? AcquireOptions.within(Duration.ofMillis(dice.between(1, 1_500)))
                        : AcquireOptions.waitForever();
        options = dice.oneIn(6) ? options.withMaxHold(Duration.ofMillis(use.limitMs())) : options;
        return delayed ? options.withLockDelay(Duration.ofMillis(dice.between(1, 600))) : options;
    }

    private SimHold hold(LockLease lease) {
        return SimHold.of(lease, process.session(), false);
    }

    private SimHold term(Leadership leadership) {
        sim.rareStates().saw(RareState.ELECTION_WON);
        return SimHold.of(leadership, process.session(), process::offer);
    }

    private <L> void ask(Wait wait, CompletionStage<L> asked, Function<L, SimHold> hold) {
        waits.add(wait);
        process.await(asked, (lease, failure) -> {
            waits.remove(wait);
            if (lease != null) {
                keep(hold.apply(lease));
            }
        });
        if (dice.oneIn(3)) {
            process.later(
                    dice.between(1, 1_500), () -> asked.toCompletableFuture().cancel(false));
        }
    }

    // What it has.

    private void keep(SimHold hold) {
        holds.add(hold);
        sim.locks().onGranted(hold);
        sim.stats().grants++;
        if (sim.locks().hasWaited(hold)) {
            sim.stats().handOvers++;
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

    /** As whoever holds a lock may, it asks whether it has it. */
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

    /** A writer goes on as a reader. */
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
                keep(SimHold.of(reader, writer.session(), true));
            }
        });
    }

    @Override
    public String toString() {
        return "client " + number + " waits for " + waits + " and holds " + holds;
    }
}
