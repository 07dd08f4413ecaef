package io.latchkey.zab.sim;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Two applications and two semaphores. One takes both and ends its session: one transaction with an event for each. The
 * other waits for both, and often loses its connection between the two events. Nobody else touches these semaphores, so
 * that nothing but the second event can wake it up. In a part of the seeds.
 */
final class TwoSemaphores implements Workload {
    private static final String ROOT = SimLocker.ROOT + "/two";
    private static final List<String> SEMAPHORES = List.of("x", "y");
    private static final int EVERY = 15; // seeds
    private static final int PLACE = 7; // among them
    private static final int NUMBER = 1_000; // makes its random choices differ from those of other clients
    private static final int READER = 30_000;
    private static final int EVENTS_PER_LOSS = 2;
    private static final int PERMITS = 2; // one stays with who waits, so that nobody tidies an empty semaphore away

    private final Simulation sim;
    private final SimRandom dice;
    private final ClientProcess holder;
    private final ClientProcess waiter;
    private @Nullable LockClient waiting;
    private boolean working = true;
    private boolean idle;

    private TwoSemaphores(Simulation sim) {
        this.sim = sim;
        dice = SimRandom.of(sim.setup().seed(), SimRandom.Of.LOCKS, NUMBER);
        holder = new ClientProcess(sim, dice, READER);
        waiter = new ClientProcess(sim, dice, READER + 1);
        waiter.loseConnectionAfterEvents(EVENTS_PER_LOSS);
    }

    /** Those that take part in a run in which locks are taken: one pair or none. */
    static List<TwoSemaphores> of(Simulation sim) {
        return sim.setup().seed() % EVERY == PLACE ? List.of(new TwoSemaphores(sim)) : List.of();
    }

    @Override
    public String checker() {
        return "LockWakeUp";
    }

    @Override
    public void start() {
        waiter.arrive(() -> connect(waiter, opened -> {
            waiting = opened;
            take(waiter, opened, 0, () -> holder.arrive(this::begin));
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
                opened -> take(holder, opened, 0, () -> {
                    waiter.arrive(this::waitForBoth);
                    holder.later(dice.between(20, 300), opened::close);
                }));
    }

    private void waitForBoth() {
        LockClient open = waiting;
        if (open == null) {
            throw new IllegalStateException("it waits before it is connected");
        }
        int[] missing = {SEMAPHORES.size()};
        for (String name : SEMAPHORES) {
            take(
                    waiter,
                    open,
                    name,
                    lease -> waiter.await(lease.releaseAsync(), (done, failure) -> {
                        if (--missing[0] == 0) {
                            holder.later(dice.between(1, 100), this::begin);
                        }
                    }));
        }
    }

    private void take(ClientProcess process, LockClient client, int from, Runnable then) {
        if (from == SEMAPHORES.size()) {
            then.run();
        } else {
            take(process, client, SEMAPHORES.get(from), lease -> take(process, client, from + 1, then));
        }
    }

    private void take(ClientProcess process, LockClient client, String name, Consumer<LockLease> then) {
        process.await(
                client.semaphore(name, PERMITS).acquireAsync(1, AcquireOptions.waitForever()), (lease, failure) -> {
                    if (lease == null) {
                        take(process, client, name, then); // its session has ended
                    } else {
                        then.accept(lease);
                    }
                });
    }

    @Override
    public void heal(List<SimNode> reachable) {
        for (ClientProcess process : List.of(holder, waiter)) {
            process.endFaults();
            process.heal(reachable);
        }
    }

    /** They end what they have begun, and begin no more. */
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
        return "who waits for two semaphores of one session, in session " + Long.toHexString(waiter.session());
    }
}
