package io.latchkey.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.config.delivery.DeliveryWait;
import io.latchkey.cli.config.description.DescriptionImport;
import io.latchkey.cli.config.publish.ChangePlan;
import io.latchkey.cli.config.publish.PlanExecutor;
import io.latchkey.cli.config.publish.PlanOptions;
import io.latchkey.cli.config.publish.RolloutCommand;
import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.config.value.ValueFormatter;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiOptions;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.PrintingCommand;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.plan.PlanRequest.OnConflict;
import io.latchkey.server.backup.BackupRestore;
import io.latchkey.server.backup.BackupSource;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.config.description.DescriptionStore;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.ZNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        sortOptions = false,
        description = {
            "Restore a data directory, or selected keys, from a backup.",
            "To restore a cluster, stop all servers, restore the same file with the same options on each, then"
                    + " start them. Do not start any server empty, because two empty servers could outvote the third. The"
                    + " files get the owner of the data directory.",
            "Sessions and locks are not restored, so clients receive a session expiry, and locks are granted again after the maximum session timeout. The members are taken"
                    + " from peers.servers. With --only, the cluster keeps running and only the selected keys change."
        },
        footer = {
            "  latchkey restore latchkey.backup                     into the local service's data directory",
            "  latchkey restore latchkey.backup --replace           replace its existing data",
            "  latchkey restore latchkey.backup --data-dir DIR",
            "  latchkey restore latchkey.backup --only orders/pool.max --dry-run",
            "  latchkey restore latchkey.backup --only orders/db/   the keys under a prefix",
            "  latchkey restore latchkey.backup --only orders --prune",
            "  age -d -i KEY latchkey.age | latchkey restore -      from an encrypted backup",
            "",
            ExitCode.HELP
        })
public final class RestoreCommand extends PrintingCommand {
    private static final Set<String> OF_DIRECTORY =
            Set.of("--data-dir", "--data-log-dir", "--config", "--replace", "--revoke-tokens", "--epoch");

    @Parameters(
            paramLabel = "FILE",
            description = "A file from 'latchkey backup', or a server's snapshot-* file. '-' reads standard input.")
    private Path file = Path.of("");

    @Mixin
    private final ServerDataOptions data = new ServerDataOptions();

    @Option(names = "--replace", description = "Move existing data to a directory named damaged-<n>.")
    private boolean replace;

    @Option(
            names = "--revoke-tokens",
            description =
                    "Revoke all access tokens in the backup, so that tokens revoked since then do not become valid"
                            + " again. Applications need new tokens.")
    private boolean revokeTokens;

    @Option(
            names = "--epoch",
            paramLabel = "N",
            description =
                    "Lowest initial epoch. Needed only if the data has an epoch that is ahead of the clock; the error"
                            + " message then gives the value.")
    private @Nullable Long epoch;

    @Mixin
    private final BackupKeys keys = new BackupKeys();

    @Override
    protected int run() throws InterruptedException {
        requireSingleMode();
        BackupSource backup = file.toString().equals("-")
                ? new BackupSource.OfStream(context().stdin(), "standard input")
                : new BackupSource.OfFile(file);
        if (keys.wanted()) {
            return print(keys.publish(backup, humanOutput(), this::printNote, this::print));
        }
        ServerDataOptions.DataDirectories to = data.find(context(), replace);
        try {
            BackupRestore.RestoreResult done = new BackupRestore(this::printNote)
                    .run(backup, to.dataDir(), to.logDir(), new BackupRestore.Options(epoch, replace, revokeTokens));
            report(done, to);
            return ExitCode.OK;
        } catch (IOException e) {
            throw new CliException(e.getMessage());
        }
    }

    /** Rejects a mix of the two modes, which could unintentionally modify a running cluster or a server's files. */
    private void requireSingleMode() {
        for (OptionSpec given : spec().commandLine().getParseResult().matchedOptions()) {
            boolean ofDirectory = OF_DIRECTORY.contains(given.longestName());
            if (keys.wanted() && ofDirectory) {
                throw usageError(given.longestName()
                        + " applies to the data directory of a stopped server and cannot be combined with --only");
            } else if (!keys.wanted() && !ofDirectory) {
                throw usageError(given.longestName()
                        + " requires --only NAMESPACE/KEY; without --only, this command restores the data directory of a"
                        + " stopped server");
            }
        }
    }

    private void report(BackupRestore.RestoreResult done, ServerDataOptions.DataDirectories to) {
        if (done.quarantineDir() != null) {
            out().println("moved the previous data to " + done.quarantineDir());
        }
        out().printf(
                        "restored %,d znodes as of transaction 0x%x into %s; %,d sessions were expired%n",
                        done.znodes(), done.zxid(), to.dataDir(), done.sessions());
        if (done.tokens() > 0) {
            printNote(String.format(
                    "NOTE: %,d access tokens are valid as of the backup, including any that were revoked later; review"
                            + " 'latchkey tokens list', or restore with --revoke-tokens. Users and passwords are also as of the"
                            + " backup",
                    done.tokens()));
        }
        out().println("repeat this on every server of the cluster, with the same file");
        out().println("then " + to.start());
        printNote("the cluster will grant no locks until its maximum session timeout (40 s by default) has elapsed");
    }

    /** The options of {@code latchkey restore} that restore keys from a backup into a running cluster. */
    private static final class BackupKeys {
        @Option(
                names = "--only",
                paramLabel = "KEY",
                description =
                        "Publish the backed-up values of one key, key prefix (NAMESPACE/FOLDER/) or namespace to the running cluster. Data"
                                + " directories are not touched.")
        private @Nullable String only;

        @Option(names = "--prune", description = "With --only: delete keys that are not in the backup.")
        private boolean prune;

