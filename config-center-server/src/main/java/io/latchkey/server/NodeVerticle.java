package io.latchkey.server;

import io.latchkey.server.audit.AuditFile;
import io.latchkey.server.audit.AuditForwarder;
import io.latchkey.server.audit.AuditSyslog;
import io.latchkey.server.backup.BootstrapBackup;
import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.change.WritePriorities;
import io.latchkey.server.change.WriteSimulator;
import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.common.WallClock;
import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.config.history.HistoryPruner;
import io.latchkey.server.delivery.DeliveryGossip;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.http.HealthPort;
import io.latchkey.server.http.HttpApi;
import io.latchkey.server.http.support.CompatConfig;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.http.support.HttpDependencies;
import io.latchkey.server.http.support.HttpUsage;
import io.latchkey.server.http.support.PortUnavailableException;
import io.latchkey.server.lock.LockMonitor;
import io.latchkey.server.lock.history.HoldLog;
import io.latchkey.server.membership.ClusterCapacity;
import io.latchkey.server.membership.FeatureLevels;
import io.latchkey.server.membership.MemberReportedValuesFile;
import io.latchkey.server.monitoring.ClusterEventGossip;
import io.latchkey.server.monitoring.ClusterEvents;
import io.latchkey.server.monitoring.ClusterHistory;
import io.latchkey.server.monitoring.ClusterStatus;
import io.latchkey.server.monitoring.ClusterView;
import io.latchkey.server.monitoring.EditPresenceTracker;
import io.latchkey.server.monitoring.LeaseRenewals;
import io.latchkey.server.monitoring.PresenceGossip;
import io.latchkey.server.monitoring.PresenceType;
import io.latchkey.server.monitoring.RemotePresenceTable;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.peer.PeerConfig;
import io.latchkey.server.peer.PeerGossip;
import io.latchkey.server.peer.VertxPeerTransport;
import io.latchkey.server.platform.HeapTrimmer;
import io.latchkey.server.platform.IoUringDiskIo;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.SessionIds;
import io.latchkey.server.rollout.RolloutDriver;
import io.latchkey.server.security.account.AdminBootstrap;
import io.latchkey.server.security.account.CredentialReaper;
import io.latchkey.server.security.account.SessionReaper;
import io.latchkey.server.security.account.TokenExpiryLog;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.server.webhook.WebhookDispatcher;
import io.latchkey.server.webhook.WebhookNetwork;
import io.latchkey.server.zk.TlsPort;
import io.latchkey.server.zk.ZkServer;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.engine.ReplicatedServer;
import io.latchkey.zab.storage.AsyncDiskIo;
import io.latchkey.zab.storage.Storage;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A single node. Starts storage, peers, the lock monitor, the engine, the client port and HTTP in that order, and stops
 * the started components if a later one fails.
 *
 * <p>The client port, the lock monitor and HTTP are child verticles, so Vert.x stops them before this verticle stops
 * the rest. Peer links run on this verticle's event loop.
 */
public final class NodeVerticle extends VerticleBase {
    private static final Logger log = LoggerFactory.getLogger(NodeVerticle.class);

    private static final int DELIVERY_TIDY_MS = 5_000;
    private static final int PORT_RETRY_MS = 500;

    private final ServerConfig config;
    private final NodeEnvironment machine;
    private final NodeRun run;
    private final NodeComponentFactory components;
    private final ClusterCapacity capacity;
    private final FeatureLevels features;
    private final Consumer<Throwable> onFatal;
    /** Closes whichever of the storage, the peers and the engine are open. */
    private volatile AutoCloseable close = () -> {};

    /** Certificates of the ports that open before HTTP, keyed by settings prefix. */
    private final Map<String, ServerTls> certificates = new TreeMap<>();

