package io.latchkey.server.zk;

import io.latchkey.server.audit.AuditEventRecorder;
import io.latchkey.server.common.AcceptedConnections;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.common.Reservation;
import io.latchkey.server.common.WallClock;
import io.latchkey.server.config.validation.ClientWriteValidator;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.monitoring.ServerReport;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.LoopObserver;
import io.latchkey.server.security.account.CredentialBindings;
import io.latchkey.server.security.account.JournaledAccess;
import io.latchkey.server.security.account.TokenUsageTracker;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.tls.HandshakeQueue;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.security.tls.TlsErrorFormatter;
import io.latchkey.server.zk.authn.ClientCertificate;
import io.latchkey.server.zk.authn.TlsHandshake;
import io.latchkey.server.zk.authz.ReadAuditCache;
import io.latchkey.server.zk.codec.ByteBufFieldWriter;
import io.latchkey.server.zk.codec.ReplyCodec;
import io.latchkey.server.zk.lock.LockEntries;
import io.latchkey.server.zk.stats.PacketCounters;
import io.latchkey.server.zk.subscription.LoopSubscriptions;
import io.latchkey.server.zk.watch.WatchTable;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One event loop of the client port, with its connections, their watches and its view of the tree. It shares only the
 * port with the other loops. All methods are called on the event loop.
 */
final class ZkLoop extends VerticleBase implements LoopObserver {
    static final int BACKLOG = 4_096;
    private static final int SWEEP_MS_MIN = 10;
    private static final int SWEEP_MS_MAX = 500;

    final ZkServer server;
    final WatchTable watches;
    final LoopMemory memory;
    private final AccessStore access = new AccessStore();
    final LockEntries lockEntries = new LockEntries();
    final ReadAuditCache readAuditCache;
    private @Nullable SubscriptionDispatcher feeds;
    private @Nullable LoopSubscriptions subscriptions;
    final PacketCounters traffic = new PacketCounters();
    /** Shared by all connections, because frames are written one at a time. */
    final ByteBufFieldWriter writer = new ByteBufFieldWriter(Unpooled.EMPTY_BUFFER);

    final ReplyCodec codec = new ReplyCodec(writer);
    private final int sweepMs;

    private int clients;
    /** The connections that must finish opening or closing before their deadlines. */
    private final Set<ZkConnection> openingOrClosing = new LinkedHashSet<>();

    private final LongObjectMap<ZkConnection> bySession = new LongObjectHashMap<>();
    private final Set<ZkConnection> written = new LinkedHashSet<>();
    private final Set<ZkConnection> waitingForCapacity = new LinkedHashSet<>();
    /** The connections whose membership change is committed but has not fully taken effect. */
    private final Set<ZkConnection> waitingForMembers = new LinkedHashSet<>();

    /** The clients that connected while there was no leader and prefer the next one. */
    private final Map<ZkConnection, SessionHandshake> waitingForLeader = new LinkedHashMap<>();

    /** The connections that are read-only until there is a leader. */
    private final Set<ZkConnection> readOnly = new LinkedHashSet<>();

    private final List<ZkConnection> ended = new ArrayList<>();
    private final List<ZkConnection> touched = new ArrayList<>();
    private final RateLimitedLogger quietLog = new RateLimitedLogger(ZkLoop.class);
    private final Promise<Void> drained = Promise.promise();
    private boolean draining;
    private long ticks;
    private AccessPolicy policy = AccessPolicy.OPEN;

    /** The policy against which the connections were last checked. */
    private AccessPolicy watchedPolicy = AccessPolicy.OPEN;

    private @Nullable DataTree rightsTree;
    private @Nullable CredentialBindings credentials;
    private @Nullable JournaledAccess journal;
    private @Nullable LocalTreeView view;

