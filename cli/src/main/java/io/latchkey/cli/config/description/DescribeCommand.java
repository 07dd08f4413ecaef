package io.latchkey.cli.config.description;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyCommand;
import io.latchkey.cli.support.KeyName;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "describe",
        description = {
            "Print or set the description of a key.",
            "Changing a description creates no release and notifies no application."
        },
        footer = {
            "  latchkey describe orders/pool.max 'Database connections per instance'",
            "  latchkey describe orders/pool.max",
            "  latchkey describe orders/pool.max ''     remove the description"
        })
public final class DescribeCommand extends KeyCommand {
    @Parameters(index = "0", paramLabel = "KEY", description = "NAMESPACE/KEY")
    private String key = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TEXT",
            description = "One line of at most 1024 characters. Default: print the current description.")
    private @Nullable String text;

    @Override
    protected CommandResult execute() throws InterruptedException {
        KeyName name = KeyName.parse(key);
        KeyDescriptions descriptions = new KeyDescriptions(client(), new KeyName(name.namespace(), ""));
        if (text != null) {
            String line = text.strip();
            descriptions.write(Map.of(name.key(), line), null);
            return new CommandResult(
                    new Described(name.namespace(), name.key(), line),
                    name + ": description " + (line.isEmpty() ? "removed" : "stored"));
        }
        String current = descriptions.get(name.key());
        if (current.isEmpty()) {
            throw new CliException(ExitCode.NOT_FOUND, "no description of " + name + " found");
        }
        return new CommandResult(new Described(name.namespace(), name.key(), current), current);
    }

    private record Described(String namespace, String key, String description) {}
}
