package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.delivery.SubscriberPresence;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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

    private boolean undecided;

    /** The applications that have had a running process in every update, or null before the first. */
    private @Nullable Set<String> uninterrupted;

    private record Presence(long process, boolean connected) {}

    Census(RolloutTimeouts timeouts) {
        this.timeouts = timeouts;
    }

    /** Returns whether the last update left out an application because it is too early to decide. */
    boolean isUndecided() {
        return undecided;
    }

    /** Returns the rollout's coverage with the current treatments. An application that has become required stays so. */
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
        Map<String, Treatment> treatments = new HashMap<>();
        stored.required().forEach(name -> treatments.put(name, Treatment.REQUIRED));
        boolean noneRequired = treatments.isEmpty();
        populations.keySet().removeAll(Set.copyOf(plan.exclude()));
        Set<String> present = new HashSet<>(uninterrupted == null ? populations.keySet() : uninterrupted);
        present.removeIf(name -> populations.getOrDefault(name, new Population()).running == 0);
        uninterrupted = present;
        populations.forEach((name, each) -> {
            if (each.isSteady(steadyMs)) {
                treatments.put(name, Treatment.REQUIRED);
            }
        });
        if (deadlineMs == Long.MAX_VALUE || (noneRequired && !treatments.isEmpty())) {
            deadlineMs = round.nowMs() + timeouts.steadyMs() + timeouts.graceMs();
        }
        populations.forEach((name, each) -> {
            if (!each.mayBecomeSteady() || round.nowMs() >= deadlineMs) {
                // A pool of short-lived workers is always running, unlike a job.
                Treatment healthy = present.contains(name) ? Treatment.REQUIRED : Treatment.OPTIONAL;
                treatments.putIfAbsent(name, each.isCrashing() ? Treatment.CRASHING : healthy);
            }
        });
        undecided = !treatments.keySet().containsAll(populations.keySet());
        return stored.withTreatments(treatments);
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

        private boolean mayConnect;

        void add(ProcessReport process, long forMs) {
            if (!process.observable()) {
                return;
            }
            boolean recent = forMs < timeouts.graceMs();
            mayConnect |= recent && process.presence() != SubscriberPresence.LEFT;
            if (process.tentative() && (recent || !process.isConnected())) {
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

        boolean isSteady(long steadyMs) {
            // One deployment ends as many processes as it starts.
            return ageMs >= (ended.size() > running ? timeouts.steadyMs() : steadyMs);
        }

        boolean mayBecomeSteady() {
            return running > 0 || mayConnect;
        }

        boolean isCrashing() {
            long crashes = ended.stream()
                    .filter(each -> each.presence() == SubscriberPresence.LOST)
                    .count();
            int failedStarts = running == 0 && ended.isEmpty() ? loads : 0;
            return crashes + failedStarts >= LOOP_CRASHES_MIN;
        }
    }
}
