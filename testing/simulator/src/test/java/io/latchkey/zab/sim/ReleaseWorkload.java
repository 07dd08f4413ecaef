package io.latchkey.zab.sim;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigRelease;
import java.util.ArrayList;
import java.util.List;

/**
 * Publishes releases of several keys while other applications subscribe to them. Most runs have gray releases. Some
 * have large values and a slow link, which stays slow after the faults end.
 */
final class ReleaseWorkload implements Workload {
    private static final String NAMESPACE = PublishedValues.NAMESPACE;
    private static final int LARGE_KEYS = 6;
    private static final int LARGE_BYTES_MAX = 30_000;
    private static final int FIRST_READER = 40_000;

    private final Simulation sim;
    private final SimRandom random;
    private final DeliveryChecks status;
    private final boolean slow;
    private final List<ClientProcess> processes = new ArrayList<>();
    private final List<SimSubscriber> subscribers = new ArrayList<>();
    private boolean working = true;
    private boolean faulty = true;
    private int lastRelease;

    ReleaseWorkload(Simulation sim) {
        this.sim = sim;
        random = SimRandom.of(sim.setup().seed(), SimRandom.Of.WORKLOADS, 1);
        status = new DeliveryChecks(sim, subscribers);
        slow = random.oneIn(3) && !sim.limits().hasDataLimit();
    }

    @Override
    public void start() {
        for (int i = random.between(1, 2); i > 0; i--) {
            ClientProcess process = newProcess();
            process.connect(
                    random.between(1_500, 4_000), client -> publishLater(process, ConfigClient.sharing(client)));
        }
        int count = random.between(1, 3);
        SlowLink link = slow ? new SlowLink(sim.clock(), count * random.between(25, 60)) : null;
        for (int i = 0; i < count; i++) {
            ClientProcess process = newProcess();
            process.setLink(link);
            SimSubscriber subscriber = new SimSubscriber(process, "subscriber " + i);
            subscribers.add(subscriber);
            sim.clock().after(random.below(3_000), () -> subscriber.start(random.between(1_500, 4_000)));
            injectFaultLater(process);
        }
        if (!random.oneIn(4)) {
            changeGrayLater(new GrayOperator(sim, random), random.between(200, 4_000));
        }
        status.start();
    }

    private ClientProcess newProcess() {
        ClientProcess process = new ClientProcess(sim, random, FIRST_READER + processes.size());
        processes.add(process);
        return process;
    }

    /** Only some releases change the last key, so that a later release does not hide a missed one. */
    private void publishLater(ClientProcess process, ConfigClient client) {
        process.later(random.between(1, 300), () -> {
            if (!working || !sim.mayRequest()) {
                return;
            }
            sim.countOperation();
            String value = "release " + ++lastRelease;
            ConfigRelease release =
                    client.release().put(NAMESPACE + "/a", value).put(NAMESPACE + "/b", value);
            if (random.oneIn(2)) {
                release = random.oneIn(4) ? release.remove(NAMESPACE + "/c") : release.put(NAMESPACE + "/c", value);
            }
            if (slow && (lastRelease <= LARGE_KEYS || random.oneIn(15))) {
                release = release.put(
                        NAMESPACE + "/large" + lastRelease % LARGE_KEYS,
                        value + ".".repeat(random.below(LARGE_BYTES_MAX)));
            }
            process.await(release.publish(), (zxid, failure) -> publishLater(process, client));
        });
    }

    private void changeGrayLater(GrayOperator operator, int intervalMsMax) {
        sim.clock().after(random.between(1, intervalMsMax), () -> {
            if (working && sim.mayRequest()) {
                operator.change();
                changeGrayLater(operator, intervalMsMax);
            }
        });
    }

    private void injectFaultLater(ClientProcess process) {
        process.later(random.between(1, 3_000), () -> {
            if (!faulty) {
                return;
            }
            injectFaultLater(process);
            if (random.oneIn(3)) {
                process.process().pause();
                sim.clock().after(random.between(100, 6_000), process.process()::resume);
            } else {
                process.disconnect();
            }
        });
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
        return processes.stream().allMatch(ClientProcess::isIdle)
                && subscribers.stream().allMatch(SimSubscriber::isCurrent)
                && status.hasConverged();
    }

    @Override
    public String checker() {
        return SimSubscriber.CHECKER;
    }

    @Override
    public String toString() {
        return "no convergence: " + subscribers + ", and " + status;
    }
}
