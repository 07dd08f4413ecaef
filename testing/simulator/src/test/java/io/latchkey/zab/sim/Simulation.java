package io.latchkey.zab.sim;

import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.core.Zxid;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One run: an ensemble, its clients, and faults; then the final checks, without faults, in which everything must come
 * good.
 */
final class Simulation {
    private static final int ID_STEP = 28;

    private final Plan plan;
    private final QuorumConfig initialConfig;
    private final Versions versions;
    private final FaultAtlas atlas = new FaultAtlas(this);
    private final SimClock clock = new SimClock();
    private final Mutation mistake;
    private final List<SimNode> nodes = new ArrayList<>();
    private final @Nullable SimNode[] nodesById = new SimNode[Member.ID_MAX + 1];
    private final SimNetwork network;
    private final Checkers checkers;
    private final ClientHistory clientHistory;
    private final List<SimClient> clientList = new ArrayList<>();
    private final LockHistory lockHistory;
    private final KeyVersions keyVersions;
    private final List<SimLocker> lockers = new ArrayList<>();
    private final List<Workload> workloads;
    private final Limits limits;
    private final SimStats stats = new SimStats();
    private final RareStates rareStates = new RareStates();
    private final Coverage coverage;
    private int asked;

    Simulation(Setup setup, Mutation mistake, boolean covers) {
        this(Plan.of(setup), mistake, covers);
    }

    Simulation(Plan plan, Mutation mistake, boolean covers) {
        this(plan, mistake, covers, false);
    }

    /** With the limits that servers have unless told otherwise, not with short ones. */
    static Simulation asShipped(Setup setup) {
        return new Simulation(Plan.of(setup), Mutation.NONE, false, true);
    }

    private Simulation(Plan plan, Mutation mistake, boolean covers, boolean asShipped) {
        this.plan = plan;
        this.mistake = mistake;
        limits = Limits.of(setup().seed());
        versions = new Versions(this);
        SimRandom dice = SimRandom.of(setup().seed(), SimRandom.Of.SHAPE, 0);
        int size = setup().size() + plan.spares();
        coverage = new Coverage(covers);
        clientHistory = new ClientHistory(this);
        lockHistory = new LockHistory(this);
        keyVersions = new KeyVersions(new Verdict(clock));
        int[] ids = new int[size];
        for (int i = 0; i < size; i++) {
            ids[i] = 1 + i * ID_STEP + dice.below(ID_STEP);
        }
        initialConfig = config(ids);
        int historyKeep = dice.oneIn(2) ? 0 : dice.below(setup().profile().historyKeepMax());
        long epochTxnsMax = dice.oneIn(8) ? dice.between(5, 300) : Zxid.COUNTER_MAX;
        long epochStart = !asShipped && epochTxnsMax % 2 == 0 && epochTxnsMax < 256 ? Zxid.LATE_START : 0;
        checkers = new Checkers(this, size, epochStart);
        long diffBytesMax = historyKeep % 4 == 3 ? 1_000 : Long.MAX_VALUE;
        for (int i = 0; i < size; i++) {
            ZabConfig hasty = new ZabConfig(
                    ids[i], initialConfig, 3, 30, 80, 25, historyKeep, diffBytesMax, epochTxnsMax, epochStart);
            SimNode node = new SimNode(this, i, asShipped ? ZabConfig.of(ids[i], initialConfig) : hasty);
            nodes.add(node);
            nodesById[ids[i]] = node;
        }
        network = new SimNetwork(clock, setup().seed(), rareStates, nodes.toArray(SimNetwork.End[]::new));
        if (!asShipped && dice.oneIn(4)) {
            network.setDelays(dice.between(1, 200), dice.between(1, 300));
        }
        plan.clients().forEach(number -> clientList.add(new SimClient(this, number)));
        plan.lockers().forEach(number -> lockers.add(new SimLocker(this, number)));
        workloads = lockers.isEmpty() ? List.of() : Workload.of(this);
    }

    /** Of the first servers; what is left over are spares. */
    private QuorumConfig config(int[] ids) {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < setup().size(); i++) {
            members.add(i < setup().nodes() ? Member.voter(ids[i], "") : Member.observer(ids[i], ""));
        }
        return QuorumConfig.of(members);
    }

    /** @throws SimFailure if a checker finds something; any other error counts as found too */
    SimStats run() {
        start();
        FaultInjector injector = new FaultInjector(this);
        injector.start(plan.plannedFaults());
        SimRandom snapshots = SimRandom.of(setup().seed(), SimRandom.Of.SNAPSHOTS, 0);
        scheduleSnapshots(snapshots, snapshots.between(100, setup().profile().snapshotEveryMaxMs()));
        clock.runUntil(plan.faultMs());
        injector.endFaults();
        new FinalChecks(this).run();
        Verdict.checkLog();
        stats.seeds = 1;
        stats.simulatedMs = clock.nowMs();
        stats.committed = checkers.deliveries().size();
        return stats;
    }

    /** Servers and clients begin, and there are no faults. */
    void start() {
        LoggedErrors.take(); // Discards what a failed run on this thread has left.
        nodes.forEach(SimNode::start);
        clientList.forEach(SimClient::start);
        lockers.forEach(SimLocker::start);
        workloads.forEach(Workload::start);
    }

    private void scheduleSnapshots(SimRandom dice, int everyMs) {
        clock.after(dice.between(1, 2 * everyMs), () -> {
            dice.of(nodes).snapshots().take();
            scheduleSnapshots(dice, everyMs);
        });
    }

    Setup setup() {
        return plan.setup();
    }

    List<SimClient> clientList() {
        return clientList;
    }

    List<SimLocker> lockers() {
        return lockers;
    }

    Limits limits() {
        return limits;
    }

    List<Workload> workloads() {
        return workloads;
    }

    LockHistory locks() {
        return lockHistory;
    }

    KeyVersions keyVersions() {
        return keyVersions;
    }

    /** Whether a client may ask for one more operation. */
    boolean mayAsk() {
        return asked < plan.operationsMax();
    }

    void countOperation() {
        asked++;
    }

    ClientHistory clients() {
        return clientHistory;
    }

    /** Equal for two runs that did the same. */
    long trace() {
        return clock.trace() * 31 + checkers.deliveries().size();
    }

    SimClock clock() {
        return clock;
    }

    Mutation mistake() {
        return mistake;
    }

    List<SimNode> nodes() {
        return nodes;
    }

    SimNode node(int id) {
        SimNode node = nodesById[id];
        if (node == null) {
            throw new IllegalArgumentException("no server " + id);
        }
        return node;
    }

    int idOf(int index) {
        return nodes.get(index).id();
    }

    SimNetwork network() {
        return network;
    }

    Checkers checkers() {
        return checkers;
    }

    SimStats stats() {
        return stats;
    }

    /** What every server is started with. */
    QuorumConfig initialConfig() {
        return initialConfig;
    }

    Versions versions() {
        return versions;
    }

    FaultAtlas atlas() {
        return atlas;
    }

    RareStates rareStates() {
        return rareStates;
    }

    Coverage coverage() {
        return coverage;
    }

    void countStep() {
        stats.steps++;
    }
}
