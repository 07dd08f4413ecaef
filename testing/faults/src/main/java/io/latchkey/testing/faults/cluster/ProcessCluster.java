package io.latchkey.testing.faults.cluster;

import io.latchkey.testing.faults.history.Crash;
import io.latchkey.testing.faults.history.History;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster of server processes, with IDs from 1. Thread-safe: a shutdown hook closes it while the test is still
 * running, and it starts no process and mounts no disk after that.
 */
public final class ProcessCluster implements AutoCloseable {
    /** The subdirectory that contains the servers' data. */
    public static final String DATA = "data";

    private final Distribution distribution;
    private final History history;
    private final List<Server> servers;
    private final Network network = new Network();
    private final RoleMonitor roles;
    private boolean crashed;
    private boolean closed;

    /** Chooses the ports, but starts nothing. */
    public ProcessCluster(Distribution distribution, int size, Path directory, History history) {
        this.distribution = distribution;
        this.history = history;
        servers = IntStream.rangeClosed(1, size)
                .mapToObj(id -> new Server(id, directory))
                .toList();
        roles = new RoleMonitor(history);
    }

    /** @param loopDisks whether each server gets its own file system, which {@link #losePower} requires */
    public synchronized void start(boolean loopDisks) throws IOException, InterruptedException {
        ensureOpen();
        String secret = UUID.randomUUID().toString();
        List<String> peers = new ArrayList<>();
        for (Server server : servers) {
            peers.add(server.id + "=" + network.peerAddress(ids(), server.id, server.peerPort));
        }
        for (Server server : servers) {
            server.configure(String.join(",", peers), secret, loopDisks);
            roles.watch(server.id, server.clientPort);
        }
        repair();
    }

    public List<Integer> ids() {
        return servers.stream().map(server -> server.id).toList();
    }

    public Network network() {
        return network;
    }

    /** Returns the client address of one server, which partitions do not affect. */
    public String localAddress(int id) {
        return network.address(id, id, server(id).clientPort);
    }

    /** Returns the HTTP address of one server, which partitions do not affect. */
    public String httpAddress(int id) {
        return network.address(id, id, server(id).httpPort);
    }

    /** Returns a connect string with all servers, for a client on the given host. */
    public String connectStringFrom(int host) {
        return servers.stream()
                .map(server -> network.address(host, server.id, server.clientPort))
                .collect(Collectors.joining(","));
    }

    /** Returns the server that most recently became the leader, if it still reports that role. */
    public Optional<Integer> leader() {
        return roles.leader();
    }

    /** Returns whether the server reported that it serves clients, in a poll that started after the given time. */
    public boolean isServing(int id, long since) {
        return roles.isServing(id, since);
    }

    /** Returns whether any server has exited on its own. Each such exit is recorded in the history. */
    public synchronized boolean hasCrashed() {
        for (Server server : servers) {
            server.reap().ifPresent(exitCode -> {
                history.add(new Crash(server.id, history.now(), exitCode));
                crashed = true;
            });
        }
        return crashed;
    }

    public synchronized boolean isRunning(int id) {
        hasCrashed();
        return server(id).isRunning();
    }

    public synchronized void kill(List<Integer> ids) {
        hasCrashed();
        ids.forEach(id -> server(id).kill());
        ids.forEach(id -> server(id).awaitExit());
    }

    public synchronized void pause(List<Integer> ids) throws IOException, InterruptedException {
        hasCrashed();
        for (int id : ids) {
            server(id).setPaused(true);
        }
    }

    /** Kills the servers together, then discards what their file systems had not written. */
    public synchronized void losePower(List<Integer> ids) throws IOException, InterruptedException {
        ensureOpen();
        kill(ids);
        for (int id : ids) {
            server(id).losePower();
        }
    }

    /** Heals the network, resumes the paused servers and starts the dead ones. */
    public synchronized void repair() throws IOException, InterruptedException {
        ensureOpen();
        hasCrashed();
        network.heal();
        for (Server server : servers) {
            server.setPaused(false);
            if (!server.isRunning()) {
                server.start(distribution);
            }
        }
    }

    private Server server(int id) {
        return servers.get(id - 1);
    }

    private void ensureOpen() throws InterruptedException {
        if (closed) {
            throw new InterruptedException("the cluster is closed");
        }
    }

    /** Kills all servers and unmounts their disks. Idempotent. */
    @Override
    public synchronized void close() throws IOException {
        closed = true;
        servers.forEach(Server::kill);
        servers.forEach(Server::awaitExit);
        roles.close();
        IOException failure = null;
        for (Server server : servers) {
            try {
                server.unmount();
            } catch (IOException | InterruptedException e) {
                failure = new IOException("cannot unmount the disk of server " + server.id + ": " + e.getMessage(), e);
            }
        }
        network.close();
        if (failure != null) {
            throw failure;
        }
    }
}
