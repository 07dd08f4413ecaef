package io.latchkey.cli.config.publish;

import io.latchkey.cli.config.value.ForceOption;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.rollout.ApplicationCoverage;
import io.latchkey.server.api.rollout.Reach;
import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutEvent.Cause;
import io.latchkey.server.api.rollout.RolloutEvent.Transition;
import io.latchkey.server.api.rollout.RolloutPreview;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.api.rollout.RolloutStatus;
import io.latchkey.server.api.rollout.RolloutSummary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes a rollout's plan, progress and instances. */
final class RolloutReport {
    private static final int NAMES_MAX = 3;

    /** Keeps an environment variable within the limits of the operating system. */
    private static final int CANARIES_MAX = 100;

    /** The latest hold of the current step, or null. */
    private @Nullable RolloutEvent hold;

    /** The number of the rollout's events that have been described. */
    private int described;

    /** The event that was described last, or null. */
    private @Nullable RolloutEvent latest;

    /** Returns one line for each step or transition since the previous call. */
    List<String> progress(Rollout rollout) {
        List<RolloutEvent> events = rollout.status().events();
        int version = rollout.summary().version();
        List<String> lines = new ArrayList<>();
        for (int i = Math.max(0, events.size() - (version - described)); i < events.size(); i++) {
            describe(rollout, events.get(i), lines);
        }
        described = Math.max(described, version);
        // Restoring a backup rewinds the version, so the event that caused the outcome may not count as new.
        if (rollout.summary().outcome() != null && !rollout.outcome().equals(latest)) {
            describe(rollout, rollout.outcome(), lines);
        }
        return lines;
    }

    private void describe(Rollout rollout, RolloutEvent event, List<String> lines) {
        latest = event;
        Transition type = event.type();
        boolean passed = type == Transition.STEP
                || (type == Transition.COMPLETED && !event.isRequested())
                || event.cause() == Cause.GATE;
        if (hold != null && passed) {
            lines.add(stepLine(rollout, hold)
                    + (rollout.summary().unverified() ? "   unverified for " : "   healthy for ")
                    + duration(Objects.requireNonNull(rollout.plan().hold())));
        }
        hold = type == Transition.HOLDING ? event : null;
        String summary = event.summary();
        switch (type) {
            case SCHEDULED -> {
                if (event.awaiting()) {
                    lines.add(summary);
                }
            }
            case STARTED, HOLDING -> {
                // The heading and the line at the end of the hold cover these.
            }
            case STEP -> lines.add(stepLine(rollout, event));
            case HOLD_RESTARTED ->
                lines.add(step(rollout, event.step()) + "   hold restarted: " + summary + names(event));
            case COMPLETED ->
                lines.add("completed: " + summary + (rollout.release() != 0 ? " as release " + rollout.release() : ""));
            default ->
                lines.add(event.verb() + ": " + summary + (!event.reason().isEmpty() ? ": " + event.reason() : ""));
        }
    }

    private static String step(Rollout rollout, int step) {
        return "step " + step + "/" + rollout.plan().steps().size();
    }

    private static String stepLine(Rollout rollout, RolloutEvent event) {
        return step(rollout, event.step()) + "   " + event.summary() + names(event);
    }

    private static String names(RolloutEvent event) {
        int count = event.count();
        return count == 0 || count > NAMES_MAX ? "" : " (" + String.join(", ", event.instances()) + ")";
    }

    static String duration(Duration time) {
        return DurationConverter.format(time.toMillis()).replaceFirst("(?<=[a-z])0[a-z]$", "");
    }

    static String application(String name) {
        return name.isEmpty() ? "(no application)" : name;
    }

    /** Returns the names of the selected instances, one per line. */
    static String canaries(Rollout rollout) {
        return rollout.status().instances().stream()
                .filter(RolloutStatus.Instance::selected)
                .map(instance -> instance.instance().replaceAll("\\p{Cntrl}", "?"))
                .limit(CANARIES_MAX)
                .collect(Collectors.joining("\n"));
    }

    /** Describes the steps and the applications of a dry run, and passes its warnings to {@code notes}. */
    static List<String> preview(RolloutPreview preview, Consumer<String> notes) {
        ForceOption.printWarnings(preview.warnings(), notes);
        reachWarning(preview.reach(), RolloutPlan.of(preview.plan())).forEach(notes);
        List<String> lines = new ArrayList<>(reach(preview.reach()));
        lines.addAll(EvidenceReport.coverage(preview.coverage(), false));
        return lines;
    }

    /** Describes how many instances each step will reach. */
    static List<String> reach(@Nullable Reach reach) {
        if (reach == null || reach.total() == 0) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        for (Reach.Step step : reach.steps()) {
            List<String> parts = step.applications().stream()
                    .map(each -> application(each.application()) + " " + each.instances() + " of " + each.total())
                    .toList();
            lines.add("  " + step.step() + " reaches " + step.instances() + " of "
                    + RmCommand.counted(reach.total(), "instance")
                    + (parts.size() > 1 ? " (" + String.join(", ", parts) + ")" : ""));
        }
        return lines;
    }

    static List<String> reachWarning(@Nullable Reach reach, RolloutPlan plan) {
        if (reach == null || reach.steps().isEmpty()) {
            return List.of();
        } else if (reach.firstStepReachesAll()) {
            String first = reach.steps().getFirst().step();
            boolean count = first.matches("\\d+") && !first.equals("1");
            return List.of("WARNING: the first step reaches all connected instances (" + reach.total()
                    + "), so a harmful value would affect all of them"
                    + (count ? "; '" + first + "' is a number of instances, and a percentage needs a % sign" : ""));
        }
        return reach.total() == 0 && plan.at() == null
                ? List.of("WARNING: no instance that subscribes to the keys is connected; the rollout "
                        + (plan.allowsUnverified() ? "may complete unverified" : "waits for one"))
                : List.of();
    }

