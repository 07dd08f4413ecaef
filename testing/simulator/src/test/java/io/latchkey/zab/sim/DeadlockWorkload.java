package io.latchkey.zab.sim;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.DLock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Applications in a ring, each of which holds its own lock while it waits indefinitely for the next one's. The
 * servers end the resulting deadlocks by failing a wait that allows it, but some dissolve at about the same time.
 */
final class DeadlockWorkload implements Workload {
    static final String CHECKER = "Deadlocks";

    private static final int FIRST_READER = 50_000;

    private final Simulation sim;
    private final SimRandom random;
    private final List<ClientProcess> processes = new ArrayList<>();
    private boolean working = true;
    private int inProgress;

    DeadlockWorkload(Simulation sim) {
        this.sim = sim;
        random = SimRandom.of(sim.setup().seed(), SimRandom.Of.WORKLOADS, 2);
    }

    @Override
    public void start() {
        int size = random.between(2, 3);
        for (int i = 0; i < size; i++) {
            ClientProcess process = new ClientProcess(sim, random, FIRST_READER + i);
            processes.add(process);
            String own = "ring" + i;
            String next = "ring" + (i + 1) % size;
            AcquireOptions options = AcquireOptions.waitForever().withFailOnDeadlock(i == 0 || random.oneIn(2));
            process.connect(
                    random.between(1_500, 4_000),
                    client -> new Participant(process, client.lock(own), client.lock(next), options).beginLater());
        }
    }

    @Override
    public void heal(List<SimNode> reachable) {
        for (ClientProcess process : processes) {
            process.endFaults();
            process.heal(reachable);
        }
    }

    @Override
    public void finish() {
        working = false;
    }

    @Override
    public boolean isIdle() {
        return inProgress == 0 && processes.stream().allMatch(ClientProcess::isIdle);
    }

    @Override
    public String checker() {
        return CHECKER;
    }

    @Override
    public String toString() {
        return inProgress + " applications are still waiting in " + sim.locks().queues();
    }

    private final class Participant {
        private final ClientProcess process;
        private final DLock own;
        private final DLock next;
        private final AcquireOptions nextOptions;

        Participant(ClientProcess process, DLock own, DLock next, AcquireOptions nextOptions) {
            this.process = process;
            this.own = own;
            this.next = next;
            this.nextOptions = nextOptions;
        }

        void beginLater() {
            process.later(random.between(1, 200), () -> {
                if (working && sim.mayRequest()) {
                    sim.countOperation();
                    inProgress++;
                    acquire(own, AcquireOptions.waitForever(), this::acquireNext);
                }
            });
        }

        private void acquireNext(Runnable releaseOwn) {
            if (random.oneIn(2)) {
                process.later(random.between(300, 800), releaseOwn);
            }
            process.later(
                    random.between(1, 200),
                    () -> acquire(next, nextOptions, releaseNext -> {
                        releaseNext.run();
                        releaseOwn.run();
                        inProgress--;
                        beginLater();
                    }));
        }

        /** Continues with an action that releases the lock, which does nothing if the wait has failed. */
        private void acquire(DLock lock, AcquireOptions options, Consumer<Runnable> then) {
            process.await(lock.acquireAsync(options), (lease, failure) -> {
                if (lease == null) {
                    then.accept(() -> {});
                    return;
                }
                SimHold hold = SimHold.of(lease, process.session(), false);
                sim.locks().onGranted(hold);
                process.whenever(hold.lost(), reason -> end(hold));
                then.accept(() -> {
                    end(hold);
                    process.await(hold.release(), (held, releaseFailure) -> {});
                });
            });
        }

        private void end(SimHold hold) {
            hold.end();
            sim.locks().onEnded(hold);
        }
    }
}
