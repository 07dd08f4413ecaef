package io.latchkey.server.peer;

import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.EventLoopTurnRunner;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.security.tls.HandshakeFailureLog;
import io.latchkey.server.security.tls.InboundHandshakes;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.zab.runtime.PeerTransport;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Peer links over TCP, one per pair of servers. A connection becomes a link after a handshake that compares protocol
 * version, cluster name and IDs, and proves knowledge of the shared secret if there is one. With TLS, both sides
 * present a certificate first.
 *
 * <p>Each server dials every known server that it has no link to, so a server can join before its address is known. If
 * two servers dial each other simultaneously, only one connection becomes the link: the higher ID rejects the incoming
 * connection while it has a link or a handshake in progress, and a server that gets a link abandons its own attempt. If
 * both handshakes complete anyway, the connection dialed by the higher ID wins.
 *
 * <p>All work, including the listener's callbacks, runs on one event loop.
 */
public final class VertxPeerTransport implements PeerTransport {
    private static final Logger log = LoggerFactory.getLogger(VertxPeerTransport.class);
    private static final long CLOSE_SECONDS = 3;
    private static final long GOSSIP_INTERVAL_MS = 50;

    private final Vertx vertx;
    private final PeerConfig config;
    private final Context loop;
    private final @Nullable ServerTls tls;
    private final NetServer server;
    private final NetClient client;
    private final RateLimitedLogger quietLog = new RateLimitedLogger(log, System::nanoTime);
    private final ActiveAlerts alerts = new ActiveAlerts();
    private final PeerHandshake handshake;
    private final PeerDialers dialers;
    private final PeerLinkRegistry links;
    private final DuplicateServerIdDetector duplicateIds;
    private @Nullable PeerAcceptor acceptor;
    private long statusTimer = -1;
    private long gossipTimer = -1;

    private VertxPeerTransport(Vertx vertx, PeerConfig config, Context loop, @Nullable ServerTls tls) {
        this.vertx = vertx;
        this.config = config;
        this.loop = loop;
        this.tls = tls;
        handshake = new PeerHandshake(config, new SecureRandom());
        dialers = new PeerDialers(config);
        duplicateIds = new DuplicateServerIdDetector(config.self(), quietLog, System::nanoTime);
        links = new PeerLinkRegistry(config, loop, quietLog, dialers, duplicateIds);
        server = vertx.createNetServer(serverOptions());
        client = vertx.createNetClient(clientOptions());
    }

    /**
     * Listens for peers and rejects them until {@link #start}. The calling context, if any, becomes the event loop of
     * the links.
     *
     * @return a future that fails with an IOException naming the address if it cannot be bound
     */
    public static Future<VertxPeerTransport> open(Vertx vertx, PeerConfig config) {
        Context loop = vertx.getOrCreateContext();
        Promise<VertxPeerTransport> opened = Promise.promise();
        loop.runOnContext(ignored -> vertx.executeBlocking(() -> readCertificates(config))
                .compose(tls -> new VertxPeerTransport(vertx, config, loop, tls).listen())
                .onSuccess(transport -> transport.watchCertificates())
                .onComplete(opened));
        return opened.future();
    }

    private static @Nullable ServerTls readCertificates(PeerConfig config) throws IOException {
        PeerCredentials.Tls files = config.credentials().tls();
        return files == null ? null : ServerTls.load(files.port());
    }

    private void watchCertificates() {
        if (tls != null) {
            tls.watch(vertx, "peer");
        }
    }

    /** Returns the port's TLS configuration, or null for plaintext links. Thread-safe. */
    public @Nullable ServerTls tls() {
        return tls;
    }

    /** Returns the alerts about the links. Thread-safe. */
    public List<String> alerts() {
        return Stream.concat(alerts.active().stream(), duplicateIds.alerts().stream())
                .toList();
    }

    private Future<VertxPeerTransport> listen() {
        int port = config.address().port();
        return server.connectHandler(this::accept)
                .exceptionHandler(failure -> {}) // A failed TLS handshake, which is logged with its address.
                .listen(port, config.bindAddress())
                .<VertxPeerTransport>map(this)
                .recover(e -> Future.failedFuture(new IOException(
                        "cannot listen for peers at " + new PeerAddress(config.bindAddress(), port) + ": "
                                + FrameSocket.reason(e) + " (server " + config.self() + " of peers.servers)",
                        e)));
    }

    @Override
    public void start(Listener listener) {
        loop.runOnContext(ignored -> {
            links.listen(listener);
            acceptor = new PeerAcceptor();
            dialers.start(new PeerDialer.DialerContext(
                    vertx, client, handshake, links, quietLog, alerts, duplicateIds, new SecureRandom(), tls));
        });
    }

    /** Starts the periodic exchange of statuses with the peers. Thread-safe. */
    public void startStatusExchange(PeerStatus status) {
        loop.runOnContext(ignored -> {
            vertx.cancelTimer(statusTimer);
            links.startStatusExchange(status);
            statusTimer = vertx.setPeriodic(config.timing().status(), fired -> links.sendStatus());
        });
    }

