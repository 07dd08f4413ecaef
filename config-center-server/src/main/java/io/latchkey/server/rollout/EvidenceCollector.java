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
    }

    /**
     * @param grayZxid the transaction that last wrote the rollout's gray release
     * @param nowMs a monotonic time
     * @param faultMs when the leader last changed, stalled, or lost or regained a peer. A server's failure disconnects its
     *     clients, so disconnections around that time are not crashes
     */
    Evidence observe(Rollout rollout, long grayZxid, Collection<ProcessReport> reports, long nowMs, long faultMs) {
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
        if (rollout.eventCount() != eventCount) {
            eventCount = rollout.eventCount();
            transitionMs = nowMs;
            hold = rollout.isHolding() && !first ? Evidence.Hold.RUNNING : Evidence.Hold.UNOBSERVED;
        }

        Map<String, List<ProcessReport>> byApplication = new HashMap<>();
        List<ProcessReport> namesakes = new ArrayList<>();
        for (ProcessReport report : startups.processes(reports, nowMs, settled && !first)) {
            // An impostor must neither hold up a step nor stand in for a canary.
            if (report.selected() || !report.namesake()) {
                byApplication
                        .computeIfAbsent(report.application(), any -> new ArrayList<>())
                        .add(report);
            } else if (report.isConnected()) {
                namesakes.add(report);
            }
        }
        byApplication.keySet().forEach(name -> track(name, rollout, nowMs));
        rollout.canaries().rosters().keySet().forEach(name -> track(name, rollout, nowMs));

        ApplicationTracker.Moment moment =
                new ApplicationTracker.Moment(rollout, nowMs, settled && !first, transitionMs);
        List<ApplicationEvidence> applications = new ArrayList<>();
        boolean interrupted = false;
        for (Map.Entry<String, ApplicationTracker> each : trackers.entrySet()) {
            interrupted |= each.getValue().update(byApplication.getOrDefault(each.getKey(), List.of()), moment);
            applications.add(each.getValue().evidence(moment));
        }
        for (ApplicationEvidence each : applications) {
            if (each.processes().isEmpty() && !each.isJudged()) {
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
                .filter(each ->
                        !rollout.spec().plan().exclude().contains(each.report().application()))
                .toList();
        return new Evidence(applications, starting, namesakes, settled, nowMs - transitionMs, hold);
    }

    private void track(String application, Rollout rollout, long nowMs) {
        trackers.computeIfAbsent(application, name -> new ApplicationTracker(name, rollout, timeouts, nowMs));
    }
}
