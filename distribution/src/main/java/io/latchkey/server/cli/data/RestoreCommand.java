package io.latchkey.server.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.server.cli.command.ApiClient;
import io.latchkey.server.cli.command.CliFailure;
import io.latchkey.server.cli.command.ExitCode;
import io.latchkey.server.cli.command.KeyName;
import io.latchkey.server.cli.command.PrintingCommand;
import io.latchkey.server.cli.command.Table;
import io.latchkey.server.cli.config.ChangePlan;
import io.latchkey.server.cli.config.KeysRequest;
import io.latchkey.server.cli.config.LiveValues;
import io.latchkey.server.cli.config.PlanRun;
import io.latchkey.server.cli.config.PlanRun.PlanOptions;
import io.latchkey.server.cli.config.Values;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.data.BackupRestore;
import io.latchkey.server.data.BackupSource;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.ZNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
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
            "Make the data directory of a server of a backup; or, with --only, give some keys of the running cluster what"
                    + " they have in it.",
            "For a data directory, whose files will belong to its owner: stop all servers of the ensemble, restore the same file with the same options on each, then start them. None"
                    + " may start empty: two empty ones could outvote the third.",
            "Locks and sessions of the time of the backup have ended, and clients start over: they hear that their session"
                    + " has expired. Who belongs to the ensemble is as peers.servers says."
        },
        footer = {
            "  latchkey restore latchkey.backup                     of this machine's service",
            "  latchkey restore latchkey.backup --replace           the same, if it has data already",
            "  latchkey restore latchkey.backup --data-dir DIR",
            "  latchkey restore latchkey.backup --only orders/pool.max --dry-run",
            "  latchkey restore latchkey.backup --only orders/db/   a folder of keys",
            "  latchkey restore latchkey.backup --only orders --prune",
            "  age -d -i KEY latchkey.age | latchkey restore -      without the backup on a disk",
            "",
            ExitCode.HELP
        })
public final class RestoreCommand extends PrintingCommand {
    private static final Set<String> OF_DIRECTORY =
            Set.of("--data-dir", "--data-log-dir", "--config", "--replace", "--revoke-tokens", "--epoch");

    @Parameters(
            paramLabel = "FILE",
            description = "What 'latchkey backup' has saved, or a snapshot-* of a server. '-' is standard input.")
    private Path file = Path.of("");

    @Mixin
    private final ServerDataOptions data = new ServerDataOptions();

    @Option(names = "--replace", description = "Set aside the data that is there, in a directory damaged-<n>.")
    private boolean replace;

    @Option(
            names = "--revoke-tokens",
            description = "Let no token count any more that is in the backup, so that none comes back to life that was"
                    + " revoked since. Applications need new ones.")
    private boolean revokeTokens;

    @Option(
            names = "--epoch",
            paramLabel = "N",
            description =
                    "Begin with this epoch. Needed where the same backup is restored a second time. The command says"
                            + " which one when it replaces the data of the first time. For an empty directory, add 65536 to the"
                            + " epoch that the first restore has told.")
    private @Nullable Long epoch;

    @Mixin
    private final BackupKeys keys = new BackupKeys();

    @Override
    protected int run() throws InterruptedException {
        requireOneKind();
        BackupSource backup = file.toString().equals("-")
                ? new BackupSource.OfStream(context().stdin(), "standard input")
                : new BackupSource.OfFile(file);
        if (keys.wanted()) {
            return print(new Answer(keys.publish(backup, forPeople(), this::say), List.of()));
        }
        ServerDataOptions.Place to = data.find(context());
        try {
            BackupRestore.Outcome done = new BackupRestore(this::say)
                    .run(backup, to.dataDir(), to.logDir(), new BackupRestore.Options(epoch, replace, revokeTokens));
            tell(done, to);
            return ExitCode.OK;
        } catch (IOException e) {
            throw new CliFailure(e.getMessage());
        }
    }

    /** Who mixes them up would change a running cluster, or a server's files, without wanting to. */
    private void requireOneKind() {
        for (OptionSpec given : spec().commandLine().getParseResult().matchedOptions()) {
            boolean ofDirectory = OF_DIRECTORY.contains(given.longestName());
            if (keys.wanted() && ofDirectory) {
                throw misused(
                        given.longestName() + " is for the data directory of a stopped server, and --only for keys"
                                + " of the running cluster: leave out one of them");
            } else if (!keys.wanted() && !ofDirectory) {
                throw misused(given.longestName() + " is for keys of the running cluster: say which, by --only"
                        + " NAMESPACE/KEY. Without --only this makes the data directory of a stopped server");
            }
        }
    }

