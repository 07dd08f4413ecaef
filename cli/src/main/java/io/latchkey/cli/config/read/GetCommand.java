package io.latchkey.cli.config.read;

import io.latchkey.cli.config.delivery.ListGrayCommand;
import io.latchkey.cli.config.value.ValueFormatter;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.KeyCommand;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.KeyEntry;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "get",
        description = "Print the value of a key.",
        footer = {
            "  latchkey get orders/pool.max",
            "  latchkey get orders/pool.max -o json     include version, author and time",
            "  latchkey get orders/pool.max --at 12     the value as of release 12",
            "  latchkey get orders/pool.max --at 2026-11-27T18:30:00Z",
            "  latchkey get tls/key.p12 --file key.p12  save a binary value"
        })
public final class GetCommand extends KeyCommand {
    @Parameters(paramLabel = "KEY", description = "NAMESPACE/KEY")
    private String key = "";

    @Option(
            names = {"-n", "--no-newline"},
            description = "Do not append a newline.")
    private boolean exact;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description =
                    "Write the value to FILE instead of standard output. A new file is readable only by its owner.")
    private @Nullable Path file;

    @Option(
            names = "--at",
            paramLabel = "MOMENT",
            description = "Read the value as of a release number, a time or a zxid.")
    private @Nullable String at;

    @Override
    protected CommandResult execute() throws InterruptedException {
        String query = at == null ? "" : "?at=" + KeyName.encode(at);
        KeyEntry answer = client().get(KeyName.parse(key).apiPath("keys") + query, KeyEntry.class);
        if (answer.gray() != null) {
            answer.gray()
                    .activeGray()
                    .forEach(gray -> printNote(ListGrayCommand.describe(gray) + " was active at that time"));
        }
        if (file != null) {
            ValueFormatter.save(answer.content(), file);
        } else if (asJson()) {
            return new CommandResult(answer, List.of());
        } else if (exact) {
            out().printExact(text(answer));
        } else {
            printText(text(answer));
        }
        return CommandResult.NONE;
    }

    private String text(KeyEntry answer) {
        return ValueFormatter.text(answer.content(), key, "latchkey get " + key + " --file FILE");
    }
}
