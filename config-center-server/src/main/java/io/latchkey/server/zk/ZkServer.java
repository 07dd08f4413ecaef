package io.latchkey.server.zk;

import io.latchkey.server.common.AcceptedConnections;
import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.ClientShares;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.common.WallClock;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.server.monitoring.ServerReport;
import io.latchkey.server.monitoring.TraceMask;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.SessionIds;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.zk.authn.ClientAuthPolicy;
import io.latchkey.server.zk.stats.ClientConnection;
import io.latchkey.server.zk.stats.DigestLog;
import io.latchkey.server.zk.watch.UnrestoredWatches;
import io.latchkey.server.zkadmin.FourLetterWords;
import io.latchkey.zab.runtime.ZabServer;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The client port, shared by the configured number of event loops. All public methods are thread-safe. */
public final class ZkServer {
    /** Clients wait for more than a second, so throughput matters more than the latency of a handshake. */
    private static final int HANDSHAKES_PER_LOOP = 48;

    private static final String PORTS = "io.latchkey.client-ports";

    private final Vertx vertx;
    final ZkConfig config;
    final ZabServer engine;
    /** The port that all event loops share. */
    private final int sharedPort;

    final @Nullable TlsPort tls;
    final ClientAuthPolicy signIn;
    private final int sharedTlsPort;
    final ConnectionLimiter admission;
    final ClientShares shares = new ClientShares("the client port");
    final MemoryLedger memory;
    final FourLetterWords allowedWords;
    final ReconfigHandler reconfigurations;
    final SessionIds ids;
    final Set<ZkConnection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicLong rejections = new AtomicLong();
    private final AtomicLong sessionChanges = new AtomicLong();
    private final ActiveAlerts alerts = new ActiveAlerts();
    final TraceMask trace = new TraceMask();
    /** Used by clients that load all values. */
    final KeyIndex keys = new KeyIndex();

    final DeliveryTable deliveries;
    final DigestLog digests = new DigestLog();
    final UnrestoredWatches unrestoredWatches = new UnrestoredWatches();
    private final long startedNanos = System.nanoTime() | 1;
    private final AtomicLong leadingSinceNanos = new AtomicLong();
    private final List<ZkLoop> loops = new CopyOnWriteArrayList<>();
    private volatile int port;
    private volatile int tlsPort;
    private volatile @Nullable String deploymentId;

    private ZkServer(
            Vertx vertx,
            ZkConfig config,
            @Nullable TlsPort tls,
            ClientAuthPolicy signIn,
            ZabServer engine,
            ClusterMembers membership,
            DeliveryTable deliveries,
            MemoryLedger memory,
            SessionIds ids) {
        this.memory = memory;
        this.vertx = vertx;
        this.deliveries = deliveries;
        this.config = config;
        this.engine = engine;
        this.sharedPort = shared(vertx, config.port());
        this.tls = tls;
        this.signIn = signIn;
        this.sharedTlsPort = shared(vertx, tls == null ? null : tls.port());
        this.admission = new ConnectionLimiter(
                config.limits().clientsMax(),
                config.maxClientCnxns(),
                config.limits().halfOpenMax(),
                config.rules().newPerSecondMax(),
                System::nanoTime);
        this.allowedWords = new FourLetterWords(allowedWords(config));
        this.reconfigurations = new ReconfigHandler(membership, config.rules().reconfig());
        this.ids = ids;
    }

    /** Read-only clients use {@code isro} to find a writable server. */
    private static Set<String> allowedWords(ZkConfig config) {
        Set<String> allowedWords = new HashSet<>(config.fourLetterWords());
        if (config.rules().readOnly()) {
            allowedWords.add("isro");
        }
        return allowedWords;
    }

    /** Returns 0 if the port is disabled. */
    private static int shared(Vertx vertx, @Nullable Integer port) {
        return port == null ? 0 : port == 0 ? anyPort(vertx) : port;
    }

    /** Vert.x treats a negative port as any free port, shared by the listeners that pass the same number. */
    private static int anyPort(Vertx vertx) {
        Integer count = vertx.sharedData().<String, Integer>getLocalMap(PORTS).merge(PORTS, 1, Integer::sum);
        return -(count == null ? 1 : count);
    }

    /**
     * Starts serving clients.
     *
     * @param engine a started engine; clients are rejected while it is not serving
     * @param membership the cluster membership
     * @return a future that completes when the port is open, or fails if it cannot be opened
     */
    public static Future<ZkServer> start(Vertx vertx, ZkConfig config, ZabServer engine, ClusterMembers membership) {
        return start(
                vertx, config, null, ClientAuthPolicy.NONE, engine, membership, new DeliveryTable(WallClock::nowMs));
    }

    /**
     * Starts serving clients, with authentication and an additional TLS port.
     *
     * @param tls null for none
     * @param deliveries records the configuration subscribers
     */
    public static Future<ZkServer> start(
            Vertx vertx,
            ZkConfig config,
            @Nullable TlsPort tls,
            ClientAuthPolicy signIn,
            ZabServer engine,
            ClusterMembers membership,
            DeliveryTable deliveries) {
        return start(
                vertx,
                config,
                tls,
                signIn,
                engine,
                membership,
                deliveries,
                new MemoryLedger(MemoryBudget.ofProcess()),
                new SessionIds(config.serverId()));
    }

