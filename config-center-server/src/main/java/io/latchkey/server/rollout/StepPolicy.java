package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutEvent.Cause;
import io.latchkey.server.api.rollout.RolloutEvent.Transition;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.delivery.GrayTargeting;
import io.latchkey.server.rollout.ProcessReport.Status;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Takes one decision for a rollout in progress. A step passes only in {@link #duringHold}, and only if, in each required
 * application, a canary has used the values for the whole hold, every canary has answered since, and none is unaccounted for.
 */
final class StepPolicy {
    private final Rollout rollout;
    private final RolloutPlan plan;
    private final Observation seen;
    private final Evidence evidence;
    private final List<ApplicationEvidence> required;
    private final GrayTargeting audience;
    private final CanarySelection selection;
    private final Map<String, Roster> rosters = new HashMap<>();

    StepPolicy(Rollout rollout, Observation seen, GrayTargeting audience) {
        this.rollout = rollout;
        this.plan = rollout.spec().plan();
        this.seen = seen;
        this.evidence = seen.evidence();
        this.required = evidence.required();
        this.audience = audience;
        this.selection = new CanarySelection(audience, Objects.hash(rollout.namespace(), rollout.number()));
    }

    /** Returns null if nothing is to be done yet. */
    @Nullable
    Decision decide() {
        boolean paused = rollout.state() == RolloutState.PAUSED;
        Cause pausedFor = paused ? rollout.latest().cause() : null;
        Harm harm = Harm.find(evidence, rollout.canaries().waived());
        // A pause for harm is not repeated, but it must not prevent a rollback.
        boolean handled = harm != null && pausedFor != null && pausedFor.isHarm() && onlyPauses(harm);
        if (harm != null && !handled) {
            return onHarm(harm);
        } else if (closeInvitations()) {
            return withSelection(rollout);
        } else if (paused && !rollout.latest().awaiting()) {
            return null;
        } else if (rollout.step() == 0) {
            return beforeFirstStep();
        } else if (rollout.isAtGate() && rollout.latest().cause() != Cause.GATE) {
            return startStep(rollout.step() - 1); // Resuming any other pause does not decide the gate.
        } else if (rollout.isAtGate()) {
            // Passing a gate accepts nothing about the canaries, so one that has just disconnected must not be outrun.
            return isAnyCanaryLost() || !evidence.settled() ? null : advance();
        } else if (rollout.isRepeated()) {
            return startStep(rollout.step());
        }
        List<String> silent = canaries(each -> each.isCanaryWith(Status.PENDING)
                && each.statusMs() >= seen.timeouts().timeoutMs());
        if (!silent.isEmpty()) {
            return stop(lackOfEvidence(InstanceNames.describe(silent) + " did not respond"), silent, limitedTo(silent));
        }
        for (ApplicationEvidence each : required) {
            if (each.generations() >= Harm.GENERATIONS_MAX) {
                String summary = "the canaries of " + each.describe() + " keep exiting or disconnecting";
                return stop(lackOfEvidence(summary), List.of(), List.of(each.name()));
            }
        }
        if (isAnyCanaryLost()) {
            return null; // It either returns or has crashed.
        }
        if (!evidence.starting().isEmpty()) {
            StartupFilter.Starting first = evidence.starting().get(0);
            String name = first.report().name();
            return first.forMs() < seen.timeouts().timeoutMs()
                    ? null
                    : await(
                            name + " has loaded the values, but has not started",
                            List.of(name),
                            List.of(first.report().application()));
        }
        return rollout.isHolding() ? duringHold() : beforeHold();
    }

    private @Nullable Decision beforeFirstStep() {
        FirstStep first = new FirstStep(rollout, seen);
        if (first.isUndecided()) {
            return null;
        }
        List<String> missing = first.missing();
        if (!missing.isEmpty() && !rollout.isUnverified()) {
            String summary =
                    "application '" + missing.get(0) + "' is not running steadily, and the values of an earlier"
                            + " rollout of these keys may have stopped it";
            return isWithinGrace() ? null : await(summary, List.of(), missing);
        } else if (required.isEmpty() && !rollout.isUnverified() && (isWithinGrace() || !first.mayStartUnverified())) {
            return awaitInstances();
        } else if (rollout.state() == RolloutState.PAUSED) {
            return resume();
        }
        Decision start = advance();
        Coverage closed = evidence.coverage()
                .closedWith(required.stream().map(ApplicationEvidence::name).toList(), !missing.isEmpty());
        return new Decision(start.next().withCoverage(closed), start.audience());
    }

    private RolloutEvent event(Transition type, String summary) {
        return RolloutEvent.of(type, seen.round().wallMs(), rollout.step(), summary);
    }

    private RolloutEvent lackOfEvidence(String summary) {
        return event(Transition.PAUSED, summary).withCause(Cause.NO_EVIDENCE);
    }

    private boolean anyCanary(Predicate<ProcessEvidence> test) {
        return required.stream().anyMatch(application -> application.any(each -> each.canary() && test.test(each)));
    }

    private boolean isAnyCanaryLost() {
        return evidence.applications().stream()
                .anyMatch(application ->
                        application.any(each -> each.canary() && each.state() == ProcessEvidence.State.LOST));
    }

    private List<String> canaries(Predicate<ProcessEvidence> test) {
        return !anyCanary(test)
                ? List.of()
                : InstanceNames.of(required.stream()
                        .flatMap(application -> application.processesThat(test).stream())
                        .toList());
    }

    private boolean onlyPauses(Harm harm) {
        return plan.pauseOnHarm() || harm.isDoubtful(evidence.coverage());
    }

    private Decision onHarm(Harm harm) {
        boolean doubtful = harm.isDoubtful(evidence.coverage());
        RolloutEvent event = event(
                        onlyPauses(harm) ? Transition.PAUSED : Transition.ROLLED_BACK,
                        harm.summary() + (doubtful ? ", but its application was already crashing" : ""))
                .withCause(harm.cause());
        ProcessReport report = harm.report();
        return stop(
                report == null
                        ? event
                        : event.withReason(report.key(), harm.reason()).withReporter(report.identity()),
                harm.instances(),
                doubtful && report != null ? List.of(report.application()) : limitedTo(harm.instances()));
    }

    /** Returns the required applications that have no other instances than these. */
    private List<String> limitedTo(List<String> instances) {
        return required.stream()
                .filter(application -> application.any(each -> instances.contains(each.name()))
                        && instances.containsAll(application.instances()))
                .map(ApplicationEvidence::name)
                .toList();
    }

    /** If a user resumes the rollout, it ignores the suspects and no longer waits for the blocking applications. */
    private Decision stop(RolloutEvent event, List<String> suspects, List<String> blocking) {
        return new Decision(rollout.after(event.withInstances(suspects, evidence.instances()))
                .withCanaries(rollout.canaries().withSuspects(suspects))
                .withCoverage(evidence.coverage().blockedBy(blocking)));
    }

    /** An invitation admits one instance, and lasts only while the rollout waits for it. Returns whether any has ended. */
    private boolean closeInvitations() {
        boolean closed = false;
        for (ApplicationEvidence each : evidence.applications()) {
            List<ProcessReport> guests = selection.guests(each.name(), evidence);
            boolean needed = rollout.latest().awaiting() && !each.any(ProcessEvidence::isWitness);
            if (selection.isInvited(each) && (!needed || !guests.isEmpty())) {
                selection.withdrawInvitation(each);
                int before = selection.added().size();
                guests.forEach(selection::add);
                rosters.put(
                        each.name(),
                        each.roster().withReplacements(selection.added().size() - before, 0));
                closed = true;
            }
        }
        return closed;
    }

    private @Nullable Decision duringHold() {
        if (evidence.hold() == Evidence.Hold.UNOBSERVED) {
            return restartHold("a server failed, restarted or stalled");
        } else if (evidence.hold() == Evidence.Hold.INTERRUPTED || (required.isEmpty() && !rollout.isUnverified())) {
            return restartHold("canaries restarted, exited or reconnected");
        }
        for (ApplicationEvidence each : required) {
            if (!each.holdKept() || (each.vacancies() > 0 && !each.awaitsSuccessor())) {
                return restartHold("no canary of " + each.describe() + " has used the values since the hold started");
            }
        }
        if (required.stream().anyMatch(ApplicationEvidence::awaitsSuccessor)) {
            return null;
        } else if (evidence.hold() == Evidence.Hold.ELAPSED) {
            return new Decision(rollout, audience);
        }
        boolean answered = !anyCanary(each -> each.isCanaryWith(Status.PENDING));
        return evidence.hold() == Evidence.Hold.QUESTIONED && answered ? advance() : null;
    }

    private Decision restartHold(String reason) {
        return new Decision(rollout.after(event(Transition.HOLD_RESTARTED, reason)));
    }

    private @Nullable Decision beforeHold() {
        boolean paused = rollout.state() == RolloutState.PAUSED;
        RolloutStep step = plan.steps().get(rollout.step() - 1);
        if (step.equals(RolloutStep.ALL) && !audience.equals(CanarySelection.EVERY_INSTANCE)) {
            return paused ? resume() : startStep(rollout.step()); // A restore has emptied the audience.
        } else if (required.isEmpty()) {
            return !rollout.isUnverified() ? awaitInstances() : paused ? resume() : startHold();
        } else if (anyCanary(each -> each.isCanaryWith(Status.PENDING))) {
            return null;
        }
        List<Need> needs = needs();
        Need first = needs.get(0);
        return switch (first.kind()) {
            case FIRST_CANARIES, REPLACEMENT -> paused ? resume() : select(needs, step);
            case TIME -> null;
            case RESTART -> mayConfirmDeletion() ? null : await(first, needs);
            case EVIDENCE -> await(first, needs);
            case NOTHING -> paused ? resume() : startHold();
        };
    }

    /** A deletion is unconfirmed until the application reads the key again. */
    private boolean mayConfirmDeletion() {
        return isWithinGrace() && rollout.spec().keys().stream().anyMatch(RolloutSpec.Key::delete);
    }

    /** Returns the needs of the applications, the most urgent first. */
    private List<Need> needs() {
        List<Need> needs = required.stream()
                .map(each -> Need.of(each, selection, seen.timeouts()))
                .sorted(Comparator.comparing(Need::kind))
                .toList();
        List<Need> ofLarger = needs.stream()
                .filter(need -> need.kind() != Need.Kind.FIRST_CANARIES
                        || !CanarySelection.goesLast(need.application(), evidence))
                .toList();
        if (ofLarger.size() == needs.size() || ofLarger.get(0).kind() != Need.Kind.NOTHING) {
            return ofLarger;
        }
        long leadMs = Math.min(plan.holdMs(), seen.timeouts().graceMs());
        for (Need need : ofLarger) {
            if (!need.application().any(each -> each.isWitness() && each.statusMs() >= leadMs)) {
                return List.of(Need.time(need.application()));
            }
        }
        return needs;
    }

    private Decision select(List<Need> needs, RolloutStep step) {
        boolean replaced = false;
        for (Need need : needs) {
            ApplicationEvidence application = need.application();
            ProcessEvidence replacement = need.replacement();
            if (replacement != null) {
                selection.add(replacement.report());
                int filled = Math.min(Need.processesOf(replacement, application), Math.max(0, application.vacancies()));
                rosters.put(application.name(), application.roster().withReplacements(1, filled));
                replaced = true;
            } else if (need.kind() == Need.Kind.FIRST_CANARIES) {
                selection.grow(
                        application,
                        step.percentage() ? step.target(application.instances().size()) : 1);
                rosters.put(application.name(), application.roster().withCanary());
            }
        }
        return withSelection(rollout.after(
                replaced
                        ? event(Transition.HOLD_RESTARTED, "replacement canaries were selected")
                                .withInstances(selection.added(), evidence.instances())
                        : selectedEvent(rollout.step())));
    }

    private Decision startHold() {
        List<String> using = canaries(ProcessEvidence::isWitness);
        int total = evidence.instances();
        List<String> overriding = canaries(each -> each.isWitness() && each.isCanaryWith(Status.OVERRIDDEN));
        String summary = required.isEmpty()
                ? "no instance is observed"
                : using.size() + " of " + total + " applied"
                        + (overriding.isEmpty() ? "" : ", but overridden in " + InstanceNames.describe(overriding));
        return new Decision(rollout.after(event(Transition.HOLDING, summary).withInstances(using, total)));
    }

    private Decision advance() {
        if (rollout.step() == plan.steps().size()) {
            return new Decision(rollout.after(event(
                    Transition.COMPLETED,
                    (rollout.isUnverified() ? "unverified, " : "") + "published to all instances")));
        } else if (!plan.steps().get(rollout.step()).isGate()) {
            return startStep(rollout.step() + 1);
        }
        return new Decision(rollout.after(RolloutEvent.of(
                        Transition.PAUSED, seen.round().wallMs(), rollout.step() + 1, "waiting at a manual gate")
                .withCause(Cause.GATE)
                .withInstances(selectedInstances(), evidence.instances())));
    }

    private Decision startStep(int number) {
        selection.startStep(plan.steps().get(number - 1), evidence);
        for (ApplicationEvidence each : required) {
            boolean hasCanary = each.any(process -> process.report().observable() && selection.includes(process));
            rosters.put(each.name(), each.roster().forNextStep(each.size(), hasCanary));
        }
        return withSelection(rollout.after(selectedEvent(number)));
    }

    private List<String> selectedInstances() {
        return InstanceNames.of(evidence.applications().stream()
                .flatMap(application -> application.processesThat(selection::includes).stream())
                .toList());
    }

    private RolloutEvent selectedEvent(int number) {
        List<String> selected = selectedInstances();
        int total = evidence.instances();
        String amount =
                selection.usesHash() ? plan.steps().get(number - 1).toString() : Integer.toString(selected.size());
        return RolloutEvent.of(Transition.STEP, seen.round().wallMs(), number, amount + " of " + total + " selected")
                .withInstances(selected, total);
    }

    /** Records the processes of new canaries with their selection, because a new leader may find only the survivors. */
    private void countAddedProcesses() {
        Set<String> added = Set.copyOf(selection.added());
        for (ApplicationEvidence application : required) {
            Map<String, Integer> counts = new HashMap<>();
            application.processes().stream()
                    .filter(each -> each.isConnected() && each.report().observable() && added.contains(each.name()))
                    .forEach(each -> counts.merge(each.name(), 1, Integer::sum));
            counts.values().removeIf(count -> count == 1);
            if (!counts.isEmpty()) {
                Roster roster = rosters.getOrDefault(application.name(), application.roster());
                counts.putAll(roster.processes());
                rosters.put(application.name(), roster.withCounts(roster.expected(), counts));
            }
        }
    }

    private Decision withSelection(Rollout next) {
        countAddedProcesses();
        GrayTargeting wanted = selection.audience();
        return new Decision(
                next.withCanaries(
                        next.canaries().withExposed(selectedInstances()).withRosters(rosters)),
                wanted.equals(audience) ? null : wanted);
    }

    /** Returns whether it is too early to pause, because instances may be starting. */
    private boolean isWithinGrace() {
        return rollout.state() != RolloutState.PAUSED
                && evidence.sinceTransitionMs() < seen.timeouts().graceMs();
    }

    private @Nullable Decision awaitInstances() {
        return isWithinGrace() ? null : await(new FirstStep(rollout, seen).obstacle(), List.of(), List.of());
    }

    private @Nullable Decision await(Need first, List<Need> needs) {
        for (Need need : needs) {
            if (need.kind() == Need.Kind.RESTART
                    && need.application().roster().replacements() < Roster.REPLACEMENTS_MAX) {
                selection.invite(need.application());
            }
        }
        // An application that still has a witness only needs its step repeated.
        List<String> blocking = needs.stream()
                .filter(need ->
                        need.kind() == first.kind() && !need.application().any(ProcessEvidence::isWitness))
                .map(need -> need.application().name())
                .toList();
        return await(first.summary(), first.instances(), blocking);
    }

    /** Pauses until the missing evidence arrives. An empty summary keeps that of the current pause. */
    private @Nullable Decision await(String summary, List<String> instances, List<String> blocking) {
        Rollout blocked = rollout.withCoverage(evidence.coverage().blockedBy(blocking));
        if (!evidence.settled()) {
            return null; // Instances may still be reconnecting.
        } else if (rollout.state() == RolloutState.PAUSED
                && (summary.isEmpty() || summary.equals(rollout.latest().summary()))) {
            return selection.audience().equals(audience) && blocked.equals(rollout) ? null : withSelection(blocked);
        }
        return withSelection(blocked.after(lackOfEvidence(summary)
                .withInstances(instances, evidence.instances())
                .asAwaiting()));
    }

    private Decision resume() {
        return new Decision(rollout.after(event(Transition.RESUMED, "the cause of the pause has been resolved")));
    }
}
