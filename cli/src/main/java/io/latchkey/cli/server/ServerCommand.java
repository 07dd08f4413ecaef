package io.latchkey.cli.server;

import io.latchkey.cli.support.ClientCommand;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = ServerArguments.COMMAND,
        description = "Run a server in the foreground.%nStop it with SIGTERM or Ctrl-C.",
        sortOptions = false,
        abbreviateSynopsis = true,
        footer = {
            "  latchkey server --config latchkey.yaml",
            "  latchkey server --config /etc/zookeeper/zoo.cfg  an unmodified ZooKeeper configuration",
            "  latchkey server --data-dir /var/lib/latchkey --client-port 2182",
            "",
            "Exit codes: 1 startup failure or fatal error, 2 usage or configuration error, 143 stopped by"
                    + " SIGTERM, 130 stopped by Ctrl-C."
        })
public final class ServerCommand extends ClientCommand {
    @Option(
            names = {ServerArguments.CONFIG_SHORT, ServerArguments.CONFIG},
            paramLabel = "FILE",
            description = "Configuration file: Latchkey YAML or a ZooKeeper zoo.cfg.")
    private @Nullable Path file;

    @Option(
            names = "--end-with",
            paramLabel = "PID",
            hidden = true,
            description = "Stop when the process with this ID exits, or, for 0, when standard input closes.")
    private @Nullable Long parent;

    @Option(
            names = "--rehearse",
            hidden = true,
            description =
                    "First start a three-server cluster twice in this process, with data under the data directory, to"
                            + " load classes.")
    private boolean rehearse;

    @Override
    protected int run() throws InterruptedException {
        return new ServerLauncher(context(), arguments(), this::printNote).run();
    }

    /** Returns the arguments of the command line that was just parsed. */
    ServerArguments arguments() {
        return new ServerArguments(file, SettingOptions.given(spec()), parent, rehearse);
    }
}
