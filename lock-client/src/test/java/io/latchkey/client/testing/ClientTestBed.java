package io.latchkey.client.testing;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.ZooKeeper;

/** A server with sessions of 400 ms to a minute, a proxy before it, and clients that are closed at the end. */
public final class ClientTestBed implements AutoCloseable {
    /** Of servers that sessions of the wanted lengths are to be had from. */
    public static final int TICK_MILLIS = 200;

    /**
     * Of sessions that are to live: no machine stands still for a third of it, after which a client looks for another
     * server. They end when the server is told to end them.
     */
    public static final Duration STEADY = Duration.ofSeconds(60);

    public final TestServer server;
    public final FaultProxy proxy;
    public final ShiftedClock clock = new ShiftedClock();
    private final Deque<AutoCloseable> clients = new ArrayDeque<>();

    private final boolean stockProtocol;

    /** With Apache ZooKeeper. */
    public ClientTestBed(Path dir) {
        this(new StockServer(dir, TICK_MILLIS), false);
    }

    /** @param stockProtocol whether clients speak ZooKeeper's protocol only */
    public ClientTestBed(TestServer server, boolean stockProtocol) {
        this.server = server;
        this.stockProtocol = stockProtocol;
        this.proxy = new FaultProxy(server.port());
    }

    /** A client that talks to the server directly. */
    public LockClient direct() {
        return open(options(server.address(), STEADY));
    }

    /** A client behind the proxy. */
    public LockClient behindProxy() {
        return behindProxy(STEADY);
    }

    /** A client behind the proxy whose session may end by itself. */
    public LockClient behindProxy(Duration sessionTimeout) {
        return open(options(proxy.address(), sessionTimeout));
    }

    /** A client behind the proxy with a clock of its own: where that is pushed, time passes for this one alone. */
    public LockClient behindProxy(ShiftedClock own) {
        return open(options(proxy.address(), STEADY).clock(own));
    }

    public LockClient open(ClientOptions.Builder options) {
        return closing(LockClient.connect(options.build()));
    }

    public ClientOptions.Builder options(String address, Duration sessionTimeout) {
        return ClientOptions.builder(address)
                .sessionTimeout(sessionTimeout)
                .connectTimeout(Waiting.BOUND)
                .requestTimeout(Waiting.BOUND)
                .stockProtocol(stockProtocol)
                .clock(clock);
    }

    /** ZooKeeper's own client. */
    public ZooKeeper zooKeeper() throws IOException {
        return closing(new ZooKeeper(server.address(), (int) STEADY.toMillis(), event -> {}));
    }

    /** Curator's client. */
    public CuratorFramework curator() {
        CuratorFramework curator = closing(CuratorFrameworkFactory.newClient(
                server.address(), (int) STEADY.toMillis(), (int) Waiting.BOUND.toMillis(), new RetryNTimes(10, 100)));
        curator.start();
        return curator;
    }

    private <C extends AutoCloseable> C closing(C client) {
        clients.push(client);
        return client;
    }

    /** The entries of a lock's queue. */
    public int queued(String lock) {
        return server.children("/locks/" + lock).size();
    }

    @Override
    public void close() {
        proxy.heal();
        clients.forEach(ClientTestBed::close);
        proxy.close();
        server.close();
    }

    private static void close(AutoCloseable client) {
        try {
            client.close();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
