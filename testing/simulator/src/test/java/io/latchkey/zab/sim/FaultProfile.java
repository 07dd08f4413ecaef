package io.latchkey.zab.sim;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Which faults happen in a run, and how often. */
enum FaultProfile {
    /** A random half of all faults, at a widely varying rate. */
    MIXED(40, 1_500, 40, 3_000, Fault.drawn()),
    /** Processes crash repeatedly. */
    CRASHES(
            20,
            200,
            40,
            3_000,
            List.of(
                    Fault.CRASH,
                    Fault.CRASH_IN_DRAIN,
                    Fault.CRASH_LEADER,
                    Fault.CRASH_IN_RECOVERY,
                    Fault.CRASH_IN_WRITE,
                    Fault.POWER_CUT,
                    Fault.BOUNCE_ALL,
                    Fault.FAIL_SYNC,
                    Fault.SLOW_DISK)),
    /** Links fail and recover faster than elections complete. */
    FLAPPING(
            4,
            60,
            40,
            3_000,
            List.of(
                    Fault.RESET,
                    Fault.CUT_PAIR,
                    Fault.STALL_ONE_WAY,
                    Fault.HALF_OPEN,
                    Fault.REFUSE,
                    Fault.SLOW_DISK,
                    Fault.CRASH)),
    /** Nothing fails, but messages, processes and disks stall, so stale messages still arrive. */
    STALLS(
            100,
            900,
            40,
            3_000,
            List.of(
                    Fault.STALL_ONE_WAY,
                    Fault.STALL_NODE,
                    Fault.SWIZZLE,
                    Fault.PAUSE,
                    Fault.PAUSE_LEADER,
                    Fault.SLOW_DISK,
                    Fault.CRAWLING_DISK)),
    /** Long outages and short histories, so that followers need snapshots. */
    SNAPSHOTS(
            100,
            800,
            3,
            300,
            List.of(
                    Fault.CRASH,
                    Fault.ISOLATE,
                    Fault.CRASH_LEADER,
                    Fault.PAUSE,
                    Fault.CRASH_IN_DRAIN,
                    Fault.CRASH_IN_WRITE,
                    Fault.POWER_CUT)),
    /** Membership changes, disk losses and leadership transfers. */
    CHANGES(
            60,
            600,
            40,
            1_000,
            List.of(
                    Fault.RECONFIGURE,
                    Fault.RECONFIGURE,
                    Fault.RECONFIGURE,
                    Fault.TRANSFER,
                    Fault.REPLACE_DISK,
                    Fault.DAMAGE_DISK,
                    Fault.CRASH,
                    Fault.CRASH_LEADER,
                    Fault.CRASH_IN_WRITE,
                    Fault.ISOLATE,
                    Fault.BOUNCE_ALL,
                    Fault.PAUSE)),
    /** Messages of phases 1 and 2 arrive long after they have become obsolete. */
    STALE(
            150,
            900,
            5,
            400,
            List.of(
                    Fault.MUTE_IN_SYNC,
                    Fault.MUTE_IN_SYNC,
                    Fault.MUTE_IN_SYNC,
                    Fault.STALL_ONE_WAY,
                    Fault.STALL_NODE,
                    Fault.PAUSE_LEADER,
                    Fault.CRASH)),
    /** Network partitions of every shape. */
    PARTITIONS(
            80,
            900,
            40,
            3_000,
            List.of(
                    Fault.ISOLATE,
                    Fault.ISOLATE_LEADER,
                    Fault.BRIDGE,
                    Fault.RING,
                    Fault.SWIZZLE,
                    Fault.DEAFEN,
                    Fault.MUTE,
                    Fault.HALF_OPEN,
                    Fault.CUT_CLIENTS,
                    Fault.CRASH));

    static final int COUNT = values().length;

    private final int faultEveryMinMs;
    private final int faultEveryMaxMs;
    private final int historyKeepMax;
    private final int snapshotEveryMaxMs;
    private final List<Fault> faults;

    FaultProfile(
            int faultEveryMinMs, int faultEveryMaxMs, int historyKeepMax, int snapshotEveryMaxMs, List<Fault> faults) {
        this.faultEveryMinMs = faultEveryMinMs;
        this.faultEveryMaxMs = faultEveryMaxMs;
        this.historyKeepMax = historyKeepMax;
        this.snapshotEveryMaxMs = snapshotEveryMaxMs;
        this.faults = faults;
    }

    int faultEveryMinMs() {
        return faultEveryMinMs;
    }

    int faultEveryMaxMs() {
        return faultEveryMaxMs;
    }

    int historyKeepMax() {
        return historyKeepMax;
    }

    int snapshotEveryMaxMs() {
        return snapshotEveryMaxMs;
    }

    List<Fault> faults() {
        return faults;
    }

    String option() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the profile with this name, or null. */
    static @Nullable FaultProfile byOption(String option) {
        for (FaultProfile profile : values()) {
            if (profile.option().equals(option)) {
                return profile;
            }
        }
        return null;
    }
}
