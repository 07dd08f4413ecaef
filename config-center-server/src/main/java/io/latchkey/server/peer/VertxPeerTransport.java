package io.latchkey.server.peer;

import io.latchkey.server.common.EventLoopTurnRunner;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.peer.HandshakeMessage.Refusal;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.zab.runtime.PeerTransport;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Links over TCP, one for each two servers. A connection becomes a link after a handshake in which both sides compare
 * protocol version, cluster and ids, and prove that they know the shared secret if there is one; under TLS, both have
 * shown a certificate before that.
 *
 * <p>Each server dials all servers that it knows and has no link to. So a server can join although nobody knows its
 * address yet. When two dial each other at once, only one connection becomes the link: the server with the higher id
 * turns the other one away while it has a link or is in a handshake, and a server that gets a link drops its own
 * attempt. If both connections pass the handshake nevertheless, the connection that the higher id has dialed stays.
 *
 * <p>Everything happens on one event loop; the listener is called there.
 */
public final class VertxPeerTransport implements PeerTransport {
    private static final Logger log = LoggerFactory.getLogger(VertxPeerTransport.class);
    private static final long CLOSE_SECONDS = 3;
    private static final long NEWS_MS = 50;

    private final Vertx vertx;
    private final PeerConfig config;
    private final Context loop;
    private final @Nullable ServerTls tls;
    private final NetServer server;
    private final NetClient client;
    private final RateLimitedLogger quietLog = new RateLimitedLogger(log, System::nanoTime);
    private final PeerHandshake handshake;
    private final PeerDialers dialers;
    private final PeerLinkRegistry links;
    private final DuplicateServerIdDetector namesakes;
    private @Nullable PeerAcceptor acceptor;
    private long statusTimer = -1;
    private long newsTimer = -1;

    private VertxPeerTransport(Vertx vertx, PeerConfig config, Context loop, @Nullable ServerTls tls) {
        this.vertx = vertx;
        this.config = config;
        this.loop = loop;
        this.tls = tls;
        handshake = new PeerHandshake(config, new SecureRandom());
        dialers = new PeerDialers(config);
        namesakes = new DuplicateServerIdDetector(config.self(), quietLog, System::nanoTime);
        links = new PeerLinkRegistry(config, loop, quietLog, dialers, namesakes);
        server = vertx.createNetServer(accepting());
        client = vertx.createNetClient(dialing());
    }

    /**
     * Listens for peers, and turns all of them away until {@link #start}. The calling context, if there is one, is the
     * loop of the links.
     *
     * @return fails with an IOException that names the address when it cannot listen there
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
        PeerCredentials.Tls files = config.trust().tls();
        return files == null ? null : ServerTls.load(files.port());
    }

    private String explain(Throwable failure) {
        String why = FrameSocket.reason(failure);
        return tls == null ? why : tls.explain(why);
    }

    private void watchCertificates() {
        if (tls != null) {
            tls.watch(vertx);
        }
    }

    /** The certificates of this port and of its peers' authorities; null for links in clear. Any thread. */
    public @Nullable ServerTls tls() {
        return tls;
    }

    /** What people should know of the links, a sentence each. Any thread. */
    public List<String> attention() {
        return namesakes.found();
    }

    private Future<VertxPeerTransport> listen() {
        int port = config.address().port();
        return server.connectHandler(this::accept)
                .exceptionHandler(this::refused)
                .listen(port, config.bindAddress())
                .<VertxPeerTransport>map(this)
                .recover(e -> Future.failedFuture(new IOException(
                        "cannot listen for peers at " + new PeerAddress(config.bindAddress(), port) + ": "
                                + FrameSocket.reason(e) + " (server " + config.self() + " of peers.servers)",
                        e)));
    }

    /** Says nothing of programs that only look whether the port is open. */
    private void refused(Throwable failure) {
        String why = explain(failure);
        if (!why.equals(FrameSocket.CLOSED)) {
            quietLog.warn("stranger", "rejected a connection to the peer port: TLS: " + why);
        }
    }

    @Override
    public void start(Listener listener) {
        loop.runOnContext(ignored -> {
            links.listen(listener);
            acceptor = new PeerAcceptor();
            dialers.start(new PeerDialer.Context(
                    vertx, client, handshake, links, quietLog, namesakes, new SecureRandom(), tls));
        });
    }

    /**
     * Starts to exchange statuses with the peers: from time to time this server sends its own, and gets theirs. Any
     * thread.
     */
    public void exchange(PeerStatus status) {
        loop.runOnContext(ignored -> {
            vertx.cancelTimer(statusTimer);
            links.exchange(status);
            statusTimer = vertx.setPeriodic(config.timing().status(), fired -> links.tell());
        });
    }

    /** Starts to exchange news with the peers, several times a second. Any thread. */
    public void share(PeerGossip news) {
        loop.runOnContext(ignored -> {
            vertx.cancelTimer(newsTimer);
            links.share(news);
            newsTimer = vertx.setPeriodic(NEWS_MS, fired -> links.tellNews());
        });
    }

    private void accept(NetSocket socket) {
        if (acceptor == null) {
            socket.close();
        } else {
            acceptor.accept(socket);
        }
    }

