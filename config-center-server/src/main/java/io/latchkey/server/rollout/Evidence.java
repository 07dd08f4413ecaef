package io.latchkey.server.rollout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the leader has observed of a rollout's instances over time.
 *
 * @param settled whether a grace period has elapsed since the last cluster fault
 * @param waitedOut whether a grace period has elapsed since the rollout's latest transition
 * @param hold the running hold, or null if there is none or a cluster fault has interrupted it
 * @param repeatedExits the exits of canaries that started or were selected after the step began. A deployment replaces
 *     each process once, whereas a harmful value also stops the replacements
 * @param controlExits the exits of other instances during the step
 */
record Evidence(
        List<Instance> instances,
        boolean settled,
        boolean waitedOut,
        @Nullable Hold hold,
        int repeatedExits,
        int controlExits) {
    static final Evidence NONE = new Evidence(List.of(), false, false, null, 0, 0);

    enum Presence {
        CONNECTED,
        /** Disconnected without a clean exit, and may still return. */
        LOST,
        CRASHED,
        LEFT
    }

    /**
     * @param forMs how long it has had this presence; if it is connected, how long its process has been known
     * @param undecided whether the rollout must wait for this canary to respond or to count as crashed
     * @param silent whether that wait has timed out
     * @param exits its exits during this step, clean or not
     * @param canaryCrashes its crashes during this step while it was selected
     * @param controlCrashes the same while it was not selected, including a disconnection that may prove to be a crash
     */
    record Instance(
            InstanceReport report,
            Presence presence,
            long forMs,
            boolean undecided,
            boolean silent,
            int exits,
            int canaryCrashes,
            int controlCrashes) {
        String name() {
            return report.name();
        }

        /** Returns whether its health is evidence about the values. */
        boolean isWitness() {
            return report.observable() && report.status() == InstanceReport.Status.APPLIED;
        }
    }

    /**
     * @param elapsedMs the part of the hold for which all crashes have been reported; negative at first
     * @param witnesses the instances that used the values when the hold started
     */
    record Hold(long elapsedMs, List<Witness> witnesses) {}

    /** @param kept whether it has run with the values throughout the hold */
    record Witness(String group, boolean kept) {}

    Evidence {
        instances = List.copyOf(instances);
    }

    List<Instance> connected() {
        return instances.stream()
                .filter(each -> each.presence() == Presence.CONNECTED)
                .toList();
    }
}