    /** Starts exchanging gossip with the peers, several times per second. Thread-safe. */
    public void startGossip(PeerGossip gossip) {
        loop.runOnContext(ignored -> {
            vertx.cancelTimer(gossipTimer);
            links.startGossip(gossip);
            gossipTimer = vertx.setPeriodic(GOSSIP_INTERVAL_MS, fired -> links.sendGossip());
        });
    }

    /**
     * Completes on the calling context once this server has received the gossip that was pending on any serving server
     * at the time of the call. Thread-safe.
     *
     * @return a future that fails with a {@link TimeoutException} if a server does not respond for ten seconds
     */
    public Future<Void> syncGossip() {
        Promise<Void> synced = ((ContextInternal) vertx.getOrCreateContext()).promise();
        loop.runOnContext(
                ignored -> Future.fromCompletionStage(links.syncGossip()).onComplete(synced));
        return synced.future();
    }

    private void accept(NetSocket socket) {
        if (acceptor == null) {
            socket.close();
        } else {
            acceptor.accept(socket);
            FrameSocket.closeWhenRevoked(socket, tls);
        }
    }

    /**
     * Applies a membership change. Links to servers that left or moved are closed after a delay, so that those servers
     * can learn of the change. A server that still needs a link dials again.
     */
    @Override
    public void peersChanged(Map<Integer, String> addressById) {
        Map<Integer, PeerAddress> addresses = new TreeMap<>();
        addressById.forEach((id, text) -> {
            PeerAddress address = text.isEmpty() ? null : address(id, text);
            if (address != null) {
                addresses.put(id, address);
            }
        });
        Set<Integer> members = Set.copyOf(addressById.keySet());
        loop.runOnContext(ignored ->
                dialers.onMembershipChanged(members, addresses, links::isUp).forEach(this::closeLater));
    }

    private void closeLater(int peer, PeerAddress former) {
        long number = links.numberOf(peer);
        vertx.setTimer(config.timing().linger(), fired -> {
            // A server that catches up replays old memberships, so the peer may be a member again.
            if (!dialers.isAt(peer, former)) {
                links.reset(peer, number, "the server was removed from the cluster or changed its address");
            }
        });
    }

    private @Nullable PeerAddress address(int id, String text) {
        try {
            PeerAddress address = MemberAddress.parse(text).peers();
            if (config.credentials().allows(address.host())) {
                return address;
            }
            log.error(
                    "not connecting to server {} at {} because peer authentication is not configured. Set peers.cluster"
                            + " and either peers.secretFile or peers.tlsCertificate",
                    id,
                    address);
        } catch (IllegalArgumentException e) {
            log.error("not connecting to server {} because its address \"{}\" is invalid", id, text);
        }
        return null;
    }

    /** Lets the event loop of the links run the engine's turn when frames arrive. */
    @Override
    public boolean defer(Runnable turn) {
        return EventLoopTurnRunner.defer(loop, turn);
    }

    @Override
    public void send(int peer, long link, List<byte[]> frames) {
        links.send(peer, link, frames);
    }

    @Override
    public void reset(int peer, long link) {
        loop.runOnContext(ignored -> links.reset(peer, link, "closed by this server"));
    }

