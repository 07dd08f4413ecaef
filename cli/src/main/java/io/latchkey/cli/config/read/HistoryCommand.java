package io.latchkey.cli.config.read;

import io.latchkey.cli.config.value.ValueFormatter;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.config.KeyHistory;
import io.latchkey.server.api.config.KeyRevision;
import io.latchkey.server.api.config.StoredVersion;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "history",
        description = "List, print or compare the versions of a key.",
        footer = {
            "  latchkey history orders/pool.max              list versions with author and comment",
            "  latchkey history orders/app.yaml --version 3  print version 3",
            "  latchkey history orders/app.yaml --diff 3 5   compare versions 3 and 5",
            "  latchkey history tls/key.p12 --version 3 --file old.p12"
        })
public final class HistoryCommand extends ApiCommand {
    @Parameters(paramLabel = "KEY", description = "NAMESPACE/KEY")
    private String key = "";

    @Option(names = "--version", paramLabel = "N", description = "Print the value of this version.")
    private @Nullable Long version;

    @Option(names = "--file", paramLabel = "FILE", description = "With --version: write the value to FILE.")
    private @Nullable Path file;

    @Option(names = "--diff", arity = "2", paramLabel = "N", description = "Compare two versions.")
    private List<Long> compared = List.of();

    @Override
    protected String notFoundHint() {
        return version == null && compared.isEmpty() ? KeyName.WHERE_TO_LOOK : "; see latchkey history " + key;
    }

    @Override
    protected CommandResult execute() throws InterruptedException {
        KeyName name = KeyName.parse(key);
        if (version != null && !compared.isEmpty()) {
            throw usageError("--version and --diff cannot be combined");
        }
        if (file != null && version == null) {
            throw usageError("--file requires --version N");
        }
        if (version != null) {
            StoredVersion revision = revision(name, version);
            return asJson() && file == null ? new CommandResult(revision, List.of()) : value(revision);
        } else if (!compared.isEmpty()) {
            StoredVersion before = revision(name, compared.get(0));
            StoredVersion after = revision(name, compared.get(1));
            ValueFormatter.diff(label(name, before), text(before), label(name, after), text(after))
                    .forEach(out()::println);
            return CommandResult.NONE;
        }
        KeyHistory history = client().get(name.apiPath("history"), KeyHistory.class);
        Table table = new Table("VERSION", "KIND", "TIME", "AUTHOR", "COMMENT");
        for (KeyRevision each : history.revisions()) {
            table.row(
                    Integer.toString(each.version()),
                    each.kind(),
                    Table.optionalTime(each.timeMs()),
                    each.author(),
                    each.comment());
        }
        return new CommandResult(history, table);
    }

    private StoredVersion revision(KeyName name, long version) throws InterruptedException {
        return client().get(name.apiPath("history") + "?version=" + version, StoredVersion.class);
    }

    private CommandResult value(StoredVersion revision) {
        if (revision.content().value() == null) {
            throw new CliException(
                    ExitCode.NOT_FOUND, "version " + version + " of " + key + " is a deletion and has no value");
        } else if (file == null) {
            printText(text(revision));
        } else {
            ValueFormatter.save(revision.content(), file);
        }
        return CommandResult.NONE;
    }

    private String text(StoredVersion revision) {
        int number = revision.change().revision().version();
        return ValueFormatter.text(
                revision.content(), key, "latchkey history " + key + " --version " + number + " --file FILE");
    }

    private static String label(KeyName name, StoredVersion revision) {
        return name + " version " + revision.change().revision().version();
    }
}
