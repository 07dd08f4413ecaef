package io.latchkey.zab.sim;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.internal.session.ResultCode;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Two applications and two semaphores, in some of the seeds. One acquires both and closes its session, which is one
 * transaction with an event for each. The other waits for both, and often loses its connection between the two events.
 * No other client uses these semaphores, so only the second event can wake the waiter.
 */
final class TwoSemaphores implements Workload {
    private static final String ROOT = SimLocker.ROOT + "/two";
    private static final List<String> SEMAPHORES = List.of("x", "y");
    private static final int EVERY = 15; // seeds
    private static final int SEED_OFFSET = 7; // within each cycle
    private static final int NUMBER = 1_000; // selects a random stream that no other client uses
    private static final int READER = 30_000;
    private static final int EVENTS_PER_LOSS = 2;
    private static final int PERMITS = 2; // the waiter keeps one, so that an empty semaphore is never reaped

    private final Simulation sim;
    private final SimRandom random;
    private final ClientProcess holder;
    private final ClientProcess waiter;
    private @Nullable LockClient waiting;
    private boolean working = true;
    private boolean idle;

    private TwoSemaphores(Simulation sim) {
        this.sim = sim;
        random = SimRandom.of(sim.setup().seed(), SimRandom.Of.LOCKS, NUMBER);
        holder = new ClientProcess(sim, random, READER);
        waiter = new ClientProcess(sim, random, READER + 1);
        waiter.loseConnectionAfterEvents(EVENTS_PER_LOSS);
    }

    /** Returns the workload for a run with locks: one pair of applications, or none. */
    static List<TwoSemaphores> of(Simulation sim) {
        return sim.setup().seed() % EVERY == SEED_OFFSET ? List.of(new TwoSemaphores(sim)) : List.of();
    }

    @Override
    public String checker() {
        return WakeUps.CHECKER;
    }

    @Override
    public void start() {
        waiter.arrive(() -> connect(waiter, opened -> {
            waiting = opened;
            acquire(waiter, opened, 0, () -> holder.arrive(this::begin));
        }));
    }

    private void connect(ClientProcess process, Consumer<LockClient> then) {
        // A new session would read the semaphores again, so the timeout is long.
        process.connect(process.options(20_000).lockRoot(ROOT).stockProtocol(true), then);
    }

    private void begin() {
        idle = !working;
        if (idle) {
            return;
        }
        connect(
                holder,
                opened -> acquire(holder, opened, 0, () -> {
                    waiter.arrive(this::waitForBoth);
                    holder.later(random.between(20, 300), opened::close);
                }));
    }

    private void waitForBoth() {
        LockClient open = waiting;
        if (open == null) {
            throw new IllegalStateException("the client waits before it is connected");
        }
        int[] missing = {SEMAPHORES.size()};
        Runnable finished = () -> {
            if (--missing[0] == 0) {
                holder.later(random.between(1, 100), this::begin);
            }
        };
        for (String name : SEMAPHORES) {
            acquire(waiter, open, name, lease -> {
                if (lease == null) {
                    finished.run();
                } else {
                    waiter.await(lease.releaseAsync(), (done, failure) -> finished.run());
                }
            });
        }
    }

    private void acquire(ClientProcess process, LockClient client, int from, Runnable then) {
        if (from == SEMAPHORES.size()) {
            then.run();
        } else {
            acquire(process, client, SEMAPHORES.get(from), lease -> acquire(process, client, from + 1, then));
        }
    }

    /** @param then receives the lease, or null if the data limit has rejected the request after {@link #finish} */
    private void acquire(ClientProcess process, LockClient client, String name, Consumer<@Nullable LockLease> then) {
        process.await(
                client.semaphore(name, PERMITS).acquireAsync(1, AcquireOptions.waitForever()), (lease, failure) -> {
                    if (lease == null && (working || !isAtDataLimit(failure))) {
                        acquire(process, client, name, then); // for example, its session has ended
                    } else {
                        then.accept(lease);
                    }
                });
    }

    /** The other clients may never free memory, so no retry has to succeed. {@link DataLimitChecks} checks the rejection. */
    private static boolean isAtDataLimit(@Nullable Throwable failure) {
        return String.valueOf(failure).contains(ResultCode.QUOTA_EXCEEDED.description());
    }

    @Override
    public void heal(List<SimNode> reachable) {
        for (ClientProcess process : List.of(holder, waiter)) {
            process.endFaults();
            process.heal(reachable);
        }
    }

    /** Completes the current round without starting another. */
    @Override
    public void finish() {
        working = false;
    }

    @Override
    public boolean isIdle() {
        return idle;
    }

    @Override
    public String toString() {
        return "a round with two semaphores has not completed: the holder has session "
                + Long.toHexString(holder.session()) + ", and the waiter " + Long.toHexString(waiter.session());
    }
}
