package io.latchkey.testing.faults.cluster;

import io.latchkey.client.testing.FaultProxy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The network between the hosts of a cluster. Each server has its own host, with the server's ID. Every connection
 * between two hosts passes through a loopback proxy. Thread-safe.
 */
public final class Network implements AutoCloseable {
    /** What happens to the connections across a partition. */
    public enum Mode {
        /** Connections stay open, and their data is held back until the partition heals. */
        BLACK_HOLE,
        /** Connections are closed, and new ones are rejected. */
        RESET
    }

    private record Route(int from, int to, int port) {}

    private final Map<Route, FaultProxy> proxies = new HashMap<>();
    private final List<PeerRouter> routers = new ArrayList<>();

    /** Returns the address at which host {@code from} reaches a port of host {@code to}. */
    synchronized String address(int from, int to, int port) {
        if (from == to) {
            return "127.0.0.1:" + port;
        }
        return proxy(from, to, port).address();
    }

    private FaultProxy proxy(int from, int to, int port) {
        return proxies.computeIfAbsent(new Route(from, to, port), route -> FaultProxy.forAnyProtocol(port));
    }

    /** Returns the address at which all of the given hosts reach the peer port of host {@code to}. */
    synchronized String peerAddress(List<Integer> hosts, int to, int port) throws IOException {
        Map<Integer, FaultProxy> bySource = new HashMap<>();
        hosts.stream().filter(from -> from != to).forEach(from -> bySource.put(from, proxy(from, to, port)));
        PeerRouter router = new PeerRouter(port, bySource);
        routers.add(router);
        return router.address();
    }

    /** Blocks all traffic between the two groups of hosts, in both directions. */
    public synchronized void partition(Collection<Integer> left, Collection<Integer> right, Mode mode) {
        proxies.forEach((route, proxy) -> {
            boolean crosses = (left.contains(route.from) && right.contains(route.to))
                    || (right.contains(route.from) && left.contains(route.to));
            if (crosses && mode == Mode.BLACK_HOLE) {
                proxy.blackhole();
            } else if (crosses) {
                proxy.refuse();
                proxy.cut();
            }
        });
    }

    /** Ends all partitions. */
    public synchronized void heal() {
        proxies.values().forEach(FaultProxy::heal);
    }

    @Override
    public synchronized void close() throws IOException {
        for (PeerRouter router : routers) {
            router.close();
        }
        proxies.values().forEach(FaultProxy::close);
    }
}
