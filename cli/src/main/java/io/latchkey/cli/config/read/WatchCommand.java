package io.latchkey.cli.config.read;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.ChangeStream;
import io.latchkey.cli.support.ChangeStream.EventParser.Event;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.config.KeyRevision;
import io.latchkey.server.api.config.KeyVersion;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "watch",
        description = "Stream changes as they happen.%nRuns until interrupted, and resumes after a reconnect without"
                + " missing changes.",
        footer = {
            "  latchkey watch orders",
            "  latchkey watch orders/db/      keys with this prefix",
            "  latchkey watch orders/pool.max --count 1 && systemctl reload orders",
            "  latchkey watch orders -o json  one line per event; pass its id to --after"
        })
public final class WatchCommand extends ApiCommand {
    @Parameters(paramLabel = "NAMESPACE[/PREFIX]", description = "Namespace or key prefix to watch.")
    private String prefix = "";

    @Option(names = "--count", paramLabel = "N", description = "Exit after N changes.")
    private long count = Long.MAX_VALUE;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Maximum time to retry the initial connection, such as 60s. Default: try each server once.")
    private Duration timeout = Duration.ZERO;

    @Option(
            names = "--after",
            paramLabel = "ID",
            description = "Resume after the event with this ID. Default: start now.")
    private String after = "";

    @Override
    protected CommandResult execute() throws InterruptedException {
        KeyName wanted = KeyName.parsePrefix(prefix);
        if (count < 1) {
            throw usageError("--count must be positive, but is " + count);
        }
        ChangeStream stream = new ChangeStream(client(), wanted.namespaceApiPath() + "/events", this::printNote);
        stream.resumeAfter(after);
        stream.retryInitialConnectFor(timeout);
        stream.whenConnected(() -> printNote("watching " + prefix + "; press Ctrl-C to stop"));
        stream.consume(event -> take(wanted, event));
        return CommandResult.NONE;
    }

    private boolean take(KeyName wanted, Event event) {
        if (event.type().equals("resync")) {
            printNote(ChangeStream.reason(event) + ": list the keys again");
            return true;
        }
        KeyVersion change = ChangeStream.content(event, KeyVersion.class);
        if (!change.key().startsWith(wanted.key())) {
            return true;
        }
        print(event, change);
        flushOrExit();
        return --count > 0;
    }

    private void print(Event event, KeyVersion change) {
        if (asJson()) {
            printJsonLine(ApiClient.object()
                    .put("id", event.id())
                    .put("type", event.type())
                    .setAll((ObjectNode) Json.tree(change)));
            return;
        }
        KeyRevision revision = change.revision();
        String text = Table.time(revision.timeMs()) + " " + event.type() + " " + change.namespace() + "/" + change.key()
                + (event.type().equals("delete") ? "" : " version " + revision.version()) + " " + revision.author()
                + (revision.comment().isEmpty() ? "" : " \"" + revision.comment() + "\"");
        out().println(text.strip());
    }
}
