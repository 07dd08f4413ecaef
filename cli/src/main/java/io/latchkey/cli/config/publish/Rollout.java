package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.config.value.ValueFormatter;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A typed view of a rollout or a scheduled release. Entries of a listing have no events, values or instances.
 *
 * @param json the server's response, which {@code -o json} prints unchanged
 */
public record Rollout(JsonNode json) {
    /** A transition. Absent texts are empty, and {@code awaiting} marks a pause that ends automatically. */
    record Event(
            String type,
            int step,
            String summary,
            String cause,
            String reason,
            int count,
            List<String> instances,
            boolean awaiting) {
        static Event of(JsonNode json) {
            return new Event(
                    json.path("type").asText(),
                    json.path("step").asInt(),
                    json.path("summary").asText(),
                    json.path("cause").asText(),
                    json.path("reason").asText(),
                    json.path("count").asInt(),
                    texts(json.path("instances")),
                    json.path("awaiting").asBoolean());
        }
    }

    /** An application with the counts of its connected instances. */
    record Application(String name, int total, int selected, int applied, boolean excluded, boolean observable) {
        static Application of(JsonNode json) {
            return new Application(
                    json.path("application").asText(),
                    json.path("total").asInt(),
                    json.path("selected").asInt(),
                    json.path("applied").asInt(),
                    json.path("excluded").asBoolean(),
                    json.path("observable").asBoolean());
        }
    }

    /** An instance that is connected or may still have the values. */
    record Instance(String name, boolean selected, String state, String reason) {
        static Instance of(JsonNode json) {
            return new Instance(
                    json.path("instance").asText(),
                    json.path("selected").asBoolean(),
                    json.path("state").asText(),
                    json.path("reason").asText());
        }
    }

    /** Returns the rollout in progress, with its values, or null if there is none. */
    public static @Nullable Rollout inProgress(ApiClient client, KeyName namespace) throws InterruptedException {
        for (Rollout each : active(client, namespace)) {
            if (each.hasStarted()) {
                Rollout detail = each.reload(client);
                return detail.isActive() ? detail : null;
            }
        }
        return null;
    }

    /** Lists the rollout in progress and the scheduled changes. */
    static List<Rollout> active(ApiClient client, KeyName namespace) throws InterruptedException {
        try {
            return list(client, namespace).stream().filter(Rollout::isActive).toList();
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
            return List.of(); // The namespace is deleted.
        }
    }

    /** Lists the rollouts of a namespace, newest first. */
    static List<Rollout> list(ApiClient client, KeyName namespace) throws InterruptedException {
        return client.get(namespace.namespaceApiPath() + "/rollouts")
                .path("rollouts")
                .valueStream()
                .map(Rollout::new)
                .toList();
    }

    Rollout reload(ApiClient client) throws InterruptedException {
        return new Rollout(client.get(apiPath()));
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    String namespace() {
        return json.path("namespace").asText();
    }

    int number() {
        return json.path("number").asInt();
    }

    /** Returns the number of its transitions. */
    int version() {
        return json.path("version").asInt();
    }

    String state() {
        return json.path("state").asText();
    }

    boolean isActive() {
        return json.path("active").asBoolean();
    }

    boolean isPaused() {
        return state().equals("paused");
    }

    boolean isPausedByUser() {
        return isPaused() && outcome().cause().isEmpty();
    }

    /** Returns whether it was created before its start time. The retry of a cancelled release can be due immediately. */
    boolean startsLater() {
        Instant at = plan().at();
        return at != null && at.toEpochMilli() > json.at("/events/0/timeMs").asLong();
    }

    boolean hasStarted() {
        return json.has("gray");
    }

    boolean isInProgress() {
        return isActive() && hasStarted();
    }

    boolean isUnverified() {
        return json.path("unverified").asBoolean();
    }

    /** Returns the state as it is displayed. */
    String status() {
        return state() + (isUnverified() ? " (unverified)" : "");
    }

    /** Returns the applications that a resume excuses. */
    List<String> blocking() {
        return json.path("coverage")
                .valueStream()
                .filter(each -> each.path("blocking").asBoolean())
                .map(each -> each.path("application").asText())
                .toList();
    }

    boolean isRetryable() {
        return json.path("retryable").asBoolean();
    }

    RolloutPlan plan() {
        return RolloutPlan.of(json);
    }

    /** Returns the current step, counted from 1, or 0 before the first. */
    int step() {
        return json.path("step").asInt();
    }

    @Nullable
    Duration holdRemaining() {
        return json.has("holdRemainingMs")
                ? Duration.ofMillis(json.path("holdRemainingMs").asLong())
                : null;
    }

    /** Returns the release that completed it, or 0. */
    int release() {
        return json.path("release").asInt();
    }

    /** Returns the keys that the user may read. */
    List<String> keys() {
        return Table.texts(json.path("keys"), "key");
    }

    List<Event> events() {
        return json.path("events").valueStream().map(Event::of).toList();
    }

    /** Returns whether it is paused or has ended. */
    boolean hasOutcome() {
        return json.has("outcome");
    }

    /** Returns the transition that paused or ended it, or an empty event. */
    Event outcome() {
        return Event.of(json.path("outcome"));
    }

    List<Application> applications() {
        return json.path("applications").valueStream().map(Application::of).toList();
    }

    List<Instance> instances() {
        return json.path("instances").valueStream().map(Instance::of).toList();
    }

    int total() {
        return json.path("total").asInt();
    }

    int selected() {
        return json.path("selected").asInt();
    }

    int applied() {
        return json.path("applied").asInt();
    }

    int anonymous() {
        return json.path("anonymous").asInt();
    }

    List<String> unobservable() {
        return texts(json.path("unobservable"));
    }

    List<String> mayStillHaveValue() {
        return texts(json.path("mayStillHaveValue"));
    }

    /** Returns whether it makes exactly these changes. */
    boolean delivers(List<ChangePlan.Step> changes) {
        return json.path("changes").size() == changes.size()
                && keysWithValuesOf(changes).size() == changes.size();
    }

    /** Returns the keys to which it gives the same value as these changes. */
    List<String> keysWithValuesOf(List<ChangePlan.Step> changes) {
        Map<String, byte @Nullable []> values = new HashMap<>();
        for (JsonNode change : json.path("changes")) {
            JsonNode after = change.path("after");
            values.put(change.path("key").asText(), after.hasNonNull("value") ? ValueFormatter.bytes(after) : null);
        }
        return changes.stream()
                .filter(step -> values.containsKey(step.key()) && Arrays.equals(values.get(step.key()), step.value()))
                .map(ChangePlan.Step::key)
                .toList();
    }

    String name() {
        return namespace() + " rollout " + number();
    }

    /** Returns the arguments that identify it on a command line. */
    String arguments() {
        return KeyName.shellQuote(namespace()) + " " + number();
    }

    String apiPath() {
        return KeyName.parsePrefix(namespace()).namespaceApiPath() + "/rollouts/" + number();
    }

    /** Describes it, such as {@code orders rollout 3 is running at step 1/3: pool.max}. */
    public String describe() {
        return name() + " is " + status() + " at step " + step() + "/"
                + plan().steps().size() + ": " + Table.abbreviate(keys());
    }
}