    static String heading(Rollout rollout) {
        return rollout.name() + " " + rollout.label().replace('-', ' ') + ": " + Table.abbreviate(rollout.keys()) + " ("
                + rollout.plan().describe() + ")";
    }

    /** Describes the current step, the applications and the selected instances that have not applied the values. */
    static List<String> current(Rollout rollout) {
        List<String> lines = new ArrayList<>();
        RolloutSummary summary = rollout.summary();
        RolloutStatus.Counts all = rollout.status().counts();
        if (summary.state() == RolloutState.RUNNING && summary.step() > 0) {
            Long remainingMs = summary.holdRemainingMs();
            lines.add(step(rollout, summary.step()) + "   " + all.applied() + " of " + all.total() + " applied   "
                    + (remainingMs != null
                            ? "hold ends in " + duration(Duration.ofMillis(remainingMs))
                            : "waiting for instances"));
        }
        List<RolloutStatus.Application> applications = rollout.status().applications();
        for (RolloutStatus.Application each : applications) {
            RolloutStatus.Counts counts = each.counts();
            if (applications.size() > 1 || !caveat(each).isEmpty()) {
                lines.add("  application " + application(each.application()) + ": " + counts.selected() + " of "
                        + counts.total() + " selected, " + counts.applied() + " applied" + caveat(each));
            }
        }
        for (RolloutStatus.Instance instance : rollout.status().instances()) {
            String state = instance.state();
            if (instance.selected() && !state.equals("applied")) {
                lines.add("  " + instance.instance() + ": " + state
                        + (instance.reason() != null ? ": " + instance.reason() : ""));
            }
        }
        return lines;
    }

    private static String caveat(RolloutStatus.Application application) {
        return application.excluded() ? "; excluded" : application.observable() ? "" : "; cannot be observed";
    }

    /** Returns warnings about the instances that the rollout cannot observe. */
    static List<String> blindSpots(Rollout rollout) {
        List<String> lines = new ArrayList<>();
        if (rollout.plan().steps().isEmpty()) {
            return lines;
        }
        if (!rollout.status().unobservable().isEmpty()) {
            lines.add("WARNING: these instances cannot report a rejection or a crash: "
                    + String.join(", ", rollout.status().unobservable()));
        }
        if (rollout.status().anonymous() > 0) {
            lines.add("WARNING: unnamed subscribers, which receive the values only on completion: "
                    + rollout.status().anonymous());
        }
        return lines;
    }

    /** Returns a warning for each excluded name that matches none of the rollout's applications. */
    static List<String> unmatchedExclusions(Rollout rollout) {
        if (!rollout.hasStarted()) {
            return List.of(); // The server lists no applications until the rollout starts.
        }
        List<String> known = rollout.status().applications().stream()
                .map(RolloutStatus.Application::application)
                .toList();
        return rollout.plan().exclude().stream()
                .filter(name -> !known.contains(name))
                .map(name -> "WARNING: --exclude '" + name + "' matches no connected application; "
                        + (name.contains(",") ? "repeat --exclude for each application" : "check the spelling"))
                .toList();
    }

    /** Returns what remains to be known or done after a pause or a rollback. */
    static List<String> advice(Rollout rollout) {
        if (rollout.isPaused()) {
            return List.of(pauseAdvice(rollout));
        } else if (rollout.summary().state() == RolloutState.CANCELLED
                && rollout.summary().retryable()) {
            return List.of("its values are retained; retry it with: latchkey rollout retry " + rollout.arguments());
        }
        List<String> unconfirmed = rollout.status().mayStillHaveValue();
        return unconfirmed.isEmpty()
                ? List.of()
                : List.of("may still have the values: " + String.join(", ", unconfirmed));
    }

    private static String pauseAdvice(Rollout rollout) {
        String commands = "run 'latchkey rollout abort " + rollout.arguments() + "', or 'latchkey rollout resume "
                + rollout.arguments() + "' to ";
        RolloutEvent pause = rollout.outcome();
        if (!rollout.hasStarted()) {
            return "it has not started, and no instance has the values; " + commands
                    + "schedule it again, or to start it now if its time has passed";
        }
        // After a backup is restored, the values are withdrawn.
        return (rollout.status().counts().selected() > 0 ? "the selected instances keep the values; " : "")
                + (pause.awaiting()
                        ? "the rollout continues automatically when the missing evidence arrives; otherwise "
                        : "")
                + commands
                + switch (pause.cause()) {
                    case null -> "restart the hold";
                    case FAILED, GATE -> "continue";
                    default -> resumeWithoutEvidence(rollout);
                };
    }

    private static String resumeWithoutEvidence(Rollout rollout) {
        String excused = rollout.status().coverage().stream()
                .filter(ApplicationCoverage::blocking)
                .map(each -> application(each.application()))
                .collect(Collectors.joining(", "));
        if (!excused.isEmpty()) {
            return "continue unverified, without evidence from " + excused;
        }
        return rollout.summary().step() == 0
                ? "run the holds and complete unverified"
                : "repeat the step without the instances that caused the pause";
    }

    static int exitCode(Rollout rollout) {
        return switch (rollout.summary().state()) {
            case SCHEDULED, RUNNING, COMPLETED -> ExitCode.OK;
            case PAUSED -> ExitCode.ROLLOUT_PAUSED;
            case ROLLED_BACK, ABORTED, SUPERSEDED, CANCELLED -> ExitCode.ROLLOUT_ENDED;
        };
    }
}