    /** Closes all links. The listener is not called again. Blocks until done, unless called on an event loop. */
    @Override
    public void close() {
        Promise<Void> closed = Promise.promise();
        loop.runOnContext(ignored -> closeAll().onComplete(closed));
        if (Context.isOnEventLoopThread()) {
            return;
        }
        try {
            closed.future().toCompletionStage().toCompletableFuture().get(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            log.warn("cannot close peer connections cleanly: {}", e.toString());
        }
    }

    private Future<Void> closeAll() {
        vertx.cancelTimer(statusTimer);
        vertx.cancelTimer(gossipTimer);
        dialers.stop();
        if (acceptor != null) {
            acceptor.close();
            acceptor = null;
        }
        links.close();
        return Future.join(server.close(), client.close()).mapEmpty();
    }

    /** With TLS, the dialer must present a certificate signed by the CA. */
    private NetServerOptions serverOptions() {
        NetServerOptions options = new NetServerOptions();
        options.setTcpNoDelay(true).setTcpKeepAlive(true).setReuseAddress(true);
        if (tls != null) {
            tls.configureServer(
                            options,
                            new InboundHandshakes(
                                    new HandshakeFailureLog("the peer", failure -> FrameSocket.explain(failure, tls)),
                                    null))
                    .setSslHandshakeTimeout(config.timing().handshake())
                    .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        }
        return options;
    }

    /** With TLS, the dialed server must present a certificate that is signed by the CA and names the dialed host. */
    private NetClientOptions clientOptions() {
        NetClientOptions options = new NetClientOptions();
        options.setTcpNoDelay(true)
                .setTcpKeepAlive(true)
                .setConnectTimeout(config.timing().connect());
        if (tls != null) {
            tls.configureClient(options)
                    .setSslHandshakeTimeout(config.timing().handshake())
                    .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        }
        return options;
    }

    /**
     * Accepts connections that pass the handshake. Concurrent handshakes are limited and the oldest is evicted, so that
     * idle unauthenticated connections cannot lock a peer out. Confined to the event loop of the links.
     */
    final class PeerAcceptor {
        static final int PENDING_MAX = 64;

        private final SequencedSet<PendingConnection> pending = new LinkedHashSet<>();

        void accept(NetSocket socket) {
            if (pending.size() >= PENDING_MAX) {
                PendingConnection oldest = pending.getFirst();
                oldest.dismiss();
                quietLog.warn(
                        "crowd",
                        PENDING_MAX + " handshakes are pending on the peer port; closing the oldest connection");
            }
            pending.add(new PendingConnection(socket));
        }

        /**
         * Returns whether to reject the peer's connection because a link or handshake with it already exists. Only the
         * server with the higher ID does this.
         */
        private boolean isDuplicate(int peer) {
            return peer < config.self() && (links.isUp(peer) || dialers.isInHandshake(peer));
        }

        void close() {
            List.copyOf(pending).forEach(PendingConnection::dismiss);
        }

        /** One incoming connection, from hello to ready. */
        private final class PendingConnection implements FrameSocket.Listener {
            private final FrameSocket socket;
            private final long timer;
            private HandshakeMessage.@Nullable Hello hello;
            private HandshakeMessage.@Nullable Welcome welcome;

            PendingConnection(NetSocket accepted) {
                socket = new FrameSocket(accepted, HandshakeCodec.MESSAGE_BYTES_MAX, this);
                timer = vertx.setTimer(config.timing().handshake(), t -> {
                    dismiss();
                    warn("the handshake timed out after " + config.timing().handshake() + " ms");
                });
            }

            @Override
            public void onFrame(byte[] frame, boolean isStatus) throws ProtocolException {
                HandshakeMessage message = HandshakeCodec.decode(frame);
                if (hello == null && message instanceof HandshakeMessage.Hello first) {
                    answer(first);
                } else if (hello != null && welcome != null && message instanceof HandshakeMessage.Ready ready) {
                    finish(hello, welcome, ready);
                } else {
                    throw new ProtocolException("handshake messages arrived out of order");
                }
            }

            private void answer(HandshakeMessage.Hello first) {
                PeerHandshake.Rejection rejection = handshake.check(first, dialers.knows(first.from()));
                if (rejection != null) {
                    refuse(rejection);
                    return;
                }
                if (isDuplicate(first.from())) {
                    if (links.isUp(first.from())) {
                        duplicateIds.rejected(first.from(), socket.remote);
                    }
                    rejectDuplicate();
                    return;
                }
                HandshakeMessage.Welcome answer = handshake.welcome(first);
                hello = first;
                welcome = answer;
                socket.send(HandshakeCodec.encode(answer));
            }

            private void finish(
                    HandshakeMessage.Hello first, HandshakeMessage.Welcome answer, HandshakeMessage.Ready ready) {
                PeerSecret secret = handshake.secret(first, answer);
                if (!PeerSecret.constantTimeEquals(secret.dialerProof(), ready.proof())) {
                    refuse(new PeerHandshake.Rejection(
                            RejectReason.PROOF, "authentication failed: peers.secret differs"));
                    return;
                }
                leave();
                links.add(
                        first.from(),
                        socket,
                        new PeerHandshake.LinkParameters(secret.fromDialer(), secret.fromAcceptor()));
            }

            /** Rejects without a warning, because both servers dialed and the other connection wins. */
            private void rejectDuplicate() {
                leave();
                PeerHandshake.Rejection linked = new PeerHandshake.Rejection(RejectReason.LINKED, "already connected");
                socket.sendAndClose(HandshakeCodec.encode(handshake.rejectionError(linked)));
            }

            private void refuse(PeerHandshake.Rejection rejection) {
                leave();
                socket.sendAndClose(HandshakeCodec.encode(handshake.rejectionError(rejection)));
                if (rejection.reason() == RejectReason.VERSION) {
                    quietLog.error("version", describeRejection(rejection.detail()));
                } else {
                    warn(rejection.detail());
                }
            }

            @Override
            public void onLost(Throwable cause) {
                leave();
                // A peer that already has a link just closes the connection, as does a port probe.
                if (hello != null || !FrameSocket.isClosedByPeer(cause)) {
                    warn(FrameSocket.reason(cause));
                }
            }

            void dismiss() {
                leave();
                socket.destroy();
            }

            private void leave() {
                pending.remove(this);
                vertx.cancelTimer(timer);
            }

            private void warn(String reason) {
                quietLog.warn("stranger", describeRejection(reason));
            }

            private String describeRejection(String reason) {
                return "rejected a connection to the peer port from " + socket.remoteHost() + ": " + reason;
            }
        }
    }
}
