package io.latchkey.zab.sim;

import io.latchkey.zab.codec.QuorumNode;
import io.latchkey.zab.core.Effects;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.SnapshotHandle;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** One server: the real core, a simulated disk, and what the runtime does around them. */
final class SimNode implements Effects, SimNetwork.End, SimDisk.Listener {
    static final int TICK_MS = 20;

    private final Simulation sim;
    private final int index;
    private final ZabConfig config;
    private final SimRandom dice;
    private final WallClock wallClock;
    private final SimDisk disk;
    private final SimLinks links;
    private final ArrayDeque<Runnable> deferred = new ArrayDeque<>();
    private final ArrayDeque<Proposal> deliveries = new ArrayDeque<>();
    private @Nullable Zab zab;
    private SimService service;
    private DataTree tree = DataTree.empty();
    private final DriftingTicks ticks;
    private final SimRepair repair;
    private final SimSnapshots snapshots;
    private final SimWrites writes;
    private final SimIdleReport idleReport;
    private long life;
    private boolean ticked; // in this life
    private boolean paused;
    private int effectsUntilCrash = -1;
    private long reportedTicket;
    private Program program;
    private boolean drainDue;

    /** @param nodes how many there are, members or not */
    SimNode(Simulation sim, int index, int nodes, ZabConfig config) {
        this.sim = sim;
        this.index = index;
        this.config = config;
        dice = SimRandom.of(sim.setup().seed(), SimRandom.Of.NODE, index);
        wallClock = new WallClock(sim.clock(), dice);
        ticks = new DriftingTicks(dice);
        disk = new SimDisk(
                sim.clock(), SimRandom.of(sim.setup().seed(), SimRandom.Of.DISK, index), SimSectors.of(sim, index));
        program = sim.versions().first();
        disk.setProgram(program);
        service = new SimService(sim, this);
        repair = new SimRepair(sim, this);
        snapshots = new SimSnapshots(sim, this, dice);
        writes = new SimWrites(sim, this);
        links = new SimLinks(sim, this, nodes);
        idleReport = new SimIdleReport(SimRandom.of(sim.setup().seed(), SimRandom.Of.PATIENCE, index), links::send);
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
        return tree;
    }

    SimRepair repair() {
        return repair;
    }

    /** The links to the other servers, as the engine knows them. */
    SimLinks links() {
        return links;
    }

    SimSnapshots snapshots() {
        return snapshots;
    }

    /** The core of a node that is up. */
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

    SimService service() {
        return service;
    }

    Program program() {
        return program;
    }

    /** The one that is started next. */
    void setProgram(Program next) {
        program = next;
        disk.setProgram(next);
    }

    @Override
    public boolean speaksWith(int peer) {
        return program.speaksWith(sim.nodes().get(peer).program);
    }

    boolean isLeading() {
        return zab != null && zab.role() == Role.LEADING && zab.phase() == Phase.BROADCAST;
    }

    boolean isServing() {
        return zab != null && zab.phase() == Phase.BROADCAST;
    }

