package io.latchkey.cli.config.publish;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.rollout.RolloutAction;
import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutList;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.api.rollout.RolloutStatus;
import io.latchkey.server.api.rollout.RolloutSummary;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A rollout or a scheduled release, as the server has reported it.
 *
 * @param detail null for an entry of a listing
 */
public record Rollout(RolloutSummary summary, @Nullable RolloutStatus detail) {
    Rollout(RolloutStatus status) {
        this(status.summary(), status);
    }

    /** Returns the rollout that a {@link RolloutFollower} has reported. */
    static Rollout of(CommandResult outcome) {
        return new Rollout((RolloutStatus) Objects.requireNonNull(outcome.message()));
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
        return client.get(namespace.namespaceApiPath() + "/rollouts", RolloutList.class).rollouts().stream()
                .map(each -> new Rollout(each, null))
                .toList();
    }

    static Rollout get(ApiClient client, KeyName namespace, int number) throws InterruptedException {
        return new Rollout(client.get(namespace.namespaceApiPath() + "/rollouts/" + number, RolloutStatus.class));
    }

    Rollout reload(ApiClient client) throws InterruptedException {
        return get(client, KeyName.parsePrefix(namespace()), number());
    }

    /** @param version the version that it must still have, or null for any */
    Rollout control(ApiClient client, String action, Attribution by, @Nullable Integer version)
            throws InterruptedException {
        RolloutAction body = new RolloutAction(by.author(), by.comment(), version);
        return new Rollout(client.send("POST", apiPath() + "/" + action, body, RolloutStatus.class));
    }

    RolloutStatus status() {
        return Objects.requireNonNull(detail);
    }

    String namespace() {
        return summary.namespace();
    }

    int number() {
        return summary.number();
    }

    int release() {
        return summary.release();
    }

    boolean isActive() {
        return summary.active();
    }

    boolean isPaused() {
        return summary.state() == RolloutState.PAUSED;
    }

    boolean isPausedByUser() {
        return isPaused() && outcome().cause() == null;
    }

    boolean hasStarted() {
        return summary.gray() != 0;
    }

    boolean isInProgress() {
        return isActive() && hasStarted();
    }

    /** Returns the state as it is displayed. */
    String label() {
        return summary.state() + (summary.unverified() ? " (unverified)" : "");
    }

    RolloutPlan plan() {
        return RolloutPlan.of(summary.plan());
    }

    /** Returns the keys that the user may read. */
    List<String> keys() {
        return summary.keys().stream().map(RolloutSummary.Key::key).toList();
    }

    /** Returns the transition that paused or ended it. It must have one. */
    RolloutEvent outcome() {
        return Objects.requireNonNull(summary.outcome());
    }

    /** Returns whether it makes exactly these changes. */
    boolean delivers(List<ChangePlan.Step> changes) {
        return status().changes().size() == changes.size()
                && keysWithValuesOf(changes).size() == changes.size();
    }

    /** Returns the keys to which it gives the same value as these changes. */
    List<String> keysWithValuesOf(List<ChangePlan.Step> changes) {
        Map<String, byte @Nullable []> values = new HashMap<>();
        status().changes()
                .forEach(change -> values.put(change.key(), change.after().bytes()));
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
        return name() + " is " + label() + " at step " + summary.step() + "/"
                + plan().steps().size() + ": " + Table.abbreviate(keys());
    }
}
