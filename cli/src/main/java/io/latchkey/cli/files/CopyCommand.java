package io.latchkey.cli.files;

import io.latchkey.cli.config.description.DescriptionImport;
import io.latchkey.cli.config.description.KeyDescriptions;
import io.latchkey.cli.config.publish.ChangePlan;
import io.latchkey.cli.config.publish.PlanExecutor;
import io.latchkey.cli.config.publish.PlanOptions;
import io.latchkey.cli.config.publish.RolloutOptions;
import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiOptions;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyCommand;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.plan.PlanRequest.OnConflict;
import io.latchkey.server.api.plan.PlanStep;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "copy",
        description = "Copy keys to another namespace or cluster.",
        footer = {
            "  latchkey copy orders-test orders --dry-run",
            "  latchkey copy orders-test orders --only pool.max --draft",
            "  latchkey copy orders/db/ billing/db/",
            "  latchkey copy orders orders --to-api https://config.example:8080 --prune"
        })
public final class CopyCommand extends KeyCommand {
    @Mixin
    private final OtherCluster other = new OtherCluster();

    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Mixin
    private final RolloutOptions rollouts = new RolloutOptions();

    @Parameters(index = "0", paramLabel = "FROM", description = "Source: NAMESPACE or NAMESPACE/FOLDER/.")
    private String from = "";

    @Parameters(index = "1", paramLabel = "TO", description = "Destination: NAMESPACE or NAMESPACE/FOLDER/.")
    private String to = "";

    @Option(names = "--at", paramLabel = "RELEASE|TIME", description = "Copy the values as of this release or time.")
    private String at = "";

    @Option(
            names = "--only",
            paramLabel = "KEY[,KEY...]",
            split = ",",
            hideParamSyntax = true,
            description = "Copy only these keys.")
    private List<String> only = List.of();

    @Option(names = "--prune", description = "Delete keys in TO that do not exist in FROM.")
    private boolean prune;

    @Option(names = "--draft", description = "Save the values as drafts instead of publishing them.")
    private boolean draft;

    @Override
    protected CommandResult execute() throws InterruptedException {
        if (prune && !only.isEmpty()) {
            throw usageError("--prune and --only cannot be combined");
        }
        rollouts.validate();
        if (draft) {
            rollouts.rejectForDrafts();
        }
        KeyName target = ImportCommand.folder(to);
        RemoteValues values = RemoteValues.read(client(), ImportCommand.folder(from), at);
        if (only.isEmpty()) {
            RemoteValues.checkReadPermission(
                    client(), ImportCommand.folder(from), values.byKey().isEmpty(), this::printNote);
        }
        if (values.byKey().isEmpty()) {
            throw new CliException(ExitCode.NOT_FOUND, from + " has no keys; nothing was changed");
        }
        ApiClient client = other.client(api());
        SortedMap<String, byte[]> wanted = wanted(values.bytes());
        ChangePlan plan = ChangePlan.request(client, target, wanted, prune, OnConflict.overwrite);
        if (prune) {
            List<String> missing = plan.keys(PlanStep.Kind.DELETE).stream()
                    .map(key -> key.substring(target.key().length()))
                    .toList();
            RemoteValues.requirePrunable(client(), ImportCommand.folder(from), missing);
            RemoteValues.checkReadPermission(client, target, false, this::printNote);
        }
        Map<String, String> texts = new TreeMap<>(new KeyDescriptions(client(), ImportCommand.folder(from)).read());
        texts.keySet().retainAll(wanted.keySet());
        DescriptionImport descriptions =
                new DescriptionImport(client, true, options.isDryRun(), humanOutput(), this::printNote);
        if (draft && options.isDryRun()) {
            DraftBatch.unsaved(client, plan); // Reports conflicting drafts.
        } else if (draft) {
            CommandResult saved = DraftBatch.saveAll(client, List.of(plan), options, this::printNote);
            return saved.with(descriptions.store(target, texts));
        }
        PlanExecutor run = options.executor(client, rollouts, humanOutput(), this::printNote);
        CommandResult result = run.perform(List.of(plan)).asResult();
        if (result.exitCode() == ExitCode.OK) {
            return run.awaitDelivery(rollouts.delivery(), result.with(descriptions.store(target, texts)), this::print);
        }
        descriptions.skip(target, texts);
        return result;
    }

    private SortedMap<String, byte[]> wanted(SortedMap<String, byte[]> all) {
        for (String key : only) {
            if (!all.containsKey(key)) {
                throw new CliException(ExitCode.NOT_FOUND, from + " has no key '" + key + "'; nothing was changed");
            }
        }
        if (!only.isEmpty()) {
            all.keySet().retainAll(only);
        }
        return all;
    }

    /** The options of commands that involve two clusters. */
    static final class OtherCluster {
        @Option(
                names = "--to-api",
                paramLabel = "URL[,URL...]",
                hideParamSyntax = true,
                description = "HTTP API of the destination cluster. Default: the source cluster.")
        private @Nullable String api;

        @Option(
                names = "--to-token-file",
                paramLabel = "FILE",
                description =
                        "File containing an access token for --to-api. Default: the token from 'latchkey login --api' for"
                                + " that cluster.")
        private @Nullable Path tokenFile;

        ApiClient client(ApiOptions first) {
            return api == null ? first.client() : first.otherClusterClient(api, tokenFile);
        }
    }
}
