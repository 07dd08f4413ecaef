package io.latchkey.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.KeyCommand;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "releases",
        description = "List the releases of a namespace, newest first.",
        footer = {
            "  latchkey releases orders            with author, comment and keys",
            "  latchkey releases orders --limit 5",
            "  latchkey release orders 12          show the changes of release 12"
        })
public final class ReleasesCommand extends KeyCommand {
    private static final int KEYS_SHOWN = 3;

    @Parameters(paramLabel = "NAMESPACE", description = "Namespace name.")
    private String namespace = "";

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "20",
            description = "Maximum number of releases. Default: 20.")
    private int limit;

    @Option(names = "--before", paramLabel = "N", description = "List only releases with a number below N.")
    private int before = Integer.MAX_VALUE;

    @Override
    protected CommandResult execute() throws InterruptedException {
        String path =
                KeyName.parsePrefix(namespace).namespaceApiPath() + "/releases?limit=" + limit + "&before=" + before;
        JsonNode answer = client().get(path);
        Table table = Table.of("RELEASE=number, KIND, TIME=timeMs, AUTHOR, COMMENT, KEYS")
                .with("KEYS", ReleasesCommand::keys);
        return new CommandResult(answer, table.rows(answer.path("releases")));
    }

    private static String keys(JsonNode release) {
        List<String> names = Table.texts(release.path("changes"), "key");
        names = names.subList(0, Math.min(KEYS_SHOWN, names.size()));
        int more = release.path("changed").asInt() - names.size();
        return String.join(", ", names) + (more > 0 ? " and " + more + " more" : "");
    }
}
