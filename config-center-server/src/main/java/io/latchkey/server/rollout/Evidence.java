package io.latchkey.server.rollout;

import java.util.List;
import java.util.Set;

/**
 * What the leader has observed of a rollout's processes over time.
 *
 * @param applications sorted by name
 * @param starting the instances that have loaded the values and have not started yet, the earliest first
 * @param namesakes the connected processes that are disregarded because another identity owns their name
 * @param heirs see {@link RecycleFilter.Result}
 * @param retired see {@link RecycleFilter.Result}
 * @param settled whether a grace period has elapsed since the last cluster fault
 * @param sinceTransitionMs the time since the rollout's latest transition
 */
record Evidence(
        List<ApplicationEvidence> applications,
        List<StartupFilter.Starting> starting,
        List<ProcessReport> namesakes,
        List<ProcessReport> heirs,
        Set<String> retired,
        Coverage coverage,
        boolean settled,
        long sinceTransitionMs,
        Hold hold) {
    static final Evidence NONE = new Evidence(
            List.of(), List.of(), List.of(), List.of(), Set.of(), Coverage.NONE, false, 0, Hold.UNOBSERVED);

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

    List<ApplicationEvidence> judged() {
        return applications.stream().filter(ApplicationEvidence::isJudged).toList();
    }

    /** Returns the number of connected instances. */
    int instances() {
        return applications.stream()
                .mapToInt(application -> application.instances().size())
                .sum();
    }
}
