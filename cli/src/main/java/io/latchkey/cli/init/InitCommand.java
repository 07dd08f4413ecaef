package io.latchkey.cli.init;

import io.latchkey.cli.init.ClusterDirectory.Renewal;
import io.latchkey.cli.init.ClusterDirectory.Server;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "init",
        description = {
            "Create the settings and certificates of a secure cluster.",
            "Writes a CA, the password of the user admin, and a directory to copy to each host. The servers require TLS"
                    + " and authentication from their first start. Servers on loopback run in their directories. No file is"
                    + " overwritten."
        },
        sortOptions = false,
        footer = {
            "  latchkey init a.example b.example c.example",
            "  latchkey init --add d.example    prepare a server that joins the cluster",
            "  latchkey init --renew a.example  issue a new certificate",
            "  latchkey init localhost localhost:2889:2282:8081 localhost:2890:2283:8082"
        })
public final class InitCommand extends ClientCommand {
    @Parameters(
            paramLabel = "HOST...",
            arity = "1..*",
            split = ",",
            hideParamSyntax = true,
            description = "DNS name or IP address of each server, optionally followed by its peer, client and HTTP"
                    + " ports. Default ports: HOST:2888:2281:8080.")
    private List<String> hosts = List.of();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            defaultValue = "cluster",
            description =
                    "Directory for the CA and the hosts' directories. To use your own CA, first put its ca.crt and"
                            + " ca.key there. Default: ${DEFAULT-VALUE}.")
    private Path directory = Path.of("cluster");

    @Option(names = "--add", description = "Prepare further servers for the cluster in DIR.")
    private boolean add;

    @Option(names = "--renew", description = "Issue new keys and certificates for servers in DIR.")
    private boolean renew;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            split = ",",
            hideParamSyntax = true,
            description = "Additional DNS name or IP address for the certificates, such as that of a load balancer."
                    + " Repeatable.")
    private List<String> names = List.of();

    @Option(
            names = "--install-dir",
            paramLabel = "PATH",
            description = "Absolute path of a host's directory on that host, which then also holds the data. Default:"
                    + " /etc/latchkey, with the data in /var/lib/latchkey.")
    private @Nullable String installDirectory;

    @Override
    protected int run() throws IOException {
        if (renew && (add || installDirectory != null)) {
            throw usageError("--renew cannot be combined with --add or --install-dir");
        } else if (hosts.isEmpty()) {
            throw usageError("specify at least one host");
        }
        // The hosts may run another operating system than this machine.
        if (installDirectory != null && !installDirectory.matches("(/|[A-Za-z]:[/\\\\]).*")) {
            throw usageError("--install-dir must be an absolute path, but is '" + installDirectory + "'");
        }
        ClusterDirectory cluster = new ClusterDirectory(
                directory, names.stream().map(HostName::parse).toList(), installDirectory);
        try {
            if (renew) {
                printRenewals(cluster.renew(hosts));
            } else if (add) {
                printAdded(cluster, cluster.add(hosts.stream().map(Host::parse).toList()));
            } else {
                printCreated(
                        cluster, cluster.create(hosts.stream().map(Host::parse).toList()));
            }
        } catch (GeneralSecurityException e) {
            throw new CliException("cannot issue certificates: " + e.getMessage());
        }
        return ExitCode.OK;
    }

    private void printCreated(ClusterDirectory cluster, List<Server> servers) {
        printServers(cluster, servers);
        String urls = servers.stream().map(server -> server.host().url()).collect(Collectors.joining(","));
        Path ca = directory
                .resolve(ClusterDirectory.CA_CERTIFICATE)
                .toAbsolutePath()
                .normalize();
        out().println("When all servers are running, sign in:");
        out().println("  export LATCHKEY_API=" + quote(urls) + " LATCHKEY_CA=" + quote(ca));
        out().println("  latchkey login --user admin --password-file "
                + quote(directory.resolve(ClusterDirectory.PASSWORD)));
        out().println();
        out().println("Keep the directory '" + directory + "' secret, and back it up: " + ClusterDirectory.CA_KEY
                + " issues the certificates of new servers and renewals.");
        out().flush();
        if (servers.size() < 3) {
            printNote("a cluster of fewer than three servers stops when one server fails");
        }
    }

    private void printAdded(ClusterDirectory cluster, List<Server> servers) {
        printServers(cluster, servers);
        out().println("When 'latchkey status' lists a new server, add it:");
        for (Server server : servers) {
            out().println("  latchkey members add "
                    + quote(server.id() + "="
                            + server.host().name().withPort(server.host().peerPort())));
        }
        out().println("Then list the members in peers.servers on every server, which needs no restart.");
    }

    private void printServers(ClusterDirectory cluster, List<Server> servers) {
        Table table = new Table("ID", "DIRECTORY", "CLIENT PORT", "API");
        for (Server server : servers) {
            Host host = server.host();
            table.row(
                    String.valueOf(server.id()),
                    server.directory().toString(),
                    host.name().withPort(host.clientPort()),
                    host.url());
        }
        table.print(out());
        out().println();
        if (installDirectory != null) {
            out().println("Copy each directory to its host as " + installDirectory + ", and run there:");
            out().println("  latchkey server --config " + quote(installDirectory + "/" + ClusterDirectory.SETTINGS));
        } else if (cluster.home(servers.getFirst()) != null) {
            out().println("Start each server:");
            servers.forEach(server -> out().println("  latchkey server --config "
                    + quote(server.directory().resolve(ClusterDirectory.SETTINGS))));
        } else {
            out().println("Copy each directory to its host, install the package, and run there:");
            out().println("  sudo install -m 0640 -g latchkey DIRECTORY/* " + ServerSettings.SERVICE_DIRECTORY + "/");
            out().println("  sudo systemctl start latchkey");
        }
        out().println();
    }

    private void printRenewals(List<Renewal> renewals) {
        Table table = new Table("DIRECTORY", "EXPIRES");
        renewals.forEach(renewal -> table.row(
                renewal.directory().toString(), Table.time(renewal.expires().toEpochMilli())));
        table.print(out());
        out().println();
        out().println("On each host, replace " + ClusterDirectory.CERTIFICATE + " and " + ClusterDirectory.KEY
                + " with these files. The server loads them without a restart.");
    }

    /** Quotes a word for the shell, if it needs that. */
    private static String quote(Object word) {
        String text = word.toString();
        return text.matches("[\\w/.,:=-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
