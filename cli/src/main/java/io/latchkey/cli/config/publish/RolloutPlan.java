package io.latchkey.cli.config.publish;

import io.latchkey.server.api.config.PublicationPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The steps and the start time of a rollout. The server supplies the defaults for null and empty components.
 *
 * @param exclude the applications that receive the values only in the last step
 */
public record RolloutPlan(
        List<String> steps,
        @Nullable Duration hold,
        @Nullable String onHarm,
        List<String> exclude,
        @Nullable Boolean allowUnverified,
        @Nullable Instant at) {
    public static final RolloutPlan EMPTY = new RolloutPlan(List.of(), null, null, List.of(), null, null);
    static final RolloutPlan BUILT_IN = new RolloutPlan(List.of("1", "25%", "all"), null, null, List.of(), null, null);

    public static RolloutPlan of(PublicationPlan plan) {
        return new RolloutPlan(
                Objects.requireNonNullElse(plan.steps(), List.of()),
                plan.holdMs() == null ? null : Duration.ofMillis(plan.holdMs()),
                plan.onHarm(),
                Objects.requireNonNullElse(plan.exclude(), List.of()),
                plan.allowUnverified(),
                plan.at() == null ? null : Instant.parse(plan.at()));
    }

    /** @param inherits whether a plan without steps takes those of the namespace */
    public PublicationPlan message(boolean inherits) {
        return new PublicationPlan(
                inherits && steps.isEmpty() ? null : steps,
                hold == null ? null : (int) hold.toMillis(),
                onHarm,
                at == null ? null : at.toString(),
                exclude.isEmpty() ? null : exclude,
                allowUnverified);
    }

    RolloutPlan startingAt(@Nullable Instant time) {
        return new RolloutPlan(steps, hold, onHarm, exclude, allowUnverified, time);
    }

    boolean allowsUnverified() {
        return allowUnverified != null && allowUnverified;
    }

    boolean hasGate() {
        return steps.contains("gate");
    }

    /** Returns whether this is the requested plan, apart from the components that the request leaves to the server. */
    boolean satisfies(RolloutPlan requested) {
        return (requested.steps.isEmpty() || requested.partialSteps().equals(partialSteps()))
                && (requested.hold == null || requested.hold.equals(hold))
                && (requested.onHarm == null || requested.onHarm.equals(onHarm))
                && requested.allowsUnverified() == allowsUnverified()
                && Set.copyOf(requested.exclude).equals(Set.copyOf(exclude));
    }

    private List<String> partialSteps() {
        return steps.stream().filter(step -> !step.matches("all|100%")).toList();
    }

    /** Describes the plan, such as {@code steps 1,all, hold 5m}. */
    public String describe() {
        List<String> parts = new ArrayList<>();
        if (!steps.isEmpty()) {
            parts.add("steps " + String.join(",", steps));
            if (hold != null) {
                parts.add("hold " + RolloutReport.duration(hold));
            }
        }
        if ("pause".equals(onHarm)) {
            parts.add("pause on harm");
        }
        exclude.forEach(name -> parts.add("exclude " + name));
        if (allowsUnverified()) {
            parts.add("allow unverified");
        }
        if (at != null) {
            parts.add("at " + at);
        }
        return String.join(", ", parts);
    }
}
