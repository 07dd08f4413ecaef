package io.latchkey.bench;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * Latchkey or ZooKeeper. Both read a zoo.cfg, so that they have the same settings.
 *
 * @param command the command line up to the configuration file
 * @param tls whether to use TLS, for which the command line supplies the certificates
 */
record ZooServers(List<String> command, BenchEnsemble.Timing timing, boolean tls) implements ServerKind {
    private static final String TLS_PORT = "secureClientPort";

    ZooServers(List<String> command, BenchEnsemble.Timing timing) {
        this(command, timing, false);
    }

    @Override
    public List<String> command(Path home, int index, List<Ports> ports) throws IOException {
        List<String> line = new ArrayList<>(command);
        line.add(writeConfig(home, index, ports).toString());
        return line;
    }

    private Path writeConfig(Path home, int index, List<Ports> ports) throws IOException {
        StringBuilder cfg =
                new StringBuilder("""
                tickTime=%d
                initLimit=%d
                syncLimit=%d
                minSessionTimeout=4000
                maxSessionTimeout=40000
                maxClientCnxns=0
                clientPortListenBacklog=4096
                admin.enableServer=false
                4lw.commands.whitelist=srvr
                """.formatted(timing.tickTimeMs(), timing.initLimit(), timing.syncLimit()));
        Ports own = ports.get(index);
        cfg.append("dataDir=")
                .append(Files.createDirectories(home.resolve("data")))
                .append('\n');
        cfg.append("clientPort=").append(own.clients()).append('\n');
        cfg.append("clientPortAddress=127.0.0.1\n");
        cfg.append("admin.serverPort=").append(own.http()).append('\n'); // Used only if the admin server is enabled.
        if (tls) {
            cfg.append(TLS_PORT).append('=').append(own.tls()).append('\n');
            cfg.append("secureClientPortAddress=127.0.0.1\nssl.clientAuth=none\nsslQuorum=true\n");
        }
        if (ports.size() > 1) {
            for (int s = 0; s < ports.size(); s++) {
                Ports each = ports.get(s);
                cfg.append("server.%d=127.0.0.1:%d:%d%n".formatted(s + 1, each.peers(), each.elections()));
            }
            Files.writeString(home.resolve("data/myid"), Integer.toString(index + 1));
        }
        return Files.writeString(home.resolve("zoo.cfg"), cfg);
    }

    /** Returns the URL of the server's HTTP port, which is open only if HTTP is enabled. */
    static String httpUrl(ServerProcess server) throws IOException {
        Properties settings = settings(server);
        return (settings.containsKey(TLS_PORT) ? "https" : "http") + "://127.0.0.1:"
                + settings.getProperty("admin.serverPort");
    }

    static int tlsPort(ServerProcess server) throws IOException {
        return Integer.parseInt(settings(server).getProperty(TLS_PORT));
    }

    private static Properties settings(ServerProcess server) throws IOException {
        Properties settings = new Properties();
        try (InputStream in = Files.newInputStream(server.home().resolve("zoo.cfg"))) {
            settings.load(in);
        }
        return settings;
    }

    @Override
    public boolean serves(ServerProcess server) {
        return !server.mode().isEmpty();
    }

    @Override
    public LoadGenerator open(List<InetSocketAddress> servers, Workload workload) throws IOException {
        return ZkLoadGenerator.open(servers, workload);
    }
}
