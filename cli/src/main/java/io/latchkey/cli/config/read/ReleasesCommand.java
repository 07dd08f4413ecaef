package io.latchkey.cli.config.read;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyCommand;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "releases",
        description = "List the releases and gray release events of a namespace, newest first.",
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
                .with("KIND", ReleasesCommand::kind)
                .with("KEYS", ReleasesCommand::keys);
        CommandResult result = new CommandResult(answer, table.rows(withGrayEvents(answer)));
        return answer.has("next")
                ? result.withNote("older releases exist; list them with --before "
                        + answer.path("next").asText())
                : result;
    }

    /** Merges gray release events into the releases. They have no release number. */
    private static JsonNode withGrayEvents(JsonNode page) {
        Stream<JsonNode> events = page.path("grayEvents").valueStream().map(event -> {
            ObjectNode row = event.deepCopy();
            event.path("keys")
                    .forEach(key -> row.withArrayProperty("changes").addObject().set("key", key));
            return row.put("number", "-")
                    .put(
                            "kind",
                            "GRAY " + event.path("number").asText() + " "
                                    + event.path("action").asText().toUpperCase(Locale.ROOT));
        });
        return Json.mapper()
                .createArrayNode()
                .addAll(Stream.concat(page.path("releases").valueStream(), events)
                        .sorted(Comparator.comparingLong(
                                        (JsonNode row) -> row.path("zxid").asLong())
                                .reversed())
                        .toList());
    }

    /** A rollback that bypassed review keeps the kind ROLLBACK, so the override is added to it. */
    private static String kind(JsonNode release) {
        String kind = release.path("kind").asText();
        return release.has("overriddenBy") && !kind.equals("OVERRIDE") ? kind + "+OVERRIDE" : kind;
    }

    private static String keys(JsonNode release) {
        List<String> names = Table.texts(release.path("changes"), "key");
        names = names.subList(0, Math.min(KEYS_SHOWN, names.size()));
        int more = release.path("changed").asInt() - names.size();
        return String.join(", ", names) + (more > 0 ? " and " + more + " more" : "");
    }
}
