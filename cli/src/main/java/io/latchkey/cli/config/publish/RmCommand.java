package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.config.value.ForceOption;
import io.latchkey.cli.config.value.KeyChange;
import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandOutput;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ConfirmationOption;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyCommand;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.NoContent;
import io.latchkey.server.api.config.NamespaceDeletionPreview;
import io.latchkey.server.api.plan.PlanRequest.OnConflict;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rm",
        description =
                "Delete a key, a key prefix or a namespace.%n'latchkey rollback' can restore a deleted value for as"
                        + " long as the history retains it.",
        footer = {
            "  latchkey rm orders/pool.max -m 'unused'",
            "  latchkey rm orders/pool.max --if-version 3",
            "  latchkey rm old-orders                          an empty namespace",
            "  latchkey rm orders/db/ --recursive --dry-run    keys with this prefix",
            "  latchkey rm orders/ --recursive                 all keys, but not the namespace or its settings",
            "  latchkey rm orders --recursive                  keys, settings, drafts, gray releases"
        })
public final class RmCommand extends KeyCommand {
    static final String WITH_SETTINGS = "?withSettings=true";

    @Mixin
    private final VersionOption condition = new VersionOption();

    @Mixin
    private final ReleaseOptions signature = new ReleaseOptions();

    @Parameters(
            paramLabel = "KEY",
            description = "NAMESPACE/KEY or an empty NAMESPACE. With --recursive, any NAMESPACE or NAMESPACE/FOLDER/.")
    private String key = "";

    @Option(
            names = {"-r", "--recursive"},
            description = "Delete all keys under the prefix, or the whole namespace. Prompts for confirmation.")
    private boolean recursive;

    @Option(names = PreflightReport.FLAG, description = PreflightReport.FLAG_HELP)
    private boolean allowIrreversible;

    @Mixin
    private final ConfirmationOption confirmation = new ConfirmationOption();

    @Mixin
    private final RolloutOptions rollouts = new RolloutOptions();

    @Override
    protected CommandResult execute() throws InterruptedException {
        boolean namespace = !key.endsWith("/") && KeyName.parsePrefix(key).key().isEmpty();
        rollouts.validate();
        if (namespace && (rollouts.isRequested() || rollouts.delivery().timeout() != null)) {
            throw usageError("the deletion of a namespace cannot be rolled out or awaited; to delete its keys, use "
                    + key + "/ --recursive");
        } else if (recursive) {
            return all(KeyName.parsePrefix(key), namespace);
        } else if (namespace
                && (confirmation.dryRun() || signature.attribution().override())) {
            throw usageError((confirmation.dryRun() ? "--dry-run" : "--override")
                    + " requires --recursive; nothing was deleted");
        } else if (namespace && condition.expected() != null) {
            throw usageError("--if-version applies only to a key, not to a namespace");
        }
        KeyName name = namespace ? KeyName.parsePrefix(key) : KeyName.parse(key);
        if (namespace) {
            return new CommandResult(deleteNamespace(name, ""), name + " deleted");
        }
        List<KeyChange> deletion = List.of(new KeyChange(name.key(), null, condition.expected()));
        Publisher publisher = publisher(humanOutput());
        RolloutPlan plan = rollouts.planFor(publisher, name);
        ChangeRequest request = new ChangeRequest(name, deletion, plan);
        if (confirmation.dryRun()) {
            return publisher.dryRun(request, false);
        }
        publisher.noteProperties(request);
        CommandResult result = publisher.submit(request, rollouts.detaches());
        return publisher.awaitDelivery(
                request, plan == null ? new CommandResult(result.message(), name + " deleted") : result, this::print);
    }

    private NoContent deleteNamespace(KeyName name, String query) throws InterruptedException {
        return client().send(
                        "DELETE",
                        name.namespaceApiPath() + query,
                        signature.attribution().headers(),
                        null,
                        NoContent.class);
    }

    private Publisher publisher(PrintWriter out) {
        return new Publisher(
                client(),
                signature.attribution(),
                new ForceOption(),
                rollouts.follow(),
                signature.values(),
                out,
                this::printNote);
    }