    /**
     * The ensemble has changed. Links to servers that have left or moved are closed after a while, so that these
     * servers can still learn of the change. A server that still needs a link dials again.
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
        loop.runOnContext(ignored -> {
            for (int peer : dialers.changed(members, addresses, links::up)) {
                long number = links.numberOf(peer);
                vertx.setTimer(
                        config.timing().farewell(),
                        fired -> links.reset(
                                peer, number, "the server was removed from the cluster or changed its address"));
            }
        });
    }

    private @Nullable PeerAddress address(int id, String text) {
        try {
            PeerAddress address = MemberAddress.parse(text).peers();
            if (config.trust().allows(address.host())) {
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

    /** When frames come over a link, the loop of the links may do the engine's turn itself. */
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

    /**
     * Closes all links; the listener is not called any more. Waits until that is done, unless it is called on an event
     * loop.
     */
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
        vertx.cancelTimer(newsTimer);
        dialers.stop();
        if (acceptor != null) {
            acceptor.close();
            acceptor = null;
        }
        links.close();
        return Future.join(server.close(), client.close()).mapEmpty();
    }

    /** With TLS, the one who connects must show a certificate that the authority has signed. */
    private NetServerOptions accepting() {
        NetServerOptions options = new NetServerOptions();
        options.setTcpNoDelay(true).setTcpKeepAlive(true).setReuseAddress(true);
        if (tls != null) {
            tls.on(options)
                    .setSslHandshakeTimeout(config.timing().handshake())
                    .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        }
        return options;
    }

    /**
     * With TLS, the dialed server must show a certificate that the authority has signed and that names the dialed host.
     */
    private NetClientOptions dialing() {
        NetClientOptions options = new NetClientOptions();
        options.setTcpNoDelay(true)
                .setTcpKeepAlive(true)
                .setConnectTimeout(config.timing().connect());
        if (tls != null) {
            tls.dialing(options)
                    .setSslHandshakeTimeout(config.timing().handshake())
                    .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        }
        return options;
    }

    /**
     * Accepts connections that pass the handshake. Only a few may be in the handshake at a time. When there are too
     * many, the oldest one is closed, so that strangers who only connect can't keep a peer out. Belongs to the loop of
     * the links.
     */
    final class PeerAcceptor {
        static final int PENDING_MAX = 64;

        private final Set<PendingConnection> pending = new LinkedHashSet<>();

        void accept(NetSocket socket) {
            if (pending.size() >= PENDING_MAX) {
                PendingConnection oldest = pending.iterator().next();
                oldest.dismiss();
                quietLog.warn(
                        "crowd",
                        PENDING_MAX + " handshakes are pending on the peer port; closing the oldest connection");
            }
            pending.add(new PendingConnection(socket));
        }

        /**
         * Whether to turn away a connection that this peer has dialed, because this server already has a link to it, or
         * is in a handshake with it. Only the server with the higher id does this.
         */
        private boolean isTaken(int peer) {
            return peer < config.self() && (links.up(peer) || dialers.isInHandshake(peer));
        }

        void close() {
            List.copyOf(pending).forEach(PendingConnection::dismiss);
        }

        /** One connection, from hello to ready. */
        private final class PendingConnection implements FrameSocket.Listener {
            private final FrameSocket socket;
            private final long timer;
            private HandshakeMessage.@Nullable Hello hello;
            private HandshakeMessage.@Nullable Welcome welcome;

            PendingConnection(NetSocket accepted) {
                socket = new FrameSocket(accepted, HandshakeCodec.MESSAGE_BYTES_MAX, this);
                timer = vertx.setTimer(config.timing().handshake(), t -> {
                    dismiss();
                    complain("the handshake timed out after " + config.timing().handshake() + " ms");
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
                if (isTaken(first.from())) {
                    if (links.up(first.from())) {
                        namesakes.turnedAway(first.from(), socket.remote);
                    }
                    turnAway();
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
                if (!PeerSecret.same(secret.dialerProof(), ready.proof())) {
                    refuse(new PeerHandshake.Rejection(Refusal.PROOF, "authentication failed: peers.secret differs"));
                    return;
                }
                leave();
                links.add(
                        first.from(),
                        socket,
                        new PeerHandshake.Terms(answer.version(), secret.fromDialer(), secret.fromAcceptor()));
            }

            /** Refuses without a warning: both servers have dialed, and the other connection stays. */
            private void turnAway() {
                leave();
                PeerHandshake.Rejection linked = new PeerHandshake.Rejection(Refusal.LINKED, "already connected");
                socket.sendAndClose(HandshakeCodec.encode(handshake.refused(linked)));
            }

            private void refuse(PeerHandshake.Rejection rejection) {
                leave();
                socket.sendAndClose(HandshakeCodec.encode(handshake.refused(rejection)));
                complain(rejection.detail());
            }

            @Override
            public void onLost(String why) {
                leave();
                // A peer that has a link by now just closes the connection. So does a program that only checks whether
                // the port is open.
                if (hello != null || !why.equals(FrameSocket.CLOSED)) {
                    complain(why);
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

            private void complain(String why) {
                quietLog.warn(
                        "stranger", "rejected a connection to the peer port from " + socket.remoteHost() + ": " + why);
            }
        }
    }
}
