package io.latchkey.cli.cluster;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.api.cluster.ClusterInfo;
import io.latchkey.server.api.cluster.LeaderInfo;
import io.latchkey.server.api.cluster.TransferRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "leader",
        description = "Show the leader, or transfer leadership.",
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = LeaderCommand.Transfer.class,
        footer = {
            "  latchkey leader",
            "  latchkey leader transfer             to the most up-to-date follower",
            "  latchkey leader transfer --to 2"
        })
public final class LeaderCommand extends ApiCommand {
    @Override
    protected CommandResult execute() throws InterruptedException {
        ClusterInfo cluster = client().get("/cluster", ClusterInfo.class);
        if (!asJson() && cluster.leader() < 0) {
            throw new CliException(ExitCode.UNAVAILABLE, "the cluster currently has no leader");
        }
        return leading(new LeaderInfo(cluster.leader(), cluster.epoch()));
    }

    private static CommandResult leading(LeaderInfo answer) {
        return new CommandResult(answer, "server " + answer.leader() + " is the leader, epoch " + answer.epoch());
    }

    @Command(
            name = "transfer",
            description = {
                "Transfer leadership to an up-to-date voting member.%nWaits until the new leader is serving. No"
                        + " election is needed and no request fails."
            },
            footer = {
                "  latchkey leader transfer             to the most up-to-date follower",
                "  latchkey leader transfer --to 2"
            })
    static final class Transfer extends AdminCommand {
        @Option(
                names = "--to",
                paramLabel = "ID",
                description = "ID of the new leader. Default: the most up-to-date follower.")
        private @Nullable Integer to;

        @Override
        protected CommandResult execute() throws InterruptedException {
            return leading(send("POST", "/cluster/leader", new TransferRequest(to), LeaderInfo.class));
        }
    }
}
