package io.latchkey.server.rollout;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Turns a series of delivery snapshots into {@link Evidence} for one rollout. It is deterministic and has no clock. Its
 * state is lost with the leader, which only restarts the hold. Not thread-safe.
 */
final class EvidenceCollector {
    private final RolloutTimeouts timeouts;
    private final StartupFilter startups;
    private final Census census;
    private final Map<String, ApplicationTracker> trackers = new TreeMap<>();

    /** The rollout's event count at the last observation, or 0 before the first. */
    private int eventCount;

    private int step;
    private long observedMs;
    private long transitionMs;
    private Evidence.Hold hold = Evidence.Hold.UNOBSERVED;

    /** The zxid of the gray release when the hold elapsed. */
    private long elapsedZxid;

    EvidenceCollector(RolloutTimeouts timeouts) {
        this.timeouts = timeouts;
        this.startups = new StartupFilter(timeouts);
        this.census = new Census(timeouts);
    }

    /** @param grayZxid the transaction that last wrote the rollout's gray release */
    Evidence observe(Rollout rollout, long grayZxid, Collection<ProcessReport> reports, RolloutEvaluator.Round round) {
        long nowMs = round.nowMs();
        long faultMs = round.faultMs();
        boolean first = eventCount == 0;
        boolean settled = nowMs - faultMs >= timeouts.graceMs();
        boolean repeated = rollout.eventCount() != eventCount && rollout.isRepeated();
        if (repeated) {
            trackers.values().forEach(ApplicationTracker::forgetEnded);
        }
        if (rollout.step() != step || repeated) {
            step = rollout.step();
            trackers.values().forEach(ApplicationTracker::startStep);
            startups.startStep();
        }
        boolean transitioned = rollout.eventCount() != eventCount;
        if (transitioned) {
            eventCount = rollout.eventCount();
            transitionMs = nowMs;
            hold = rollout.isHolding() && !first ? Evidence.Hold.RUNNING : Evidence.Hold.UNOBSERVED;
        }

        Coverage coverage = step == 0
                ? census.update(rollout, reports, round)
                : rollout.canaries().coverage();
        Map<String, List<ProcessReport>> byApplication = new HashMap<>();
        for (ProcessReport report : startups.processes(reports, nowMs, settled && !first)) {
            // An impostor must neither hold up a step nor stand in for a canary.
            if (report.selected() || !report.namesake()) {
                byApplication
                        .computeIfAbsent(report.application(), any -> new ArrayList<>())
                        .add(report);
            }
        }
        byApplication.keySet().forEach(name -> track(name, rollout, nowMs));
        rollout.canaries().rosters().keySet().forEach(name -> track(name, rollout, nowMs));
        coverage.required().forEach(name -> track(name, rollout, nowMs));

        ApplicationTracker.Moment moment =
                new ApplicationTracker.Moment(rollout, coverage, nowMs, settled && !first, transitionMs);
        if (transitioned) {
            trackers.values().forEach(tracker -> tracker.startHold(moment));
        }
        List<ApplicationEvidence> applications = new ArrayList<>();
        boolean interrupted = false;
        for (Map.Entry<String, ApplicationTracker> each : trackers.entrySet()) {
            boolean changed = each.getValue().update(byApplication.getOrDefault(each.getKey(), List.of()), moment);
            ApplicationEvidence application = each.getValue().evidence(moment);
            interrupted |= changed && application.required();
            applications.add(application);
        }
        for (ApplicationEvidence each : applications) {
            if (each.processes().isEmpty() && !each.required()) {
                trackers.remove(each.name());
            }
        }

        if (hold == Evidence.Hold.UNOBSERVED || faultMs > observedMs) {
            hold = Evidence.Hold.UNOBSERVED;
        } else if (interrupted) {
            hold = Evidence.Hold.INTERRUPTED;
        } else if (hold == Evidence.Hold.ELAPSED && grayZxid > elapsedZxid) {
            hold = Evidence.Hold.QUESTIONED;
        } else if (hold == Evidence.Hold.RUNNING
                && settled
                && nowMs - transitionMs >= rollout.spec().plan().holdMs()) {
            hold = Evidence.Hold.ELAPSED;
            elapsedZxid = grayZxid;
        }
        observedMs = nowMs;
        List<StartupFilter.Starting> starting = startups.starting(nowMs).stream()
                .filter(each -> isAwaited(each.report().application(), moment))
                .toList();
        return new Evidence(
                applications,
                starting,
                coverage,
                step == 0 && census.isUndecided(),
                settled,
                nowMs - transitionMs,
                hold);
    }

    /** Earlier starters load their values without an application name, so such a load may belong to any application. */
    private static boolean isAwaited(String application, ApplicationTracker.Moment moment) {
        return moment.treatmentOf(application).required()
                || (application.isEmpty() && !moment.coverage().treatments().containsKey(application));
    }

    private void track(String application, Rollout rollout, long nowMs) {
        trackers.computeIfAbsent(application, name -> new ApplicationTracker(name, rollout, timeouts, nowMs));
    }
}
