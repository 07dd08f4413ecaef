package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.JsonNode;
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
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.ValueOutput;
import io.latchkey.server.api.config.KeyVersion;
import io.latchkey.server.api.config.ReleaseOutcome;
import io.latchkey.server.api.config.WrittenKey;
import io.latchkey.server.api.rollout.RolloutPreview;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        RolloutPlan plan = request.plan();
        if (plan != null) {
            Rollout rollout = new Rollout(post(request, request.body(by)));
            onAccepted.run();
            return follower().reportNew(rollout, !detach);
        } else if (request.isSingleKey() && !by.override()) {
            CommandResult written = writeKey(request.target(), request.changes().get(0));
            onAccepted.run();
            return written;
        }
        JsonNode release = send(request);
        onAccepted.run();
        return new CommandResult(release, outcome(release));
    }

    /** Waits for a submitted change as {@link DeliveryWait#after} does. */
    CommandResult awaitDelivery(ChangeRequest request, CommandResult submitted, Consumer<CommandResult> print)
            throws InterruptedException {
        List<String> keys = request.changes().stream().map(KeyChange::key).toList();
        JsonNode response = Objects.requireNonNullElseGet(submitted.json(), ApiClient::object);
        return follow.delivery()
                .after(submitted, print, client, List.of(AwaitedChange.ofResponse(request.target(), keys, response)));
    }

    /** Sends a change as a release or a rollout, and returns the response without following it. */
    JsonNode send(ChangeRequest request) throws InterruptedException {
        JsonNode response = post(request, request.body(by));
        ForceOption.printWarnings(response, notes);
        return response;
    }

    /** Validates a change without publishing it. */
    JsonNode preview(ChangeRequest request) throws InterruptedException {
        return post(request, request.body(by).put("dryRun", true));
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
        JsonNode response = preview(request);
        printPreview(request, response);
        ObjectNode json =
                ApiClient.object().put("namespace", target.namespace()).put("createsNamespace", creates);
        json.set("changes", effect.json(values));
        for (Obstacle each : Obstacle.in(response)) {
            json.put(each.field, true);
            out.println(each.describe(target));
        }
        return new CommandResult(json, "dry run: nothing was changed");
    }

    /** Prints the warnings in the response to a preview, and the rollout that would start. */
    void printPreview(ChangeRequest request, JsonNode response) {
        ForceOption.printWarnings(response, notes);
        RolloutPlan plan = request.plan();
        if (plan != null) {
            RolloutPreview preview = Json.bind(response, RolloutPreview.class);
            RolloutPlan accepted = RolloutPlan.of(preview.plan());
            out.println(request.target().namespace() + ": would start a rollout (" + accepted.describe() + ")");
            RolloutReport.reach(preview.reach()).forEach(out::println);
            EvidenceReport.coverage(preview.coverage(), false).forEach(out::println);
            RolloutReport.reachWarning(preview.reach(), accepted).forEach(notes);
        }
    }

    /** Lists the effect on existing documents on standard error, because scripts parse the standard output. */
    void noteProperties(ChangeRequest request) throws InterruptedException {
        PlanPreview.readDocuments(client, request.target(), request.changes()).noteExistingDocuments(values, notes);
    }

    /** Validates a rollout as if the one in progress had been aborted. */
    JsonNode previewReplacement(ChangeRequest request, Rollout replaced) throws InterruptedException {
        return post(request, request.body(by).put("dryRun", true).put("replaces", replaced.number()));
    }

    RolloutFollower follower() {
        return new RolloutFollower(client, follow, by, out, notes);
    }

    private JsonNode post(ChangeRequest request, ObjectNode body) throws InterruptedException {
        String path = request.target().namespaceApiPath() + (request.plan() == null ? "/releases" : "/rollouts");
        return client.sendJson("POST", path, force.headers(), body);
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
    public static String outcome(JsonNode response) {
        return outcome(Json.bind(response, ReleaseOutcome.class));
    }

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
