package io.latchkey.cli.data;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.CredentialOptions;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.PortDiscovery;
import io.latchkey.cli.support.SecretFile;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LatchkeyException;
import io.latchkey.migration.zookeeper.OfflineImport;
import io.latchkey.migration.zookeeper.live.LiveImport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "zookeeper",
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Import data from Apache ZooKeeper 3.4 to 3.9.",
            "",
            "Offline import creates a Latchkey data directory from the files of a stopped ZooKeeper server. It"
                    + " preserves Stat, ACLs, containers, TTLs, quotas, the last zxid and sessions. Clients that reconnect"
                    + " within their session timeout keep their sessions and ephemerals.",
            "",
            "Live import (--live) copies a running ZooKeeper to running Latchkey servers, replicates its changes"
                    + " and verifies the copy at cutover, so downtime is a few seconds. It preserves only data, ACLs and"
                    + " sequence numbers. Versions, times and zxids are reset, sessions and ephemerals are not copied, and"
                    + " container and TTL znodes become persistent."
        },
        footer = {
            "  latchkey import zookeeper /var/lib/zookeeper         into the local service's data directory",
            "  latchkey import zookeeper /var/lib/zookeeper --zookeeper-logs /journal/zookeeper --data-dir data",
            "  latchkey import zookeeper --live zk1:2181,zk2:2181 --server latchkey1:2181",
            "",
            "ZooKeeper's files are not modified. The new files get the owner of their directory. For a cluster,"
                    + " copy the new directory to each server.",
            "",
            "Exit codes: 0 success, 1 failure, 2 usage error, 5 no server reachable, 130 interrupted."
        })
