package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.config.delivery.AwaitedChange;
import io.latchkey.cli.config.delivery.DeliveryWait;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.DeletedKeyList;
import io.latchkey.server.api.config.PreflightRequest;
import io.latchkey.server.api.config.ReleaseOutcome;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Executes change plans, with one rollout or release per namespace unless a plan is too large. Nothing is written until every
 * release has been checked. Plans contain only what still differs, so rerunning an interrupted command resumes it.
 */
public final class PlanExecutor {
    private static final int PREFLIGHT_BYTES_MAX = 3_900_000;

    private final Publisher publisher;
    private final boolean dryRun;
    private final boolean allowIrreversible;
    private final @Nullable RolloutOptions rollouts;
    private final PrintWriter out;
    private final IdentityHashMap<ChangePlan, PlanPreview> shown = new IdentityHashMap<>();
    private final IdentityHashMap<ChangePlan, List<List<ChangePlan.Step>>> divided = new IdentityHashMap<>();
    private final List<Executed> executed = new ArrayList<>();

    private record Executed(ChangePlan plan, JsonNode releases) {}

    /** @param results the JSON result for each plan, up to the first whose rollout does not complete */
    public record Outcome(ArrayNode results, int exitCode) {
        public CommandResult asResult() {
            return new CommandResult(results, List.of()).with(exitCode);
        }
    }

    /** @param rollouts null to always publish directly */
    PlanExecutor(Publisher publisher, boolean dryRun, boolean allowIrreversible, @Nullable RolloutOptions rollouts) {
        this.publisher = publisher;
        this.dryRun = dryRun;
        this.allowIrreversible = allowIrreversible;
        this.rollouts = rollouts;
        this.out = publisher.out();
    }

    public boolean dryRun() {
        return dryRun;
    }

    Attribution attribution() {
        return publisher.by();
    }

    /** Checks, prints and executes the plans. */
    public Outcome perform(List<ChangePlan> plans) throws InterruptedException {
        PreflightReport report = preflight(plans);
        report.enforce(dryRun, allowIrreversible, publisher.notes());
        for (ChangePlan plan : plans) {
            new EmergencyWarnings(publisher.client(), plan, dryRun, publisher.notes()).check();
        }
        return perform(plans, report);
    }

    /** Checks limits and retention for all plans together. */
    PreflightReport preflight(List<ChangePlan> plans) throws InterruptedException {
        PreflightReport all = PreflightReport.NONE;
        for (ChangePlan plan : plans) {
            all = all.plus(preflight(plan, Math.max(0, all.memoryBytes())));
        }
        return all;
    }

    private PreflightReport preflight(ChangePlan plan, long reservedBytes) throws InterruptedException {
        List<List<ChangePlan.Step>> parts = parts(plan);
        if (parts.isEmpty()) {
            return PreflightReport.NONE;
        }
        List<Map<String, Object>> releases = new ArrayList<>();
        for (List<ChangePlan.Step> part : parts) {
            Map<String, Object> lengths = new LinkedHashMap<>();
            for (ChangePlan.Step step : part) {
                byte[] value = step.value();
                lengths.put(step.key(), value == null ? null : value.length);
            }
            releases.add(lengths);
        }
        PreflightRequest body = new PreflightRequest(
                publisher.by().author(), publisher.by().comment(), releases, null, false, null, reservedBytes);
        if (Json.tree(body).toString().getBytes(StandardCharsets.UTF_8).length > PREFLIGHT_BYTES_MAX) {
            return PreflightReport.irreversibleBecause(
                    plan.to().namespace() + ": limits and retention cannot be checked, because the key names exceed "
                            + PREFLIGHT_BYTES_MAX + " bytes");
        }
        try {
            return PreflightReport.request(publisher.client(), plan.to(), body);
        } catch (CliException e) {
            throw inNamespace(plan, e);
        }
    }

    private List<List<ChangePlan.Step>> parts(ChangePlan plan) throws InterruptedException {
        List<List<ChangePlan.Step>> parts = divided.get(plan);
        if (parts == null) {
            parts = inNamespace(
                    plan,
                    () -> ReleaseParts.request(publisher.client(), plan.to(), plan.changes(), publisher.by(), false));
            divided.put(plan, parts);
        }
        return parts;
    }

