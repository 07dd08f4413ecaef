package io.latchkey.cli.config.read;

import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.ChangeStream;
import io.latchkey.cli.support.ChangeStream.EventParser.Event;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.config.KeyRevision;
import io.latchkey.server.api.config.KeyVersion;
import io.latchkey.server.api.subscription.KeyEvent;
import io.latchkey.server.api.subscription.ResyncEvent;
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
            printNote((ChangeStream.content(event, ResyncEvent.class).replaced()
                            ? "the cluster's data was replaced, for example by restoring a backup"
                            : "changes may have been missed")
                    + ": list the keys again");
            return true;
        }
        KeyEvent content = ChangeStream.content(event, KeyEvent.class);
        if (!content.change().key().startsWith(wanted.key())) {
            return true;
        }
        print(event, content);
        flushOrExit();
        return --count > 0;
    }

    private record Line(
            String id,
            String type,
            @JsonField(inline = true) KeyEvent content) {}

    private void print(Event event, KeyEvent content) {
        if (asJson()) {
            printJsonLine(new Line(event.id(), event.type(), content));
            return;
        }
        KeyVersion change = content.change();
        KeyRevision revision = change.revision();
        String version = content.value() == null ? "" : " version " + revision.version();
        String text = Table.time(revision.timeMs()) + " " + event.type() + " " + change.namespace() + "/" + change.key()
                + version + " " + revision.author()
                + (revision.comment().isEmpty() ? "" : " \"" + revision.comment() + "\"");
        out().println(text.strip());
    }
}
