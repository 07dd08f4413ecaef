package io.latchkey.zab.sim;

import io.latchkey.zab.codec.QuorumNode;
import io.latchkey.zab.core.Effects;
import io.latchkey.zab.core.Invariants;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.SnapshotHandle;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.engine.Replica;
import io.latchkey.zab.runtime.peers.PeerLinks;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayDeque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One server: the production core, engine and client port on a simulated disk, network and clock. */
final class SimNode implements Effects, SimNetwork.End, SimDisk.Listener {
    static final int TICK_MS = 20;

    private static final long NO_EPOCH = -1;

    private final Simulation sim;
    private final int index;
    private final ZabConfig config;
    private final SimRandom random;
    private final WallClock wallClock;
    private final SimDisk disk;
    private final ArrayDeque<Runnable> deferred = new ArrayDeque<>();
    private final ArrayDeque<Proposal> deliveries = new ArrayDeque<>();
    private @Nullable Zab zab;
    private @Nullable SimEngine engine; // Of the current or last run.
    private @Nullable SimClientPort clientPort;
    private final DriftingTicks ticks;
    private final SimRepair repair;
    private final SimSnapshots snapshots;
    private final SimWrites writes;
    private long incarnation;
    private boolean ticked; // in this incarnation
    private boolean paused;
    private int effectsUntilCrash = -1;
    private long reportedTicket;
    private Program program;
    private boolean drainDue;
    private long ledEpoch = NO_EPOCH; // According to the effects drained so far.
    private long lastProposed;

    SimNode(Simulation sim, int index, ZabConfig config) {
        this.sim = sim;
        this.index = index;
        this.config = config;
        random = SimRandom.of(sim.setup().seed(), SimRandom.Of.NODE, index);
        wallClock = new WallClock(sim.clock(), random);
        ticks = new DriftingTicks(random);
        disk = new SimDisk(
                sim.clock(), SimRandom.of(sim.setup().seed(), SimRandom.Of.DISK, index), SimSectors.of(sim, index));
        program = sim.versions().first();
        disk.setProgram(program);
        repair = new SimRepair(sim, this);
        snapshots = new SimSnapshots(sim, this, random);
        writes = new SimWrites(sim, this);
    }

    Simulation sim() {
        return sim;
    }

    int id() {
        return config.self();
    }

    int index() {
        return index;
    }

    ZabConfig config() {
        return config;
    }

    WallClock wallClock() {
        return wallClock;
    }

    SimDisk disk() {
        return disk;
    }

    DataTree tree() {
        return engine == null ? DataTree.empty() : engine.replica().tree();
    }

    SimRepair repair() {
        return repair;
    }

    SimSnapshots snapshots() {
        return snapshots;
    }

    /** Returns the core of a running server. */
    Zab zab() {
        if (zab == null) {
            throw new IllegalStateException("node " + id() + " is down");
        }
        return zab;
    }

    @Override
    public boolean isUp() {
        return zab != null;
    }

    SimEngine engine() {
        return Objects.requireNonNull(engine, "the server has never been started");
    }

    SimClientPort clientPort() {
        return Objects.requireNonNull(clientPort, "the server has never been started");
    }

    /** Returns whether these event loops belong to the current run. */
    boolean isRunning(SimVertx loops) {
        return zab != null && clientPort().vertx() == loops;
    }

    Program program() {
        return program;
    }

    /** Sets the version for the next start. */
    void setProgram(Program next) {
        program = next;
        disk.setProgram(next);
    }

    @Override
    public boolean isCompatibleWith(int peer) {
        return program.isCompatibleWith(sim.nodes().get(peer).program);
    }

    boolean isLeading() {
        return zab != null && zab.role() == Role.LEADING && zab.phase() == Phase.BROADCAST;
    }

    boolean isServing() {
        return zab != null && zab.phase() == Phase.BROADCAST;
    }

    /** Starts the process, unless its disk is full, because startup writes to it. */
    void start() {
        if (disk.queue().isFull()) {
            sim.rareStates().saw(RareState.START_ON_FULL_DISK);
            return;
        }
        if (sim.mutation().treatsCorruptionAsTorn() && disk.isCorrupt()) {
            disk.truncateAtCorruption();
        }
        if (repair.delaysStart()) {
            return;
        }
        SimSectors.Found found = disk.open();
        if (found == SimSectors.Found.TOO_NEW) {
            sim.rareStates().saw(RareState.DISK_TOO_NEW);
            return;
        }
        if (found == SimSectors.Found.DAMAGED) {
            sim.rareStates().saw(RareState.DISK_SET_ASIDE);
            replaceDisk();
            disk.open();
        }
        incarnation++;
        ticked = false;
        reportedTicket = 0;
        DataTree tree = disk.recoverTree();
        sim.checkers().onStart(this, tree);
        writes.onStart();
        long freshLabel = incarnation * sim.nodes().size() + index + 1;
        zab = new Zab(
                config,
                sim.mutation()
                        .onRecover(this, disk.recover())
                        .labelled(freshLabel)
                        .withConfig(QuorumNode.of(tree)));
        engine = new SimEngine(sim, this, zab, tree);
        SimRandom loops = SimRandom.of(sim.setup().seed(), SimRandom.Of.EVENT_LOOPS, freshLabel);
        clientPort = new SimClientPort(sim, this, loops);
        clientPort.start(sim, this, loops.next());
        drain();
        if (zab != null) {
            sim.network().onStart(index);
            ticks.start(sim.clock().nowMs());
            scheduleTick(incarnation);
        }
    }