    /** Executes plans whose preflight report has been enforced. */
    Outcome perform(List<ChangePlan> plans, PreflightReport report) throws InterruptedException {
        List<PlanRoute> routes = new ArrayList<>();
        for (ChangePlan plan : plans) {
            boolean delayed = routes.stream().anyMatch(earlier -> earlier.rolloutPlan() != null);
            PlanRoute route = PlanRoute.of(publisher, plan, rollouts, delayed);
            routes.add(route);
            show(plan);
            route.describe(dryRun).forEach(out::println);
            if (delayed && !plan.createsNamespace() && !plan.claim().failure().isEmpty()) {
                publisher
                        .notes()
                        .accept("WARNING: " + plan.to().namespace()
                                + ": run only one job at a time, because a newer job" + " cannot stop an older one: "
                                + plan.claim().failure());
            }
        }
        List<Set<Obstacle>> obstacles = new ArrayList<>();
        for (PlanRoute route : routes) {
            obstacles.add(validate(route, plans.size() > 1));
        }
        if (dryRun) {
            out.println("dry run: nothing was changed");
        } else {
            // An obsolete rollout must not complete while this command follows another.
            for (int i = 0; i < routes.size(); i++) {
                routes.set(i, routes.get(i).abortObsolete(publisher));
            }
        }
        ArrayNode done = Json.array();
        int exitCode = ExitCode.OK;
        try {
            for (int i = 0; i < routes.size() && exitCode == ExitCode.OK; i++) {
                ObjectNode result =
                        json(plans.get(i)).put("reviewNeeded", obstacles.get(i).contains(Obstacle.REVIEW));
                if (obstacles.get(i).contains(Obstacle.ROLLOUT)) {
                    result.put("rolloutNeeded", true);
                }
                report.irreversible().forEach(result.putArray("irreversible")::add);
                done.add(result);
                if (!plans.get(i).changes().isEmpty()) {
                    verifyClaimsOfRollouts(routes.subList(0, i));
                }
                exitCode = execute(routes.get(i), result);
                executed.add(new Executed(plans.get(i), result.path("releases")));
            }
        } catch (CliException e) {
            throw e.exitCode() == ExitCode.ROLLOUT_ENDED ? e : withProgress(e, done);
        }
        plans.subList(done.size(), plans.size()).stream()
                .filter(plan -> !plan.changes().isEmpty())
                .forEach(plan ->
                        out.println(plan.to().namespace() + ": not changed, because a rollout did not complete"));
        return new Outcome(done, exitCode);
    }

    /** Waits for the executed plans as {@link DeliveryWait#after} does. */
    public CommandResult awaitDelivery(DeliveryWait wait, CommandResult result, Consumer<CommandResult> print)
            throws InterruptedException {
        if (dryRun || wait.timeout() == null || result.exitCode() != ExitCode.OK) {
            return result;
        }
        List<AwaitedChange> changes = new ArrayList<>();
        for (Executed each : executed) {
            List<String> keys = awaitedKeys(each.plan());
            if (!keys.isEmpty()) {
                changes.add(AwaitedChange.ofReleases(
                        each.plan().to(),
                        keys,
                        each.releases().valueStream().map(JsonNode::asInt).toList()));
            }
        }
        return wait.after(result, print, publisher.client(), changes);
    }

    /** Includes what an earlier run has published or pruned, so that repeating a failed command does not succeed. */
    private List<String> awaitedKeys(ChangePlan plan) throws InterruptedException {
        List<String> keys = new ArrayList<>(plan.unchanged());
        plan.changes().forEach(step -> keys.add(step.key()));
        if (plan.prunes() && !plan.createsNamespace()) {
            publisher
                    .client()
                    .getAll(plan.to().namespaceApiPath() + "/deleted?limit=10000", DeletedKeyList.class)
                    .keys()
                    .stream()
                    .map(deletion -> deletion.change().key())
                    .filter(key -> key.startsWith(plan.to().key()))
                    .forEach(keys::add);
        }
        return keys;
    }

    /** A newer job cannot claim a namespace that does not exist yet or whose directory it lacks, but it claims these. */
    private void verifyClaimsOfRollouts(List<PlanRoute> executed) throws InterruptedException {
        for (PlanRoute route : executed) {
            if (route.rolloutPlan() != null) {
                route.plan().claim().verify(publisher.client());
            }
        }
    }

