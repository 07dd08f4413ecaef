package io.latchkey.server.http.rollout;

import io.latchkey.server.config.RolloutSettings;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.rollout.RolloutPlan;
import io.latchkey.server.rollout.RolloutStep;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses and validates the plan in a request. Stored plans are not subject to these limits. */
final class RolloutPlanParser {
    static final Set<String> FIELDS = Set.of(
            RolloutPlan.STEPS,
            RolloutPlan.HOLD_MS,
            RolloutPlan.ON_HARM,
            RolloutPlan.AT,
            RolloutPlan.EXCLUDE,
            RolloutPlan.ALLOW_UNVERIFIED);

    private static final int STEPS_MAX = 10;
    private static final int EXCLUDED_MAX = 50;
    private static final int NAME_CHARACTERS_MAX = 200;
    private static final int HOLD_MS_MIN = 1_000;
    private static final int HOLD_MS_MAX = 86_400_000;

    private RolloutPlanParser() {}

    /** Like {@link #parse(JsonObject)}, but takes omitted fields from the policy. Empty steps opt out of it. */
    static RolloutPlan parse(JsonObject json, RolloutSettings policy) {
        boolean stepless = json.getValue(RolloutPlan.STEPS) instanceof JsonArray steps && steps.isEmpty();
        return parse(
                policy.isDefault() && !stepless
                        ? RolloutPlan.defaultOf(policy).json().mergeIn(json)
                        : json);
    }

    /**
     * Parses a request body.
     *
     * @throws ProblemException if the plan is invalid
     */
    static RolloutPlan parse(JsonObject json) {
        List<String> steps =
                json.containsKey(RolloutPlan.STEPS) ? BodyFields.texts(json, RolloutPlan.STEPS) : List.of();
        if (steps.isEmpty() && !json.containsKey(RolloutPlan.AT)) {
            throw ProblemException.badRequest(
                    "a plan must have \"steps\", such as [\"1\", \"25%\", \"all\"], or a start time in \"at\"");
        }
        String onHarm = BodyFields.text(json, RolloutPlan.ON_HARM, "rollback");
        if (!onHarm.equals("rollback") && !onHarm.equals("pause")) {
            throw ProblemException.badRequest("\"onHarm\" must be 'rollback' or 'pause', but is '" + onHarm + "'");
        }
        return new RolloutPlan(
                steps.isEmpty() ? List.of() : BodyFields.parseOrReject(() -> parseSteps(steps)),
                BodyFields.number(json, RolloutPlan.HOLD_MS, HOLD_MS_MIN, HOLD_MS_MAX, RolloutPlan.HOLD_MS_DEFAULT),
                onHarm.equals("pause"),
                json.containsKey(RolloutPlan.AT) ? parseTime(BodyFields.text(json, RolloutPlan.AT)) : null,
                parseExcluded(json, steps),
                BodyFields.isTrue(json, RolloutPlan.ALLOW_UNVERIFIED) && !steps.isEmpty());
    }

    private static List<String> parseExcluded(JsonObject json, List<String> steps) {
        List<String> names =
                json.containsKey(RolloutPlan.EXCLUDE) ? BodyFields.texts(json, RolloutPlan.EXCLUDE) : List.of();
        if (!names.isEmpty() && steps.isEmpty()) {
            throw ProblemException.badRequest(
                    "\"exclude\" requires \"steps\"; a scheduled release reaches all instances");
        } else if (names.size() > EXCLUDED_MAX
                || names.stream().anyMatch(name -> name.isBlank() || name.length() > NAME_CHARACTERS_MAX)) {
            throw ProblemException.badRequest("\"exclude\" must list at most " + EXCLUDED_MAX
                    + " application names of 1 to " + NAME_CHARACTERS_MAX + " characters");
        }
        return names;
    }

    private static List<RolloutStep> parseSteps(List<String> texts) {
        List<RolloutStep> steps = new ArrayList<>();
        for (String text : texts) {
            RolloutStep step = RolloutStep.parse(text);
            if (step.isGate() && (steps.isEmpty() || steps.getLast().isGate())) {
                throw new IllegalArgumentException(
                        "a gate must follow a step that selects instances, as in 1,gate,all");
            }
            for (int i = 0; i < steps.size(); i++) {
                RolloutStep earlier = steps.get(i);
                if (earlier.equals(RolloutStep.ALL)
                        || (!step.isGate()
                                && earlier.percentage() == step.percentage()
                                && earlier.amount() >= step.amount())) {
                    throw new IllegalArgumentException(
                            "steps must increase, but '" + text + "' follows '" + texts.get(i) + "'"
                                    + (earlier.equals(RolloutStep.ALL) ? ", which selects all instances" : ""));
                }
            }
            steps.add(step);
            if (steps.size() == STEPS_MAX && !step.equals(RolloutStep.ALL)) {
                throw new IllegalArgumentException(
                        "a rollout must not have more than " + STEPS_MAX + " steps, including 'all'");
            }
        }
        if (!steps.contains(RolloutStep.ALL)) {
            steps.add(RolloutStep.ALL);
        }
        return steps;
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
