package io.latchkey.cli.files;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.config.publish.ChangePlan;
import io.latchkey.cli.config.publish.Declaration;
import io.latchkey.cli.config.publish.PlanExecutor;
import io.latchkey.cli.config.publish.PlanOptions;
import io.latchkey.cli.config.publish.RolloutOptions;
import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.NamespaceList;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "apply",
        description = {
            "Make namespaces match a directory, such as a Git checkout.",
            "Each subdirectory is a namespace and each file in it is a key. The changes to a namespace are"
                    + " published as one release if they fit, or as one rollout. A rollout of other values for these keys is aborted, unless a user has paused it."
                    + " The command is idempotent, and exits with 9 if a newer one supersedes it."
        },
        footer = {
            "  latchkey apply -f config --dry-run",
            "  latchkey apply -f config -m \"$(git log -1 --format='%%h %%s')\"",
            "  latchkey apply -f config --wait 30s            fail unless all instances use the values",
            "  latchkey apply -f config --steps 1,25%%,all     publish in steps, and wait for the outcome",
            "  latchkey apply -f config --prune               also delete keys that have no file",
            "  latchkey apply -f config --prune --owns 'shop*'  also prune namespaces that have no directory"
        })
public final class ApplyCommand extends ApiCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Mixin
    private final RolloutOptions rollouts = new RolloutOptions();

    @Option(
            names = {"-f", "--from"},
            paramLabel = "DIR|FILE.zip",
            required = true,
            description = "Directory or zip archive with one subdirectory per namespace.")
    private Path from = Path.of("");

    @Option(names = "--prune", description = "Delete keys that have no corresponding file.")
    private boolean prune;

    @Option(
            names = "--owns",
            paramLabel = "NAMESPACE[*]",
            description =
                    "Comma-separated namespaces managed only by this directory, such as 'shop*'. With --prune, their"
                            + " keys are deleted even if the subdirectory is missing, because Git does not store empty directories.",
            split = ",")
    private List<String> owned = List.of();

    @Override
    protected CommandResult execute() throws InterruptedException {
        if (!owned.isEmpty() && !prune) {
            throw usageError("--owns requires --prune");
        }
        rollouts.validate();
        if (InputFiles.isOneFile(from)) {
            throw new CliException(
                    ExitCode.USAGE,
                    from
                            + " is a single file, but apply requires a directory with one subdirectory per namespace."
                            + " To publish the file, run: latchkey put NAMESPACE --file "
                            + KeyName.shellQuote(from.toString())
                            + (options.isDryRun() ? " --dry-run" : ""));
        }
        InputFiles given = InputFiles.read(from);
        SortedMap<String, SortedMap<String, byte[]>> folders = new TreeMap<>();
        given.folders().forEach(name -> folders.put(name, new TreeMap<>()));
        given.files().forEach((path, value) -> {
            int slash = path.indexOf('/');
            if (slash < 0) {
                printNote("skipped " + path + ": it is not in a namespace directory");
            } else {
                folders.computeIfAbsent(path.substring(0, slash), name -> new TreeMap<>())
                        .put(path.substring(slash + 1), value);
            }
        });
        if (folders.isEmpty()) {
            throw new CliException(
                    from + " has no namespace directories with files; for example, the keys of 'orders' belong in "
                            + from + "/orders. Nothing was changed");
        }
        options.check().rejectUnintendedContent(given.files());
        ApiClient client = client();
        new DirectoryLevelCheck(client, from, given).rejectEnclosingFolder();
        if (prune && !folders.keySet().stream().allMatch(this::isOwned)) {
            new DirectoryLevelCheck(client, from, given).requireParentOfNamespaces(folders.keySet());
        }
        if (!owned.isEmpty()) {
            client.get("/namespaces", NamespaceList.class).names().stream()
                    .filter(this::isOwned)
                    .forEach(name -> folders.putIfAbsent(name, new TreeMap<>()));
        }
        List<ChangePlan> plans = new ArrayList<>();
        for (var folder : folders.entrySet()) {
            KeyName to = KeyName.parsePrefix(folder.getKey());
            SortedMap<String, byte[]> values = new InputFiles(folder.getValue()).values(to.namespace());
            ChangePlan plan = Declaration.plan(client, to, values, prune, options.isDryRun());
            if (prune) {
                RemoteValues.checkReadPermission(client, to, false, this::printNote);
            }
            MergedProfilesWarning.print(
                    to.namespace(),
                    values.keySet(),
                    plan.steps().stream().map(ChangePlan.Step::key).collect(Collectors.toSet())::contains,
                    this::printNote);
            plans.add(plan);
        }
        PrintWriter out = humanOutput();
        PlanExecutor run = options.executor(client, rollouts, out, this::printNote);
        PlanExecutor.Outcome outcome = run.perform(plans);
        for (JsonNode one : outcome.results()) {
            String back = prune ? run.undoCommand(one) : null;
            if (back != null) {
                out.println("undo with: " + back);
            }
        }
        return run.awaitDelivery(rollouts.delivery(), outcome.asResult(), this::print);
    }

    private boolean isOwned(String namespace) {
        return owned.stream().anyMatch(pattern -> covers(pattern, namespace));
    }

    private static boolean covers(String pattern, String name) {
        return pattern.endsWith("*")
                ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                : name.equals(pattern);
    }
}
