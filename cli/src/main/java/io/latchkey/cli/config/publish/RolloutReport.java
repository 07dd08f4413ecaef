package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes a rollout's plan, progress and instances. */
final class RolloutReport {
    private static final int NAMES_MAX = 3;

    /** Keeps an environment variable within the limits of the operating system. */
    private static final int CANARIES_MAX = 100;

    /** The latest hold of the current step, or null. */
    private Rollout.@Nullable Event hold;

    /** The number of the rollout's events that have been described. */
    private int described;

    /** The event that was described last, or null. */
    private Rollout.@Nullable Event latest;

    /** Returns one line for each step or transition since the previous call. */
    List<String> progress(Rollout rollout) {
        List<Rollout.Event> events = rollout.events();
        int version = rollout.version();
        List<String> lines = new ArrayList<>();
        for (int i = Math.max(0, events.size() - (version - described)); i < events.size(); i++) {
            describe(rollout, events.get(i), lines);
        }
        described = Math.max(described, version);
        // Restoring a backup rewinds the version, so the event that caused the outcome may not count as new.
        if (rollout.hasOutcome() && !rollout.outcome().equals(latest)) {
            describe(rollout, rollout.outcome(), lines);
        }
        return lines;
    }

    private void describe(Rollout rollout, Rollout.Event event, List<String> lines) {
        latest = event;
        String type = event.type();
        boolean passed = type.equals("step")
                || (type.equals("completed") && !event.summary().startsWith("requested by "))
                || event.cause().equals("gate");
        if (hold != null && passed) {
            lines.add(stepLine(rollout, hold)
                    + (rollout.isUnverified() ? "   unverified for " : "   healthy for ")
                    + duration(Objects.requireNonNull(rollout.plan().hold())));
        }
        hold = type.equals("holding") ? event : null;
        String summary = event.summary();
        switch (type) {
            case "scheduled" -> {
                if (event.awaiting()) {
                    lines.add(summary);
                }
            }
            case "started", "holding" -> {
                // The heading and the line at the end of the hold cover these.
            }
            case "step" -> lines.add(stepLine(rollout, event));
            case "hold-restarted" ->
                lines.add(step(rollout, event.step()) + "   hold restarted: " + summary + names(event));
            case "completed" ->
                lines.add("completed: " + summary + (rollout.release() != 0 ? " as release " + rollout.release() : ""));
            default ->
                lines.add(type.replace('-', ' ') + ": " + summary
                        + (!event.reason().isEmpty() ? ": " + event.reason() : ""));
        }
    }

    private static String step(Rollout rollout, int step) {
        return "step " + step + "/" + rollout.plan().steps().size();
    }

    private static String stepLine(Rollout rollout, Rollout.Event event) {
        return step(rollout, event.step()) + "   " + event.summary() + names(event);
    }

    private static String names(Rollout.Event event) {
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
        return rollout.instances().stream()
                .filter(Rollout.Instance::selected)
                .map(instance -> instance.name().replaceAll("\\p{Cntrl}", "?"))
                .limit(CANARIES_MAX)
                .collect(Collectors.joining("\n"));
    }

    /** Describes how many instances each step will reach, if the server reports it. */
    static List<String> reach(JsonNode response) {
        JsonNode reach = response.path("reach");
        List<String> lines = new ArrayList<>();
        for (JsonNode step : reach.path("total").asInt() == 0 ? List.<JsonNode>of() : reach.path("steps")) {
            List<String> parts = step.path("applications")
                    .valueStream()
                    .map(each -> application(each.path("application").asText()) + " "
                            + each.path("instances").asText() + " of "
                            + each.path("total").asText())
                    .toList();
            lines.add("  " + step.path("step").asText() + " reaches "
                    + step.path("instances").asText() + " of "
                    + RmCommand.counted(reach.path("total").asInt(), "instance")
                    + (parts.size() > 1 ? " (" + String.join(", ", parts) + ")" : ""));
        }
        return lines;
    }

    static List<String> reachWarning(JsonNode response) {
        JsonNode reach = response.path("reach");
        String first = reach.at("/steps/0/step").asText();
        if (reach.path("firstStepReachesAll").asBoolean()) {
            boolean count = first.matches("\\d+") && !first.equals("1");
            return List.of("WARNING: the first step reaches all connected instances ("
                    + reach.path("total").asText() + "), so a harmful value would affect all of them"
                    + (count ? "; '" + first + "' is a number of instances, and a percentage needs a % sign" : ""));
        }
        return reach.has("total") && reach.path("total").asInt() == 0 && !first.isEmpty() && !response.has("at")
                ? List.of("WARNING: no instance that subscribes to the keys is connected; the rollout "
                        + (RolloutPlan.of(response).allowsUnverified() ? "may complete unverified" : "waits for one"))
                : List.of();
    }