    /** Starts serving clients, and charges their memory to a ledger that is shared with the other ports. */
    public static Future<ZkServer> start(
            Vertx vertx,
            ZkConfig config,
            @Nullable TlsPort tls,
            ClientAuthPolicy signIn,
            ZabServer engine,
            ClusterMembers membership,
            DeliveryTable deliveries,
            MemoryLedger memory,
            SessionIds ids) {
        ZkServer server = new ZkServer(vertx, config, tls, signIn, engine, membership, deliveries, memory, ids);
        DeploymentOptions options = new DeploymentOptions().setInstances(config.loops());
        return vertx.deployVerticle(() -> new ZkLoop(server), options).map(id -> {
            server.deploymentId = id;
            return server;
        });
    }

    /** Returns the bound plaintext port, or 0 if there is none. */
    public int port() {
        return port;
    }

    /** Returns the bound TLS port, or 0 if there is none. */
    public int tlsPort() {
        return tlsPort;
    }

    /** Opens the configured ports for one event loop. Call on that loop. */
    Future<?> open(Handler<NetSocket> connected, BiConsumer<NetSocket, ServerTls> connectedByTls) {
        Future<?> plain = config.port() == null
                ? Future.succeededFuture()
                : open(config.address(), sharedPort, false, connected).onSuccess(bound -> port = bound.actualPort());
        return plain.compose(bound -> tls == null
                ? Future.succeededFuture()
                : open(tls.address(), sharedTlsPort, true, socket -> connectedByTls.accept(socket, tls.tls()))
                        .onSuccess(byTls -> tlsPort = byTls.actualPort())
                        .recover(e -> Future.failedFuture(new TlsPort.PortUnavailableException(e))));
    }

    private Future<NetServer> open(String address, int shared, boolean secure, Handler<NetSocket> connected) {
        NetServerOptions options = new NetServerOptions()
                .setHost(address)
                .setPort(shared)
                .setTcpNoDelay(true)
                .setTcpKeepAlive(true)
                .setAcceptBacklog(ZkLoop.BACKLOG);
        return vertx.createNetServer(options)
                .connectHandler(connected)
                .listen()
                .onSuccess(bound -> guard(bound.actualPort(), secure));
    }

    private void guard(int listening, boolean secure) {
        AcceptedConnections accepted = AcceptedConnections.of(vertx);
        if (accepted != null) {
            accepted.guardHighVolume(listening, this::rejected);
            if (secure) {
                accepted.pace(listening, HANDSHAKES_PER_LOOP);
            }
        }
    }

    /** See {@link ConnectionLimiter#isSurging}. */
    boolean isSurging() {
        AcceptedConnections accepted = AcceptedConnections.of(vertx);
        return admission.isSurging(accepted == null ? 0 : accepted.queued());
    }

    /** Returns the current connections. */
    public List<ClientConnection> connections() {
        List<ClientConnection> all = new ArrayList<>();
        connections.forEach(c -> all.add(c.snapshot()));
        return all;
    }

    /** Returns a counter that changes whenever a client connects, disconnects or authenticates. */
    public long sessionChanges() {
        return sessionChanges.get();
    }

    void sessionsChanged() {
        sessionChanges.incrementAndGet();
    }

    /** Returns the number of connections and requests rejected since startup. The reasons are logged. */
    public long rejections() {
        return rejections.get();
    }

    /** Returns the active alerts. */
    public ActiveAlerts alerts() {
        return alerts;
    }

    void rejected() {
        rejections.incrementAndGet();
    }

    /**
     * Stops accepting requests, and closes each connection after its last response.
     *
     * @return a future that completes when every accepted request has its response
     */
    public Future<?> drain() {
        return Future.join(loops.stream()
                .map(loop -> loop.callOnLoop(loop::drain).compose(drained -> drained))
                .toList());
    }

    /** Returns whether any connection is open. */
    public boolean hasConnections() {
        return !connections.isEmpty();
    }

    /** Stops listening and closes all connections. Their sessions remain until they time out. */
    public Future<Void> close() {
        String id = deploymentId;
        deploymentId = null;
        return id == null ? Future.succeededFuture() : vertx.undeploy(id);
    }

    void serves(ZkLoop loop) {
        loops.add(loop);
    }

    /** Records whether this server is the leader. Any event loop may call this. */
    void setLeading(boolean now) {
        if (!now) {
            leadingSinceNanos.set(0);
        } else if (leadingSinceNanos.get() == 0) {
            leadingSinceNanos.set(System.nanoTime() | 1); // Zero means not leading.
        }
    }

    long leadingMs() {
        return since(leadingSinceNanos.get());
    }

    long uptimeMs() {
        return since(startedNanos);
    }

    private static long since(long nanos) {
        return nanos == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    /** Returns this server's report, using the tree of {@code view}. */
    public ServerReport report(LocalTreeView view) {
        return new PortReport(vertx, this, view, loops);
    }
}
