package io.latchkey.server.rollout;

import java.util.List;

/**
 * What the leader has observed of a rollout's processes over time.
 *
 * @param applications sorted by name
 * @param starting the instances that have loaded the values and have not started yet, the earliest first
 * @param undecided see {@link Census#isUndecided}
 * @param settled whether a grace period has elapsed since the last cluster fault
 * @param sinceTransitionMs the time since the rollout's latest transition
 */
record Evidence(
        List<ApplicationEvidence> applications,
        List<StartupFilter.Starting> starting,
        Coverage coverage,
        boolean undecided,
        boolean settled,
        long sinceTransitionMs,
        Hold hold) {
    static final Evidence NONE = new Evidence(List.of(), List.of(), Coverage.NONE, false, false, 0, Hold.UNOBSERVED);

    enum Hold {
        /** There is no hold, or the leader has not seen all of it. */
        UNOBSERVED,
        /** A canary has exited or disconnected, other than by being replaced in the last hold. */
        INTERRUPTED,
        RUNNING,
        ELAPSED,
        /** The values were sent again after the hold, so a canary that is not pending has answered since. */
        QUESTIONED
    }

    List<ApplicationEvidence> required() {
        return applications.stream().filter(ApplicationEvidence::required).toList();
    }

    /** Returns the number of connected instances. */
    int instances() {
        return applications.stream()
                .mapToInt(application -> application.instances().size())
                .sum();
    }
}