    private @Nullable IoUringDiskIo diskLoops;
    private volatile @Nullable ZabServer engine;
    private volatile boolean portsOpen;
    private final Promise<Throwable> engineFailure = Promise.promise();
    private final ActiveAlerts attention = new ActiveAlerts();
    private @Nullable PasswordChecker passwordChecker;
    private final DeliveryTable deliveries;
    private final RemotePresenceTable sessions = new RemotePresenceTable();
    private final EditPresenceTracker editors = new EditPresenceTracker(System::nanoTime);
    private final ClusterEvents events = new ClusterEvents();
    private volatile @Nullable ClusterStatus statuses;
    private Supplier<Future<Void>> syncGossip = Future::succeededFuture;
    private final LeaseRenewals renewals = new LeaseRenewals(WallClock::nowMs);
    private final LocalSessionPresence present = new LocalSessionPresence();
    private final HttpUsage httpUsage = new HttpUsage();
    private @Nullable ZkServer clients;
    private @Nullable LockMonitor locks;
    private volatile @Nullable HttpApi http;
    private WebhookNetwork webhooks = WebhookNetwork.DIRECT;

    /** @param onFatal called at most once, on an engine thread, when the node has permanently stopped serving */
    public NodeVerticle(ServerConfig config, Consumer<Throwable> onFatal) {
        this(config, NodeEnvironment.local(), onFatal);
    }

    /** Creates a node that runs in the given environment. */
    public NodeVerticle(ServerConfig config, NodeEnvironment machine, Consumer<Throwable> onFatal) {
        this(config, machine, NodeRun.FIRST, onFatal);
    }

    NodeVerticle(ServerConfig config, NodeEnvironment machine, NodeRun run, Consumer<Throwable> onFatal) {
        this.config = config;
        this.machine = machine;
        this.run = run;
        this.components = new NodeComponentFactory(config, machine.memory());
        this.deliveries = new DeliveryTable(machine.clock()::wallMs);
        this.capacity = new ClusterCapacity(components.memory);
        this.features = new FeatureLevels(config.id());
        this.onFatal = onFatal;
    }

    @Override
    public Future<?> start() {
        WorkerPool.retainAll(vertx);
        Future<?> warm = warmUp();
        return openHealth()
                .compose(ignored -> vertx.executeBlocking(components::webhookNetwork))
                .onSuccess(network -> webhooks = network)
                .compose(ignored -> vertx.executeBlocking(this::openStorage))
                .compose(this::checkPorts)
                .compose(this::startPeers)
                .compose(this::bootstrapAdmin)
                .compose(this::startClients)
                .compose(serving -> startHttp(serving)
                        .compose(ignored ->
                                new ExposedPorts(config).requireUser(context, serving, engineFailure.future()))
                        .onSuccess(ignored -> startBackgroundTasks(serving)))
                .onSuccess(ignored -> portsOpen = true)
                .onSuccess(ignored ->
                        log.info("{}", components.summary(clientPort(), clientTlsPort(), httpPort(), adapterPort())))
                .recover(problem -> stop().eventually(
                                () -> warm) // Otherwise the warm-up would complete on a closed Vert.x instance.
                        .transform(ignored -> Future.failedFuture(problem)));
    }

    /** Runs concurrently with the rest of startup. A failure surfaces when the journal is opened. */
    private Future<?> warmUp() {
        Callable<Void> loading = () -> {
            machine.warmUp();
            return null;
        };
        return vertx.executeBlocking(loading, false)
                .onFailure(e -> log.debug("cannot preload the journal classes; continuing", e));
    }

    /** Opens the health endpoint first, so that the server reports itself alive while it loads a large data set. */
    private Future<?> openHealth() {
        Integer port = config.settings().find(Settings.HTTP_HEALTH_PORT);
        if (port == null) {
            return Future.succeededFuture();
        }
        return HealthPort.open(vertx, port, this::isReady)
                .recover(e -> cannotListen("health checks", "0.0.0.0:" + port, "--http-health-port", e));
    }

