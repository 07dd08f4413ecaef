package io.latchkey.server.zk;

import io.latchkey.server.common.AcceptedConnections;
import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.common.WallClock;
import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.config.KeyChangeIndex;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.server.monitoring.ClientStats;
import io.latchkey.server.monitoring.PacketStats;
import io.latchkey.server.monitoring.PortStats;
import io.latchkey.server.monitoring.ServerReport;
import io.latchkey.server.monitoring.TraceMask;
import io.latchkey.server.monitoring.WatchList;
import io.latchkey.server.monitoring.WatchStats;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.SessionIds;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.zkadmin.FourLetterWords;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The client port, shared by the configured number of event loops. All public methods are thread-safe. */
public final class ZkServer {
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
    final MemoryLedger memory;
    final FourLetterWords allowedWords;
    final ReconfigHandler reconfigurations;
    final SessionIds ids;
    final Set<ZkConnection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicLong rejections = new AtomicLong();
    private final AtomicLong sessionChanges = new AtomicLong();
    private final ActiveAlerts alerts = new ActiveAlerts();
    final TraceMask trace = new TraceMask();
    /** Used by clients that have missed configuration changes. */
    final KeyChangeIndex changes = new KeyChangeIndex();

    final DeliveryTable deliveries;
    final DigestLog digests = new DigestLog();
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
                : open(config.address(), sharedPort, connected).onSuccess(bound -> port = bound.actualPort());
        return plain.compose(bound -> tls == null
                ? Future.succeededFuture()
                : open(tls.address(), sharedTlsPort, socket -> connectedByTls.accept(socket, tls.tls()))
                        .onSuccess(byTls -> tlsPort = byTls.actualPort())
                        .recover(e -> Future.failedFuture(new TlsPort.PortUnavailableException(e))));
    }

    private Future<NetServer> open(String address, int shared, Handler<NetSocket> connected) {
        NetServerOptions options = new NetServerOptions()
                .setHost(address)
                .setPort(shared)
                .setTcpNoDelay(true)
                .setTcpKeepAlive(true)
                .setAcceptBacklog(ZkLoop.BACKLOG);
        return vertx.createNetServer(options)
                .connectHandler(connected)
                .listen()
                .onSuccess(bound -> guard(bound.actualPort()));
    }

    private void guard(int listening) {
        AcceptedConnections accepted = AcceptedConnections.of(vertx);
        if (accepted != null) {
            accepted.guardHighVolume(listening, this::rejected);
        }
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

    /**
     * Admission control for connections. Counts connections per address, and those that have not requested a session
     * yet. Thread-safe.
     */
    static final class ConnectionLimiter {
        private static final long SECOND_NANOS = 1_000_000_000L;

        private final int clientsMax;
        private final int perAddressMax;
        private final int halfOpenMax;
        /** The average interval between new connections, or 0 for no limit. */
        private final long intervalNanos;

        private final LongSupplier nanoClock;
        /** When the next connection would arrive if there had been one per interval. */
        private final AtomicLong expectedNanos;

        private final ConcurrentMap<String, Integer> byAddress = new ConcurrentHashMap<>();
        private final AtomicInteger halfOpen = new AtomicInteger();
        private final AtomicInteger open = new AtomicInteger();
        private final AtomicLong rejected = new AtomicLong();

        /**
         * @param clientsMax the limit across all addresses
         * @param perAddressMax 0 for no limit
         * @param newPerSecondMax the average rate, with bursts of up to twice as many in one second; 0 for no limit
         */
        ConnectionLimiter(
                int clientsMax, int perAddressMax, int halfOpenMax, int newPerSecondMax, LongSupplier nanoClock) {
            this.clientsMax = clientsMax;
            this.perAddressMax = perAddressMax;
            this.halfOpenMax = halfOpenMax;
            this.intervalNanos = newPerSecondMax == 0 ? 0 : SECOND_NANOS / newPerSecondMax;
            this.nanoClock = nanoClock;
            this.expectedNanos = new AtomicLong(nanoClock.getAsLong());
        }

        private boolean isTooFast() {
            if (intervalNanos == 0) {
                return false;
            }
            long now = nanoClock.getAsLong();
            long expected = expectedNanos.get();
            while (expected - now <= SECOND_NANOS - intervalNanos) {
                long next = (expected - now > 0 ? expected : now) + intervalNanos;
                if (expectedNanos.compareAndSet(expected, next)) {
                    return false;
                }
                expected = expectedNanos.get();
            }
            return true;
        }

        /**
         * @return the reason to close the connection, or null, in which case {@link #onHalfOpenEnded} and {@link #onClosed} must
         *     each be called once
         */
        @Nullable
        String admit(String address) {
            String rejection = rejection(address);
            if (rejection != null) {
                rejected.incrementAndGet();
            }
            return rejection;
        }

        private @Nullable String rejection(String address) {
            if (isTooFast()) {
                return "Too many new connections per second - closing one from " + address
                        + "; the limit is client.newPerSecondMax (in zoo.cfg: connection_throttle_fill_count)";
            }
            if (halfOpen.incrementAndGet() > halfOpenMax) {
                halfOpen.decrementAndGet();
                return "Too many connections without a session - max is " + halfOpenMax + "; closing one from "
                        + address;
            }
            int now = byAddress.merge(address, 1, Integer::sum);
            if (open.incrementAndGet() > clientsMax) {
                halfOpen.decrementAndGet();
                onClosed(address);
                return "Too many clients for this heap - max is " + clientsMax + "; closing a connection from "
                        + address + ". Increase the heap (-Xmx in jvm.options), or spread clients over more servers";
            }
            if (perAddressMax > 0 && now > perAddressMax) {
                halfOpen.decrementAndGet();
                onClosed(address);
                return "Too many connections from " + address + " - max is " + perAddressMax
                        + " (client.maxPerAddress, maxClientCnxns). Raise the limit, or check that host for a connection leak";
            }
            return null;
        }

        /** Returns the number of rejected connections. */
        long rejected() {
            return rejected.get();
        }

        /** Called when the connection requests a session or closes without doing so. */
        void onHalfOpenEnded() {
            halfOpen.decrementAndGet();
        }

        void onClosed(String address) {
            open.decrementAndGet();
            byAddress.computeIfPresent(address, (a, count) -> count == 1 ? null : count - 1);
        }
    }

    /**
     * The tree digests after some recent transactions. All servers pick the same transactions, so that their digests
     * can be compared. Thread-safe.
     */
    static final class DigestLog {
        private static final long INTERVAL = 128;
        private static final int KEPT = 1_024;

        private final ConcurrentSkipListMap<Long, Long> byZxid = new ConcurrentSkipListMap<>();

        /** Called by every event loop for every transaction, each with the same digest. */
        void note(long zxid, long digest) {
            if (zxid % INTERVAL == 0 && byZxid.put(zxid, digest) == null && byZxid.size() > KEPT) {
                byZxid.pollFirstEntry();
            }
        }

        SortedMap<Long, Long> all() {
            return new TreeMap<>(byZxid);
        }
    }

    /** The client port's report, as seen from one of its event loops. */
    private static final class PortReport implements ServerReport {
        private final Vertx vertx;
        private final ZkServer server;
        private final LocalTreeView view;
        private final List<ZkLoop> loops;

        PortReport(Vertx vertx, ZkServer server, LocalTreeView view, List<ZkLoop> loops) {
            this.vertx = vertx;
            this.server = server;
            this.view = view;
            this.loops = loops;
        }

        @Override
        public ServerState state() {
            return view.state();
        }

        @Override
        public boolean readOnlyMode() {
            return !view.state().serving() && server.config.rules().readOnly();
        }

        @Override
        public EngineStatus engine() {
            return server.engine.status();
        }

        @Override
        public DataTree tree() {
            return view.tree();
        }

        @Override
        public QuorumConfig members() {
            return server.reconfigurations.membership.of(view.tree());
        }

        @Override
        public String membersText() {
            byte[] text = server.reconfigurations.membership.zooKeeperText(view.tree());
            return new String(text, StandardCharsets.UTF_8);
        }

        @Override
        public PortStats stats() {
            PacketStats packets = PacketStats.NONE;
            WatchStats watches = WatchStats.NONE;
            for (ZkLoop loop : loops) {
                packets = packets.with(loop.traffic.packets());
                watches = watches.with(loop.watches.stats());
            }
            List<ClientConnection> clients = server.connections();
            return new PortStats(
                    server.uptimeMs(),
                    server.leadingMs(),
                    clients.size(),
                    clients.stream().mapToLong(ClientConnection::queued).sum(),
                    server.admission.rejected(),
                    packets,
                    watches);
        }

        @Override
        public List<ClientStats> clients() {
            return server.connections.stream().map(ZkConnection::stats).toList();
        }

        @Override
        public SortedMap<Long, Long> digests() {
            return server.digests.all();
        }

        @Override
        public TraceMask trace() {
            return server.trace;
        }

        @Override
        public Future<WatchList> watches() {
            return queryAllLoops(loop -> loop.watches.list()).map(WatchList::of);
        }

        @Override
        public Future<Void> resetStats() {
            return queryAllLoops(loop -> {
                        loop.traffic.reset();
                        loop.watches.resetFanOut();
                        return loop;
                    })
                    .mapEmpty();
        }

        @Override
        public Future<Void> resetClients() {
            return queryAllLoops(loop -> {
                        loop.resetClients();
                        return loop;
                    })
                    .mapEmpty();
        }

        /** Queries every event loop on its own thread, because its state is confined to it. */
        private <T> Future<List<T>> queryAllLoops(Function<ZkLoop, T> question) {
            List<Future<T>> responses = loops.stream()
                    .map(loop -> loop.callOnLoop(() -> question.apply(loop)))
                    .toList();
            return view.onThisLoop(Future.all(responses))
                    .map(all -> responses.stream().map(Future::result).toList());
        }

        @Override
        public <T> Future<T> runInBackground(Callable<T> work) {
            return view.onThisLoop(WorkerPool.MONITORING.run(vertx, work));
        }

        /** Formats a port, reporting an absent one as ZooKeeper does. */
        private static String port(int actual) {
            return Integer.toString(actual == 0 ? -1 : actual);
        }

        @Override
        public Map<String, String> settings() {
            ZkConfig config = server.config;
            Map<String, String> more = new TreeMap<>(config.settings());
            Map<String, String> settings = new LinkedHashMap<>();
            settings.put("clientPort", port(server.port()));
            settings.put("secureClientPort", port(server.tlsPort()));
            String dataDir = more.remove("dataDir");
            String logDir = more.remove("dataLogDir");
            if (dataDir != null) {
                settings.put("dataDir", dataDir);
                settings.put("dataLogDir", logDir == null ? dataDir : logDir);
            }
            settings.put("tickTime", Integer.toString(config.tickMs()));
            settings.put("maxClientCnxns", Integer.toString(config.maxClientCnxns()));
            settings.put("minSessionTimeout", Integer.toString(config.minSessionTimeoutMs()));
            settings.put("maxSessionTimeout", Integer.toString(config.maxSessionTimeoutMs()));
            settings.put("clientPortListenBacklog", Integer.toString(ZkLoop.BACKLOG));
            settings.put("serverId", Integer.toString(config.serverId()));
            settings.put("clientPortAddress", config.address());
            settings.putAll(more);
            return settings;
        }
    }
}
