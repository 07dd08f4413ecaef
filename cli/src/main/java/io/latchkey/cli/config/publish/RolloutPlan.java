package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.Json;
import io.latchkey.server.api.config.PublicationPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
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

    /** Reads the plan's fields from a rollout, a draft's plan or a namespace's plan. */
    public static RolloutPlan of(JsonNode json) {
        return new RolloutPlan(
                Rollout.texts(json.path("steps")),
                json.has("holdMs") ? Duration.ofMillis(json.path("holdMs").asLong()) : null,
                json.path("onHarm").textValue(),
                Rollout.texts(json.path("exclude")),
                json.path("allowUnverified").asBoolean() ? true : null,
                json.has("at") ? Instant.parse(json.path("at").asText()) : null);
    }

    /** @param plan null for none */
    public static RolloutPlan of(@Nullable PublicationPlan plan) {
        return of(Json.tree(plan));
    }

    public PublicationPlan message() {
        return Json.bind(json(), PublicationPlan.class);
    }

    public ObjectNode json() {
        ObjectNode json = ApiClient.object();
        if (!steps.isEmpty()) {
            steps.forEach(json.putArray("steps")::add);
        }
        if (hold != null) {
            json.put("holdMs", hold.toMillis());
        }
        if (onHarm != null) {
            json.put("onHarm", onHarm);
        }
        if (!exclude.isEmpty()) {
            exclude.forEach(json.putArray("exclude")::add);
        }
        if (allowUnverified != null) {
            json.put("allowUnverified", allowUnverified);
        }
        return at == null ? json : json.put("at", at.toString());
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
