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

/**
 * A server with session timeouts from 400 ms to a minute, a proxy in front of it, and clients that are closed with it.
 */
public final class ClientTestBed implements AutoCloseable {
    /** A server tick that permits the required range of session timeouts. */
    public static final int TICK_MILLIS = 200;

    /**
     * Timeout of sessions that must not expire. No machine stalls for a third of it, after which a client would fail
     * over. Tests expire these sessions explicitly on the server.
     */
    public static final Duration LONG_SESSION_TIMEOUT = Duration.ofSeconds(60);

    public final TestServer server;
    public final FaultProxy proxy;
    public final ShiftedClock clock = new ShiftedClock();
    private final Deque<AutoCloseable> clients = new ArrayDeque<>();

    private final boolean stockProtocol;

    /** Uses Apache ZooKeeper. */
    public ClientTestBed(Path dir) {
        this(new StockServer(dir, TICK_MILLIS), false);
    }

    /**
     * @param stockProtocol whether clients use only the ZooKeeper protocol
     */
    public ClientTestBed(TestServer server, boolean stockProtocol) {
        this.server = server;
        this.stockProtocol = stockProtocol;
        this.proxy = new FaultProxy(server.port());
    }

    /** Opens a client that connects directly to the server. */
    public LockClient direct() {
        return open(options(server.address(), LONG_SESSION_TIMEOUT));
    }

    /** Opens a client that connects through the proxy. */
    public LockClient behindProxy() {
        return behindProxy(LONG_SESSION_TIMEOUT);
    }

    /** Opens a proxied client whose session may time out. */
    public LockClient behindProxy(Duration sessionTimeout) {
        return open(options(proxy.address(), sessionTimeout));
    }

    /** Opens a proxied client with a dedicated clock, so that advancing the clock affects only this client. */
    public LockClient behindProxy(ShiftedClock clientClock) {
        return open(options(proxy.address(), LONG_SESSION_TIMEOUT).clock(clientClock));
    }

    public LockClient open(ClientOptions.Builder options) {
        return register(LockClient.connect(options.build()));
    }

    public ClientOptions.Builder options(String address, Duration sessionTimeout) {
        return ClientOptions.builder(address)
                .sessionTimeout(sessionTimeout)
                .connectTimeout(Waiting.BOUND)
                .requestTimeout(Waiting.BOUND)
                .stockProtocol(stockProtocol)
                .clock(clock);
    }

    /** Opens an Apache ZooKeeper client. */
    public ZooKeeper zooKeeper() throws IOException {
        return register(new ZooKeeper(server.address(), (int) LONG_SESSION_TIMEOUT.toMillis(), event -> {}));
    }

    /** Opens a Curator client. */
    public CuratorFramework curator() {
        CuratorFramework curator = register(CuratorFrameworkFactory.newClient(
                server.address(),
                (int) LONG_SESSION_TIMEOUT.toMillis(),
                (int) Waiting.BOUND.toMillis(),
                new RetryNTimes(10, 100)));
        curator.start();
        return curator;
    }

    private <C extends AutoCloseable> C register(C client) {
        clients.push(client);
        return client;
    }

    /** Returns the number of entries in a lock's queue. */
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