    ZkLoop(ZkServer server) {
        this.server = server;
        this.readAuditCache = new ReadAuditCache(server.signIn.passwords());
        ZkLimits limits = server.config.limits();
        this.watches = new WatchTable(
                limits.watchesPerLoopMax(),
                limits.watchesPerConnectionMax(),
                server.memory.watches,
                server.deliveries.anonymous());
        this.memory = new LoopMemory(server.memory, task -> context.runOnContext(ignored -> task.run()));
        this.sweepMs = Math.clamp(server.config.tickMs() / 4, SWEEP_MS_MIN, SWEEP_MS_MAX);
    }

    @Override
    public Future<?> start() {
        LocalTreeView v = LocalTreeView.attach(context, server.engine);
        view = v;
        feeds = new SubscriptionDispatcher(vertx, v, new SubscriptionDispatcher.Host() {}); // See turnEnded().
        subscriptions = new LoopSubscriptions(
                vertx, v, feeds, server.keys, server.deliveries, server.memory.watches, readAuditCache);
        PasswordChecker signIns = server.signIn.passwords();
        TokenUsageTracker usage = signIns == null ? new TokenUsageTracker() : signIns.tokens();
        journal = new JournaledAccess(v, server.engine);
        credentials = CredentialBindings.attach(vertx, v, journal::newest, usage, WallClock::nowMs);
        v.addObserver(this);
        v.setEager(false);
        vertx.setPeriodic(sweepMs, id -> sweep());
        return v.started()
                .compose(started -> server.open(this::connected, this::connectedByTls))
                .onSuccess(bound -> server.serves(this));
    }

    @Override
    public Future<?> stop() {
        for (ZkConnection connection : connections()) {
            connection.close("this server is shutting down");
        }
        if (view != null) {
            view.removeObserver(this);
            view.detach();
        }
        return Future.succeededFuture();
    }

    /** See {@link ZkServer#drain}. */
    Future<Void> drain() {
        draining = true;
        List.copyOf(bySession.values()).forEach(ZkConnection::endTurn);
        return bySession.isEmpty() ? Future.succeededFuture() : drained.future();
    }

    boolean isDraining() {
        return draining;
    }

    LocalTreeView view() {
        LocalTreeView v = view;
        if (v == null) {
            throw new IllegalStateException("the loop has not been started");
        }
        return v;
    }

    /**
     * Returns the access policy in this event loop's tree. Every read calls this, usually for the same tree as before.
     */
    AccessPolicy policy() {
        DataTree tree = journal().newest(view().tree());
        if (tree != rightsTree) {
            AccessPolicy current = access.of(tree);
            PasswordChecker signIns = server.signIn.passwords();
            if (current != policy && signIns != null) {
                signIns.saslSecrets().observe(current);
            }
            policy = current;
            rightsTree = tree;
        }
        return policy;
    }

    JournaledAccess journal() {
        return Objects.requireNonNull(journal, "the loop has not been started");
    }

    CredentialBindings credentials() {
        return Objects.requireNonNull(credentials, "the loop has not been started");
    }

    LoopSubscriptions subscriptions() {
        return Objects.requireNonNull(subscriptions, "the loop has not been started");
    }

    private SubscriptionDispatcher feeds() {
        return Objects.requireNonNull(feeds, "the loop has not been started");
    }

    /** Returns the server's report as seen from this event loop. */
    ServerReport report() {
        return server.report(view());
    }

    /** Computes a result on the event loop. Thread-safe. */
    <T> Future<T> callOnLoop(Supplier<T> question) {
        Promise<T> response = Promise.promise();
        context.runOnContext(
                ignored -> Future.succeededFuture().map(now -> question.get()).onComplete(response));
        return response.future();
    }

    /** See {@link ClientWriteValidator#validate}. */
    Future<@Nullable String> validate(DataTree tree, Request request) {
        return ClientWriteValidator.validate(vertx, server.memory.expansions, tree, request);
    }

    void resetClients() {
        connections().forEach(ZkConnection::resetStats);
    }