    private CommandResult all(KeyName name, boolean namespace) throws InterruptedException {
        if (condition.expected() != null) {
            throw usageError("--if-version cannot be combined with --recursive");
        }
        ApiClient client = client();
        ChangePlan plan = new ChangePlan(name, deletions(client, name));
        int keys = plan.steps().size();
        String folder = name.key().isEmpty() || name.key().endsWith("/") ? name.key() : name.key() + "/";
        RemoteValues.checkReadPermission(client, new KeyName(name.namespace(), folder), false, this::printNote);
        if (keys == 0 && !namespace) {
            throw new CliException(ExitCode.NOT_FOUND, "no keys found under " + key + "; nothing was deleted");
        }
        String what = counted(keys, "key");
        PreflightReport report = PreflightReport.NONE;
        if (namespace) { // Also checks that the namespace may be deleted, before its keys are.
            NamespaceDeletionPreview more = client.send(
                    "DELETE",
                    name.namespaceApiPath() + WITH_SETTINGS + "&dryRun=true",
                    null,
                    NamespaceDeletionPreview.class);
            what = "the namespace " + name + " with " + what + ", "
                    + counted(more.drafts(), "draft") + ", "
                    + counted(more.gray(), "gray release") + " and its settings";
            if (more.replacesEarlier()) {
                report = PreflightReport.irreversibleBecause(
                        name
                                + ": the retained settings, drafts and gray releases of an earlier namespace with this name are discarded");
            }
            RolloutCommand.active(client, name)
                    .forEach(rollout -> printNote(
                            "WARNING: " + rollout + " ends with the namespace, and an undo does not restart it"));
        } else {
            what += " of " + key;
        }
        Publisher publisher = publisher(keys == 0 ? CommandOutput.discarding() : humanOutput());
        PlanExecutor run =
                new PlanExecutor(publisher, confirmation.dryRun(), allowIrreversible, namespace ? null : rollouts);
        report = report.plus(run.preflight(List.of(plan)));
        report.enforce(run.dryRun(), allowIrreversible, this::printNote);
        if (!run.dryRun()) {
            run.show(plan);
            confirmation.require(this, (report.isReversible() ? "delete " : "irreversibly delete ") + what + "?");
        }
        return run.awaitDelivery(rollouts.delivery(), delete(run, plan, report, what, namespace), this::print);
    }

    static String counted(int number, String what) {
        return number + " " + what + (number == 1 ? "" : "s");
    }

    private static List<ChangePlan.Step> deletions(ApiClient client, KeyName name) throws InterruptedException {
        ChangePlan all = ChangePlan.request(client, name, Map.of(), true, OnConflict.overwrite);
        if (all.createsNamespace()) {
            throw new CliException(ExitCode.NOT_FOUND, "namespace '" + name.namespace() + "' not found");
        }
        boolean folder = name.key().isEmpty() || name.key().endsWith("/");
        return all.steps().stream()
                .filter(step -> folder || (step.key() + "/").startsWith(name.key() + "/"))
                .toList();
    }

    private CommandResult delete(
            PlanExecutor run, ChangePlan plan, PreflightReport report, String what, boolean namespace)
            throws InterruptedException {
        PlanExecutor.Outcome outcome = run.perform(List.of(plan), report);
        ObjectNode done = (ObjectNode) outcome.results().get(0);
        if (done.has("rollout") && !done.path("rollout").has("release")) {
            return new CommandResult(done, List.of()).with(outcome.exitCode());
        }
        @Nullable String back = run.undoCommand(done);
        if (namespace && !run.dryRun()) {
            try {
                deleteNamespace(plan.to(), WITH_SETTINGS);
            } catch (CliException e) {
                throw new CliException(
                        e.exitCode(),
                        e.getMessage() + (back == null ? "" : "; its keys were deleted. Restore them with: " + back));
            }
            back = (back == null
                            ? "latchkey rollback "
                                    + KeyName.shellQuote(plan.to().namespace())
                            : back) + " --with-settings";
        }
        return new CommandResult(
                done.put("takeBack", back),
                run.dryRun()
                        ? List.of("dry run: this would delete " + what)
                        : List.of(
                                "deleted " + what,
                                (report.isReversible() ? "undo with: " : "an undo would be incomplete; to attempt it: ")
                                        + back));
    }
}
