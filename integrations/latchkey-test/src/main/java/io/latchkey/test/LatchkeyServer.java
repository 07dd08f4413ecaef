package io.latchkey.test;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.LockClient;
import io.latchkey.test.LatchkeyServerBuilder.Setup;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An embedded cluster of one or three servers for tests. It runs the production server code, with in-memory storage and
 * free loopback ports. Data is retained until {@link #close}, even while the servers are stopped.
 *
 * <pre>{@code
 * try (LatchkeyServer server = LatchkeyServer.started()) {
 *     LockClient worker = server.lockClient("worker");
 *     ...
 *     server.expireSession(worker);
 * }
 * }</pre>
 *
 * <p>Clients connect through {@link NetworkLink links}, which are proxies whose addresses stay constant across restarts. Each
 * client that this class creates has a dedicated link, so it can be partitioned independently. If the code under test
 * creates its own clients, give each a {@link #connectString(String)} with a distinct name.
 *
 * <p>Thread-safe. Methods return after they have taken effect.
 */
public final class LatchkeyServer implements AutoCloseable {
    static final String SHARED_LINK = "default";
    private static final int WORKERS = 4;

    private final Vertx vertx;
    private final Ensemble ensemble;
    private final ServerNetwork network;
    private final TestClients clients;
    private final TestSessions sessions;
    private final ConcurrentMap<String, NetworkLink> linksByName = new ConcurrentHashMap<>();
    private final ReentrantLock lifecycle = new ReentrantLock();
    private final @Nullable NetworkLink tls;
    private @Nullable NetworkLink http;
    private @Nullable TestUsers users;
    private boolean closed;

    private LatchkeyServer(Setup setup) {
        ActiveClock clock = new ActiveClock();
        vertx = newVertx(clock);
        try {
            clock.start(vertx);
            ensemble = Ensemble.start(vertx, clock, setup);
        } catch (RuntimeException e) {
            closeVertx();
            throw e;
        }
        network = new ServerNetwork(vertx, clock, ensemble::setFrozen);
        clients = new TestClients(
                name -> NetworkLink.open(network, name, ensemble.ports(Node::clientPort)), clock, setup);
        sessions = new TestSessions(ensemble);
        tls = setup.certificate() == null
                ? null
                : NetworkLink.open(network, "tls", ensemble.ports(Node::clientTlsPort));
    }

    static Vertx newVertx(ActiveClock clock) {
        VertxOptions options = new VertxOptions()
                .setEventLoopPoolSize(ActiveClock.EVENT_LOOPS)
                .setWorkerPoolSize(WORKERS)
                .setInternalBlockingPoolSize(WORKERS)
                .setUseDaemonThread(true)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false));
        return Vertx.builder()
                .with(options)
                .withMetrics(unused -> new WorkerWatch(clock))
                .build();
    }

    /** Starts one server with default options and waits until it is serving. */
    public static LatchkeyServer started() {
        return builder().start();
    }

    /** Returns a builder for custom options. */
    public static LatchkeyServerBuilder builder() {
        return new LatchkeyServerBuilder();
    }

    static LatchkeyServer start(Setup setup) {
        return new LatchkeyServer(setup);
    }

    // Clients.

    /** Returns the connect string of the shared link, with one {@code host:port} per server. */
    public String connectString() {
        return connectString(SHARED_LINK);
    }

    /** Returns the connect string of the named link. */
    public String connectString(String link) {
        return link(link).connectString();
    }

    /**
     * Returns the connect string of the TLS ports. Faults injected into links do not affect it.
     *
     * @throws IllegalStateException if the server was started without {@link LatchkeyServerBuilder#tls}
     */
    public String tlsConnectString() {
        if (tls == null) {
            throw new IllegalStateException("this server has no TLS port; start it with builder().tls(...)");
        }
        return tls.connectString();
    }

    /** Returns the URL of the HTTP API and admin UI of the first running server, {@code http://127.0.0.1:port}. */
    public String httpUrl() {
        lifecycle.lock();
        try {
            NetworkLink open = http == null
                    ? NetworkLink.openHttp(
                            network,
                            List.of(() -> ensemble.port(Node::httpPort)),
                            List.of(() -> ensemble.port(Node::nacosPort)))
                    : http;
            http = open;
            return "http://" + open.connectString();
        } finally {
            lifecycle.unlock();
        }
    }

    /**
     * Creates a user, or replaces the password and roles of an existing one. Once a user exists, the HTTP API requires
     * authentication. Unlike a production server, this one keeps serving clients without credentials on the client
     * port, such as those of {@link #configClient(String)}; see {@link #setRole}.
     *
     * @param password at least 8 characters
     * @param roles for example {@code service} for an application
     * @throws IllegalArgumentException if the server rejects the request
     */
    public void addUser(String name, String password, String... roles) {
        users(all -> {
            all.addUser(name, password, List.of(roles));
            return name;
        });
    }

    /**
     * Creates an access token with the given roles, for {@code ClientOptions.Builder.token}. Like the first user, it
     * makes the HTTP API require authentication.
     *
     * @throws IllegalArgumentException if the server rejects the request
     */
    public String addToken(String name, String... roles) {
        return users(all -> all.addToken(name, List.of(roles)));
    }

    /**
     * Sets the rules of a role, such as {@code read orders/}. The rules of {@code anonymous} apply to clients without
     * credentials on the client port, so {@code setRole("anonymous")} denies them as a production server does.
     *
     * @throws IllegalArgumentException if the server rejects the request
     */
    public void setRole(String name, String... rules) {
        users(all -> {
            all.setRole(name, List.of(rules));
            return name;
        });
    }

    private String users(Function<TestUsers, String> change) {
        String url = httpUrl();
        lifecycle.lock();
        try {
            TestUsers all = users == null ? new TestUsers(url) : users;
            users = all;
            return change.apply(all);
        } finally {
            lifecycle.unlock();
        }
    }

    /** Creates a lock client on a dedicated link. It is closed with the server at the latest. */
    public LockClient lockClient(String name) {
        return lockClient(name, options -> options);
    }

    /**
     * Creates a lock client like {@link #lockClient(String)}, with custom options.
     *
     * @param more customizes the options, except the clock, which the server sets
     */
    public LockClient lockClient(String name, UnaryOperator<ClientOptions.Builder> more) {
        return clients.lockClient(name, more);
    }

    /** Creates a configuration client on a dedicated link. It is closed with the server at the latest. */
    public ConfigClient configClient(String name) {
        return configClient(name, options -> options);
    }

    /** Creates a configuration client with custom options, like {@link #lockClient(String, UnaryOperator)}. */
    public ConfigClient configClient(String name, UnaryOperator<ClientOptions.Builder> more) {
        return clients.configClient(name, more);
    }

    /** Closes a client created by this server, and its link. Ignores other clients. */
    void closeClient(Object client) {
        clients.close(client);
    }

    /** Returns the named link, creating it on first use. */
    public NetworkLink link(String name) {
        return linksByName.computeIfAbsent(name, n -> NetworkLink.open(network, n, ensemble.ports(Node::clientPort)));
    }

    /**
     * Returns the link of a client created by this server.
     *
     * @throws IllegalArgumentException if this server did not create the client
     */
    public NetworkLink link(LockClient client) {
        return member(client).link();
    }

    /**
     * Returns the link of a client created by this server.
     *
     * @throws IllegalArgumentException if this server did not create the client
     */
    public NetworkLink link(ConfigClient client) {
        return member(client).link();
    }

    private TestClients.Member member(Object client) {
        TestClients.Member member = clients.find(client);
        if (member == null) {
            throw new IllegalArgumentException(
                    "this client is closed or was not created by this server; create it with lockClient(name) or"
                            + " configClient(name), or connect it to connectString(name) and use link(name)");
        }
        return member;
    }

    // Fault injection.

    /**
     * Expires a client's session immediately, with the same order of events as a real timeout. First the client's
     * leases become invalid and {@code onLost} is invoked. Then the server closes the session and grants its locks to
     * the next waiters. Finally the client can open a new session.
     *
     * @throws IllegalArgumentException if this server did not create the client
     */
    public void expireSession(LockClient client) {
        sessions.expire(member(client));
    }

    /** Expires the session of a configuration client, like {@link #expireSession(LockClient)}. */
    public void expireSession(ConfigClient client) {
        sessions.expire(member(client));
    }

    /**
     * Closes the session of any client, including ZooKeeper and Curator clients. The server notifies the client
     * afterwards, so its leases may briefly appear valid. To simulate a real timeout, use {@link NetworkLink#partition}.
     *
     * @throws IllegalStateException if the session does not exist
     */
    public void expireSession(long sessionId) {
        sessions.expire(sessionId);
    }

    /** Pauses the servers and their clocks until {@link #thaw}. Connections stay open, but receive no responses. */
    public void freeze() {
        network.freeze(null);
    }

    /** Pauses the servers like {@link #freeze()} and resumes them after {@code time}. Returns immediately. */
    public void freeze(Duration time) {
        network.freeze(time);
    }

    /** Calls {@link NetworkLink#freeze()} on the client's link. */
    public void freeze(LockClient client) {
        link(client).freeze();
    }

    /** Resumes the servers after {@link #freeze()}. */
    public void thaw() {
        network.thaw();
    }

    /** Calls {@link NetworkLink#partition()} on the client's link. */
    public void partition(LockClient client) {
        link(client).partition();
    }

    /** Calls {@link NetworkLink#partition()} on the client's link. */
    public void partition(ConfigClient client) {
        link(client).partition();
    }

    /** Clears the faults of all links and resumes paused servers. Stopped servers stay stopped. */
    public void heal() {
        network.heal();
    }

    /**
     * Stops the leader without notifying the other servers. {@link #start()} restarts it.
     *
     * @return the ID of the stopped server
     * @throws IllegalStateException if there is only one server
     */
    public int killLeader() {
        lifecycle.lock();
        try {
            if (ensemble.nodes().size() == 1) {
                throw new IllegalStateException(
                        "a single server has no follower that could become the leader; start three servers, or use stop()");
            }
            Node leader = ensemble.awaitLeader();
            ensemble.stop(leader);
            return leader.id;
        } finally {
            lifecycle.unlock();
        }
    }

    /** Waits until there is a leader and returns its ID. */
    public int awaitLeader() {
        return ensemble.awaitLeader().id;
    }

    // Lifecycle.

    /** Restarts the stopped servers with their data, and waits until all servers are serving. */
    public void start() {
        lifecycle.lock();
        try {
            if (closed) {
                throw new IllegalStateException("a closed server cannot be restarted; use stop() instead of close()");
            }
            ensemble.startAll();
        } finally {
            lifecycle.unlock();
        }
    }

    /** Stops all servers, so that connections are refused. Addresses and data are retained. */
    public void stop() {
        lifecycle.lock();
        try {
            ensemble.stopAll();
        } finally {
            lifecycle.unlock();
        }
    }

    /** Calls {@link #heal} and {@link #start}. Data is retained. */
    public void restore() {
        heal();
        start();
    }

    /** Describes each open session of a client that this server did not create, with its link and its locks. */
    public List<String> openSessions() {
        Map<Long, NetworkLink> linkBySession = network.linkBySession();
        return sessions.describe(id -> {
            NetworkLink link = linkBySession.get(id);
            return link != null && link == linksByName.get(link.name()) ? link.name() : null;
        });
    }

    /** Returns whether all servers are running. */
    public boolean running() {
        return ensemble.allUp();
    }

    /**
     * Clears all faults, closes the clients created by this server, stops the servers and discards the data.
     * Idempotent.
     *
     * @throws IllegalStateException after closing everything, if a server had failed or a client could not be closed
     */
    @Override
    public void close() {
        lifecycle.lock();
        try {
            if (closed) {
                return;
            }
            closed = true;
            try {
                network.heal();
                clients.closeAll();
            } finally {
                network.close();
                try {
                    ensemble.stopAll();
                } finally {
                    closeVertx();
                }
            }
            ensemble.check();
        } finally {
            lifecycle.unlock();
        }
    }

    private void closeVertx() {
        Await.await("closing the server", vertx.close().toCompletionStage().toCompletableFuture());
    }
}