    private void tell(BackupRestore.Outcome done, ServerDataOptions.Place to) {
        if (done.aside() != null) {
            out().println("what was there is in " + done.aside());
        }
        out().printf(
                        "%,d znodes, as of transaction 0x%x, are in %s; %,d sessions of that time have ended%n",
                        done.znodes(), done.zxid(), to.dataDir(), done.sessions());
        if (done.tokens() > 0) {
            say(String.format(
                    "NOTE: %,d tokens count as at the time of the backup, also those that were revoked since: look at"
                            + " 'latchkey tokens list', or restore with --revoke-tokens. Users and passwords are of that"
                            + " time too",
                    done.tokens()));
        }
        out().println("do the same on every server of the ensemble; all begin with epoch " + done.epoch());
        out().println("then " + to.start());
    }

    /** The options of {@code latchkey restore} by which keys of a running cluster get what they have in a backup. */
    private static final class BackupKeys {
        @Option(
                names = "--only",
                paramLabel = "KEY",
                description =
                        "Leave servers and their data directories alone: give this key of the running cluster the value"
                                + " that it has in FILE. With NAMESPACE/FOLDER/ or NAMESPACE, all keys there, as one release."
                                + " The options below belong to this.")
        private @Nullable String only;

        @Option(names = "--prune", description = "Delete the keys there that FILE does not have.")
        private boolean prune;

        @Mixin
        private final PlanOptions options = new PlanOptions();

        @Mixin
        private final ApiOptions api = new ApiOptions();

        boolean wanted() {
            return only != null;
        }

        /**
         * Shows what is different, and publishes it unless that is a dry run.
         *
         * @return what was done, for programs
         */
        JsonNode publish(BackupSource backup, PrintWriter out, Consumer<String> say) throws InterruptedException {
            KeyName wanted = KeyName.parsePrefix(only == null ? "" : only);
            boolean folder = wanted.key().isEmpty() || wanted.key().endsWith("/");
            if (prune && !folder) {
                throw new CliFailure(
                        ExitCode.USAGE, "--prune is for a folder or a namespace, and " + wanted + " is a key");
            }
            SortedMap<String, byte[]> then = read(backup, wanted, folder);
            ApiClient client = api.client();
            LiveValues live = LiveValues.read(client, wanted);
            ChangePlan plan = ChangePlan.of(wanted, then, live, prune);
            PlanRun run = options.run();
            if (run.dryRun()) {
                plan.steps().forEach(step -> show(wanted.namespace(), step, out));
            }
            JsonNode done = run.perform(client, List.of(plan), out, say).path(0);
            if (run.dryRun()) {
                addValues(plan, done.withArray("changes"));
            }
            String back = run.wayBack(done);
            if (back != null) {
                out.println("take it back by: " + back);
            }
            long others = folder && !prune
                    ? live.byKey().keySet().stream()
                            .filter(key -> !then.containsKey(key))
                            .count()
                    : 0;
            if (others > 0) {
                say.accept(others + (others == 1 ? " key stays, which " : " keys stay, which ") + backup
                        + " does not have; --prune deletes what it does not have");
            }
            return done;
        }

        /** What the backup has there, without the folder's name. Keys of sessions are left out: these have ended. */
        private static SortedMap<String, byte[]> read(BackupSource backup, KeyName wanted, boolean folder) {
            ConfigTree center;
            try {
                center = new ConfigTree(backup.read());
            } catch (IOException e) {
                throw new CliFailure(e.getMessage());
            }
            ZNode namespace = center.namespaceNode(wanted.namespace());
            if (namespace == null) {
                throw missing(backup + " has no namespace '" + wanted.namespace() + "'", center.namespaces());
            }
            SortedMap<String, byte[]> values = new TreeMap<>();
            List<String> keys =
                    new KeyIndex().page(namespace, "", Integer.MAX_VALUE).keys();
            for (String key : keys) {
                boolean meant = folder ? key.startsWith(wanted.key()) : key.equals(wanted.key());
                ZNode node = meant ? center.tree().node(new ConfigKey(wanted.namespace(), key).path()) : null;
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

        private static CliFailure missing(String what, List<String> others) {
            return new CliFailure(
                    ExitCode.NOT_FOUND,
                    what + (others.isEmpty() ? "" : ", but " + Table.some(others)) + "; nothing was changed");
        }

        private static void show(String namespace, ChangePlan.Step step, PrintWriter out) {
            LiveValues.Value present = step.present();
            String before = Values.text(present == null ? null : present.bytes());
            String after = Values.text(step.value());
            String name = Table.printable(namespace + "/" + step.key());
            if (before == null || after == null) {
                out.println(name + ": " + size(present == null ? null : present.bytes()) + " -> " + size(step.value()));
                return;
            }
            Values.diff(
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
                LiveValues.Value present = step.present();
                ObjectNode change = (ObjectNode) changes.get(i);
                add(change, "before", present == null ? null : present.bytes());
                add(change, "after", step.value());
            }
        }

        private static void add(ObjectNode change, String name, byte @Nullable [] value) {
            if (value == null) {
                change.putNull(name);
            } else {
                KeysRequest.putValue(change.putObject(name), value);
            }
        }
    }
}
