package io.latchkey.cli.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options for the steps and the start time of a rollout. */
final class RolloutPlanOptions {
    static final String AT_HELP =
            "Publish at this time, such as 2027-01-05T02:00:00Z, or after a delay, such as 2h. Cancelled if a key changes"
                    + " before then.";

    @Option(
            names = "--steps",
            paramLabel = "STEP",
            split = ",",
            description = "Instances per step: numbers, percentages and all, such as 1,25%%,all.")
    private List<String> steps = List.of();

    @Option(
            names = "--hold",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long the selected instances must stay healthy in each step. Default: 5m.")
    private @Nullable Duration hold;

    @Option(
            names = "--on-harm",
            paramLabel = "ACTION",
            description = "Action if a selected instance rejects a value, becomes unhealthy or crashes: rollback or"
                    + " pause. Default: rollback.")
    private @Nullable HarmAction onHarm;

    @Option(names = "--at", paramLabel = "TIME", converter = TimeConverter.class, description = AT_HELP)
    private @Nullable Instant at;

    enum HarmAction {
        rollback,
        pause
    }

    /** Parses a time with a UTC offset, or a delay from now. */
    static final class TimeConverter implements ITypeConverter<Instant> {
        @Override
        public Instant convert(String text) {
            try {
                return text.contains(":")
                        ? OffsetDateTime.parse(text).toInstant()
                        : Instant.now().plus(new DurationConverter().convert(text));
            } catch (DateTimeParseException | TypeConversionException e) {
                throw new TypeConversionException("'" + text + "' must be a time with a UTC offset, such as"
                        + " 2027-01-05T02:00:00Z or 2027-01-05T10:00+08:00, or a delay such as 2h");
            }
        }
    }

    boolean areGiven() {
        return !steps.isEmpty() || hold != null || onHarm != null || at != null;
    }

    /** @param defaultSteps used if {@code --steps} is absent */
    ObjectNode addTo(ObjectNode body, List<String> defaultSteps) {
        List<String> all = steps.isEmpty() ? defaultSteps : steps;
        if (all.isEmpty() && (hold != null || onHarm != null)) {
            throw new CliException(ExitCode.USAGE, "--hold and --on-harm require --steps");
        }
        all.forEach(body.putArray("steps")::add);
        if (hold != null) {
            body.put("holdMs", hold.toMillis());
        }
        if (onHarm != null) {
            body.put("onHarm", onHarm.name());
        }
        return at == null ? body : body.put("at", at.toString());
    }
}