    /** The process starts, unless its disk is full: a start writes. */
    void start() {
        if (disk.queue().isFull()) {
            sim.rareStates().saw(RareState.START_ON_FULL_DISK);
            return;
        }
        if (sim.mistake().takesDamageForTorn() && disk.isDamaged()) {
            disk.cutAtDamage();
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
        life++;
        ticked = false;
        links.clear();
        reportedTicket = 0;
        tree = disk.recoverTree();
        service = new SimService(sim, this);
        sim.checkers().onStart(this);
        writes.onStart();
        long freshLabel = life * sim.nodes().size() + index + 1;
        zab = new Zab(
                config,
                sim.mistake()
                        .onRecover(this, disk.recover())
                        .labelled(freshLabel)
                        .withConfig(QuorumNode.of(tree)));
        drain();
        if (zab != null) {
            sim.network().onStart(index);
            ticks.start(sim.clock().nowMs());
            scheduleTick(life);
        }
    }

    void crash() {
        RareStateDetector sightings = sim.checkers().sightings();
        sightings.onDies(this, effectsUntilCrash == 0, !ticked);
        zab = null;
        life++;
        paused = false;
        snapshots.onCrash();
        drainDue = false;
        effectsUntilCrash = -1;
        deferred.clear();
        deliveries.clear();
        idleReport.onCrash();
        SimDisk.Loss loss = disk.crash(sim.mistake().ignoresChecksums());
        sightings.onPowerLost(loss);
        sim.network().onCrash(index);
        service.onCrash();
        sim.checkers().onCrash(this);
        sightings.onCrashed();
    }

    /** Another disk takes the place of this one's, an empty one. The process is down. */
    void replaceDisk() {
        sim.checkers().onDiskReplaced(this);
        disk.replace();
    }

    void crashIfUp() {
        if (zab != null) {
            crash();
        }
    }

    /** The process dies after that many more effects, in the middle of a drain if need be. */
    void crashAfterEffects(int effects) {
        effectsUntilCrash = effects;
    }

    void pause() {
        paused = zab != null;
    }

    void resume() {
        paused = false;
        if (zab != null && !deferred.isEmpty()) {
            sim.checkers().sightings().onResumed(this);
        }
        while (!deferred.isEmpty() && zab != null && !paused) {
            deferred.remove().run();
        }
    }

    private void scheduleTick(long of) {
        sim.clock().after(ticks.delayMs(sim.clock().nowMs()), () -> {
            if (life != of) {
                return;
            }
            if (!paused) { // a process that stands still does not count the ticks that it misses
                ticked = true;
                step(() -> {
                    idleReport.onTick();
                    zab().onTick();
                    zab().limitHistory(config.diffBytesMax());
                    service.onTick();
                    snapshots.purge();
                });
            }
            scheduleTick(of);
        });
    }

    /** Something happens to this process: now, or when it runs again. */
    void step(Runnable input) {
        long of = life;
        if (zab == null) {
            return;
        }
        if (paused) {
            deferred.add(() -> {
                if (life == of) {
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
        if (dice.oneIn(3)) { // otherwise this step and the next make one batch
            drain();
        } else if (!drainDue) {
            drainDue = true;
            after(0, () -> {
                drainDue = false;
                drain();
            });
        }
    }

    /** Unless the process dies meanwhile. */
    void after(long delayMs, Runnable action) {
        long of = life;
        sim.clock().after(delayMs, () -> {
            if (life == of) {
                action.run();
            }
        });
    }

    void drain() {
        if (zab == null) {
            return;
        }
        zab.outbox().drainTo(this);
        deliverAll();
        if (effectsUntilCrash == 0) {
            crash();
        } else {
            sim.checkers().onDrained(this);
            service.resume();
        }
    }

    /** Counts an effect; false if the process has died before it. */
    private boolean alive() {
        if (effectsUntilCrash > 0) {
            effectsUntilCrash--;
        }
        return effectsUntilCrash != 0;
    }

    @Override
    public void onLinkUp(int peer, long link) {
        step(() -> {
            drain(); // as the engine does: what was said to a lost link must not go to the next one
            if (zab == null) {
                return;
            }
            links.up(peer, link);
            idleReport.onLinkChanged(sim.idOf(peer));
            zab().onLinkUp(sim.idOf(peer), sim.nodes().get(peer).program.commitsIfDurable());
        });
    }

    @Override
    public void onLinkDown(int peer, long link) {
        step(() -> {
            drain();
            if (zab != null && links.down(peer, link)) {
                idleReport.onLinkChanged(sim.idOf(peer));
                zab().onLinkDown(sim.idOf(peer));
            }
        });
    }

    void receive(int from, long epoch, Message m) {
        step(() -> {
            Message received = sim.mistake().onReceive(this, from, m);
            if (received != null) {
                sim.coverage().add(received, epoch, zab());
                sim.checkers().onReceive(this, from, received);
                zab().onMessage(from, received);
                sim.mistake().afterReceive(this, from, received);
            }
        });
    }

    // Effects.

    @Override
    public void send(int to, Message message) {
        if (!alive()) {
            return;
        }
        deliverAll();
        idleReport.send(to, message);
    }

    @Override
    public void append(long ticket, Proposal proposal) {
        if (alive()) {
            if (sim.mistake().appliesUncommitted(this)) {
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
        if (sim.mistake().survivesFailedSync()) {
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
            if (next != null && sim.mistake().swapsDeliveries(this)) {
                deliveries.remove();
                deliveries.addFirst(p);
                p = next;
            }
            sim.checkers().onDeliver(this, p);
            tree = service.onDeliver(p);
            sim.checkers().onApplied(this, tree.digest());
            service.onDelivered(); // one by one: a read between two writes sees the tree between them
        }
    }

    @Override
    public void restore(long zxid, SnapshotHandle image) {
        if (alive()) {
            deliverAll();
            tree = Snapshots.tree(image);
            service.onRestore();
            sim.checkers().onRestore(this, zxid, tree.digest());
        }
    }

    @Override
    public void sendSnapshot(int to, long session) {
        deliverAll();
        long zxid = sim.mistake().labelsSnapshot(this, tree.zxid());
        sim.stats().snaps++;
        send(to, new Message.Snap(session, zxid, Snapshots.image(tree), QuorumNode.of(tree)));
    }

    @Override
    public void reconfigured(QuorumConfig latest) {}

    @Override
    public void confirmed(long round) {
        if (alive()) {
            deliverAll();
            service.syncs().confirmed(round);
        }
    }

    @Override
    public void roleChanged(Role role, Phase phase, long epoch, int leader) {
        if (alive()) {
            deliverAll();
            sim.mistake().onRoleChanged(this);
            service.onRoleChanged(role, phase);
            sim.checkers().onRoleChanged(this, role, phase, epoch);
        }
    }

    @Override
    public String toString() {
        return "node " + id() + (zab == null ? " down" : " " + zab.status());
    }
}
