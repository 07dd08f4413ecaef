package io.latchkey.cli.support;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** A parent of subcommands that does nothing on its own. */
@Command(synopsisSubcommandLabel = "COMMAND")
public abstract class CommandGroup extends ClientCommand {
    @Override
    protected final int run() {
        List<String> words = new ArrayList<>(spec().subcommands().keySet());
        String last = words.removeLast();
        throw usageError("missing subcommand: " + String.join(", ", words) + " or " + last);
    }
}
