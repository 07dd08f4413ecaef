package io.latchkey.cli.data;

import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.migration.zookeeper.OfflineExport;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "zookeeper",
        sortOptions = false,
        description = {
            "Export a stopped server's data as a ZooKeeper snapshot.",
            "Apache ZooKeeper 3.5 to 3.9 can start from the snapshot. Znodes retain their Stat and ACLs, and"
                    + " zxids continue to increase. Users, roles and configuration history are not exported."
        },
        footer = {
            "  latchkey export zookeeper /var/lib/zookeeper",
            "",
            "Copy the new directory to each ZooKeeper server, then start them.",
            "",
            "Exit codes: 0 success, 1 failure, 2 usage error."
        })
public final class ExportZooKeeperCommand extends ClientCommand {
    @Parameters(paramLabel = "DIR", description = "ZooKeeper's dataDir. Must contain no data; created if missing.")
    private Path to = Path.of("");

    @Mixin
    private final ServerDataOptions data = new ServerDataOptions();

    @Override
    protected int run() throws IOException {
        ServerDataOptions.DataDirectories from = data.find(context());
        OfflineExport.ExportResult done = new OfflineExport(this::printNote).run(from.dataDir(), from.logDir(), to);
        if (done.ttlNodes() > 0) {
            printNote(String.format(
                    "NOTE: %,d znodes have a TTL. Start ZooKeeper with -Dzookeeper.extendedTypesEnabled=true, or it will"
                            + " delete them as ephemerals of an expired session",
                    done.ttlNodes()));
        }
        out().printf(
                        "exported %,d znodes and %,d sessions as of transaction 0x%x to %s%n",
                        done.znodes(), done.sessions(), done.zxid(), done.file());
        return ExitCode.OK;
    }
}
