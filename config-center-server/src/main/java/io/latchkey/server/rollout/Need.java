package io.latchkey.server.rollout;

import io.latchkey.server.rollout.ProcessReport.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an application lacks before a hold can start.
 *
 * @param summary for a pause, what is missing
 * @param instances for a pause, the instances concerned
 * @param replacement for {@link Kind#REPLACEMENT}, a process of the instance to select
 */
record Need(
        Kind kind,
        ApplicationEvidence application,
        String summary,
        List<String> instances,
        @Nullable ProcessEvidence replacement) {
    /** In the order in which the needs of several applications are met. */
    enum Kind {
        FIRST_CANARIES,
        REPLACEMENT,
        /** A new process may still take the place of a canary. */
        TIME,
        RESTART,
        /** Only a user, or a process that has not started yet, can help. */
        EVIDENCE,
        NOTHING
    }

    static Need time(ApplicationEvidence application) {
        return of(Kind.TIME, application);
    }

    private static Need of(Kind kind, ApplicationEvidence application) {
        return new Need(kind, application, "", List.of(), null);
    }

    /** The application must have no canary that is pending or lost. */
    static Need of(ApplicationEvidence application, CanarySelection selection, RolloutTimeouts timeouts) {
        boolean used = application.any(ProcessEvidence::isWitness);
        if (used && application.vacancies() <= 0) {
            // Canaries that override the values are the witnesses only if the search for another has failed.
            boolean searching = !application.any(each -> each.isWitness() && each.isCanaryWith(Status.APPLIED))
                    && application.roster().replacements() < Roster.REPLACEMENTS_MAX;
            ProcessEvidence other = searching ? candidate(application, selection) : null;
            return new Need(other == null ? Kind.NOTHING : Kind.REPLACEMENT, application, "", List.of(), other);
        }
        if (!used
                && application.any(each -> each.isCanaryWith(Status.UNREADY) && each.statusMs() < timeouts.graceMs())) {
            return time(application); // The values may be about to fix it.
        }
        List<String> restartable =
                InstanceNames.of(application.processesThat(each -> each.isCanaryWith(Status.RESTART)));
        if (!used && !restartable.isEmpty()) {
            return new Need(
                    Kind.RESTART,
                    application,
                    "restart " + restartable.get(0) + " so that it uses the values",
                    restartable,
                    null);
        } else if (!used && selection.isInvited(application)) {
            return of(Kind.RESTART, application); // The restart is in progress.
        }
        ProcessEvidence candidate = candidate(application, selection);
        if (!used && !application.roster().hasCanary()) {
            boolean present =
                    application.any(each -> each.isConnected() && each.report().observable());
            // An application that has disconnected may be restarting.
            return candidate != null
                    ? of(Kind.FIRST_CANARIES, application)
                    : present || application.quietMs() >= timeouts.timeoutMs()
                            ? lackOfEvidence(application, false)
                            : time(application);
        }
        return replacement(application, used, candidate, timeouts);
    }

    private static @Nullable ProcessEvidence candidate(ApplicationEvidence application, CanarySelection selection) {
        return selection.candidates(application).stream()
                .filter(each -> each.report().observable())
                .findFirst()
                .orElse(null);
    }

    /** @param used whether another canary uses the values, in which case the last replacement is kept in reserve */
    private static Need replacement(
            ApplicationEvidence application,
            boolean used,
            @Nullable ProcessEvidence candidate,
            RolloutTimeouts timeouts) {
        int spare = Roster.REPLACEMENTS_MAX - application.roster().replacements() - (used ? 1 : 0);
        boolean possible = candidate != null
                && spare > 0
                && (!used || processesOf(candidate, application) >= application.vacancies());
        long waitMs;
        if (application.vacancies() <= 0 && application.exited().isEmpty()) {
            waitMs = 0;
        } else if (used || candidate == null || !possible) {
            waitMs = timeouts.timeoutMs();
        } else {
            waitMs = candidate.newcomer() || spare > 1 ? timeouts.graceMs() : timeouts.lastReplacementMs();
        }
        if (application.quietMs() < waitMs) {
            return time(application);
        }
        return possible
                ? new Need(Kind.REPLACEMENT, application, "", List.of(), candidate)
                : lackOfEvidence(application, used);
    }

    /** Returns the number of connected processes that share an instance name with this one. */
    static int processesOf(ProcessEvidence instance, ApplicationEvidence application) {
        return application
                .processesThat(each -> each.isConnected() && each.name().equals(instance.name()))
                .size();
    }

    private static Need lackOfEvidence(ApplicationEvidence application, boolean used) {
        List<String> unready = InstanceNames.of(application.processesThat(each -> each.isCanaryWith(Status.UNREADY)));
        List<String> exited = InstanceNames.distinct(application.exited());
        String summary;
        if (!used && !unready.isEmpty()) {
            summary = "no canary of " + application.describe() + " is ready; check " + InstanceNames.describe(unready);
        } else if (application.vacancies() > 0
                || application.size() == 0
                || application.any(ProcessEvidence::supervisor)) {
            summary = (exited.isEmpty() ? "a process of " + application.describe() : exited.get(0))
                    + " has exited, and no process has taken its place; the new values may be the cause";
        } else {
            summary = "no canary of " + application.describe() + " uses the values, and no other can be selected";
        }
        return new Need(Kind.EVIDENCE, application, summary, used || unready.isEmpty() ? exited : unready, null);
    }
}