    static String heading(Rollout rollout) {
        return rollout.name() + " " + rollout.status().replace('-', ' ') + ": " + Table.abbreviate(rollout.keys())
                + " (" + rollout.plan().describe() + ")";
    }

    /** Describes the current step, the applications and the selected instances that have not applied the values. */
    static List<String> current(Rollout rollout) {
        List<String> lines = new ArrayList<>();
        if (rollout.state().equals("running") && rollout.step() > 0) {
            Duration remaining = rollout.holdRemaining();
            lines.add(step(rollout, rollout.step()) + "   " + rollout.applied() + " of "
                    + rollout.total() + " applied   "
                    + (remaining != null ? "hold ends in " + duration(remaining) : "waiting for instances"));
        }
        List<Rollout.Application> applications = rollout.applications();
        for (Rollout.Application each : applications) {
            if (applications.size() > 1 || !caveat(each).isEmpty()) {
                lines.add("  application " + application(each.name()) + ": "
                        + each.selected() + " of "
                        + each.total() + " selected, "
                        + each.applied() + " applied" + caveat(each));
            }
        }
        for (Rollout.Instance instance : rollout.instances()) {
            String state = instance.state();
            if (instance.selected() && !state.equals("applied")) {
                lines.add("  " + instance.name() + ": " + state
                        + (!instance.reason().isEmpty() ? ": " + instance.reason() : ""));
            }
        }
        return lines;
    }

    private static String caveat(Rollout.Application application) {
        return application.excluded() ? "; excluded" : application.observable() ? "" : "; cannot be observed";
    }

    /** Returns warnings about the instances that the rollout cannot observe. */
    static List<String> blindSpots(Rollout rollout) {
        List<String> lines = new ArrayList<>();
        if (rollout.plan().steps().isEmpty()) {
            return lines;
        }
        if (!rollout.unobservable().isEmpty()) {
            lines.add("WARNING: these instances cannot report a rejection or a crash: "
                    + String.join(", ", rollout.unobservable()));
        }
        if (rollout.anonymous() > 0) {
            lines.add("WARNING: unnamed subscribers, which receive the values only on completion: "
                    + rollout.anonymous());
        }
        return lines;
    }

    /** Returns a warning for each excluded name that matches none of the rollout's applications. */
    static List<String> unmatchedExclusions(Rollout rollout) {
        if (!rollout.hasStarted()) {
            return List.of(); // The server lists no applications until the rollout starts.
        }
        List<String> known =
                rollout.applications().stream().map(Rollout.Application::name).toList();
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
        } else if (rollout.state().equals("cancelled") && rollout.isRetryable()) {
            return List.of("its values are retained; retry it with: latchkey rollout retry " + rollout.arguments());
        }
        return rollout.mayStillHaveValue().isEmpty()
                ? List.of()
                : List.of("may still have the values: " + String.join(", ", rollout.mayStillHaveValue()));
    }

    private static String pauseAdvice(Rollout rollout) {
        String commands = "run 'latchkey rollout abort " + rollout.arguments() + "', or 'latchkey rollout resume "
                + rollout.arguments() + "' to ";
        Rollout.Event pause = rollout.outcome();
        if (!rollout.hasStarted()) {
            return "it has not started, and no instance has the values; " + commands
                    + "schedule it again, or to start it now if its time has passed";
        }
        String cause = pause.cause();
        // After a backup is restored, the values are withdrawn.
        return (rollout.selected() > 0 ? "the selected instances keep the values; " : "")
                + (pause.awaiting()
                        ? "the rollout continues automatically when the missing evidence arrives; otherwise "
                        : "")
                + commands
                + (cause.isEmpty()
                        ? "restart the hold"
                        : cause.equals("failed") || cause.equals("gate") ? "continue" : resumeWithoutEvidence(rollout));
    }

    private static String resumeWithoutEvidence(Rollout rollout) {
        if (rollout.json().path("steps").path(rollout.step() - 1).asText().equals("gate")) {
            return "repeat the previous step and return to the gate";
        } else if (rollout.step() == 0 && rollout.json().has("coverage")) {
            return "run the holds and complete unverified";
        }
        return rollout.blocking().isEmpty()
                ? "accept this step as unverified (to repeat it, if the namespace requires rollouts)"
                : "continue unverified, without evidence from "
                        + rollout.blocking().stream()
                                .map(RolloutReport::application)
                                .collect(Collectors.joining(", "));
    }

    static int exitCode(Rollout rollout) {
        return switch (rollout.state()) {
            case "scheduled", "running", "completed" -> ExitCode.OK;
            case "paused" -> ExitCode.ROLLOUT_PAUSED;
            default -> ExitCode.ROLLOUT_ENDED;
        };
    }
}