        @Mixin
        private final PlanOptions options = new PlanOptions();

        @Mixin
        private final ApiOptions api = new ApiOptions();

        @Mixin
        private final DeliveryWait delivery = new DeliveryWait();

        boolean wanted() {
            return only != null;
        }

        /** Shows the differences and publishes them, unless this is a dry run. */
        CommandResult publish(
                BackupSource backup, PrintWriter out, Consumer<String> output, Consumer<CommandResult> print)
                throws InterruptedException {
            delivery.validate();
            KeyName wanted = KeyName.parsePrefix(only == null ? "" : only);
            boolean folder = wanted.key().isEmpty() || wanted.key().endsWith("/");
            if (prune && !folder) {
                throw new CliException(
                        ExitCode.USAGE, "--prune requires a folder or a namespace, but " + wanted + " is a key");
            }
            ConfigTree config = load(backup);
            SortedMap<String, byte[]> then = read(backup, config, wanted, folder);
            api.reportEndedRollouts(output);
            ApiClient client = api.client();
            ChangePlan plan = ChangePlan.request(client, wanted, then, prune, OnConflict.overwrite);
            if (prune) {
                RemoteValues.checkReadPermission(client, wanted, false, output);
            }
            PlanExecutor run = options.executor(client, null, out, output);
            if (run.dryRun()) {
                plan.steps().forEach(step -> show(wanted.namespace(), step, out));
            }
            JsonNode done = run.perform(List.of(plan)).results().path(0);
            if (run.dryRun()) {
                addValues(plan, done.withArray("changes"));
            }
            String back = run.undoCommand(done);
            if (back != null) {
                out.println("undo with: " + back);
            }
            if (wanted.key().isEmpty()) {
                RolloutCommand.abortAfterRestore(client, wanted, run, output);
            }
            DescriptionStore described = new DescriptionStore(config.tree(), wanted.namespace());
            int exitCode = new DescriptionImport(client, true, run.dryRun(), out, output)
                    .store(
                            wanted,
                            then.keySet().stream()
                                    .collect(Collectors.toMap(key -> key, key -> described.get(wanted.key() + key))));
            int others = folder ? plan.others().size() : 0;
            if (others > 0) {
                output.accept("" + others + (others == 1 ? " key is" : " keys are") + " missing from " + backup
                        + " and left unchanged; --prune deletes such keys");
            }
            return run.awaitDelivery(delivery, new CommandResult(done, List.of()).with(exitCode), print);
        }

        private static ConfigTree load(BackupSource backup) {
            try {
                return new ConfigTree(backup.read());
            } catch (IOException e) {
                throw new CliException(e.getMessage());
            }
        }

        /**
         * Reads the backup's keys, without the folder prefix. Ephemeral keys are omitted, because their sessions have
         * ended.
         */
        private static SortedMap<String, byte[]> read(
                BackupSource backup, ConfigTree config, KeyName wanted, boolean folder) {
            ZNode namespace = config.namespaceNode(wanted.namespace());
            if (namespace == null) {
                throw missing(backup + " has no namespace '" + wanted.namespace() + "'", config.namespaces());
            }
            SortedMap<String, byte[]> values = new TreeMap<>();
            List<String> keys = KeyIndex.all(config, wanted.namespace());
            for (String key : keys) {
                boolean meant = folder ? key.startsWith(wanted.key()) : key.equals(wanted.key());
                ZNode node = meant ? config.tree().node(new ConfigKey(wanted.namespace(), key).path()) : null;
                if (node != null && node.data() != null && node.kind() != NodeKind.EPHEMERAL) {
                    values.put(key.substring(wanted.key().length()), node.data());
                }
            }
            if (values.isEmpty()) {
                throw missing(
                        backup + " has no key " + wanted + (folder ? "..." : ""),
                        keys.stream()
                                .filter(key -> key.startsWith(wanted.key()))
                                .toList());
            }
            return values;
        }

        private static CliException missing(String what, List<String> others) {
            return new CliException(
                    ExitCode.NOT_FOUND,
                    what + (others.isEmpty() ? "" : "; it contains " + Table.abbreviate(others))
                            + "; nothing was changed");
        }

        private static void show(String namespace, ChangePlan.Step step, PrintWriter out) {
            RemoteValues.Value present = step.current();
            String before = ValueFormatter.text(present == null ? null : present.bytes());
            String after = ValueFormatter.text(step.value());
            String name = namespace + "/" + step.key();
            if (before == null || after == null) {
                out.println(name + ": " + size(present == null ? null : present.bytes()) + " -> " + size(step.value()));
                return;
            }
            ValueFormatter.diff(
                            present == null ? "/dev/null" : name + " version " + step.version(),
                            before,
                            step.value() == null ? "/dev/null" : name + " backup",
                            after)
                    .forEach(out::println);
        }

        private static String size(byte @Nullable [] value) {
            return value == null ? "no value" : value.length + " bytes";
        }

        private static void addValues(ChangePlan plan, ArrayNode changes) {
            for (int i = 0; i < changes.size(); i++) {
                ChangePlan.Step step = plan.steps().get(i);
                RemoteValues.Value present = step.current();
                ObjectNode change = (ObjectNode) changes.get(i);
                add(change, "before", present == null ? null : present.bytes());
                add(change, "after", step.value());
            }
        }

        private static void add(ObjectNode change, String name, byte @Nullable [] value) {
            if (value == null) {
                change.putNull(name);
            } else {
                String text = ValueFormatter.text(value);
                change.putObject(name)
                        .put(
                                text == null ? "valueBase64" : "value",
                                text == null ? Base64.getEncoder().encodeToString(value) : text);
            }
        }
    }
}
