package io.latchkey.server.rollout;

import io.latchkey.server.delivery.SubscriberPresence;
import io.latchkey.server.rollout.ProcessEvidence.State;
import io.latchkey.server.rollout.ProcessReport.Status;
import io.latchkey.server.rollout.Roster.Loss;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Follows the processes of one application for an {@link EvidenceCollector}. Not thread-safe. */
final class ApplicationTracker {
    private static final int EXITED_NAMES_MAX = 10;
    private static final long BEFORE = Long.MIN_VALUE;
    private static final long NEVER = Long.MAX_VALUE;
    private static final Comparator<Track> ORDER =
            Comparator.comparing((Track track) -> track.report.name()).thenComparingLong(track -> track.report.id());

    /** What one observation shows about a process. */
    private enum Signal {
        CONNECTION,
        DISCONNECTION,
        CLEAN_EXIT,
        /** It has been disconnected for the grace period. */
        TIMEOUT,
        /** Like {@link #TIMEOUT}, but a cluster fault may have hidden a clean exit. */
        TIMEOUT_AFTER_FAULT
    }

    private record Transition(State from, Signal on, State to, BiConsumer<Track, Moment> effect) {}

    /** Any other signal leaves the state unchanged. */
    private static final List<Transition> TRANSITIONS = List.of(
            new Transition(State.CONNECTED, Signal.CONNECTION, State.CONNECTED, Track::onConnection),
            new Transition(State.CONNECTED, Signal.DISCONNECTION, State.LOST, Track::onDisconnection),
            new Transition(State.CONNECTED, Signal.CLEAN_EXIT, State.EXITED, Track::onExit),
            new Transition(State.LOST, Signal.CONNECTION, State.CONNECTED, Track::onReconnection),
            new Transition(State.LOST, Signal.CLEAN_EXIT, State.EXITED, Track::onEnd),
            new Transition(State.LOST, Signal.TIMEOUT, State.CRASHED, Track::onEnd),
            new Transition(State.LOST, Signal.TIMEOUT_AFTER_FAULT, State.MISSING, Track::vacate),
            new Transition(State.CRASHED, Signal.CONNECTION, State.CONNECTED, Track::onConnection),
            new Transition(State.EXITED, Signal.CONNECTION, State.CONNECTED, Track::onConnection),
            new Transition(State.MISSING, Signal.CONNECTION, State.CONNECTED, Track::onConnection));

    private final String name;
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
    private Loss loss = Loss.NONE;

    /** The exits that have not interrupted the hold, minus the processes that have started during it. */
    private int unreplaced;

    /** When {@link #unreplaced} last became positive. */
    private long unreplacedSinceMs;

    /** The processes of an instance that stop together are one exit. */
    private record Exit(String name, int generation) {}

    /**
     * One observation.
     *
     * @param reliable whether the leader has seen every recent arrival, and no cluster fault explains a disconnection
     * @param transitionMs when the rollout's latest transition was first observed
     */
    record Moment(Rollout rollout, Coverage coverage, long nowMs, boolean reliable, long transitionMs) {
        boolean excludes(String application) {
            return rollout.spec().plan().exclude().contains(application);
        }

        Treatment treatmentOf(String application) {
            return excludes(application) ? Treatment.IGNORED : coverage.of(application);
        }
    }

    ApplicationTracker(String name, Rollout rollout, RolloutTimeouts timeouts, long nowMs) {
        this.name = name;
        this.timeouts = timeouts;
        Roster stored = rollout.canaries().rosters().get(name);
        expected = stored == null ? -1 : stored.expected();
        processes.putAll(stored == null ? Map.of() : stored.processes());
        canaryExitMs = nowMs;
    }

    void startStep() {
        generations = 0;
        hasCanary = false;
        loss = Loss.NONE;
        othersExited = false;
        exited.clear();
        for (Track track : tracks) {
            track.generation = 0;
            track.original = true;
        }
    }

    /** Must be called for each transition. A process that has just started may be the successor of one that still runs. */
    void startHold(Moment moment) {
        long recent = tracks.stream()
                .filter(track -> track.state.isRunning() && track.startedMs > moment.nowMs() - timeouts.timeoutMs())
                .count();
        unreplaced = (int) Math.max(-recent, Math.min(0, roster(moment).vacancies(size)));
    }

    /** Stops holding the processes that have ended against the values, because a user repeats the step. */
    void forgetEnded() {
        tracks.forEach(track -> track.exposed &= track.state.isRunning());
    }

    private Roster roster(Moment moment) {
        Roster stored = moment.rollout().canaries().rosters().getOrDefault(name, Roster.EMPTY);
        return (hasCanary ? stored.withCanary() : stored)
                .withCounts(expected, processes)
                .withLoss(loss);
    }

