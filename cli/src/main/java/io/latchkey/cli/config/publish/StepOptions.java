package io.latchkey.cli.config.publish;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.api.rollout.StepSyntax;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options for the steps of a rollout. */
final class StepOptions {

    // The server enforces the same limits. Checking them here reports a usage error that names the option.
    private static final Duration HOLD_MIN = Duration.ofSeconds(1);
    private static final Duration HOLD_MAX = Duration.ofHours(24);

    @Option(
            names = "--steps",
            paramLabel = "STEP",
            split = ",",
            description =
                    "Instances per step: numbers, percentages and all, such as 1,25%%,all. The step gate waits for a user or a check.")
    private List<String> steps = List.of();

    @Option(
            names = "--hold",
            paramLabel = "TIME",
            converter = HoldConverter.class,
            description =
                    "How long the selected instances must stay healthy in each step, from 1s to 24h. Default: the namespace's plan, then 5m.")
    private @Nullable Duration hold;

    @Option(
            names = "--on-harm",
            paramLabel = "ACTION",
            description = "Action if a selected instance rejects a value, becomes unhealthy or crashes: rollback or"
                    + " pause. Default: rollback.")
    private @Nullable HarmAction onHarm;

    @Option(
            names = "--exclude",
            paramLabel = "APPLICATION",
            description =
                    "Leave out this application, for example because it ignores the keys. It receives the values in the last step. Repeatable.")
    private List<String> excluded = List.of();

    @Option(
            names = "--allow-unverified",
            negatable = true,
            description =
                    "If no application can be observed at the start, run the holds and complete as unverified instead of waiting.")
    private @Nullable Boolean allowUnverified;

    enum HarmAction {
        rollback,
        pause
    }

    /** Parses a hold and checks its range. */
    static final class HoldConverter implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            Duration parsed = new DurationConverter().convert(text);
            if (parsed.compareTo(HOLD_MIN) < 0 || parsed.compareTo(HOLD_MAX) > 0) {
                throw new TypeConversionException("'" + text + "' must be from 1s to 24h");
            }
            return parsed;
        }
    }

    boolean areGiven() {
        return !steps.isEmpty() || hold != null || onHarm != null || !excluded.isEmpty() || allowUnverified != null;
    }

    /** Returns the plan that these options make of a default plan, which may be empty. */
    RolloutPlan applyTo(RolloutPlan defaults) {
        if (steps.isEmpty() && defaults.steps().isEmpty() && areGiven()) {
            throw new CliException(
                    ExitCode.USAGE, "--hold, --on-harm, --exclude and --allow-unverified require --steps");
        }
        if (excluded.stream().anyMatch(String::isBlank)) {
            throw new CliException(ExitCode.USAGE, "--exclude must be the name of an application, but is empty");
        }
        try {
            StepSyntax.complete(steps);
        } catch (IllegalArgumentException e) {
            throw new CliException(
                    ExitCode.USAGE, "invalid --steps '" + String.join(",", steps) + "': " + e.getMessage());
        }
        return new RolloutPlan(
                steps.isEmpty() ? defaults.steps() : steps,
                hold == null ? defaults.hold() : hold,
                onHarm == null ? defaults.onHarm() : onHarm.name(),
                excluded.isEmpty()
                        ? defaults.exclude()
                        : excluded.stream().distinct().toList(),
                allowUnverified == null ? defaults.allowUnverified() : allowUnverified,
                defaults.at());
    }

    /** Reports invalid options without contacting a server. */
    void validate() {
        applyTo(RolloutPlan.BUILT_IN);
    }
}
