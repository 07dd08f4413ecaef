package io.latchkey.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The servers to measure, either already running or started by this tool.
 *
 * @param processes the processes started by this tool
 */
record BenchEnsemble(String name, ServerKind kind, List<InetSocketAddress> servers, List<ServerProcess> processes)
        implements AutoCloseable {
    private static final long READY_WITHIN_NANOS = 300_000_000_000L;
    private static final long POLL_MS = 5;
    private static final long LEADER_POLL_MS = 500;

    private static final Pattern ADDRESS = Pattern.compile("(.+):(\\d{1,5})");

    /**
     * Server timeouts, as in zoo.cfg.
     *
     * @param tickTimeMs the unit of the other values
     */
    record Timing(int tickTimeMs, int initLimit, int syncLimit) {
        /** The values of ZooKeeper's sample configuration, with a peer timeout of ten seconds. */
        static final Timing ZOOKEEPER_DEFAULT = new Timing(2_000, 10, 5);
        /** A peer timeout of 1.5 seconds, which is Latchkey's default. */
        static final Timing LATCHKEY_DEFAULT = new Timing(500, 20, 3);
    }

    /** Returns the name and server count. */
    String describe() {
        return processes.isEmpty()
                ? name
                : "%s (%d process%s)".formatted(name, processes.size(), processes.size() == 1 ? "" : "es");
    }

    /** Returns the comma-separated client addresses. */
    String connectString() {
        return servers.stream()
                .map(address -> address.getAddress().getHostAddress() + ":" + address.getPort())
                .collect(Collectors.joining(","));
    }

    /** Returns one target per server, for clients that must connect to a specific one. */
    List<BenchEnsemble> perServer() {
        return servers.stream()
                .map(server -> new BenchEnsemble(name, kind, List.of(server), List.of()))
                .toList();
    }

    /** Connects the workload's clients and prepares it. */
    LoadGenerator open(Workload workload) throws IOException {
        return kind.open(servers, workload);
    }

    /** Returns the total CPU time of all servers, or NaN if this tool did not start them. */
    double cpuSeconds() {
        return processes.isEmpty()
                ? Double.NaN
                : processes.stream().mapToDouble(ServerProcess::cpuSeconds).sum();
    }

    /** Returns the total resident memory of all servers. */
    double residentBytes() throws IOException {
        double bytes = 0;
        for (ServerProcess server : processes) {
            bytes += server.residentBytes();
        }
        return bytes;
    }

    /** Returns the total live heap of all servers. */
    double liveHeapBytes(Path javaHome) throws IOException {
        double bytes = 0;
        for (ServerProcess server : processes) {
            bytes += server.liveHeapBytes(javaHome);
        }
        return bytes;
    }

    /**
     * @param addresses {@code host:port[,host:port...]}
     * @throws IllegalArgumentException if the addresses are malformed
     */
    static BenchEnsemble at(String addresses) {
        List<InetSocketAddress> servers = new ArrayList<>();
        for (String address : addresses.split(",", -1)) {
            Matcher m = ADDRESS.matcher(address);
            if (!m.matches() || Integer.parseInt(m.group(2)) > 65_535) {
                throw new IllegalArgumentException(
                        "'" + address + "' is not HOST:PORT, and neither 'latchkey' nor 'zookeeper'");
            }
            servers.add(new InetSocketAddress(m.group(1), Integer.parseInt(m.group(2))));
        }
        return new BenchEnsemble(
                addresses, new ZooServers(List.of(), Timing.ZOOKEEPER_DEFAULT), List.copyOf(servers), List.of());
    }

    /**
     * Starts servers as processes.
     *
     * @param dir an empty directory for data and logs
     */
    static BenchEnsemble start(String name, ServerKind kind, int nodes, Path dir)
            throws IOException, InterruptedException {
        List<ServerKind.Ports> ports = kind.freePorts(nodes);
        List<ServerProcess> processes = new CopyOnWriteArrayList<>();
        List<InetSocketAddress> servers = new ArrayList<>();
        BenchEnsemble ensemble = new BenchEnsemble(name, kind, servers, processes);
        // Servers must not outlive the tool, however it exits.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> processes.forEach(ServerProcess::kill)));
        try {
            for (int i = 0; i < nodes; i++) {
                Path home = Files.createDirectories(dir.resolve(name + "-" + (i + 1)));
                InetSocketAddress address = new InetSocketAddress(
                        InetAddress.getLoopbackAddress(), ports.get(i).clients());
                processes.add(new ServerProcess(kind.command(home, i, ports), home, address));
                servers.add(address);
            }
            ensemble.awaitServing();
            return ensemble;
        } catch (IOException | InterruptedException e) {
            ensemble.close();
            throw e;
        }
    }

    /** Waits until every server is serving. */
    void awaitServing() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + READY_WITHIN_NANOS;
        for (ServerProcess process : processes) {
            while (!kind.serves(process)) {
                if (System.nanoTime() > deadline || processes.stream().anyMatch(p -> !p.isAlive())) {
                    throw new IOException(name + " is not serving at " + process.address + "; see server.log");
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            }
        }
    }

    /**
     * Returns the leader once two consecutive polls report the same single one. A former leader that was frozen still
     * reports itself as the leader for a moment after it resumes.
     */
    ServerProcess awaitLeader() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + READY_WITHIN_NANOS;
        List<ServerProcess> previous = List.of();
        while (System.nanoTime() < deadline) {
            List<ServerProcess> leaders = processes.stream()
                    .filter(server -> server.mode().equals("leader"))
                    .toList();
            if (leaders.size() == 1 && leaders.equals(previous)) {
                return leaders.get(0);
            }
            previous = leaders;
            TimeUnit.MILLISECONDS.sleep(LEADER_POLL_MS);
        }
        throw new IOException(describe() + " has no leader");
    }

    /** Kills the servers and deletes their directories, so that new ones can start there. */
    void discard() throws IOException, InterruptedException {
        processes.forEach(ServerProcess::kill);
        for (ServerProcess server : processes) {
            server.awaitExit();
            BenchMain.deleteAll(server.home());
        }
    }

    @Override
    public void close() {
        processes.forEach(ServerProcess::stop);
    }
}
