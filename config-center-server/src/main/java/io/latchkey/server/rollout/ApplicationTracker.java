package io.latchkey.server.rollout;

import io.latchkey.server.delivery.SubscriberPresence;
import io.latchkey.server.rollout.ProcessEvidence.State;
import io.latchkey.server.rollout.ProcessReport.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Follows the processes of one application for an {@link EvidenceCollector}. Not thread-safe. */
final class ApplicationTracker {
    private static final int EXITED_NAMES_MAX = 10;
    private static final long BEFORE = Long.MIN_VALUE;
    private static final long NEVER = Long.MAX_VALUE;
    private static final Comparator<Track> ORDER =
            Comparator.comparing((Track track) -> track.report.name()).thenComparingLong(track -> track.report.id());

    private final String name;
    private final boolean excluded;
    private final RolloutTimeouts timeouts;
    private final Map<Long, Track> byId = new HashMap<>();
    private final List<Track> tracks = new ArrayList<>();
    private final Deque<Exit> exited = new ArrayDeque<>();

    /** See {@link Roster#expected}; negative until the first update if the record has no roster. */
    private int expected;

    /** See {@link Roster#processes}. */
    private final Map<String, Integer> processes = new HashMap<>();

    /** The number of running canaries with each name. */
    private final Map<String, Integer> running = new HashMap<>();

    private int size;
    private int generations;

    /** The generations before the current update. Processes that are exposed together belong to one generation. */
    private int earlierGenerations;

    private boolean hasCanary;
    private boolean othersExited;
    private boolean interrupted;
    private long canaryExitMs;
    private long populatedMs;

    /** The processes of an instance that stop together are one exit. */
    private record Exit(String name, int generation) {}

    /**
     * One observation.
     *
     * @param reliable whether the leader has seen every recent arrival, and no cluster fault explains a disconnection
     * @param transitionMs when the rollout's latest transition was first observed
     */
    record Moment(Rollout rollout, long nowMs, boolean reliable, long transitionMs) {}

    ApplicationTracker(String name, Rollout rollout, RolloutTimeouts timeouts, long nowMs) {
        this.name = name;
        this.excluded = rollout.spec().plan().exclude().contains(name);
        this.timeouts = timeouts;
        Roster stored = rollout.canaries().rosters().get(name);
        expected = stored == null ? -1 : stored.expected();
        processes.putAll(stored == null ? Map.of() : stored.processes());
        canaryExitMs = nowMs;
        populatedMs = nowMs;
    }

    void startStep() {
        generations = 0;
        hasCanary = false;
        othersExited = false;
        exited.clear();
        for (Track track : tracks) {
            track.generation = 0;
            track.original = true;
        }
    }

    /** Stops holding the processes that have ended against the values, because a user repeats the step. */
    void forgetEnded() {
        tracks.forEach(track -> track.exposed &= track.state.isRunning());
    }

    private Roster roster(Moment moment) {
        Roster stored = moment.rollout().canaries().rosters().getOrDefault(name, Roster.EMPTY);
        return (hasCanary ? stored.withCanary() : stored).withCounts(expected, processes);
    }

    /** Returns whether a canary has exited or disconnected since the last call. */
    boolean update(List<ProcessReport> reports, Moment moment) {
        interrupted = false;
        earlierGenerations = generations;
        tracks.forEach(track -> track.listed = false);
        int known = tracks.size();
        for (ProcessReport report : reports) {
            Track track = byId.computeIfAbsent(report.id(), id -> arrival(report, moment));
            track.report = report;
            track.listed = true;
        }
        if (tracks.size() > known) {
            tracks.sort(ORDER);
        }
        expected = expected < 0 ? size : expected;
        for (Track track : tracks) {
            track.report = track.listed ? track.report : track.report.lost();
            track.follow(moment);
            if (track.endedUnseen) {
                track.endedUnseen = false;
                track.recountSiblings();
            }
        }
        tracks.removeIf(track -> !track.listed && !track.state.isRunning() && byId.remove(track.report.id(), track));

        countProcesses(moment);

        Roster roster = roster(moment);
        if (size > 0) {
            populatedMs = moment.nowMs();
        } else if (!roster.hasCanary() && moment.nowMs() - populatedMs >= timeouts.timeoutMs()) {
            expected = roster.writtenOff(); // It has stopped without ever receiving the values.
        }
        return interrupted;
    }

    private void countProcesses(Moment moment) {
        running.clear();
        for (Track track : tracks) {
            if (track.state.isRunning() && track.isCanary(moment)) {
                running.merge(track.report.name(), 1, Integer::sum);
            }
        }
        running.forEach((instance, count) -> {
            if (count > 1) {
                processes.merge(instance, count, Math::max);
            }
        });
        if (moment.reliable()) {
            processes.keySet().retainAll(running.keySet());
        }
    }

    /** * A process may start and end between two observations. One that ended before this leader could see it has received
     * the values only if the record says so; otherwise its report could be about anything.
     */
    private Track arrival(ProcessReport report, Moment moment) {
        // After a fault, a process that appears may only have reconnected.
        Track track = new Track(report, moment.reliable() ? moment.nowMs() : BEFORE);
        if (report.isConnected() || moment.reliable()) {
            track.enter(State.CONNECTED, moment);
            track.expose(report.selected());
        } else {
            track.exposed =
                    report.selected() && contains(moment.rollout().canaries().exposed(), report.name());
            track.state = report.presence() == SubscriberPresence.LEFT ? State.EXITED : State.MISSING;
            track.endedUnseen = report.selected() && report.observable() && !track.exposed;
        }
        tracks.add(track);
        return track;
    }