    /** Returns whether the node serves clients. After startup, it must first find a leader or be elected. */
    public boolean isReady() {
        ZabServer serving = engine;
        return portsOpen && serving != null && serving.isServing();
    }

    private Storage openStorage() throws IOException {
        Storage storage = machine.open(components.disk());
        close = storage;
        Path peerFeatures = config.dataDir().resolve("member-features");
        if (machine.usesDataDir()) {
            new MembershipCheck(config, components.engine().zab().quorum())
                    .run(storage.identities().identity(), peerFeatures);
        }
        String reason = run.past().lastDivergence();
        if (run.fromPeers() && reason != null) {
            storage.quarantine(reason);
        }
        if (config.peers() != null && Files.isDirectory(config.dataDir())) {
            Executor writer = save -> WorkerPool.MONITORING.run(vertx, () -> {
                save.run();
                return save;
            });
            MemberReportedValuesFile.attach(config.dataDir().resolve("member-limits"), capacity.reported(), writer);
            MemberReportedValuesFile.attach(peerFeatures, features.reported(), writer);
        }
        return storage;
    }

    /** Checks twice, because the kernel may still be closing the listeners of a server that has just stopped. */
    private Future<Storage> checkPorts(Storage storage) {
        Callable<Storage> check = () -> {
            PortCheck.run(config);
            return storage;
        };
        return vertx.executeBlocking(check)
                .recover(first -> vertx.timer(PORT_RETRY_MS).compose(elapsed -> vertx.executeBlocking(check)));
    }

    private Future<ZabServer> startPeers(Storage storage) {
        PeerConfig links = components.peers();
        if (links == null) {
            return createEngine(storage, PeerTransport.none()).compose(this::startEngine);
        }
        if (links.credentials().insecure()) {
            warn("peers.insecure is set: any host that can reach the peer port can join elections and modify all"
                    + " data. Set peers.cluster and either peers.secretFile or peers.tlsCertificate instead");
        }
        return VertxPeerTransport.open(vertx, links)
                .onSuccess(peers -> remember("peers", peers.tls()))
                .onSuccess(peers -> attention.addSource("peers", peers::alerts))
                .onSuccess(peers -> peers.startGossip(peerGossip()))
                .onSuccess(peers -> syncGossip = peers::syncGossip)
                // Servers exchange their statuses when a link opens, which can be before the engine's start returns.
                .compose(peers -> createEngine(storage, peers)
                        .onSuccess(engine -> peers.startStatusExchange(statuses(engine)))
                        .compose(this::startEngine));
    }

    /** Returns the gossip that servers exchange in addition to their status. */
    private PeerGossip peerGossip() {
        PeerGossip clients = new PresenceGossip(
                new DeliveryGossip(deliveries), PresenceType.SESSIONS, sessions, present::snapshot, System::nanoTime);
        PeerGossip people = new PresenceGossip(
                clients, PresenceType.EDITORS, editors.remoteEditors(), editors::localEditors, System::nanoTime);
        PeerGossip leases =
                new PresenceGossip(people, PresenceType.LEASES, renewals.remote(), renewals::local, System::nanoTime);
        return new ClusterEventGossip(leases, events);
    }

    private void remember(String port, @Nullable ServerTls tls) {
        if (tls != null) {
            certificates.put(port, tls);
        }
    }

    /** Creates the engine, which takes ownership of the storage and the peers and closes them when it stops. */
    private Future<ReplicatedServer> createEngine(Storage storage, PeerTransport peers) {
        return machine.diskLoops(vertx).map(rings -> {
            diskLoops = rings;
            return createEngine(storage, peers, rings == null ? AsyncDiskIo.NONE : rings);
        });
    }

