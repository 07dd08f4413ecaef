package io.latchkey.zab.sim;

import java.util.List;
import java.util.function.Consumer;

/** What can go wrong. */
enum Fault {
    CRASH(ProcessFaults::crash),
    /** In the middle of a batch of effects. */
    CRASH_IN_DRAIN(ProcessFaults::crashInDrain),
    CRASH_LEADER(ProcessFaults::crashLeader),
    CRASH_ALL(ProcessFaults::crashAll),
    BOUNCE_ALL(ProcessFaults::bounceAll),
    /** Again, among the first effects after a start, up to five times. */
    CRASH_IN_RECOVERY(ProcessFaults::crashInRecovery),
    /** While its disk writes a promise, a truncation, a snapshot or an epoch. */
    CRASH_IN_WRITE(ProcessFaults::crashInWrite),
    /** Nobody is told: links to it look alive. */
    POWER_CUT(ProcessFaults::powerCut),
    PAUSE(ProcessFaults::pause),
    /** For a little less or more than the others' patience. */
    PAUSE_LEADER(ProcessFaults::pauseLeader),
    STEP_CLOCK(ProcessFaults::stepClock),
    RESET(NetworkFaults::reset),
    CUT_PAIR(NetworkFaults::cutPair),
    /** One end of a link never learns that it is gone. */
    HALF_OPEN(NetworkFaults::halfOpen),
    /** What is connected stays so; what is not can't connect. */
    REFUSE(NetworkFaults::refuse),
    /** A minority is cut from all others. */
    ISOLATE(NetworkFaults::isolate),
    ISOLATE_LEADER(NetworkFaults::isolateLeader),
    /** Two halves that don't see each other, and one node that both see. */
    BRIDGE(NetworkFaults::bridge),
    /** Everybody sees its two neighbours only. */
    RING(NetworkFaults::ring),
    STALL_ONE_WAY(NetworkFaults::stallOneWay),
    STALL_NODE(NetworkFaults::stallNode),
    /** Nothing arrives at one node. */
    DEAFEN(NetworkFaults::deafen),
    /** Nothing arrives from one node. */
    MUTE(NetworkFaults::mute),
    /**
     * Nothing arrives for long from a node that is in phase 1 or 2, so that what it says there is stale when it does.
     */
    MUTE_IN_SYNC(NetworkFaults::muteInSync),
    /** Links are stalled one by one, and flow again in another order. */
    SWIZZLE(NetworkFaults::swizzle),
    /** Some clients can't reach some servers, and don't learn why. */
    CUT_CLIENTS(NetworkFaults::cutClients),
    SLOW_DISK(DiskFaults::slow),
    /** Up to a thousand times slower. */
    CRAWLING_DISK(DiskFaults::crawl),
    FAIL_SYNC(DiskFaults::failSync),
    REPLACE_DISK(MembershipFaults::replaceDisk),
    /** A durable record or snapshot changes: at its next start the server sets its disk aside. */
    DAMAGE_DISK(MembershipFaults::damageDisk),
    RECONFIGURE(MembershipFaults::reconfigure),
    TRANSFER(MembershipFaults::transfer),
    /** Nothing can be written until there is room again. */
    FILL_DISK(DiskFaults::fill),
    /** A server goes on with a later version of the program. */
    UPGRADE(UpgradeFaults::upgrade),
    /** A server is started with an earlier version, which may refuse its disk. */
    ROLL_BACK(UpgradeFaults::rollBack),
    /** Power is lost everywhere, and each journal may have lost records that others still have. */
    LOSE_RECORDS(LossFaults::loseRecords),
    /** A server is cut off together with its clients that hold locks. */
    PART_WITH_LOCKERS(LockFaults::partWithLockers),
    /** Clients that hold locks reach no server. */
    CUT_LOCKERS(LockFaults::cutLockers),
    /** An operator takes away the entry of somebody who holds a lock, or waits for one. */
    TAKE_LOCK_AWAY(LockFaults::takeAway);

    private final Consumer<FaultInjection> action;

    /** Those that a plan draws from; upgrades, losses, and what is for locks, are drawn by themselves. */
    static List<Fault> drawn() {
        return List.of(values()).subList(0, UPGRADE.ordinal());
    }

    Fault(Consumer<FaultInjection> action) {
        this.action = action;
    }

    /** Whether it needs two nodes at least. */
    boolean isBetweenNodes() {
        return compareTo(RESET) >= 0 && compareTo(CUT_CLIENTS) <= 0;
    }

    /** Whether it is drawn for clients that take locks. */
    boolean isForLocks() {
        return compareTo(PART_WITH_LOCKERS) >= 0;
    }

    void inject(FaultInjection inject) {
        action.accept(inject);
    }
}
