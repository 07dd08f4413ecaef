package io.latchkey.server.rollout;

import io.latchkey.server.api.MessageType;
import io.latchkey.server.api.config.PublicationPlan;
import io.latchkey.server.config.RolloutSettings;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How and when a change is published.
 *
 * @param steps ends with {@link RolloutStep#ALL}; empty for a scheduled release, which reaches all instances at once
 * @param holdMs how long the selected instances must stay healthy in each step
 * @param pauseOnHarm whether to pause instead of rolling back
 * @param at the start time, or null to start immediately
 * @param exclude the applications from which no evidence is required, sorted
 * @param allowUnverified whether to run the holds and complete if no application can give evidence at the start
 */
public record RolloutPlan(
        List<RolloutStep> steps,
        int holdMs,
        boolean pauseOnHarm,
        @Nullable Instant at,
        List<String> exclude,
        boolean allowUnverified) {
    public static final int HOLD_MS_DEFAULT = 300_000;
    private static final Duration SCHEDULE_MAX = Duration.ofDays(366);

    private static final RolloutPlan BUILT_IN = new RolloutPlan(
            List.of(new RolloutStep(1, false), new RolloutStep(25, true), RolloutStep.ALL),
            HOLD_MS_DEFAULT,
            false,
            null,
            List.of(),
            false);

    public RolloutPlan {
        steps = List.copyOf(steps);
        exclude = exclude.stream().distinct().sorted().toList();
    }

    /** Returns the plan of the rollouts that specify none. */
    public static RolloutPlan defaultOf(RolloutSettings settings) {
        JsonObject stored = settings.plan();
        return stored == null ? BUILT_IN : decode(stored);
    }

    /** Reads the result of {@link #json}. A stored plan stays readable if the limits for new plans change. */
    static RolloutPlan decode(JsonObject json) {
        String at = json.getString("at");
        return new RolloutPlan(
                RolloutStore.strings(json, "steps").stream()
                        .map(RolloutStep::decode)
                        .toList(),
                json.getInteger("holdMs"),
                json.getString("onHarm").equals("pause"),
                at == null ? null : Instant.parse(at),
                RolloutStore.strings(json, "exclude"),
                json.getBoolean("allowUnverified", false));
    }

    public boolean hasGate() {
        return steps.contains(RolloutStep.GATE);
    }

    RolloutPlan startingAt(@Nullable Instant time) {
        return new RolloutPlan(steps, holdMs, pauseOnHarm, time, exclude, allowUnverified);
    }

    /** Returns why the plan cannot be accepted at this time, or null if it can. */
    public @Nullable String timeError(long nowMs) {
        Instant now = Instant.ofEpochMilli(nowMs);
        return at == null || (at.isAfter(now) && at.isBefore(now.plus(SCHEDULE_MAX)))
                ? null
                : "the start time must be in the future and within a year, but is " + at + " and the server's time is "
                        + now;
    }

    public PublicationPlan message() {
        return new PublicationPlan(
                steps.stream().map(RolloutStep::toString).toList(),
                holdMs,
                pauseOnHarm ? "pause" : "rollback",
                at == null ? null : at.toString(),
                exclude.isEmpty() ? null : exclude,
                allowUnverified ? true : null);
    }

    /** Returns the stored form, which has the fields of the message. */
    public JsonObject json() {
        return new JsonObject(MessageType.members(message()));
    }
}