    private ReplicatedServer createEngine(Storage storage, PeerTransport peers, AsyncDiskIo disk) {
        EngineConfig engineConfig = components.engine();
        ReplicatedServer created = ReplicatedServer.create(
                engineConfig,
                machine.engineEnvironment(engineConfig, storage, peers)
                        .withDivergences(run.past())
                        .withDiskIo(disk)
                        .withPeerDiskSpace(this::peerHasDiskSpace)
                        .withDataLimit(capacity::bytesMax, new WritePriorities(components.pending))
                        .withRaisedTxnBytes(members -> components.raisedTxnBytes(capacity, members)),
                components.writeRules(capacity),
                this::onEngineFailure);
        close = created;
        engine = created;
        return created;
    }

    private Future<ZabServer> startEngine(ReplicatedServer created) {
        return startLockMonitor(created)
                .compose(monitor -> vertx.executeBlocking(() -> {
                    Path backup = config.settings().find(Settings.BOOTSTRAP_BACKUP_FILE);
                    created.start(backup == null ? null : new BootstrapBackup(backup, machine.clock()::wallMs));
                    return created;
                }));
    }

    private boolean peerHasDiskSpace(QuorumConfig members) {
        ClusterStatus peers = statuses;
        return peers != null && peers.anyVoterHasDiskSpace(members);
    }

    private void onEngineFailure(Throwable problem) {
        onFatal.accept(problem);
        engineFailure.tryComplete(problem);
    }

    /** Runs before the client and HTTP ports open, because they require no authentication while no user exists. */
    private Future<ZabServer> bootstrapAdmin(ZabServer engine) {
        AdminBootstrap.Account account = config.protection().firstAdmin();
        if (account == null) {
            return Future.succeededFuture(engine);
        }
        LocalTreeView view = LocalTreeView.attach(context, engine);
        AdminBootstrap created = new AdminBootstrap(vertx, view, account, passwords()::hashPassword);
        engineFailure.future().onSuccess(created::abort);
        // Unless a snapshot contains a user, a server that restarts without a quorum cannot open its ports, which
        // operators need for its status and a backup.
        return view.onThisLoop(created.run())
                .onSuccess(ignored -> engine.requestSnapshot())
                .map(engine);
    }

    /** Warns about a dangerous setting, which stays in effect for the lifetime of this node. */
    private void warn(String warning) {
        attention.raise(warning, warning);
        log.warn("{}", warning);
    }

    private ClusterView clusterView(ZabServer engine) {
        return new ClusterView(components.membership(), statuses(engine), sessions, editors, renewals, syncGossip);
    }

    private ClusterStatus statuses(ZabServer engine) {
        boolean signInRequired = components.signInRequired();
        ClusterStatus created =
                statuses == null ? new ClusterStatus(engine::status, capacity, features, signInRequired) : statuses;
        statuses = created;
        return created;
    }

    /** Returns the checker shared by all ports, so that it sees every authentication attempt. */
    private PasswordChecker passwords() {
        PasswordChecker checker = passwordChecker == null
                ? new PasswordChecker(vertx, config.settings().get(Settings.HTTP_PASSWORD_ROUNDS))
                : passwordChecker;
        passwordChecker = checker;
        return checker;
    }

    private Future<ZabServer> startClients(ZabServer engine) {
        AnonymousRoleMigration.start(LocalTreeView.attach(context, engine));
        PasswordChecker passwords = passwords();
        String smallHeap = components.requestLimitWarning();
        if (smallHeap != null) {
            warn(smallHeap);
        }
        return vertx.executeBlocking(components::clientTls)
                .compose(tls -> {
                    if (tls != null) {
                        tls.tls().watch(vertx, "client");
                        remember("client", tls.tls());
                    }
                    return ZkServer.start(
                                    vertx,
                                    config.clients(),
                                    tls,
                                    components.signIn(passwords),
                                    engine,
                                    components.membership(),
                                    deliveries,
                                    capacity.ledger(),
                                    new SessionIds(config.id()))
                            .recover(this::withoutClients);
                })
                .map(server -> {
                    clients = server;
                    present.track(server, vertx);
                    attention.addSource("client port", server.alerts()::active);
                    return engine;
                });
    }