    private List<ZkConnection> connections() {
        return server.connections.stream().filter(c -> c.isOf(this)).toList();
    }

    // Connection lifecycle.

    private void connected(NetSocket socket) {
        String address = admit(socket, MemoryBudget.CLIENT_BYTES);
        if (address != null) {
            begin(socket, address, null);
        }
    }

    private void connectedByTls(NetSocket socket, ServerTls tls) {
        String address = admit(socket, MemoryBudget.CLIENT_BYTES + MemoryBudget.TLS_BYTES);
        if (address == null) {
            return;
        }
        TlsHandshake.begin(
                context(socket),
                tls,
                HandshakeQueue.of(vertx),
                server.config.limits().handshakeTimeoutMs(),
                certificate -> begin(socket, address, certificate),
                failure -> {
                    server.admission.onHalfOpenEnded();
                    server.admission.onClosed(address);
                    if (!TlsErrorFormatter.isDisconnect(failure)) {
                        logRejection(
                                "tls",
                                "TLS handshake with the client at " + address + " failed: "
                                        + TlsErrorFormatter.describe(
                                                failure,
                                                server.config.port() == null
                                                        ? ""
                                                        : "; plaintext clients must use client.port",
                                                "; the client must trust the certificate of this port"));
                    }
                });
    }

    private static ChannelHandlerContext context(NetSocket socket) {
        return ((NetSocketInternal) socket).channelHandlerContext();
    }

    /** Counts the connection and returns the client's address, or null if the connection was rejected. */
    private @Nullable String admit(NetSocket socket, int bytes) {
        String address = socket.remoteAddress().hostAddress();
        String rejection = address == null ? "a client without an address" : server.admission.admit(address);
        if (rejection == null && address != null) {
            Reservation memory = server.memory.clients.tryReserveEssential(bytes);
            if (memory != null) {
                context(socket).channel().closeFuture().addListener(closed -> memory.close());
            } else {
                server.admission.onHalfOpenEnded();
                server.admission.onClosed(address);
                rejection = "The memory for connections is exhausted - closing a connection from " + address
                        + "; see 'latchkey memory', or increase the heap (-Xmx in jvm.options)";
            }
        }
        if (rejection != null) {
            logRejection("connections", rejection);
            server.alerts().raiseTransient("connections", rejection);
            socket.close();
        }
        return rejection == null ? address : null;
    }

    private void begin(NetSocket socket, String address, @Nullable ClientCertificate certificate) {
        ChannelHandlerContext ctx = context(socket);
        ZkConnection connection = new ZkConnection(
                this, ctx.channel(), address, socket.remoteAddress().port(), certificate);
        clients++;
        view().setHasClients(true);
        server.connections.add(connection);
        setDeadline(connection);
        // Replace Vert.x's handler, so that requests are decoded without a buffer object each and an idle client costs
        // 1 KB less.
        ctx.pipeline().replace(ctx.name(), "client-protocol", connection);
    }

    /** Returns whether new connections are about to be rejected. */
    boolean isNearlyFull() {
        AcceptedConnections accepted = AcceptedConnections.of(vertx);
        return server.memory.isNearlyFull(server.memory.clients)
                || (accepted != null
                        && accepted.descriptors().isNearlyFull()
                        && server.memory.isLargerPort(server.memory.clients));
    }

    /** Logs a rejection, with rate limiting. */
    void logRejection(String kind, String reason) {
        server.rejected();
        warn(kind, reason);
    }

    /** Logs a warning about a client that stays connected, with rate limiting. */
    void warn(String kind, String reason) {
        quietLog.warn(kind, reason);
    }

    void setDeadline(ZkConnection connection) {
        connection.setDeadlineTicks(ticks + 1 + server.config.limits().handshakeTimeoutMs() / sweepMs);
        openingOrClosing.add(connection);
    }

    /** Called once per connection, when it requests a session or closes without doing so. */
    void onHalfOpenEnded() {
        server.admission.onHalfOpenEnded();
    }

