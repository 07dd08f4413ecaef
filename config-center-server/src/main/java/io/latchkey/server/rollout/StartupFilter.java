package io.latchkey.server.rollout;

import io.latchkey.server.delivery.SubscriberPresence;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Separates processes from the loads that precede them. A Spring Boot application first loads its values with a client
 * that acknowledges nothing and closes, and subscribes again once it has started. Such a client is not a canary that has
 * exited, but if it was selected, its instance is unaccounted for until it subscribes again. Not thread-safe.
 */
final class StartupFilter {
    /** A selected instance that has loaded the values and has not started yet. */
    record Starting(ProcessReport report, long forMs) {}

    private static final class Load {
        private final long sinceMs;
        private ProcessReport report;

        /** Whether it received the values, and no process with its name has appeared since. */
        private boolean awaited;

        Load(ProcessReport report, long sinceMs) {
            this.report = report;
            this.sinceMs = sinceMs;
        }
    }

    private final RolloutTimeouts timeouts;
    private final Map<Long, Load> loads = new HashMap<>();
    private Set<Long> processes = Set.of();

    StartupFilter(RolloutTimeouts timeouts) {
        this.timeouts = timeouts;
    }

    /** Stops waiting for earlier loads, which a user has accepted. */
    void startStep() {
        loads.values().forEach(load -> load.awaited &= load.report.isConnected());
    }

    /**
     * Returns the reports of the processes.
     *
     * @param reliable see {@link ApplicationTracker.Moment}
     */
    List<ProcessReport> processes(Collection<ProcessReport> reports, long nowMs, boolean reliable) {
        List<ProcessReport> passed = new ArrayList<>(reports.size());
        Set<Long> listed = new HashSet<>();
        Set<String> arrived = new HashSet<>();
        for (ProcessReport report : reports) {
            if (!processes.contains(report.id()) && isLoad(report, nowMs, reliable)) {
                listed.add(report.id());
                continue;
            }
            loads.remove(report.id());
            passed.add(report);
            if (!processes.contains(report.id())) {
                arrived.add(report.name());
            }
        }
        loads.values()
                .forEach(load -> load.awaited &= load.report.isConnected() || !arrived.contains(load.report.name()));
        loads.values()
                .removeIf(load -> !listed.contains(load.report.id()) && (!load.awaited || load.report.isConnected()));
        processes = new HashSet<>();
        passed.forEach(report -> processes.add(report.id()));
        return passed;
    }

    private boolean isLoad(ProcessReport report, long nowMs, boolean reliable) {
        if (!report.tentative() || report.status().isHarm() || report.presence() == SubscriberPresence.LOST) {
            return false;
        }
        Load known = loads.get(report.id());
        Load load = known != null ? known : new Load(report, nowMs);
        if (report.isConnected() || (known == null ? reliable : known.report.isConnected())) {
            load.awaited = report.selected();
        }
        load.report = report;
        loads.put(report.id(), load);
        return !report.isConnected() || nowMs - load.sinceMs < timeouts.graceMs();
    }

    /** Returns the instances that are starting with the values, the earliest first. */
    List<Starting> starting(long nowMs) {
        return loads.values().stream()
                .filter(load -> load.awaited)
                .map(load -> new Starting(load.report, nowMs - load.sinceMs))
                .sorted(Comparator.comparingLong(Starting::forMs)
                        .reversed()
                        .thenComparing(each -> each.report().name()))
                .toList();
    }
}
