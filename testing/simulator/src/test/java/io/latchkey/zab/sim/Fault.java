package io.latchkey.zab.sim;

import java.util.List;
import java.util.function.Consumer;

/** The faults that the simulator injects. */
enum Fault {
    CRASH(ProcessFaults::crash),
    /** In the middle of a batch of effects. */
    CRASH_IN_DRAIN(ProcessFaults::crashInDrain),
    CRASH_LEADER(ProcessFaults::crashLeader),
    CRASH_ALL(ProcessFaults::crashAll),
    BOUNCE_ALL(ProcessFaults::bounceAll),
    /** Crashes again during the first effects after a start, up to five times. */
    CRASH_IN_RECOVERY(ProcessFaults::crashInRecovery),
    /** While its disk writes a promise, a truncation, a snapshot or an epoch. */
    CRASH_IN_WRITE(ProcessFaults::crashInWrite),
    /** Peers are not notified, so their links appear to be alive. */
    POWER_CUT(ProcessFaults::powerCut),
    PAUSE(ProcessFaults::pause),
    /** For slightly less or more than the peers' heartbeat timeout. */
    PAUSE_LEADER(ProcessFaults::pauseLeader),
    STEP_CLOCK(ProcessFaults::stepClock),
    RESET(NetworkFaults::reset),
    CUT_PAIR(NetworkFaults::cutPair),
    /** One end of a link never learns that it is closed. */
    HALF_OPEN(NetworkFaults::halfOpen),
    /** Existing links stay up, but new connections fail. */
    REFUSE(NetworkFaults::refuse),
    /** Partitions a minority from all other servers. */
    ISOLATE(NetworkFaults::isolate),
    ISOLATE_LEADER(NetworkFaults::isolateLeader),
    /** Two partitioned halves, and one server that reaches both. */
    BRIDGE(NetworkFaults::bridge),
    /** Each server reaches only its two neighbors. */
    RING(NetworkFaults::ring),
    STALL_ONE_WAY(NetworkFaults::stallOneWay),
    STALL_NODE(NetworkFaults::stallNode),
    /** One server receives nothing. */
    DEAFEN(NetworkFaults::deafen),
    /** Nothing that one server sends arrives. */
    MUTE(NetworkFaults::mute),
    /** Delays the messages of a server in phase 1 or 2 for so long that they are stale when they arrive. */
    MUTE_IN_SYNC(NetworkFaults::muteInSync),
    /** Links stall one at a time, and resume in a different order. */
    SWIZZLE(NetworkFaults::swizzle),
    /** Silently partitions some clients from some servers. */
    CUT_CLIENTS(NetworkFaults::cutClients),
    SLOW_DISK(DiskFaults::slow),
    /** Up to a thousand times slower. */
    CRAWLING_DISK(DiskFaults::crawl),
    FAIL_SYNC(DiskFaults::failSync),
    REPLACE_DISK(MembershipFaults::replaceDisk),
    /** Corrupts a durable record or snapshot, so that the server quarantines its disk at the next start. */
    DAMAGE_DISK(MembershipFaults::damageDisk),
    RECONFIGURE(MembershipFaults::reconfigure),
    TRANSFER(MembershipFaults::transfer),
    /** All writes fail until space is freed. */
    FILL_DISK(DiskFaults::fill),
    /** Restarts a server with a newer version. */
    UPGRADE(UpgradeFaults::upgrade),
    /** Restarts a server with an older version, which may reject its disk. */
    ROLL_BACK(UpgradeFaults::rollBack),
    /** All servers lose power, and each journal may lose records that others still have. */
    LOSE_RECORDS(LossFaults::loseRecords),
    /** Partitions a server together with its lock clients. */
    PART_WITH_LOCKERS(LockFaults::partitionWithLockers),
    /** Partitions lock holders from all servers. */
    CUT_LOCKERS(LockFaults::cutLockers),
    /** An operator force-releases the entry of a holder or a waiter. */
    TAKE_LOCK_AWAY(LockFaults::forceRelease);

    private final Consumer<FaultInjection> action;

    /** Returns the faults that a plan draws from. Upgrades, record losses and lock faults are drawn separately. */
    static List<Fault> drawn() {
        return List.of(values()).subList(0, UPGRADE.ordinal());
    }

    Fault(Consumer<FaultInjection> action) {
        this.action = action;
    }

    /** Returns whether the fault requires at least two servers. */
    boolean isBetweenNodes() {
        return compareTo(RESET) >= 0 && compareTo(CUT_CLIENTS) <= 0;
    }

    /** Returns whether the fault targets lock clients. */
    boolean isForLocks() {
        return compareTo(PART_WITH_LOCKERS) >= 0;
    }

    void inject(FaultInjection inject) {
        action.accept(inject);
    }
}
