package io.latchkey.cli.config.read;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.KeyCommand;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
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
            JsonNode answer = client().get("/namespaces");
            return new CommandResult(answer, names(answer.path("namespaces"), "name", "", namesOnly ? "/" : ""));
        }
        KeyName wanted = KeyName.parsePrefix(prefix);
        ObjectNode all = ApiClient.object();
        ArrayNode found = all.putArray("keys");
        String page = wanted.namespaceApiPath() + (deleted ? "/deleted?limit=" + DELETED_MAX : "/keys?limit=" + PAGE);
        for (JsonNode key : client().getAll(page, "keys").path("keys")) {
            if (key.path("key").asText().startsWith(wanted.key())) {
                found.add(key);
            }
        }
        String folder = wanted.namespace() + "/";
        if (found.isEmpty() || (namesOnly && !deleted)) {
            if (!asJson()) {
                names(found, "key", folder, "").forEach(out()::printlnExact);
            }
            return new CommandResult(all, List.of());
        }
        String description = found.valueStream().anyMatch(key -> key.has("description")) ? ", DESCRIPTION" : "";
        Table table = Table.of(
                        deleted
                                ? "KEY, DELETED=timeMs, AUTHOR, COMMENT, ROLLBACK TO"
                                : "KEY, VERSION, CHANGED=timeMs" + description)
                .with("KEY", key -> folder + key.path("key").asText());
        if (deleted) {
            table.with(
                    "ROLLBACK TO",
                    key -> key.path("restorable").asBoolean(true)
                            ? Integer.toString(key.path("version").asInt() - 1)
                            : "not retained");
        }
        return new CommandResult(all, table.rows(found));
    }

    private static List<String> names(JsonNode list, String field, String before, String behind) {
        return Table.texts(list, field).stream()
                .map(name -> before + name + behind)
                .toList();
    }
}