    private <T> Future<T> withoutClients(Throwable problem) {
        ServerConfig.ClientPort tls = config.protection().clients();
        return problem instanceof TlsPort.PortUnavailableException && tls != null
                ? cannotListen(
                        "TLS clients", PeerAddress.format(tls.address(), tls.port()), "--client-tls-port", problem)
                : cannotListen(
                        "clients",
                        PeerAddress.format(
                                config.clients().address(), config.clients().port()),
                        "--client-port",
                        problem);
    }

    /** Runs before the engine starts, so that the lock history can resume within the replayed transactions. */
    private Future<LockMonitor> startLockMonitor(ZabServer engine) {
        Executor writer = task -> context.runOnContext(ignored -> WorkerPool.LOCK_HISTORY_WRITES
                .run(vertx, () -> {
                    task.run();
                    return task;
                })
                .onFailure(e -> log.error("cannot write the lock history", e)));
        return vertx.executeBlocking(
                        () -> machine.usesDataDir() ? components.lockHistory(engine, writer) : HoldLog.inMemory())
                .compose(history -> LockMonitor.start(vertx, engine, System::nanoTime, history))
                .onSuccess(monitor -> locks = monitor);
    }

    private Future<Void> startHttp(ZabServer engine) {
        ZkServer server = clients;
        LockMonitor watch = locks;
        if (!config.settings().get(Settings.HTTP_ENABLED) || server == null || watch == null) {
            return Future.succeededFuture();
        }
        ClusterView cluster = clusterView(engine);
        ClusterHistory past = new ClusterHistory(events);
        past.startSampling(vertx, context, engine, cluster, () -> watch.stats().waiting());
        HttpDependencies dependencies = new HttpDependencies(
                engine,
                cluster,
                server::connections,
                server::rejections,
                server::report,
                watch,
                deliveries,
                new WriteSimulator(() -> components.writeRules(capacity), cluster::dataBytesMax, components.pending),
                components.pending,
                components.leases(),
                passwords(),
                components.provider(),
                attention,
                past,
                certificates,
                httpUsage,
                webhooks,
                machine.clock());
        return vertx.executeBlocking(components::http)
                .onSuccess(settings -> {
                    if (settings.adminKey() != null) {
                        Path keyFile = config.settings().find(Settings.HTTP_ADMIN_KEY_FILE);
                        AdminKeyFile.watch(vertx, settings.adminKey(), keyFile, attention);
                    }
                    if (settings.tls() != null) {
                        settings.tls().watch(vertx, "HTTP");
                    } else if (!PeerAddress.isLoopback(settings.address())) {
                        warn("http.insecure is set: passwords, access tokens and values are sent in plaintext");
                    }
                })
                .compose(settings -> HttpApi.start(vertx, settings, dependencies)
                        .onSuccess(api -> http = api)
                        .<Void>mapEmpty()
                        .recover(this::withoutHttp));
    }