    void crash() {
        RareStateDetector detector = sim.checkers().detector();
        detector.onCrashing(this, effectsUntilCrash == 0, !ticked);
        zab = null;
        incarnation++;
        paused = false;
        snapshots.onCrash();
        drainDue = false;
        effectsUntilCrash = -1;
        deferred.clear();
        deliveries.clear();
        ledEpoch = NO_EPOCH;
        SimDisk.Loss loss = disk.crash(sim.mutation().ignoresChecksums());
        detector.onPowerLost(loss);
        sim.network().onCrash(index);
        clientPort().onCrash();
        sim.checkers().onCrash(this);
        detector.onCrashed();
    }

    /** Replaces the disk with an empty one while the process is down. */
    void replaceDisk() {
        sim.checkers().onDiskReplaced(this);
        disk.replace();
    }

    void crashIfUp() {
        if (zab != null) {
            crash();
        }
    }

    /** Crashes the process after this many more effects, even in the middle of a drain. */
    void crashAfterEffects(int effects) {
        effectsUntilCrash = effects;
    }

    void pause() {
        paused = zab != null;
    }

    void resume() {
        paused = false;
        if (zab != null && !deferred.isEmpty()) {
            sim.checkers().detector().onResumed(this);
        }
        while (!deferred.isEmpty() && zab != null && !paused) {
            deferred.remove().run();
        }
    }

    private void scheduleTick(long startedIn) {
        sim.clock().after(ticks.delayMs(sim.clock().nowMs()), () -> {
            if (incarnation != startedIn) {
                return;
            }
            if (!paused) { // a paused process does not catch up on missed ticks
                ticked = true;
                step(() -> {
                    engine().onTick();
                    snapshots.purge();
                });
            }
            scheduleTick(startedIn);
            sim.leases().afterTick(this);
        });
    }

    /** Returns the earliest time of a future tick, where 1 is the next. */
    long earliestTickMs(long tick) {
        return ticks.earliestMs(tick);
    }

    /** Runs an input now, or when the process resumes. */
    void step(Runnable input) {
        long startedIn = incarnation;
        if (zab == null) {
            return;
        }
        if (paused) {
            deferred.add(() -> {
                if (incarnation == startedIn) {
                    stepNow(input);
                }
            });
            return;
        }
        stepNow(input);
    }

    private void stepNow(Runnable input) {
        sim.countStep();
        input.run();
        if (random.oneIn(3)) { // otherwise this step and the next form one batch
            drain();
        } else if (!drainDue) {
            drainDue = true;
            after(0, () -> {
                drainDue = false;
                drain();
            });
        }
    }

    /** Schedules an action, which is dropped if the process crashes first. */
    void after(long delayMs, Runnable action) {
        long startedIn = incarnation;
        sim.clock().after(delayMs, () -> {
            if (incarnation == startedIn) {
                action.run();
            }
        });
    }

    /** Runs a task of an event loop after a delay, or later if the process is paused by then. */
    void afterWhenRunning(long delayMs, Runnable task) {
        long startedIn = incarnation;
        sim.clock().after(delayMs, () -> {
            if (incarnation == startedIn && paused) {
                deferred.add(task);
            } else if (incarnation == startedIn) {
                task.run();
            }
        });
    }

    /** Ends a turn, in the order of {@code EngineLoop.dispatchEffects}. */
    void drain() {
        if (zab == null) {
            return;
        }
        Replica replica = engine().replica();
        PeerLinks links = engine().links().peerLinks();
        do {
            zab.outbox().drainTo(this);
            deliverAll();
            if (effectsUntilCrash == 0) {
                links.flush();
                crash();
                return;
            }
            sim.checkers().onDrained(this);
            engine().sendWaiting();
        } while (!zab.outbox().isEmpty());
        replica.endTurn();
        links.flush();
        replica.publish();
    }

    /** Shows a proposal to the checkers when it first leaves the leader that created it. */
    private void onOutgoing(Proposal proposal) {
        if (Zxid.epoch(proposal.zxid()) == ledEpoch && proposal.zxid() > lastProposed) {
            lastProposed = proposal.zxid();
            sim.checkers().onProposed(this, proposal);
            sim.atlas().onProposed(proposal);
        }
    }

