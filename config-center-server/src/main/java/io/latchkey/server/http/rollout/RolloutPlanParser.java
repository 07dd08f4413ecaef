package io.latchkey.server.http.rollout;

import io.latchkey.server.api.MessageReader;
import io.latchkey.server.api.MessageType;
import io.latchkey.server.api.config.PublicationPlan;
import io.latchkey.server.api.rollout.StepSyntax;
import io.latchkey.server.config.RolloutSettings;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.rollout.RolloutPlan;
import io.latchkey.server.rollout.RolloutStep;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Parses and validates the plan in a request. Stored plans are not subject to these limits. */
final class RolloutPlanParser {
    private static final int EXCLUDED_MAX = 50;
    private static final int NAME_CHARACTERS_MAX = 200;
    private static final int HOLD_MS_MIN = 1_000;
    private static final int HOLD_MS_MAX = 86_400_000;

    private RolloutPlanParser() {}

    /** Like {@link #parse(PublicationPlan)}, but takes omitted fields from the policy. Empty steps opt out of it. */
    static RolloutPlan parse(PublicationPlan plan, RolloutSettings policy) {
        if (!policy.isDefault() || List.of().equals(plan.steps())) {
            return parse(plan);
        }
        Map<String, @Nullable Object> fields =
                MessageType.members(RolloutPlan.defaultOf(policy).message());
        fields.putAll(MessageType.members(plan));
        return parse(MessageReader.request(fields, PublicationPlan.class));
    }

    /** @throws ProblemException if the plan is invalid */
    static RolloutPlan parse(PublicationPlan plan) {
        List<String> steps = Objects.requireNonNullElse(plan.steps(), List.of());
        List<String> excluded = Objects.requireNonNullElse(plan.exclude(), List.of());
        String onHarm = Objects.requireNonNullElse(plan.onHarm(), "rollback");
        int holdMs = Objects.requireNonNullElse(plan.holdMs(), RolloutPlan.HOLD_MS_DEFAULT);
        if (steps.isEmpty() && plan.at() == null) {
            throw ProblemException.badRequest(
                    "a plan must have \"steps\", such as [\"1\", \"25%\", \"all\"], or a start time in \"at\"");
        } else if (!onHarm.equals("rollback") && !onHarm.equals("pause")) {
            throw ProblemException.badRequest("\"onHarm\" must be 'rollback' or 'pause', but is '" + onHarm + "'");
        } else if (holdMs < HOLD_MS_MIN || holdMs > HOLD_MS_MAX) {
            throw ProblemException.badRequest("\"holdMs\" must be a number from " + HOLD_MS_MIN + " to " + HOLD_MS_MAX);
        } else if (!excluded.isEmpty() && steps.isEmpty()) {
            throw ProblemException.badRequest(
                    "\"exclude\" requires \"steps\"; a scheduled release reaches all instances");
        } else if (excluded.size() > EXCLUDED_MAX
                || excluded.stream().anyMatch(name -> name.isBlank() || name.length() > NAME_CHARACTERS_MAX)) {
            throw ProblemException.badRequest("\"exclude\" must list at most " + EXCLUDED_MAX
                    + " application names of 1 to " + NAME_CHARACTERS_MAX + " characters");
        }
        return new RolloutPlan(
                steps.isEmpty() ? List.of() : parseSteps(steps),
                holdMs,
                onHarm.equals("pause"),
                plan.at() == null ? null : parseTime(plan.at()),
                excluded,
                Boolean.TRUE.equals(plan.allowUnverified()) && !steps.isEmpty());
    }

    private static List<RolloutStep> parseSteps(List<String> texts) {
        try {
            return StepSyntax.complete(texts).stream().map(RolloutStep::decode).toList();
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private static Instant parseTime(String text) {
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeParseException e) {
            throw ProblemException.badRequest(
                    "\"at\" must be a time with a UTC offset, such as 2027-01-05T02:00:00Z, but is '" + text + "'");
        }
    }
}
