package io.latchkey.server.rollout;

import io.latchkey.server.delivery.SubscriberPresence;
import io.latchkey.server.rollout.Coverage.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the applications that are running steadily, before a rollout's first step. If a young process may be a short job
 * or part of a crash loop, the step waits until it has exited or is old enough. Not thread-safe.
 */
final class Census {
    private static final int LOOP_CRASHES_MIN = 2;

    private final RolloutTimeouts timeouts;

    /** The monotonic time at which each process connected or disconnected. */
    private Map<Presence, Long> sinceMs = Map.of();

    private long deadlineMs = Long.MAX_VALUE;

    private record Presence(long process, boolean connected) {}

    Census(RolloutTimeouts timeouts) {
        this.timeouts = timeouts;
    }

    /** Returns the rollout's coverage with the current roles. An application that has become required stays so. */
    Coverage update(Rollout rollout, Collection<ProcessReport> reports, RolloutEvaluator.Round round) {
        Map<String, Population> populations = populations(reports, round);
        long oldestMs = populations.values().stream()
                .mapToLong(each -> each.ageMs)
                .max()
                .orElse(0);
        RolloutPlan plan = rollout.spec().plan();
        boolean hasWaited = rollout.events().stream()
                .anyMatch(event -> event.type() == RolloutEvent.Transition.PAUSED && event.awaiting());
        // A fleet that has only just started is not made to wait.
        long steadyMs = Math.min(timeouts.steadyMs(), hasWaited ? plan.holdMs() : Math.max(0, oldestMs / 2));

        Coverage stored = rollout.canaries().coverage();
        Map<String, Role> roles = new HashMap<>(stored.roles());
        roles.values().removeIf(role -> role != Role.REQUIRED);
        boolean noneRequired = roles.isEmpty();
        populations.forEach((name, each) ->
                roles.putIfAbsent(name, plan.exclude().contains(name) ? Role.EXCLUDED : each.role(steadyMs)));
        if (deadlineMs == Long.MAX_VALUE || (noneRequired && roles.containsValue(Role.REQUIRED))) {
            deadlineMs = round.nowMs() + timeouts.steadyMs() + timeouts.graceMs();
        }
        if (round.nowMs() >= deadlineMs) {
            populations.forEach((name, each) -> roles.replace(name, Role.UNDECIDED, each.unsteadyRole()));
        }
        return stored.withRoles(roles);
    }

    private Map<String, Population> populations(Collection<ProcessReport> reports, RolloutEvaluator.Round round) {
        Map<String, Population> populations = new HashMap<>();
        Map<Presence, Long> nextSinceMs = new HashMap<>();
        for (ProcessReport each : reports) {
            // Earlier starters load their values without an application name.
            if (each.namesake() || (each.tentative() && each.application().isEmpty() && !each.isConnected())) {
                continue;
            }
            Presence presence = new Presence(each.id(), each.isConnected());
            long since = sinceMs.getOrDefault(presence, round.nowMs() - Math.max(0, round.wallMs() - each.sinceMs()));
            nextSinceMs.put(presence, since);
            populations
                    .computeIfAbsent(each.application(), any -> new Population())
                    .add(each, round.nowMs() - since);
        }
        sinceMs = nextSinceMs;
        return populations;
    }

    /** The current and recently ended processes of one application. */
    private final class Population {
        private final List<ProcessReport> ended = new ArrayList<>();
        private int running;
        private int loads;

        /** The age of the oldest running process, or -1. */
        private long ageMs = -1;

        private boolean observable;
        private boolean recycles;
        private boolean mayConnect;

        void add(ProcessReport process, long forMs) {
            if (!process.observable()) {
                return;
            }
            observable = true;
            boolean recent = forMs < timeouts.graceMs();
            mayConnect |= recent && (process.presence() != SubscriberPresence.LEFT || process.recycled());
            if (process.recycled()) {
                recycles = true;
            } else if (process.tentative() && (recent || !process.isConnected())) {
                loads++;
            } else if (process.isConnected()
                    && !process.tentative()
                    && !process.acknowledging()
                    && forMs < timeouts.steadyMs()) {
                mayConnect = true;
            } else if (process.isConnected()) {
                running++;
                ageMs = Math.max(ageMs, forMs);
            } else {
                ended.add(process);
            }
        }

        Role role(long steadyMs) {
            if (!observable) {
                return Role.UNOBSERVABLE;
            }
            // One deployment ends as many processes as it starts.
            long neededMs = recycles ? 0 : ended.size() > running ? timeouts.steadyMs() : steadyMs;
            return ageMs >= neededMs ? Role.REQUIRED : running > 0 || mayConnect ? Role.UNDECIDED : unsteadyRole();
        }

        Role unsteadyRole() {
            long crashes = ended.stream()
                    .filter(each -> each.presence() == SubscriberPresence.LOST)
                    .count();
            int failedStarts = running == 0 && ended.isEmpty() ? loads : 0;
            return crashes + failedStarts >= LOOP_CRASHES_MIN ? Role.CRASHING : Role.UNSTEADY;
        }
    }
}