    private static boolean contains(List<String> sorted, String name) {
        return Collections.binarySearch(sorted, name) >= 0;
    }

    ApplicationEvidence evidence(Moment moment) {
        List<ProcessEvidence> all = new ArrayList<>(tracks.size());
        boolean holdKept = false;
        boolean hasWorkers = tracks.stream()
                .anyMatch(track -> track.state.isRunning() && track.report.observable() && !track.report.parent());
        for (Track track : tracks) {
            long sinceMs = track.report.status() == Status.PENDING ? track.pendingSinceMs : track.appliedSinceMs;
            boolean canary = track.isCanary(moment);
            String instance = track.report.name();
            boolean supervisor = canary
                    && track.state.isRunning()
                    && ((hasWorkers && track.report.parent())
                            || running.getOrDefault(instance, 0) < processes.getOrDefault(instance, 0));
            holdKept |= canary && !supervisor && track.appliedSinceMs <= moment.transitionMs();
            all.add(new ProcessEvidence(
                    track.report,
                    track.state,
                    track.exposed,
                    canary,
                    track.original,
                    track.startedMs != BEFORE,
                    supervisor,
                    sinceMs == NEVER ? 0 : moment.nowMs() - sinceMs));
        }
        return new ApplicationEvidence(
                name,
                all,
                excluded,
                roster(moment),
                generations,
                exited.stream().map(Exit::name).toList(),
                othersExited,
                moment.nowMs() - canaryExitMs,
                holdKept);
    }

    /** The history of one process. */
    private final class Track {
        private final long startedMs;
        private ProcessReport report;
        private boolean listed;
        private State state = State.EXITED;
        private long stateSinceMs;
        private boolean exposed;
        private int generation;
        private boolean original;

        /** Whether a cluster fault may explain the current disconnection. */
        private boolean excused;

        /** Whether its instance is new, and it had ended when first seen. It may be a worker that the values have stopped. */
        private boolean endedUnseen;

        private long pendingSinceMs = NEVER;
        private long appliedSinceMs = NEVER;

        Track(ProcessReport report, long startedMs) {
            this.report = report;
            this.startedMs = startedMs;
        }

        boolean isCanary(Moment moment) {
            return exposed
                    && !excluded
                    && report.observable()
                    && !contains(moment.rollout().canaries().waived(), report.name());
        }

        void expose(boolean selected) {
            if (selected && !exposed) {
                generation = earlierGenerations;
                original = generation == 0;
            }
            exposed = selected;
        }

        void enter(State next, Moment moment) {
            if (report.observable()) {
                size += (next.isRunning() ? 1 : 0) - (state.isRunning() ? 1 : 0);
            }
            state = next;
            stateSinceMs = moment.nowMs();
        }

        void follow(Moment moment) {
            if (report.isConnected()) {
                if (state == State.LOST && !excused && isCanary(moment)) {
                    generations = Math.max(generations, generation + 1);
                    generation = generations;
                }
                enter(State.CONNECTED, moment);
                expose(report.selected());
            } else if (state.isRunning()) {
                followDisconnection(moment);
            }
            hasCanary |= state.isRunning() && isCanary(moment);

            Status status = report.status();
            pendingSinceMs = status == Status.PENDING ? Math.min(pendingSinceMs, moment.nowMs()) : NEVER;
            if (status != Status.PENDING) {
                appliedSinceMs = status == Status.APPLIED ? Math.min(appliedSinceMs, moment.nowMs()) : NEVER;
            }
        }

        private void followDisconnection(Moment moment) {
            if (state == State.CONNECTED) {
                // It may have been selected and have failed between two observations.
                expose(exposed || report.selected());
                interrupted |= isCanary(moment);
                hasCanary |= isCanary(moment);
                excused = false;
                enter(State.LOST, moment);
            }
            if (!moment.reliable()) {
                excused = true;
                stateSinceMs = moment.nowMs();
            }
            if (report.presence() == SubscriberPresence.LEFT) {
                end(State.EXITED, moment);
            } else if (moment.nowMs() - stateSinceMs >= timeouts.graceMs()) {
                end(excused ? State.MISSING : State.CRASHED, moment);
            }
        }

        /** A process that ends leaves its instance incomplete, unless one with the same name has started after it. */
        private void recountSiblings() {
            List<Track> siblings = tracks.stream()
                    .filter(other -> other != this
                            && other.state.isRunning()
                            && other.report.name().equals(report.name()))
                    .toList();
            if (siblings.stream().anyMatch(other -> other.startedMs > startedMs)) {
                processes.computeIfPresent(report.name(), (instance, count) -> count > 2 ? count - 1 : null);
            } else if (!siblings.isEmpty()) {
                processes.merge(report.name(), siblings.size() + 1, Math::max);
            }
        }

        private void end(State how, Moment moment) {
            if (isCanary(moment)) {
                interrupted = true;
                generations = Math.max(generations, generation + (how == State.MISSING ? 0 : 1));
                canaryExitMs = moment.nowMs();
                recountSiblings();
                Exit exit = new Exit(report.name(), generation);
                exited.remove(exit);
                exited.addFirst(exit);
                if (exited.size() > EXITED_NAMES_MAX) {
                    exited.removeLast();
                }
            } else if (report.observable()) {
                othersExited = true;
                // Unless its successor has already started. The last process keeps its place, as it may be restarting.
                Roster roster = roster(moment);
                if (roster.vacancies(size) >= 0 && roster.vacancies(0) > 1) {
                    expected--;
                }
            }
            enter(how, moment);
        }
    }
}
