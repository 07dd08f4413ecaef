package io.latchkey.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyName;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes change plans, with one rollout or release per namespace unless a plan is too large. Nothing is written until every
 * release has been checked. Plans contain only what still differs, so rerunning an interrupted command resumes it.
 *
 * @param dryRun whether to only show what would be done
 * @param signed the author and comment fields of a release request
 * @param rollouts null to always publish directly
 */
public record PlanExecutor(
        boolean dryRun,
        boolean allowIrreversible,
        ForceOption check,
        ObjectNode signed,
        @Nullable RolloutOptions rollouts) {
    /**
     * Checks, prints and executes the plans.
     *
     * @return the JSON result for each plan, up to the first whose rollout fails or pauses
     */
    public ArrayNode perform(ApiClient client, List<ChangePlan> plans, PrintWriter out, Consumer<String> output)
            throws InterruptedException {
        PreflightReport report = preflight(client, plans);
        report.enforce(dryRun, allowIrreversible, output);
        return perform(client, plans, report, out, output);
    }

    /** Checks limits and retention for all plans together. */
    PreflightReport preflight(ApiClient client, List<ChangePlan> plans) throws InterruptedException {
        PreflightReport all = PreflightReport.NONE;
        for (ChangePlan plan : plans) {
            all = all.plus(preflight(client, plan, Math.max(0, all.memoryBytes())));
        }
        return all;
    }

    private PreflightReport preflight(ApiClient client, ChangePlan plan, long reservedBytes)
            throws InterruptedException {
        List<List<ChangePlan.Step>> parts = ReleaseParts.split(plan, signed);
        if (parts.isEmpty()) {
            return PreflightReport.NONE;
        }
        ObjectNode body = signed.deepCopy().put("reservedBytes", reservedBytes);
        body.remove(ReleaseOptions.OVERRIDE);
        ArrayNode releases = body.putArray("releases");
        for (List<ChangePlan.Step> part : parts) {
            ObjectNode lengths = releases.addObject();
            for (ChangePlan.Step step : part) {
                byte[] value = step.value();
                lengths.put(step.key(), value == null ? null : Integer.valueOf(value.length));
            }
        }
        String unchecked = plan.to().namespace() + ": limits and retention cannot be checked, because ";
        if (ReleaseParts.utf8Length(body) > ReleaseParts.BODY_MAX) {
            return PreflightReport.irreversibleBecause(
                    unchecked + "the key names exceed " + ReleaseParts.BODY_MAX + " bytes");
        }
        PreflightReport report;
        try {
            report = PreflightReport.request(client, plan.to(), body);
        } catch (CliException e) {
            throw inNamespace(plan, e);
        }
        if (report != null) {
            return report;
        }
        // Older servers silently evict deleted keys. Their other behavior is unaffected by the missing check.
        boolean bulkDeletion =
                parts.size() > 1 && !plan.of(ChangePlan.StepType.DELETE).isEmpty();
        return bulkDeletion
                ? PreflightReport.irreversibleBecause(
                        unchecked + "the server is too old; it retains 10,000 deleted keys")
                : PreflightReport.NONE;
    }

    /** Executes plans whose preflight report has been enforced. */
    ArrayNode perform(
            ApiClient client, List<ChangePlan> plans, PreflightReport report, PrintWriter out, Consumer<String> output)
            throws InterruptedException {
        List<PlanRoute> routes = new ArrayList<>();
        for (ChangePlan plan : plans) {
            PlanRoute route = PlanRoute.of(client, plan, rollouts, signed, output);
            routes.add(route);
            show(plan, out);
            route.describe(dryRun).forEach(out::println);
        }
        List<Set<Obstacle>> obstacles = new ArrayList<>();
        for (PlanRoute route : routes) {
            obstacles.add(validate(client, route, plans.size() > 1, out, output));
        }
        if (dryRun) {
            out.println("dry run: nothing was changed");
        }
        ArrayNode done = Json.array();
        try {
            for (int i = 0; i < routes.size() && exitCode(done) == ExitCode.OK; i++) {
                ObjectNode result =
                        json(plans.get(i)).put("reviewNeeded", obstacles.get(i).contains(Obstacle.REVIEW));
                if (obstacles.get(i).contains(Obstacle.ROLLOUT)) {
                    result.put("rolloutNeeded", true);
                }
                report.irreversible().forEach(result.putArray("irreversible")::add);
                done.add(result);
                execute(client, routes.get(i), result, out, output);
            }
        } catch (CliException e) {
            throw withProgress(e, done);
        }
        plans.subList(done.size(), plans.size()).stream()
                .filter(plan -> !plan.changes().isEmpty())
                .forEach(plan ->
                        out.println(plan.to().namespace() + ": not changed, because a rollout did not complete"));
        return done;
    }

    /** Returns the exit code for the results of {@link #perform}. */
    public static int exitCode(ArrayNode done) {
        JsonNode last = done.path(done.size() - 1);
        return last.has("rollout") ? RolloutReport.exitCode(last.path("rollout")) : ExitCode.OK;
    }

    /** A policy of the namespace that rejects a plan. */
    private enum Obstacle {
        REVIEW("reviewNeeded", "requires a review; save these values as drafts and get them approved"),
        ROLLOUT("rolloutNeeded", "requires a rollout; publish these values as one");

        private final String field;
        private final String advice;

        Obstacle(String field, String advice) {
            this.field = field;
            this.advice = advice;
        }
    }

    /**
     * Checks formats, versions, permissions and policies, unless the plan is the command's only request.
     *
     * @return the obstacles, which only a dry run tolerates
     */
    private Set<Obstacle> validate(
            ApiClient client, PlanRoute route, boolean several, PrintWriter out, Consumer<String> output)
            throws InterruptedException {
        ChangePlan plan = route.plan();
        List<List<ChangePlan.Step>> parts = ReleaseParts.split(plan, signed);
        if (route.rolloutPlan() != null && parts.size() > 1) {
            throw new CliException(
                    plan.to().namespace() + ": the change is too large for one rollout; submit it in parts,"
                            + " or publish it directly. Nothing was changed");
        }
        Set<Obstacle> found = EnumSet.noneOf(Obstacle.class);
        if (route.joinsActive() || !(dryRun || several || parts.size() > 1 || route.abortsActive())) {
            return found;
        }
        ObjectNode rolloutPlan = route.rolloutPlan();
        ActiveRollout active = route.active();
        if (rolloutPlan != null && active != null && route.abortsActive()) {
            // The rollout that this one replaces is still in progress, which rules out only an immediate start.
            Instant later =
                    Instant.ofEpochMilli(active.json().path("timeMs").asLong()).plus(Duration.ofDays(360));
            rolloutPlan = rolloutPlan.deepCopy().put("at", later.toString());
        }
        for (List<ChangePlan.Step> part : parts) {
            JsonNode response = send(client, plan, part, rolloutPlan, true, output);
            Stream.of(Obstacle.values())
                    .filter(each -> response.path(each.field).asBoolean())
                    .forEach(found::add);
            if (dryRun && route.rolloutPlan() != null) {
                out.println(plan.to().namespace() + ": would start a rollout ("
                        + RolloutReport.plan(response.<ObjectNode>deepCopy().without("at")) + ")");
                RolloutReport.reach(response).forEach(out::println);
                RolloutReport.reachWarning(response).forEach(output);
            }
        }

        for (Obstacle each : found) {
            String message = plan.to().namespace() + ": " + each.advice + ", or add --override -m 'reason'";
            if (!dryRun) {
                throw new CliException(ExitCode.CONFLICT, message + "; nothing was changed");
            }
            out.println(message);
        }
        return found;
    }

    private void execute(ApiClient client, PlanRoute route, ObjectNode result, PrintWriter out, Consumer<String> output)
            throws InterruptedException {
        ChangePlan plan = route.plan();
        ActiveRollout active = route.active();
        if (active != null) {
            result.putObject("rolloutInProgress")
                    .put("number", active.json().path("number").asInt())
                    .put("aborted", route.abortsActive());
        }
        if (!dryRun && active != null && route.abortsActive()) {
            ObjectNode body = ReleaseOptions.body(
                    signed.path("author").asText(), "its keys were applied with other values", false);
            client.sendJson("POST", RolloutReport.apiPath(active.json()) + "/abort", body);
            out.println(RolloutReport.name(active.json()) + " aborted");
        }
        if (dryRun || rollouts == null || route.rolloutPlan() == null) {
            publish(client, plan, result.withArray("releases"), out, output);
            return;
        }
        RolloutFollower follower = rollouts.follower(client, signed, out, output);
        CommandResult outcome = active != null && route.joinsActive()
                ? follower.report(active.json(), rollouts.waits())
                : follower.reportNew(
                        send(client, plan, plan.changes(), route.rolloutPlan(), false, output), rollouts.waits());
        outcome.lines().forEach(out::println);
        JsonNode rollout = Objects.requireNonNull(outcome.json());
        result.set("rollout", rollout);
        if (rollout.has("release")) {
            result.withArray("releases").add(rollout.path("release"));
        }
    }

    private void publish(ApiClient client, ChangePlan plan, ArrayNode numbers, PrintWriter out, Consumer<String> output)
            throws InterruptedException {
        List<List<ChangePlan.Step>> parts = ReleaseParts.split(plan, signed);
        if (parts.size() > 1) {
            output.accept(plan.to().namespace() + ": the change is too large for one release and is split into "
                    + parts.size() + " releases");
        }
        if (dryRun) {
            return;
        }
        for (List<ChangePlan.Step> part : parts) {
            JsonNode response = send(client, plan, part, null, false, output);
            numbers.add(response.path("number"));
            out.println(BulkKeyRequest.outcome(response));
        }
        if (parts.isEmpty()) {
            out.println(plan.to().namespace() + ": nothing to change");
        }
    }

    private CliException withProgress(CliException failure, ArrayNode done) {
        List<String> undo = new ArrayList<>();
        for (JsonNode result : done) {
            String command = undoCommand(result);
            if (command != null) {
                undo.add(command);
            }
        }
        return undo.isEmpty()
                ? failure
                : new CliException(
                        failure.exitCode(),
                        failure.getMessage() + ". Earlier releases were published: run the command again to resume,"
                                + " or undo them with: " + String.join(" && ", undo));
    }

    /** Returns the command that undoes the changes, or null if nothing changed. */
    public @Nullable String undoCommand(JsonNode done) {
        List<String> releases = new ArrayList<>();
        done.path("releases").forEach(number -> {
            if (number.isInt()) { // There is no release if nothing changed.
                releases.add(0, number.asText());
            }
        });
        String override = signed.has(ReleaseOptions.OVERRIDE) ? " --override -m REASON" : "";
        return releases.isEmpty()
                ? null
                : "latchkey rollback "
                        + KeyName.shellQuote(done.path("namespace").asText()) + " --release "
                        + String.join(",", releases) + override;
    }

    private static void show(ChangePlan plan, PrintWriter out) {
        for (ChangePlan.Step step : plan.steps()) {
            String now = step.version() == 0 ? "" : "  (version " + step.version() + ")";
            out.println(step.kind().sign + " " + plan.to().namespace() + "/" + step.key() + now);
        }
        if (plan.unchanged() > 0) {
            out.println("  " + plan.to().namespace() + ": " + plan.unchanged() + " unchanged");
        }
    }

    private static ObjectNode json(ChangePlan plan) {
        ObjectNode json =
                ApiClient.object().put("namespace", plan.to().namespace()).put("unchanged", plan.unchanged());
        ArrayNode steps = json.putArray("changes");
        plan.steps()
                .forEach(step -> steps.addObject()
                        .put("kind", step.kind().name())
                        .put("key", step.key())
                        .put("version", step.version()));
        json.putArray("releases");
        return json;
    }

    /** @param rolloutPlan null for a release */
    private JsonNode send(
            ApiClient client,
            ChangePlan plan,
            List<ChangePlan.Step> part,
            @Nullable ObjectNode rolloutPlan,
            boolean rehearsal,
            Consumer<String> output)
            throws InterruptedException {
        ObjectNode body = signed.deepCopy();
        ArrayNode changes = body.putArray("changes");
        part.forEach(step -> changes.add(ReleaseParts.change(step)));
        if (rehearsal) {
            body.put("dryRun", true);
        }
        try {
            JsonNode response = rolloutPlan == null
                    ? BulkKeyRequest.publish(client, plan.to(), body, check)
                    : BulkKeyRequest.rollOut(client, plan.to(), body.setAll(rolloutPlan), check);
            if (dryRun || (!rehearsal && rolloutPlan == null)) {
                ForceOption.printWarnings(response, output);
            }
            return response;
        } catch (CliException e) {
            throw inNamespace(plan, e);
        }
    }

    /** The server's messages name only the key. */
    private static CliException inNamespace(ChangePlan plan, CliException e) {
        return e.exitCode() == ExitCode.UNAVAILABLE
                ? e
                : new CliException(e.exitCode(), plan.to().namespace() + ": " + e.getMessage());
    }
}
