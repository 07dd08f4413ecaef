package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.OnCrash;
import io.latchkey.server.api.rollout.RolloutEvent.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Evidence that the values have harmed an application. It only chooses a rollback over a delay or a pause; a step never
 * passes because no harm was found.
 *
 * @param reason the reason that the first instance gave, or empty
 * @param instances all instances that were harmed
 * @param report the report of the first of them, if it caused this finding
 */
record Harm(
        Cause cause,
        String summary,
        String reason,
        List<String> instances,
        @Nullable ProcessReport report) {
    /** A step stops when this many successive generations of an application's canaries were interrupted. */
    static final int GENERATIONS_MAX = 1 + Roster.REPLACEMENTS_MAX;

    /** @param waived the instances to ignore */
    static @Nullable Harm find(Evidence evidence, List<String> waived) {
        Harm harm = find(evidence, waived, false);
        return harm != null ? harm : find(evidence, waived, true);
    }

    /** @param doubtful whether to find the failures of applications that were already crashing, or all other harm */
    private static @Nullable Harm find(Evidence evidence, List<String> waived, boolean doubtful) {
        List<ProcessEvidence> rejecting = new ArrayList<>();
        List<ProcessEvidence> crashed = new ArrayList<>();
        for (ApplicationEvidence application : evidence.applications()) {
            for (ProcessEvidence each : application.processes()) {
                boolean familiar = wasCrashing(application.name(), evidence.coverage())
                        && each.report().status() != ProcessReport.Status.REJECTED;
                if (familiar != doubtful || (familiar && !each.canary())) {
                    continue;
                }
                // An excluded application that rejects a value evidently does not ignore it.
                if (each.exposed() && each.report().status().isHarm() && !waived.contains(each.name())) {
                    rejecting.add(each);
                } else if (each.canary() && each.state() == ProcessEvidence.State.CRASHED) {
                    crashed.add(each);
                }
            }
        }
        List<ProcessEvidence> harmed = new ArrayList<>(rejecting);
        harmed.addAll(crashed);
        if (harmed.isEmpty()) {
            return evidence.required().stream()
                    .filter(Harm::isCrashLoop)
                    .map(each -> InstanceNames.distinct(each.exited()))
                    .map(names -> new Harm(
                            Cause.CRASHED,
                            InstanceNames.describe(names) + " exited after receiving the values",
                            "",
                            names,
                            null))
                    .findFirst()
                    .orElse(null);
        }
        ProcessReport first = harmed.get(0).report();
        List<String> names = InstanceNames.of(harmed);
        if (rejecting.isEmpty()) {
            return new Harm(Cause.CRASHED, InstanceNames.describe(names) + " crashed", "", names, first);
        } else if (first.status() == ProcessReport.Status.UNHEALTHY && first.crash() != null) {
            return new Harm(Cause.CRASHED, first.name() + " crashed", first.crash(), names, first);
        }
        return first.status() == ProcessReport.Status.REJECTED
                ? new Harm(Cause.REJECTED, first.name() + " rejected " + first.key(), first.reason(), names, first)
                : new Harm(Cause.UNHEALTHY, first.name() + " became unhealthy", first.reason(), names, first);
    }

    /** Returns whether the application was failing like this before it received the values. */
    boolean isDoubtful(Coverage coverage) {
        return cause != Cause.REJECTED && report != null && wasCrashing(report.application(), coverage);
    }

    private static boolean wasCrashing(String application, Coverage coverage) {
        return coverage.of(application).onCrash() != OnCrash.ROLLBACK;
    }

    /** Exits that look clean are a crash loop if only canaries exit, and none survives. Short jobs exit either way. */
    private static boolean isCrashLoop(ApplicationEvidence application) {
        if (application.generations() < GENERATIONS_MAX
                || application.othersExited()
                || application.any(
                        each -> each.canary() && each.original() && each.state().isRunning())) {
            return false;
        }
        boolean sameInstance =
                Set.copyOf(application.exited()).size() < application.exited().size();
        return sameInstance || (!application.exited().isEmpty() && application.any(ProcessEvidence::isCandidate));
    }
}