    /** Counts an effect. Returns false if the process has crashed before it. */
    private boolean alive() {
        if (effectsUntilCrash > 0) {
            effectsUntilCrash--;
        }
        return effectsUntilCrash != 0;
    }

    @Override
    public void onLinkUp(int peer, long link) {
        step(() -> {
            drain(); // like the engine: messages for a lost link must not go to the next one
            if (zab == null) {
                return;
            }
            engine().links().up(sim.nodes().get(peer), link);
            zab().onLinkUp(sim.idOf(peer));
        });
    }

    @Override
    public void onLinkDown(int peer, long link) {
        step(() -> {
            drain();
            if (zab != null && engine().links().down(sim.nodes().get(peer), link)) {
                zab().onLinkDown(sim.idOf(peer));
            }
        });
    }

    void receive(int from, long epoch, Message m) {
        Message received = sim.mutation().onReceive(this, from, m);
        if (received != null) {
            sim.coverage().add(received, epoch, zab());
            sim.checkers().onReceive(this, from, received);
            zab().onMessage(from, received);
            sim.mutation().afterReceive(this, from, received);
        }
    }

    // Effects.

    @Override
    public void send(int to, Message message) {
        if (!alive()) {
            return;
        }
        deliverAll();
        if (message instanceof Message.Propose propose) {
            onOutgoing(propose.proposal());
        }
        engine().links().send(to, message);
    }

    @Override
    public void append(long ticket, Proposal proposal) {
        if (alive()) {
            onOutgoing(proposal);
            if (sim.mutation().appliesUncommitted(this)) {
                deliveries.add(proposal);
            }
            writes.append(ticket, proposal);
        }
    }

    @Override
    public void truncate(long ticket, long keepTo) {
        if (alive()) {
            writes.truncate(ticket, keepTo);
        }
    }

    @Override
    public void install(long ticket, long zxid, SnapshotHandle image) {
        if (alive()) {
            writes.install(ticket, zxid, image);
        }
    }

    @Override
    public void storeEpochs(long ticket, long acceptedEpoch, long currentEpoch, long label) {
        if (alive()) {
            writes.storeEpochs(ticket, acceptedEpoch, currentEpoch, label);
        }
    }

    @Override
    public void onDurable(long ticket) {
        step(() -> {
            if (ticket > reportedTicket) {
                reportedTicket = ticket;
                zab().onDurable(ticket);
            }
        });
    }

    @Override
    public boolean onSyncFailed() {
        sim.rareStates().saw(disk.queue().isFull() ? RareState.DISK_FULL : RareState.SYNC_FAILED);
        if (sim.mutation().survivesFailedSync()) {
            return true;
        }
        sim.clock().after(0, this::crashIfUp);
        return false;
    }

    @Override
    public void deliver(Proposal committed) {
        if (alive()) {
            deliveries.add(committed);
        }
    }

    private void deliverAll() {
        while (!deliveries.isEmpty()) {
            Proposal p = deliveries.remove();
            Proposal next = deliveries.peek();
            if (next != null && sim.mutation().swapsDeliveries(this)) {
                deliveries.remove();
                deliveries.addFirst(p);
                p = next;
            }
            sim.checkers().onDeliver(this, p);
            engine().replica().deliver(sim.mutation().onDeliver(this, p));
            sim.checkers().onApplied(this, tree().digest());
        }
    }

    @Override
    public void restore(long zxid, SnapshotHandle image) {
        if (alive()) {
            deliverAll();
            engine().replica().restore(Snapshots.tree(image));
            sim.checkers().onRestore(this, zxid, tree().digest());
        }
    }

    @Override
    public void sendSnapshot(int to, long session) {
        deliverAll();
        DataTree tree = tree();
        long zxid = sim.mutation().labelsSnapshot(this, tree.zxid());
        sim.stats().snaps++;
        send(to, new Message.Snap(session, zxid, Snapshots.image(tree), QuorumNode.of(tree)));
    }

    @Override
    public void reconfigured(QuorumConfig latest) {}

    @Override
    public void leaderRejected(int leader, long zxid) {
        Invariants.that(false, "a committed proposal is never truncated");
    }

    @Override
    public void confirmed(long round) {
        if (alive()) {
            deliverAll();
            engine().replica().confirmed(round);
        }
    }

    @Override
    public void roleChanged(Role role, Phase phase, long epoch, int leader) {
        if (alive()) {
            deliverAll();
            sim.mutation().onRoleChanged(this);
            ledEpoch = role == Role.LEADING && phase == Phase.BROADCAST ? epoch : NO_EPOCH;
            lastProposed = Zxid.NONE;
            engine().replica().roleChanged(role, phase, epoch, leader);
            sim.checkers().onRoleChanged(this, role, phase, epoch);
        }
    }

    @Override
    public String toString() {
        return "node " + id() + (zab == null ? " down" : " " + zab.status());
    }
}