    /** Starts the background tasks, once clients are being served. */
    private void startBackgroundTasks(ZabServer engine) {
        Path file = config.settings().find(Settings.HTTP_AUDIT_FILE);
        if (file != null) {
            AuditForwarder.send(vertx, LocalTreeView.attach(context, engine), new AuditFile(vertx, file, attention));
        }
        AuditSyslog.Collector collector = config.protection().collector();
        if (collector != null) {
            AuditSyslog syslog = new AuditSyslog(vertx, collector, config.dataDir(), attention);
            AuditForwarder.send(vertx, LocalTreeView.attach(context, engine), syslog);
        }
        HttpConfig.Lifetimes lasting = config.http().lifetimes();
        CredentialReaper.Limits limits = new CredentialReaper.Limits(
                lasting.signInIdleMs(), lasting.tokenLives().unseenDays());
        CredentialReaper.schedule(vertx, context, engine, limits, attention);
        LocalTreeView lazyView = LocalTreeView.attach(context, engine); // Shared, because each view slows commits.
        lazyView.setEager(false);
        HistoryPruner.schedule(vertx, context, lazyView);
        SessionReaper.start(vertx, lazyView);
        TokenExpiryLog.start(vertx, lazyView, passwords().tokens());
        WebhookDispatcher.start(vertx, machine.clock(), lazyView, webhooks);
        RolloutDriver.start(
                vertx,
                machine.clock(),
                new ConfigWriter(lazyView, components.pending, ledger().expansions, machine.clock()::wallMs),
                clusterView(engine),
                deliveries,
                attention,
                config.settings().get(Settings.CLIENT_ROLLOUT_GRACE_MS));
        SelfCheck.watch(vertx, config.dataDir(), attention);
        if (machine.ownsHeap()) {
            HeapTrimmer.start(vertx, () -> lazyView.tree().memoryBytes() + ledger().heapBytes());
        }
        vertx.setPeriodic(DELIVERY_TIDY_MS, timer -> deliveries.evictExpired());
    }

    private Future<Void> withoutHttp(Throwable problem) {
        if (config.httpOptional() && PortCheck.isBind(problem) && !(problem instanceof PortUnavailableException)) {
            log.warn(
                    "port {} is already in use and admin.serverPort is not set; the HTTP API and admin UI are disabled",
                    config.http().port());
            return Future.succeededFuture();
        }
        String address = config.http().address();
        CompatConfig.Port port = config.http().compat().port();
        return problem instanceof PortUnavailableException && port != null
                ? cannotListen(
                        port.clients(),
                        PeerAddress.format(address, port.number()),
                        Settings.require(port.setting()).flag(),
                        problem)
                : cannotListen("HTTP", PeerAddress.format(address, config.http().port()), "--http-port", problem);
    }

    private static <T> Future<T> cannotListen(String purpose, String address, String flag, Throwable cause) {
        return Future.failedFuture(PortCheck.cannotListen(purpose, address, flag, cause));
    }

    /** Moves leadership and clients to other servers before a planned stop; see {@link NodeDrain}. Thread-safe. */
    Future<Void> drain() {
        ZabServer serving = engine;
        if (!portsOpen || serving == null || !serving.status().state().serving()) {
            return Future.succeededFuture();
        }
        portsOpen = false;
        ZkServer port = Objects.requireNonNull(clients);
        return Future.future(drained -> context.runOnContext(
                ignored -> new NodeDrain(LocalTreeView.attach(context, serving), statuses(serving), port, httpUsage)
                        .run()
                        .onComplete(drained)));
    }

    @Override
    public Future<?> stop() {
        AutoCloseable closing = close;
        close = () -> {};
        IoUringDiskIo loops = diskLoops;
        diskLoops = null;
        return vertx.executeBlocking(() -> {
                    closing.close();
                    return closing;
                })
                .eventually(() -> loops == null ? Future.succeededFuture() : loops.close());
    }

    /** Returns the engine, or null before it is created. Thread-safe. */
    public @Nullable ZabServer engine() {
        return engine;
    }

    /** Returns the bound plaintext client port, or 0 if there is none. */
    public int clientPort() {
        return clients == null ? 0 : clients.port();
    }

    /** Returns the bound TLS client port, or 0 if there is none. */
    public int clientTlsPort() {
        return clients == null ? 0 : clients.tlsPort();
    }

    /** Returns the bound port of the HTTP API and admin UI, or 0 if there is none. */
    public int httpPort() {
        return http == null ? 0 : http.port();
    }

    /** Returns the bound port of the adapters, or 0 if there is none. */
    public int adapterPort() {
        return http == null ? 0 : http.adapterPort();
    }

    /** Returns the memory accounts that all ports share. */
    public MemoryLedger ledger() {
        return capacity.ledger();
    }
}