public final class ImportZooKeeperCommand extends ClientCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "DATADIR",
            description = "ZooKeeper's dataDir, or its version-2 subdirectory.")
    private @Nullable Path from;

    @Option(
            names = "--zookeeper-logs",
            paramLabel = "DIR",
            description = "ZooKeeper's dataLogDir, if it is set in zoo.cfg.")
    private @Nullable Path fromLogs;

    @Mixin
    private final ServerDataOptions data = new ServerDataOptions();

    @Mixin
    private final LiveOptions live = new LiveOptions();

    @Override
    protected int run() throws InterruptedException, IOException {
        Path dataDir = from;
        if ((dataDir == null) != live.wanted()) {
            throw usageError("specify either DATADIR of a stopped ZooKeeper or --live HOST:PORT of a running one");
        }
        return dataDir == null ? follow() : take(dataDir);
    }

    private int take(Path dataDir) throws IOException {
        ServerDataOptions.DataDirectories to = data.find(context());
        OfflineImport.ImportResult done = new OfflineImport(this::printNote)
                .run(dataDir, fromLogs == null ? dataDir : fromLogs, to.dataDir(), to.logDir());
        done.notices().forEach(notice -> printNote("NOTE: " + notice));
        out().printf(
                        "imported %,d znodes and %,d sessions with %,d ephemerals as of transaction 0x%x into %s%n",
                        done.znodes(), done.sessions(), done.ephemerals(), done.zxid(), to.dataDir());
        out().println(to.start());
        return ExitCode.OK;
    }

    private int follow() throws InterruptedException {
        try (LiveImport copy = new LiveImport(live.plan(), this::printNote, this::enterPressed)) {
            int znodes = copy.run();
            out().printf(
                            "verified: all %,d znodes of ZooKeeper as of transaction 0x%x are in Latchkey. Start the"
                                    + " applications with Latchkey's address%n",
                            znodes, copy.zxid());
            if (copy.ephemerals() > 0) {
                out().printf("%,d ephemerals were not copied; their owners re-create them%n", copy.ephemerals());
            }
            return ExitCode.OK;
        } catch (LiveImport.ImportRejectedException e) {
            throw new CliException(e.getMessage());
        } catch (LatchkeyException e) {
            throw new CliException(ExitCode.UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether the operator has entered a line on standard input, and consumes it. */
    private boolean enterPressed() {
        try {
            InputStream stdin = context().stdin();
            boolean entered = false;
            while (!entered && stdin.available() > 0) {
                entered = stdin.read() == '\n';
            }
            return entered;
        } catch (IOException e) {
            return false; // Standard input is closed.
        }
    }

    /** The options that identify the running source and target clusters. */
    private static final class LiveOptions {
        /**
         * The session timeout. It can be long because this client has no ephemeral znodes, and a busy server may need
         * its third of it to respond.
         */
        private static final Duration SESSION = Duration.ofMinutes(2);

        @Option(
                names = "--live",
                paramLabel = "HOST:PORT[,...]",
                description = "Copy from a running ZooKeeper and replicate its changes until cutover.")
        private @Nullable String live;

        @Option(
                names = "--server",
                paramLabel = "HOST:PORT[,...]",
                defaultValue = "localhost:2181",
                description =
                        "With --live: the destination Latchkey servers. Default: $$LATCHKEY_SERVER, then the servers in"
                                + " $$LATCHKEY_API, then localhost:2181.")
        private String server = "localhost:2181";

        @Option(
                names = "--resume",
                description = "With --live: resume an interrupted import. Overwrites the data in Latchkey.")
        private boolean resume;

        @Option(
                names = "--once",
                description = "With --live: cut over without waiting for Enter. Stop the applications first.")
        private boolean once;

        @Option(
                names = "--wait",
                paramLabel = "TIME",
                converter = DurationConverter.class,
                defaultValue = "10m",
                description = "With --live: connection timeout for each side. Default: ${DEFAULT-VALUE}.")
        private Duration timeout = Duration.ofMinutes(10);

        @Option(
                names = "--super-file",
                paramLabel = "FILE",
                description =
                        "With --live: file containing USER:PASSWORD of the super user (superDigest) on both sides, for"
                                + " znodes protected by ACLs.")
        private @Nullable Path superFile;

        @Option(
                names = "--zookeeper-ca",
                paramLabel = "FILE",
                description =
                        "With --live: connect to ZooKeeper over TLS, and verify it with this CA certificate (PEM).")
        private @Nullable Path zooKeeperAuthority;

        @Option(names = "--tls", description = "With --live: connect to Latchkey over TLS. Implied by --ca and --cert.")
        private boolean tls;

        @Mixin
        private final CredentialOptions signIn = new CredentialOptions.DefaultOptions();

        boolean wanted() {
            return live != null;
        }

        /** @throws CliException if an option is invalid */
        LiveImport.Plan plan() throws InterruptedException {
            try {
                ClientOptions.Builder from = builder(String.valueOf(live));
                if (zooKeeperAuthority != null) {
                    from.tls(CredentialOptions.trusting(zooKeeperAuthority));
                }
                ClientOptions.Builder to = target();
                if (superFile != null) {
                    String[] proof = SecretFile.read(superFile, "the super user's credentials")
                            .strip()
                            .split(":", 2);
                    if (proof.length < 2) {
                        throw new CliException(ExitCode.USAGE, superFile + " must contain USER:PASSWORD");
                    }
                    from.digest(proof[0], proof[1]);
                    to.digest(proof[0], proof[1]);
                }
                return new LiveImport.Plan(from.stockProtocol(true).build(), to.build(), resume, once, false);
            } catch (IllegalArgumentException e) {
                throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
            }
        }

        private ClientOptions.Builder builder(String servers) {
            return ClientOptions.builder(servers)
                    .environment(Map.of())
                    .sessionTimeout(SESSION)
                    .connectTimeout(timeout);
        }

        private ClientOptions.Builder target() throws InterruptedException {
            PortDiscovery.ClientPorts ports = PortDiscovery.clients(server, tls, signIn, timeout);
            server = ports.servers();
            tls = ports.tls();
            ClientOptions.Builder to = builder(server);
            signIn.addTo(to, tls, PortDiscovery.login(server, tls, signIn));
            return to;
        }
    }
}