    /** Returns whether an exit or a disconnection of a canary interrupts the hold. */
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
        boolean scaledIn = moment.rollout().step() > 1
                && size > 0
                && roster.loss() != Loss.ON_RECEIPT
                && moment.nowMs() - canaryExitMs >= timeouts.timeoutMs();
        if (moment.rollout().step() == 0) {
            expected = size;
        } else if (scaledIn) {
            expected -= Math.max(0, roster.vacancies(size)); // The remaining canaries must still pass a whole hold.
        }
        return interrupted || (unreplaced > 0 && moment.nowMs() - unreplacedSinceMs >= timeouts.timeoutMs());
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

    /**
     * A process may start and end between two observations. One that ended before this leader could see it has received
     * the values only if the record says so; otherwise its report could be about anything.
     */
    private Track arrival(ProcessReport report, Moment moment) {
        // After a fault, a process that appears may only have reconnected.
        Track track = new Track(report, moment.reliable() ? moment.nowMs() : BEFORE);
        if (report.isConnected() || moment.reliable()) {
            track.enter(State.CONNECTED, moment);
            track.expose(report.selected());
            unreplaced -= track.isCanary(moment) ? 1 : 0;
        } else {
            track.exposed =
                    report.selected() && contains(moment.rollout().canaries().exposed(), report.name());
            track.state = report.presence() == SubscriberPresence.LEFT ? State.EXITED : State.MISSING;
            if (track.isCanary(moment)) {
                recordLoss(Loss.AFTER_APPLYING);
            }
            track.endedUnseen = report.selected() && report.observable() && !track.exposed;
        }
        tracks.add(track);
        return track;
    }

    private void recordLoss(Loss other) {
        loss = other.compareTo(loss) > 0 ? other : loss;
    }

    private static boolean contains(List<String> sorted, String name) {
        return Collections.binarySearch(sorted, name) >= 0;
    }

    ApplicationEvidence evidence(Moment moment) {
        List<ProcessEvidence> all = new ArrayList<>(tracks.size());
        boolean holdKept = false;
        boolean hasWorkers = tracks.stream()
                .anyMatch(track -> track.state.isRunning() && track.report.observable() && !track.report.parent());
        boolean allOverride = hasOnlyOverridingWitnesses(hasWorkers, moment);
        for (Track track : tracks) {
            long sinceMs = track.report.status() == Status.PENDING ? track.pendingSinceMs : track.appliedSinceMs;
            boolean canary = track.isCanary(moment);
            String instance = track.report.name();
            boolean supervisor = canary
                    && track.state.isRunning()
                    && ((hasWorkers && track.report.parent())
                            || running.getOrDefault(instance, 0) < processes.getOrDefault(instance, 0));
            boolean representative =
                    canary && !supervisor && track.response == (allOverride ? Status.OVERRIDDEN : Status.APPLIED);
            holdKept |= representative && track.state.isRunning() && track.appliedSinceMs <= moment.transitionMs();
            all.add(new ProcessEvidence(
                    track.report,
                    track.state,
                    track.exposed,
                    canary,
                    track.original,
                    track.startedMs != BEFORE,
                    supervisor,
                    representative,
                    sinceMs == NEVER ? 0 : moment.nowMs() - sinceMs));
        }
        Roster roster = roster(moment);
        boolean known = moment.coverage().treatments().containsKey(name)
                || roster.hasCanary()
                || roster.vacancies(0) > 0
                || size > 0;
        return new ApplicationEvidence(
                name,
                all,
                known && moment.treatmentOf(name).required(),
                moment.excludes(name),
                roster,
                generations,
                exited.stream().map(Exit::name).toList(),
                othersExited,
                moment.nowMs() - canaryExitMs,
                holdKept,
                unreplaced > 0);
    }

    /** Returns whether no canary of this step uses the values, has used them, or can be expected to. */
    private boolean hasOnlyOverridingWitnesses(boolean hasWorkers, Moment moment) {
        boolean restartIsFutile =
                tracks.stream().anyMatch(track -> track.startedWithValues && track.response == Status.OVERRIDDEN);
        return roster(moment).loss() == Loss.NONE
                && tracks.stream()
                        .filter(track -> track.state.isRunning() && track.isCanary(moment))
                        .filter(track -> !(hasWorkers && track.report.parent()))
                        .allMatch(track -> track.response == Status.OVERRIDDEN
                                || track.response == Status.PENDING
                                || (track.response == Status.RESTART && restartIsFutile));
    }

    /** The history of one process. */
    private final class Track {
        private final long startedMs;
        private final boolean startedWithValues;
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

