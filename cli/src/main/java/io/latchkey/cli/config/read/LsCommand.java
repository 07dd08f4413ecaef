package io.latchkey.cli.config.read;

import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.KeyCommand;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.config.DeletedKeyList;
import io.latchkey.server.api.config.KeyList;
import io.latchkey.server.api.config.KeyRevision;
import io.latchkey.server.api.config.NamespaceList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "ls",
        description = "List namespaces, keys or deleted keys.",
        footer = {
            "  latchkey ls               all namespaces",
            "  latchkey ls orders        all keys of a namespace",
            "  latchkey ls orders/db/    keys with this prefix",
            "  latchkey ls orders --deleted   deleted keys, and the versions to roll back to",
            "  latchkey ls orders -o json | jq -r '.keys[].key'"
        })
public final class LsCommand extends KeyCommand {
    private static final int PAGE = 1_000;
    private static final int DELETED_MAX = 10_000;

    @Parameters(
            arity = "0..1",
            paramLabel = "NAMESPACE[/PREFIX]",
            description = "Namespace or key prefix to list. Default: list the namespaces.")
    private String prefix = "";

    @Option(names = "--deleted", description = "List deleted keys, most recently deleted first.")
    private boolean deleted;

    @Option(names = "--names", hidden = true, description = "Print only names, one per line, for shell completion.")
    private boolean namesOnly;

    @Override
    protected CommandResult execute() throws InterruptedException {
        if (deleted && prefix.isEmpty()) {
            throw usageError("--deleted requires a namespace: latchkey ls NAMESPACE --deleted");
        } else if (prefix.isEmpty()) {
            NamespaceList all = client().get("/namespaces", NamespaceList.class);
            return new CommandResult(
                    all,
                    all.namespaces().stream()
                            .map(each -> each.name() + (namesOnly ? "/" : ""))
                            .toList());
        }
        KeyName wanted = KeyName.parsePrefix(prefix);
        return deleted ? deletedKeys(wanted) : keys(wanted);
    }

    private CommandResult keys(KeyName wanted) throws InterruptedException {
        List<KeyList.Key> found =
                client().getAll(wanted.namespaceApiPath() + "/keys?limit=" + PAGE, KeyList.class).keys().stream()
                        .filter(key -> key.key().startsWith(wanted.key()))
                        .toList();
        KeyList all = new KeyList(found, null);
        if (found.isEmpty() || namesOnly) {
            if (!asJson()) {
                found.forEach(key -> out().printlnExact(wanted.namespace() + "/" + key.key()));
            }
            return new CommandResult(all, List.of());
        }
        // The table omits the cells that have no title.
        Table table = found.stream().allMatch(key -> key.description().isEmpty())
                ? new Table("KEY", "VERSION", "CHANGED")
                : new Table("KEY", "VERSION", "CHANGED", "DESCRIPTION");
        for (KeyList.Key key : found) {
            table.row(
                    wanted.namespace() + "/" + key.key(),
                    Integer.toString(key.version()),
                    Table.optionalTime(key.timeMs()),
                    key.description());
        }
        return new CommandResult(all, table);
    }

    private CommandResult deletedKeys(KeyName wanted) throws InterruptedException {
        List<DeletedKeyList.Deletion> found = client()
                .getAll(wanted.namespaceApiPath() + "/deleted?limit=" + DELETED_MAX, DeletedKeyList.class)
                .keys()
                .stream()
                .filter(key -> key.change().key().startsWith(wanted.key()))
                .toList();
        Table table = new Table("KEY", "DELETED", "AUTHOR", "COMMENT", "ROLLBACK TO");
        for (DeletedKeyList.Deletion key : found) {
            KeyRevision deletion = key.change().revision();
            table.row(
                    wanted.namespace() + "/" + key.change().key(),
                    Table.optionalTime(deletion.timeMs()),
                    deletion.author(),
                    deletion.comment(),
                    key.restorable() ? Integer.toString(deletion.version() - 1) : "not retained");
        }
        return new CommandResult(new DeletedKeyList(found, null), found.isEmpty() ? List.of() : table.lines());
    }
}
