package io.latchkey.zab.sim;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.DLock;
import io.latchkey.client.LossReason;
import java.util.ArrayList;
import java.util.List;

/**
 * Applications that acquire one lock and then send only pings, so that no write repairs a lost renewal. Two hold a lock,
 * and one waits. They occasionally lose their connection and resume their session. In some seeds, they reserve a
 * stop time, as {@code latchkey lock} does for its command.
 */
final class IdleHolders implements Workload {
    private static final int APPLICATIONS = 3;
    private static final int FIRST_READER = 60_000;
    private static final int CHECK_MS = 200;
    private static final int STOP_TIME_EVERY = 4; // seeds
    private static final int STOP_MS = 1_000;

    private final Simulation sim;
    private final SimRandom random;
    private final List<ClientProcess> processes = new ArrayList<>();
    private final int stopMs;
    private boolean faulty = true;
    private boolean working = true;
    private int holding;

    IdleHolders(Simulation sim) {
        this.sim = sim;
        random = SimRandom.of(sim.setup().seed(), SimRandom.Of.WORKLOADS, 3);
        stopMs = sim.setup().seed() % STOP_TIME_EVERY == 2 ? STOP_MS : 0;
    }

    @Override
    public void start() {
        for (int i = 0; i < APPLICATIONS; i++) {
            ClientProcess process = new ClientProcess(sim, random, FIRST_READER + i);
            process.reserveStopTime(stopMs);
            processes.add(process);
            String name = "idle" + i / 2;
            process.connect(random.between(700, 4_000), client -> acquireLater(process, client.lock(name)));
            disconnectLater(process);
        }
    }

    private void disconnectLater(ClientProcess process) {
        process.later(random.between(1, 8_000), () -> {
            if (faulty) {
                process.disconnect();
                disconnectLater(process);
            }
        });
    }

    private void acquireLater(ClientProcess process, DLock lock) {
        process.later(random.between(1, CHECK_MS), () -> {
            if (!working || !sim.mayRequest()) {
                return;
            }
            sim.countOperation();
            process.await(lock.acquireAsync(AcquireOptions.waitForever()), (lease, failure) -> {
                if (lease == null) {
                    acquireLater(process, lock);
                    return;
                }
                SimHold hold = SimHold.of(lease, process.session(), false);
                holding++;
                sim.locks().onGranted(hold);
                process.whenever(hold.lost(), reason -> {
                    if (reason == LossReason.SESSION_EXPIRED) {
                        sim.locks().onStopping(hold, stopMs);
                    }
                    end(hold);
                });
                keep(process, lock, hold);
            });
        });
    }

    private void keep(ClientProcess process, DLock lock, SimHold hold) {
        process.later(CHECK_MS, () -> {
            if (working && hold.isHeld()) {
                keep(process, lock, hold);
                return;
            }
            end(hold);
            holding--;
            process.await(hold.release(), (held, failure) -> acquireLater(process, lock));
        });
    }

    private void end(SimHold hold) {
        hold.end();
        sim.locks().onEnded(hold);
    }

    @Override
    public void heal(List<SimNode> reachable) {
        faulty = false;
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
        return holding == 0 && processes.stream().allMatch(ClientProcess::isIdle);
    }

    @Override
    public String checker() {
        return WakeUps.CHECKER;
    }

    @Override
    public String toString() {
        return "an idle application is still waiting in " + sim.locks().queues();
    }
}