        /** Its latest response to the values, or pending before the first. */
        private Status response = Status.PENDING;

        private long pendingSinceMs = NEVER;
        private long appliedSinceMs = NEVER;

        Track(ProcessReport report, long startedMs) {
            this.report = report;
            this.startedMs = startedMs;
            this.startedWithValues = startedMs != BEFORE && report.selected();
        }

        boolean isCanary(Moment moment) {
            return exposed
                    && switch (moment.treatmentOf(name).onCrash()) {
                        case ROLLBACK -> true;
                        case PAUSE -> startedWithValues;
                        case IGNORE -> false;
                    }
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
            if (state == State.LOST && !report.isConnected() && !moment.reliable()) {
                excused = true;
                stateSinceMs = moment.nowMs();
            }
            Signal signal = signal(moment);
            for (Transition each : TRANSITIONS) {
                if (each.from() == state && each.on() == signal) {
                    each.effect().accept(this, moment);
                    enter(each.to(), moment);
                    break;
                }
            }

            Status status = report.status();
            pendingSinceMs = status == Status.PENDING ? Math.min(pendingSinceMs, moment.nowMs()) : NEVER;
            if (status == Status.OFFLINE || status == Status.WAITING) {
                appliedSinceMs = NEVER;
            } else if (status != Status.PENDING) {
                appliedSinceMs = status == response ? Math.min(appliedSinceMs, moment.nowMs()) : moment.nowMs();
                response = status;
            }
        }

        private Signal signal(Moment moment) {
            if (report.presence() != SubscriberPresence.LOST) {
                return report.isConnected() ? Signal.CONNECTION : Signal.CLEAN_EXIT;
            } else if (state != State.LOST || moment.nowMs() - stateSinceMs < timeouts.graceMs()) {
                return Signal.DISCONNECTION;
            }
            return excused ? Signal.TIMEOUT_AFTER_FAULT : Signal.TIMEOUT;
        }

        private void onConnection(Moment moment) {
            expose(report.selected());
            hasCanary |= isCanary(moment);
        }

        private void onReconnection(Moment moment) {
            if (!excused && isCanary(moment)) {
                generations = Math.max(generations, generation + 1);
                generation = generations;
            }
            onConnection(moment);
        }

        private void onDisconnection(Moment moment) {
            // It may have been selected and have failed between two observations.
            expose(exposed || report.selected());
            interrupted |= isCanary(moment);
            hasCanary |= isCanary(moment);
            excused = !moment.reliable();
        }

        private void onExit(Moment moment) {
            boolean wasInterrupted = interrupted;
            onDisconnection(moment);
            onEnd(moment);
            if (isTurnover(moment)) {
                interrupted = wasInterrupted;
                if (++unreplaced == 1) {
                    unreplacedSinceMs = moment.nowMs();
                }
            }
        }

        /**
         * Returns whether a successor can make up for this clean exit. In the last step every process is a canary, so an
         * autoscaled fleet would never complete a hold without one. A process that exits soon after its start may have failed.
         */
        private boolean isTurnover(Moment moment) {
            Rollout rollout = moment.rollout();
            return rollout.isHolding()
                    && rollout.step() > 1
                    && rollout.step() == rollout.spec().plan().steps().size()
                    && isCanary(moment)
                    && (startedMs < moment.transitionMs() || moment.nowMs() - startedMs >= timeouts.steadyMs());
        }

        private void onEnd(Moment moment) {
            if (isCanary(moment)) {
                generations = Math.max(generations, generation + 1);
            }
            vacate(moment);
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

        private void vacate(Moment moment) {
            if (isCanary(moment)) {
                interrupted = true;
                recordLoss(
                        switch (response) {
                            case PENDING -> Loss.ON_RECEIPT;
                            case OVERRIDDEN, RESTART -> Loss.NONE;
                            default -> Loss.AFTER_APPLYING;
                        });
                canaryExitMs = moment.nowMs();
                recountSiblings();
                Exit exit = new Exit(report.name(), generation);
                exited.remove(exit);
                exited.addFirst(exit);
                if (exited.size() > EXITED_NAMES_MAX) {
                    exited.removeLast();
                }
            } else if (report.observable()) {
                if (report.selected()) { // It may have reconnected and received the values between two observations.
                    recountSiblings();
                }
                othersExited = true;
                canaryExitMs = size == 1 ? moment.nowMs() : canaryExitMs;
                // Unless its successor has already started. The last process keeps its place, as it may be restarting.
                Roster roster = roster(moment);
                if (roster.vacancies(size) >= 0 && roster.vacancies(0) > 1) {
                    expected--;
                }
            }
        }
    }
}
