package io.latchkey.cli.config.read;

import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.KeyCommand;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.config.GrayOverview;
import io.latchkey.server.api.config.GrayStep;
import io.latchkey.server.api.config.ReleaseHead;
import io.latchkey.server.api.config.ReleaseList;
import io.latchkey.server.api.config.ReleasedKey;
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
        ReleaseList page = client().get(path, ReleaseList.class);
        Table table = new Table("RELEASE", "KIND", "TIME", "AUTHOR", "COMMENT", "KEYS");
        Stream.concat(
                        page.releases().stream().map(ReleasesCommand::row),
                        page.grayEvents().stream().map(ReleasesCommand::row))
                .sorted(Comparator.comparingLong((Row row) -> Long.parseLong(row.zxid()))
                        .reversed())
                .forEach(row -> table.row(row.cells().toArray(String[]::new)));
        CommandResult result = new CommandResult(page, table);
        return page.next() == 0
                ? result
                : result.withNote("older releases exist; list them with --before " + page.next());
    }

    private record Row(String zxid, List<String> cells) {}

    private static Row row(ReleaseList.Summary release) {
        ReleaseHead head = release.head();
        // A rollback that bypassed review keeps the kind ROLLBACK, so the override is added to it.
        boolean overridden =
                !head.approval().overriddenBy().isEmpty() && !head.kind().equals("OVERRIDE");
        return new Row(
                head.zxid(),
                List.of(
                        Integer.toString(head.number()),
                        head.kind() + (overridden ? "+OVERRIDE" : ""),
                        Table.optionalTime(head.timeMs()),
                        head.author(),
                        head.comment(),
                        keys(release.changes().stream().map(ReleasedKey::key).toList(), release.changed())));
    }

    /** The step of a gray release has no release number. */
    private static Row row(GrayStep step) {
        GrayOverview gray = step.gray();
        return new Row(
                step.zxid(),
                List.of(
                        "-",
                        "GRAY " + gray.number() + " " + step.action().toUpperCase(Locale.ROOT),
                        Table.optionalTime(gray.timeMs()),
                        gray.author(),
                        gray.comment(),
                        keys(gray.keys(), gray.changed())));
    }

    private static String keys(List<String> first, int changed) {
        List<String> names = first.subList(0, Math.min(KEYS_SHOWN, first.size()));
        int more = changed - names.size();
        return String.join(", ", names) + (more > 0 ? " and " + more + " more" : "");
    }
}