    /**
     * Checks formats, versions, permissions and policies, unless the plan is the command's only request.
     *
     * @return the obstacles, which only a dry run tolerates
     */
    private Set<Obstacle> validate(PlanRoute route, boolean several) throws InterruptedException {
        ChangePlan plan = route.plan();
        List<List<ChangePlan.Step>> parts = parts(plan);
        if (route.rolloutPlan() != null && parts.size() > 1) {
            throw new CliException(
                    plan.to().namespace() + ": the change is too large for one rollout; submit it in parts,"
                            + " or publish it directly. Nothing was changed");
        }
        Set<Obstacle> found = EnumSet.noneOf(Obstacle.class);
        if (route.action() == PlanRoute.Action.JOIN
                || !(dryRun || several || parts.size() > 1 || route.action() == PlanRoute.Action.ABORT)) {
            return found;
        }
        Rollout replaced =
                route.rolloutPlan() != null && route.action() != PlanRoute.Action.NONE ? route.active() : null;
        for (List<ChangePlan.Step> part : parts) {
            ChangeRequest request = route.request(part);
            found.addAll(inNamespace(
                    plan, () -> publisher.check(request, replaced == null ? 0 : replaced.number(), dryRun)));
        }
        for (Obstacle each : found) {
            String message = each.describe(plan.to());
            if (!dryRun) {
                throw new CliException(ExitCode.CONFLICT, message + "; nothing was changed");
            }
            out.println(message);
        }
        return found;
    }

    /** Returns the exit code. */
    private int execute(PlanRoute route, ObjectNode result) throws InterruptedException {
        ChangePlan plan = route.plan();
        Rollout active = route.active();
        if (active != null) {
            result.putObject("rolloutInProgress")
                    .put("number", active.number())
                    .put("aborted", route.action() == PlanRoute.Action.ABORT);
        }
        CommandResult outcome;
        if (!dryRun && active != null && route.action() == PlanRoute.Action.STOP) {
            outcome = PlanRoute.stoppedBy(active);
        } else if (dryRun || rollouts == null || route.rolloutPlan() == null) {
            publish(route, result.withArray("releases"));
            return ExitCode.OK;
        } else {
            boolean detach = rollouts.detaches();
            outcome = active != null && route.action() == PlanRoute.Action.JOIN
                    ? publisher.follower().report(active.reload(publisher.client()), !detach)
                    : inNamespace(plan, () -> publisher.submit(route.request(plan.changes()), detach));
        }
        outcome.lines().forEach(out::println);
        Rollout rollout = Rollout.of(outcome);
        result.set("rollout", Json.tree(rollout.status()));
        if (rollout.release() != 0) {
            result.withArray("releases").add(rollout.release());
        }
        return outcome.exitCode();
    }

    private void publish(PlanRoute route, ArrayNode numbers) throws InterruptedException {
        ChangePlan plan = route.plan();
        List<List<ChangePlan.Step>> parts = parts(plan);
        if (parts.size() > 1) {
            publisher
                    .notes()
                    .accept(plan.to().namespace() + ": the change is too large for one release and is split into "
                            + parts.size() + " releases");
        }
        if (dryRun) {
            return;
        }
        for (List<ChangePlan.Step> part : parts) {
            ReleaseOutcome response = inNamespace(plan, () -> publisher.send(route.request(part)));
            numbers.add(response.release() == null ? null : Integer.valueOf(response.number()));
            out.println(Publisher.outcome(response));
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
        String override = publisher.by().override() ? " --override -m REASON" : "";
        return releases.isEmpty()
                ? null
                : "latchkey rollback "
                        + KeyName.shellQuote(done.path("namespace").asText()) + " --release "
                        + String.join(",", releases) + override;
    }

    /** Prints a plan, unless it was already printed for a confirmation. */
    void show(ChangePlan plan) throws InterruptedException {
        if (shown.containsKey(plan)) {
            return;
        }
        PlanPreview preview = PlanPreview.of(publisher.client(), plan);
        shown.put(plan, preview);
        List<String> lines = dryRun ? preview.lines(publisher.values()) : preview.summary(publisher.values());
        lines.forEach(out::println);
        if (!plan.unchanged().isEmpty()) {
            out.println("  " + plan.to().namespace() + ": " + plan.unchanged().size() + " unchanged");
        }
    }

    private ObjectNode json(ChangePlan plan) {
        ObjectNode json = ApiClient.object()
                .put("namespace", plan.to().namespace())
                .put("unchanged", plan.unchanged().size());
        json.set("changes", Objects.requireNonNull(shown.get(plan)).json(publisher.values()));
        json.putArray("releases");
        return json;
    }

    private <T> T inNamespace(ChangePlan plan, ApiClient.Query<T> call) throws InterruptedException {
        try {
            return call.send();
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.CONFLICT) {
                plan.claim().verify(publisher.client());
            }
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
