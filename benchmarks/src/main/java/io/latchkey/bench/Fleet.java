package io.latchkey.bench;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.session.NetworkLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/** Runs thousands of clients on one event loop. A thread for each would spend the cores on context switches. */
final class Fleet implements AutoCloseable {
    private static final int CONCURRENT_STARTS = 8;
    private static final long STOP_MS = 10_000;
    private static final AtomicInteger LOCK_NUMBERS = new AtomicInteger();

    /** The kinds of clients. */
    enum Kind {
        JAVA,
        ZOOKEEPER,
        HTTP
    }

    private final SSLContext tls;
    private final NetworkLoop loop;
    private final Deployment cluster;
    private final Kind kind;
    private final int timeoutMs;

    Fleet(Deployment cluster, Kind kind, int timeoutMs) throws IOException {
        this.tls = CheapTlsContext.create();
        this.loop = SharedTimerNetwork.start();
        this.cluster = cluster;
        this.kind = kind;
        this.timeoutMs = timeoutMs;
    }

    /**
     * Starts clients, and returns once each has a session.
     *
     * @param first the server that they use. If there are others, it must be the leader, which Java clients prefer.
     */
    List<FleetClient> start(int count, ServerProcess first, List<ServerProcess> others)
            throws IOException, InterruptedException, ExecutionException {
        List<Callable<FleetClient>> starts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            List<ServerProcess> servers = new ArrayList<>(others);
            Collections.rotate(servers, i);
            servers.add(0, first);
            starts.add(starter(servers));
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(CONCURRENT_STARTS)) {
            List<FleetClient> clients = new ArrayList<>();
            for (Future<FleetClient> started : threads.invokeAll(starts)) {
                clients.add(started.get());
            }
            return clients;
        }
    }

    private Callable<FleetClient> starter(List<ServerProcess> servers) throws IOException {
        if (kind == Kind.JAVA) {
            ClientOptions options = cluster.clientOptions(servers, tls)
                    .sessionTimeout(Duration.ofMillis(timeoutMs))
                    .loop(loop)
                    .build();
            String lock = ConfigSubscriber.NAMESPACE + "/" + LOCK_NUMBERS.getAndIncrement();
            return () -> new JavaFleetClient(options, lock);
        }
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (ServerProcess server : servers) {
            int httpPort = URI.create(ZooServers.httpUrl(server)).getPort();
            addresses.add(
                    kind == Kind.HTTP
                            ? new InetSocketAddress(server.address.getAddress(), httpPort)
                            : cluster.address(server));
        }
        var settings = new EmulatedClient.Settings(loop.network(), tls, addresses, timeoutMs, cluster.token());
        EmulatedClient client =
                kind == Kind.HTTP ? new EmulatedLeaseClient(settings) : new EmulatedZooKeeperClient(settings);
        return client::start;
    }

    /** Drops all connections without closing the sessions. */
    @Override
    public void close() {
        loop.network().shutdown(STOP_MS);
    }
}
