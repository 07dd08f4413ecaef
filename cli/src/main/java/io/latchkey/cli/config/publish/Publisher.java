package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.config.delivery.AwaitedChange;
import io.latchkey.cli.config.delivery.DeliveryWait;
import io.latchkey.cli.config.value.ForceOption;
import io.latchkey.cli.config.value.KeyChange;
import io.latchkey.cli.config.value.ValueFormatter;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.ValueOutput;
import io.latchkey.server.api.config.KeyVersion;
import io.latchkey.server.api.config.ReleaseOutcome;
import io.latchkey.server.api.config.WrittenKey;
import io.latchkey.server.api.rollout.RolloutPreview;
import io.latchkey.server.api.rollout.RolloutStatus;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Submits the changes of a command: selects the endpoint, prints the server's warnings, and follows a rollout.
 *
 * @param out for human-readable progress
 * @param notes for standard error
 */
public record Publisher(
        ApiClient client,
        Attribution by,
        ForceOption force,
        FollowOptions follow,
        ValueOutput values,
        PrintWriter out,
        Consumer<String> notes) {
    /** Publishes, schedules or rolls out a change, and returns the outcome. */
    CommandResult submit(ChangeRequest request, boolean detach) throws InterruptedException {
        return submit(request, detach, () -> {});
    }

    /** @param onAccepted runs once the server has accepted the change, before a rollout is followed */
    CommandResult submit(ChangeRequest request, boolean detach, Runnable onAccepted) throws InterruptedException {
        if (request.plan() != null) {
            Rollout rollout = start(request);
            onAccepted.run();
            return follower().reportNew(rollout, !detach);
        } else if (request.isSingleKey() && !by.override()) {
            CommandResult written = writeKey(request.target(), request.changes().get(0));
            onAccepted.run();
            return written;
        }
        ReleaseOutcome release = send(request);
        onAccepted.run();
        return new CommandResult(release, outcome(release));
    }

    /** Waits for a submitted change as {@link DeliveryWait#after} does. */
    CommandResult awaitDelivery(ChangeRequest request, CommandResult submitted, Consumer<CommandResult> print)
            throws InterruptedException {
        List<String> keys = request.changes().stream().map(KeyChange::key).toList();
        return follow.delivery()
                .after(submitted, print, client, List.of(AwaitedChange.ofResponse(request.target(), keys, (Record)
                        submitted.message())));
    }

    /** Publishes a change as a release. */
    ReleaseOutcome send(ChangeRequest request) throws InterruptedException {
        ReleaseOutcome response = post(request, request.release(by, false), ReleaseOutcome.class);
        ForceOption.printWarnings(response.warnings(), notes);
        return response;
    }

    /** Starts or schedules a rollout, without following it. */
    Rollout start(ChangeRequest request) throws InterruptedException {
        Rollout rollout = new Rollout(post(request, request.rollout(by, false, 0), RolloutStatus.class));
        ForceOption.printWarnings(rollout.status().warnings(), notes);
        return rollout;
    }

    /** @param replaces the rollout to regard as aborted, or 0 */
    RolloutPreview preview(ChangeRequest request, int replaces) throws InterruptedException {
        return post(request, request.rollout(by, true, replaces), RolloutPreview.class);
    }

    /**
     * Validates a change without publishing it.
     *
     * @param replaces the rollout to regard as aborted, or 0
     * @param print whether to print the warnings, and the rollout that would start
     */
    List<Obstacle> check(ChangeRequest request, int replaces, boolean print) throws InterruptedException {
        if (request.plan() == null) {
            ReleaseOutcome response = post(request, request.release(by, true), ReleaseOutcome.class);
            ForceOption.printWarnings(print ? response.warnings() : List.of(), notes);
            return Obstacle.of(
                    response.deferral().reviewNeeded(), response.deferral().rolloutNeeded());
        }
        RolloutPreview preview = preview(request, replaces);
        if (print) {
            out.println(preview.namespace() + ": would start a rollout ("
                    + RolloutPlan.of(preview.plan()).describe() + ")");
            RolloutReport.preview(preview, notes).forEach(out::println);
        }
        return Obstacle.of(preview.reviewNeeded(), preview.rolloutNeeded());
    }

    /**
     * Shows the effect of a change and validates it, without publishing it.
     *
     * @param creates whether the change creates its namespace
     */
    CommandResult dryRun(ChangeRequest request, boolean creates) throws InterruptedException {
        KeyName target = request.target();
        PlanPreview effect = PlanPreview.read(client, target, request.changes());
        if (effect.rows().isEmpty()) {
            throw new CliException(ExitCode.NOT_FOUND, "key " + target + " does not exist");
        }
        effect.lines(values).forEach(out::println);
        if (creates) {
            out.println("would create namespace " + target.namespace());
        }
        ObjectNode json =
                ApiClient.object().put("namespace", target.namespace()).put("createsNamespace", creates);
        json.set("changes", effect.json(values));
        for (Obstacle each : check(request, 0, true)) {
            json.put(each.field, true);
            out.println(each.describe(target));
        }
        return new CommandResult(json, "dry run: nothing was changed");
    }

    /** Lists the effect on existing documents on standard error, because scripts parse the standard output. */
    void noteProperties(ChangeRequest request) throws InterruptedException {
        PlanPreview.readDocuments(client, request.target(), request.changes()).noteExistingDocuments(values, notes);
    }

    RolloutFollower follower() {
        return new RolloutFollower(client, follow, by, out, notes);
    }

    private <T extends Record> T post(ChangeRequest request, Record body, Class<T> type) throws InterruptedException {
        String path = request.target().namespaceApiPath() + (request.plan() == null ? "/releases" : "/rollouts");
        return client.send("POST", path, force.headers(), body, type);
    }

    private CommandResult writeKey(KeyName name, KeyChange change) throws InterruptedException {
        Map<String, String> headers = by.headers(change.ifVersion());
        byte[] value = change.value();
        if (value == null) {
            return new CommandResult(
                    client.sendBytes("DELETE", name.apiPath("keys"), headers, null, KeyVersion.class),
                    name + " deleted");
        }
        headers.putAll(force.headers());
        headers.put(
                "Content-Type",
                ValueFormatter.text(value) != null ? "text/plain; charset=utf-8" : "application/octet-stream");
        WrittenKey written = client.sendBytes("PUT", name.apiPath("keys"), headers, value, WrittenKey.class);
        ForceOption.printWarnings(written.warnings(), notes);
        return new CommandResult(
                written, name + " version " + written.change().revision().version());
    }

    /** Describes the response to a release request. */
    public static String outcome(ReleaseOutcome response) {
        String namespace = response.namespace();
        int changed = response.changed();
        int rollout = response.deferral().rollout();
        int gray = response.deferral().gray();
        if (rollout != 0) {
            return namespace + " rollout " + rollout + " created; follow it with: latchkey rollout status " + namespace
                    + " " + rollout + " --follow";
        } else if (gray != 0) {
            return namespace + " gray release " + gray
                    + " started; publish it to all instances with: latchkey gray promote " + namespace + " " + gray;
        }
        return changed == 0
                ? namespace + ": already up to date, nothing was changed"
                : namespace + " release " + response.number() + ", " + changed + (changed == 1 ? " key" : " keys")
                        + " changed";
    }
}