    void opened(ZkConnection connection) {
        openingOrClosing.remove(connection);
        ZkConnection before = bySession.put(connection.processor.sessionId(), connection);
        if (before != null) {
            before.close("the session moved to another connection");
        }
        server.sessionsChanged();
        connection.touch();
    }

    void openedReadOnly(ZkConnection connection) {
        opened(connection);
        readOnly.add(connection);
    }

    /** Called when a client with a session has authenticated. */
    void onAuthenticated() {
        server.sessionsChanged();
    }

    /** @param hadSession whether {@link #opened} was called for it */
    void leaving(ZkConnection connection, boolean hadSession) {
        watches.removeAll(connection.processor);
        lockEntries.removeAll(connection.processor);
        connection.processor.leave();
        if (hadSession) {
            bySession.remove(connection.processor.sessionId(), connection);
        }
        if (draining && bySession.isEmpty()) {
            drained.tryComplete();
        }
        setDeadline(connection);
    }

    void onClosed(ZkConnection connection) {
        openingOrClosing.remove(connection);
        written.remove(connection);
        waitingForCapacity.remove(connection);
        memory.forget(connection);
        waitingForMembers.remove(connection);
        waitingForLeader.remove(connection);
        readOnly.remove(connection);
        if (server.connections.remove(connection)) {
            traffic.closed();
            clients--;
            view().setHasClients(clients > 0);
            server.sessionsChanged();
            server.admission.onClosed(connection.address);
        }
    }

    // Turns.

    /**
     * Schedules the end of the connection's turn for after the current batch, because it has written output or may
     * accept more input.
     */
    void scheduleTurnEnd(ZkConnection connection) {
        written.add(connection);
    }

    void touched(ZkConnection connection) {
        touched.add(connection);
    }

    void waitForCapacity(ZkConnection connection) {
        waitingForCapacity.add(connection);
        view().setEager(true);
    }

    void waitForMembers(ZkConnection connection) {
        waitingForMembers.add(connection);
        view().setEager(true);
    }

    /** Calls {@link SessionHandshake#proceed} once the leader is known. */
    void waitForLeader(ZkConnection connection, SessionHandshake handshake) {
        waitingForLeader.put(connection, handshake);
    }

    /** An event loop without watches or lock waiters need not wake up for other clients' writes. */
    void turnEnded() {
        view().setEager(!watches.isEmpty()
                || !feeds().isEmpty()
                || !lockEntries.isEmpty()
                || !waitingForCapacity.isEmpty()
                || !waitingForMembers.isEmpty());
    }

    @Override
    public void beforeReply(Committed committed) {
        server.digests.note(committed.zxid(), committed.tree().digest());
        watches.fire(committed, view().tree());
        lockEntries.fire(committed);
        feeds().beforeReply(committed);
        List<Change> changes = committed.changes();
        for (int i = 0; i < changes.size(); i++) {
            switch (changes.get(i)) {
                case Change.OfNode _, Change.SessionOpened _ -> {}
                case Change.SessionAttached c -> {
                    ZkConnection old = bySession.get(c.session().id());
                    if (old != null && old.processor.attachment() != c.session().attachment()) {
                        old.close("the session moved to another connection");
                    }
                }
                case Change.SessionClosed c -> {
                    ZkConnection old = bySession.get(c.id());
                    if (old != null) {
                        ended.add(old);
                    }
                }
            }
        }
    }

    @Override
    public void onLost() {
        for (ZkConnection connection : connections()) {
            connection.close("this server lost its leader, or this event loop missed transactions");
        }
    }

