package io.latchkey.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Starts and connects to one kind of server. */
interface ServerKind {
    /**
     * The local ports of one server.
     *
     * @param peers the peer port
     * @param elections a second peer port, for kinds that need one
     */
    record Ports(int clients, int peers, int elections, int http, int tls) {}

    /** Returns unused ports for each server. */
    default List<Ports> freePorts(int nodes) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            while (sockets.size() < 5 * nodes) { // Keep all open at the same time, so that no port is returned twice.
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            Iterator<Integer> free =
                    sockets.stream().map(ServerSocket::getLocalPort).iterator();
            return Stream.generate(() -> new Ports(free.next(), free.next(), free.next(), free.next(), free.next()))
                    .limit(nodes)
                    .toList();
        } finally {
            for (ServerSocket s : sockets) {
                s.close();
            }
        }
    }

    /**
     * Writes the server's configuration and returns its command line.
     *
     * @param home the server's directory, with its data in {@code data}
     * @param index the server's zero-based index
     * @param ports the ports of all servers
     */
    List<String> command(Path home, int index, List<Ports> ports) throws IOException;

    /** Returns whether the server accepts requests that need a leader. */
    boolean serves(ServerProcess server);

    /** Connects the workload's clients, spread evenly over the servers, and prepares it. */
    LoadGenerator open(List<InetSocketAddress> servers, Workload workload) throws IOException;
}
