package io.latchkey.cli.config.read;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.FoundKeys;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "search",
        description = "Search key names, values, descriptions and comments in all namespaces.",
        footer = {
            "  latchkey search jdbc           prints NAMESPACE/KEY:LINE: and the matching line",
            "  latchkey search pool orders    match both words, ignoring case",
            "  latchkey search db.url         also finds the property in nested YAML or JSON"
        })
public final class SearchCommand extends ApiCommand {
    private static final int PAGE_MAX = 1_000;

    @Parameters(arity = "1..*", paramLabel = "WORD", description = "Words to search for. A key must match all of them.")
    private List<String> words = List.of();

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Maximum number of keys. Default: 100.")
    private int limit;

    @Override
    protected CommandResult execute() throws InterruptedException {
        if (limit < 1) {
            throw usageError("--limit must be positive, but is " + limit);
        }
        String query = "/search?q=" + KeyName.encode(String.join(" ", words)) + "&limit=" + Math.min(PAGE_MAX, limit);
        ApiClient.Listing<FoundKeys> all = client().getUpTo(limit, query, FoundKeys.class);
        List<FoundKeys.Match> found = all.page().found();
        CommandResult answer = new CommandResult(
                        all, found.stream().map(SearchCommand::line).toList())
                .with(found.isEmpty() ? ExitCode.NOT_FOUND : ExitCode.OK);
        return all.more() ? answer.withNote("more results may exist; raise --limit to see them") : answer;
    }

    private static String line(FoundKeys.Match match) {
        String key = match.change().namespace() + "/" + match.change().key();
        return match.line() == 0 ? key : key + ":" + match.line() + ": " + match.text();
    }
}
