package io.latchkey.zab.sim;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigRelease;
import io.latchkey.client.ConfigView;
import io.latchkey.client.LockClient;
import io.latchkey.zab.core.Zxid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Publishes releases of several keys while other applications subscribe to them. A subscriber must see only whole,
 * committed releases, in order, and must end up with the last one.
 */
final class ReleaseWorkload implements Workload {
    private static final String CHECKER = "Releases";
    private static final String NAMESPACE = "orders";
    private static final List<String> KEYS = List.of("a", "b", "c");
    private static final int CHECK_INTERVAL_MS = 50;
    private static final int FIRST_READER = 40_000;

    private final Simulation sim;
    private final SimRandom random;
    private final Verdict verdict;
    private final List<ClientProcess> processes = new ArrayList<>();
    private final List<Subscriber> subscribers = new ArrayList<>();
    private boolean working = true;
    private boolean faulty = true;
    private int lastRelease;

    ReleaseWorkload(Simulation sim) {
        this.sim = sim;
        random = SimRandom.of(sim.setup().seed(), SimRandom.Of.WORKLOADS, 1);
        verdict = new Verdict(sim.clock());
    }

    @Override
    public void start() {
        for (int i = random.between(1, 2); i > 0; i--) {
            ClientProcess process = newProcess();
            process.connect(
                    random.between(1_500, 4_000), client -> publishLater(process, ConfigClient.sharing(client)));
        }
        for (int i = random.between(1, 3); i > 0; i--) {
            Subscriber subscriber = new Subscriber(newProcess());
            subscribers.add(subscriber);
            subscriber.process.connect(random.between(1_500, 4_000), subscriber::subscribe);
        }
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
            process.await(release.publish(), (zxid, failure) -> publishLater(process, client));
        });
    }

    private Map<String, String> committedAt(long zxid) {
        Map<String, String> values = new TreeMap<>();
        for (String key : KEYS) {
            String value = sim.keyVersions().valueAt("/config/" + NAMESPACE + "/" + key, zxid);
            if (value != null) {
                values.put(key, value);
            }
        }
        return values;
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
                && subscribers.stream().allMatch(Subscriber::isCurrent);
    }

    @Override
    public String checker() {
        return CHECKER;
    }

    @Override
    public String toString() {
        return "the last release is " + committedAt(Long.MAX_VALUE) + ", and the subscribers have " + subscribers;
    }

    private final class Subscriber {
        private final ClientProcess process;
        private @Nullable ConfigView view;
        private long lastZxid;

        Subscriber(ClientProcess process) {
            this.process = process;
        }

        void subscribe(LockClient client) {
            ConfigView opened = ConfigClient.sharing(client).view(NAMESPACE);
            view = opened;
            opened.onChange(change -> process.checked(() -> check(opened)));
            checkLater(opened);
            injectFaultLater();
        }

        /** A view that has missed a release calls no listener. */
        private void checkLater(ConfigView opened) {
            process.later(CHECK_INTERVAL_MS, () -> {
                check(opened);
                checkLater(opened);
            });
        }

        private void check(ConfigView opened) {
            long zxid = opened.zxid();
            sim.rareStates().sawIf(lastZxid > 0 && zxid > lastZxid, RareState.RELEASE_PUSHED);
            Map<String, String> values = opened.snapshot();
            verdict.that(
                    values.equals(committedAt(zxid)),
                    CHECKER,
                    () -> "a view has " + values + " at " + Zxid.toString(zxid) + " instead of " + committedAt(zxid));
            verdict.that(zxid >= lastZxid, CHECKER, () -> "a view went back to " + Zxid.toString(zxid));
            lastZxid = zxid;
        }

        private void injectFaultLater() {
            process.later(random.between(1, 3_000), () -> {
                if (!faulty) {
                    return;
                }
                injectFaultLater();
                if (random.oneIn(3)) {
                    process.process().pause();
                    sim.clock().after(random.between(100, 6_000), process.process()::resume);
                } else {
                    process.disconnect();
                }
            });
        }

        boolean isCurrent() {
            return view != null
                    && view.state() == ConfigView.State.LIVE
                    && view.snapshot().equals(committedAt(Long.MAX_VALUE));
        }

        @Override
        public String toString() {
            return view == null ? "no view" : view.state() + " " + view.snapshot();
        }
    }
}
