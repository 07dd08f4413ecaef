package io.latchkey.zab.sim;

import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.core.Zxid;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One run: a cluster, its clients and the faults, followed by a fault-free phase in which everything must recover. */
final class Simulation {
    private static final int ID_STEP = 28;

    private final Plan plan;
    private final QuorumConfig initialConfig;
    private final Versions versions;
    private final FaultAtlas atlas = new FaultAtlas(this);
    private final SimClock clock = new SimClock();
    private final LeaseDeadlines leases = new LeaseDeadlines(clock);
    private final Mutation mutation;
    private final List<SimNode> nodes = new ArrayList<>();
    private final @Nullable SimNode[] nodesById = new SimNode[Member.ID_MAX + 1];
    private final SimNetwork network;
    private final Checkers checkers;
    private final ClientHistory clientHistory;
    private final List<SimClient> clientList = new ArrayList<>();
    private final LockHistory lockHistory;
    private final KeyVersions keyVersions;
    private final PublishedValues published = new PublishedValues();
    private final List<SimLocker> lockers = new ArrayList<>();
    private final List<Workload> workloads;
    private final Limits limits;
    private final SimStats stats = new SimStats();
    private final RareStates rareStates = new RareStates();
    private final Coverage coverage;
    private int operations;

    Simulation(Setup setup, Mutation mutation, boolean tracksCoverage) {
        this(Plan.of(setup), mutation, tracksCoverage);
    }

    Simulation(Plan plan, Mutation mutation, boolean tracksCoverage) {
        this(plan, mutation, tracksCoverage, false);
    }

    /** Creates a run with the servers' default limits instead of the shortened ones. */
    static Simulation asShipped(Setup setup) {
        return new Simulation(Plan.of(setup), Mutation.NONE, false, true);
    }

    private Simulation(Plan plan, Mutation mutation, boolean tracksCoverage, boolean asShipped) {
        this.plan = plan;
        this.mutation = mutation;
        limits = Limits.of(setup().seed());
        versions = new Versions(this);
        SimRandom random = SimRandom.of(setup().seed(), SimRandom.Of.SHAPE, 0);
        int size = setup().size() + plan.spares();
        coverage = new Coverage(tracksCoverage);
        clientHistory = new ClientHistory(this);
        lockHistory = new LockHistory(this);
        keyVersions = new KeyVersions(new Verdict(clock));
        int[] ids = new int[size];
        for (int i = 0; i < size; i++) {
            ids[i] = 1 + i * ID_STEP + random.below(ID_STEP);
        }
        initialConfig = config(ids);
        int historyKeep = random.oneIn(2) ? 0 : random.below(setup().profile().historyKeepMax());
        long epochTxnsMax = random.oneIn(8) ? random.between(5, 300) : Zxid.COUNTER_MAX;
        long epochStart = !asShipped && epochTxnsMax % 2 == 0 && epochTxnsMax < 256 ? Zxid.LATE_START : 0;
        checkers = new Checkers(this, size, epochStart);
        long diffBytesMax = historyKeep % 4 == 3 ? 1_000 : Long.MAX_VALUE;
        for (int i = 0; i < size; i++) {
            ZabConfig shortTimeouts = new ZabConfig(
                    ids[i], initialConfig, 3, 30, 80, 25, historyKeep, diffBytesMax, epochTxnsMax, epochStart);
            SimNode node = new SimNode(this, i, asShipped ? ZabConfig.of(ids[i], initialConfig) : shortTimeouts);
            nodes.add(node);
            nodesById[ids[i]] = node;
        }
        network = new SimNetwork(clock, setup().seed(), rareStates, nodes.toArray(SimNetwork.End[]::new));
        if (!asShipped && random.oneIn(4)) {
            network.setDelays(random.between(1, 200), random.between(1, 300));
        }
        plan.clients().forEach(number -> clientList.add(new SimClient(this, number)));
        plan.lockers().forEach(number -> lockers.add(new SimLocker(this, number)));
        workloads = lockers.isEmpty() ? List.of() : Workload.of(this);
    }

    /** Returns the initial configuration. The remaining servers are spares. */
    private QuorumConfig config(int[] ids) {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < setup().size(); i++) {
            members.add(i < setup().nodes() ? Member.voter(ids[i], "") : Member.observer(ids[i], ""));
        }
        return QuorumConfig.of(members);
    }

    /**
     * @throws SimFailure if a checker detects a violation; any other error is also a failure
     */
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

    /** Starts the servers and clients, without faults. */
    void start() {
        LoggedErrors.take(); // Discards what a failed run on this thread has left.
        nodes.forEach(SimNode::start);
        clientList.forEach(SimClient::start);
        lockers.forEach(SimLocker::start);
        workloads.forEach(Workload::start);
    }

    private void scheduleSnapshots(SimRandom random, int everyMs) {
        clock.after(random.between(1, 2 * everyMs), () -> {
            random.of(nodes).snapshots().take();
            scheduleSnapshots(random, everyMs);
        });
    }

    Setup setup() {
        return plan.setup();
    }

    /** Returns whether no fault has been injected into the cluster, or is planned before the final checks. */
    boolean isFaultFree() {
        return plan.plannedFaults().isEmpty() && clock.nowMs() < plan.faultMs();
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

    LeaseDeadlines leases() {
        return leases;
    }

    PublishedValues published() {
        return published;
    }

    KeyVersions keyVersions() {
        return keyVersions;
    }

    /** Returns whether a client may request another operation. */
    boolean mayRequest() {
        return operations < plan.operationsMax();
    }

    void countOperation() {
        operations++;
    }

    ClientHistory clients() {
        return clientHistory;
    }

    /** Returns a hash that is equal for two identical runs. */
    long trace() {
        return clock.trace() * 31 + checkers.deliveries().size();
    }

    SimClock clock() {
        return clock;
    }

    Mutation mutation() {
        return mutation;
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

    /** Returns the configuration with which every server is started. */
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