    @Override
    public void onCaughtUp(ServerState state) {
        // Both would retain an outdated tree, with its deleted data, until the next read.
        rightsTree = null;
        readAuditCache.releaseTree();
        server.setLeading(state.leading());
        if (state.serving()) {
            List.copyOf(readOnly).forEach(connection -> connection.close("a leader is available again"));
        }
        reconnectAffectedClients();
        feeds().onCaughtUp(state);
        retryWaiting();
        notifyMembershipWaiters();
        if (state.inBroadcast()) {
            notifyLeaderWaiters();
        }
        endPendingTurns();
        for (ZkConnection connection : ended) {
            if (!connection.processor.order.endsSession()) {
                connection.close("the session has expired or was closed");
            }
        }
        ended.clear();
        turnEnded();
    }

    /**
     * A watch on an unreadable znode is silent, so a lock waiter would block its queue and a cache would stay outdated.
     * The protocol has no event for a permission change, but clients authenticate and read again when they reconnect.
     */
    private void reconnectAffectedClients() {
        AccessPolicy before = watchedPolicy;
        watchedPolicy = access.of(view().tree());
        if (watchedPolicy == before) {
            return;
        }
        for (ZkConnection connection : List.copyOf(bySession.values())) {
            connection.processor.auth.recheck(watchedPolicy);
            Caller caller = connection.processor.caller();
            if (connection.isOpen()
                    && !watches.isEmpty()
                    && !ClientPortAuthorizer.bypassesRoles(caller)
                    && watchedPolicy.changesClientVisibility(
                            before, ClientPortAuthorizer.identity(caller), watches.pathsOf(connection.processor))) {
                connection.closeAfterReplies("the permissions for a watched znode have changed");
            }
        }
    }

    private void retryWaiting() {
        for (int left = waitingForCapacity.size(); left > 0 && !waitingForCapacity.isEmpty(); left--) {
            ZkConnection connection = waitingForCapacity.iterator().next();
            waitingForCapacity.remove(connection);
            connection.processor.order.retry();
        }
    }

    private void notifyMembershipWaiters() {
        if (!waitingForMembers.isEmpty() && server.reconfigurations.membership.isSettled(view().tree())) {
            written.addAll(waitingForMembers);
            waitingForMembers.clear();
        }
    }

    private void notifyLeaderWaiters() {
        List<SessionHandshake> waiting = List.copyOf(waitingForLeader.values());
        waitingForLeader.clear();
        waiting.forEach(SessionHandshake::proceed);
    }

    private void endPendingTurns() {
        while (!written.isEmpty()) {
            List<ZkConnection> turn = new ArrayList<>(written);
            written.clear();
            for (ZkConnection connection : turn) {
                connection.endTurn();
            }
        }
    }

    private void sweep() {
        ticks++;
        for (ZkConnection connection : List.copyOf(openingOrClosing)) {
            if (connection.deadlineTicks() <= ticks) {
                connection.abandon();
            }
        }
        memory.sweep(this::connections, sweepMs);
        retryWaiting();
        feeds().heartbeat();
        endPendingTurns();
        reportHeartbeats();
        view().catchUp();
        policy(); // Keeps an idle loop from retaining the tree of its last read.
        server.unrestoredWatches.removeEndedSessions(view().tree());
        if (ticks % (AuditEventRecorder.FLUSH_MS / sweepMs) == 0) {
            flushTokenUsage();
        }
    }

    private void flushTokenUsage() {
        PasswordChecker signIns = server.signIn.passwords();
        if (signIns != null && !policy().isOpen()) {
            signIns.tokens().flush(view());
        }
    }

    /** Records that a credential is in use. */
    void recordUse(Authentication authentication) {
        PasswordChecker signIns = server.signIn.passwords();
        if (signIns != null) {
            signIns.tokens().recordUse(authentication, WallClock.nowMs());
        }
    }

    private void reportHeartbeats() {
        if (touched.isEmpty()) {
            return;
        }
        long[] ids = new long[touched.size()];
        for (int i = 0; i < ids.length; i++) {
            ZkConnection connection = touched.get(i);
            connection.untouched();
            ids[i] = connection.processor.sessionId();
        }
        touched.clear();
        server.engine.touch(ids);
    }
}
