package io.latchkey.server.peer;

import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.security.tls.ServerTls;
import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Dials one peer until a link exists, whichever side established it, and again whenever the link is lost. Retries use
 * exponential backoff. A link that drops immediately does not reset the backoff. Confined to the event loop of the
 * links.
 */
final class PeerDialer {
    private final DialerContext context;
    private final PeerConfig config;
    private final int peer;
    final List<PeerAddress> addresses;
    private int dialed;
    private int waitMs;
    private Stage stage = Stage.WAITING;
    private long timer = -1;
    private @Nullable DialAttempt attempt;

    private enum Stage {
        WAITING,
        CONNECTING,
        HANDSHAKE,
        LINKED,
        STOPPED
    }

    /** @param addresses the peer's candidate addresses, tried in rotation; not empty */
    PeerDialer(DialerContext context, PeerConfig config, int peer, List<PeerAddress> addresses) {
        this.context = context;
        this.config = config;
        this.peer = peer;
        this.addresses = List.copyOf(addresses);
        this.waitMs = config.timing().retryMin();
    }

    /**
     * The state shared by all dialers of a server.
     *
     * @param tls null for plaintext
     */
    record DialerContext(
            Vertx vertx,
            NetClient client,
            PeerHandshake handshake,
            PeerLinkRegistry links,
            RateLimitedLogger log,
            ActiveAlerts alerts,
            DuplicateServerIdDetector duplicateIds,
            RandomGenerator random,
            @Nullable ServerTls tls) {}

    /**
     * Starts dialing. The server with the higher ID dials slightly earlier, so that two servers rarely dial
     * simultaneously.
     */
    void start() {
        if (peer < config.self()) {
            dial();
        } else {
            waitMs = config.timing().retryMax();
            dialLater();
        }
    }

    /** Returns whether this dialer has a handshake in progress. */
    boolean isInHandshake() {
        return stage == Stage.HANDSHAKE;
    }

    /** Abandons any attempt in progress, because a link now exists. */
    void linkUp() {
        context.log().reset(warningKey());
        context.alerts().clear(warningKey());
        leave(Stage.LINKED);
    }

    /**
     * Handles the loss of the link.
     *
     * @param lasted whether the link was up long enough to reset the backoff
     */
    void linkDown(boolean lasted) {
        if (stage == Stage.STOPPED) {
            return;
        }
        if (lasted) {
            waitMs = peer < config.self()
                    ? config.timing().retryMin()
                    : config.timing().retryMax();
        }
        dialLater();
    }

    void stop() {
        leave(Stage.STOPPED);
    }

    private void leave(Stage next) {
        stage = next;
        context.vertx().cancelTimer(timer);
        DialAttempt unfinished = attempt;
        attempt = null;
        if (unfinished != null) {
            unfinished.abandon();
        }
    }

    private void dial() {
        stage = Stage.CONNECTING;
        PeerAddress address = addresses.get(dialed++ % addresses.size());
        context.client().connect(address.port(), address.host()).onComplete(connected -> {
            if (connected.succeeded()) {
                onConnected(connected.result(), address);
            } else if (stage == Stage.CONNECTING) {
                notConnected(address, connected.cause());
            }
        });
    }

    private void onConnected(NetSocket socket, PeerAddress address) {
        if (stage == Stage.CONNECTING) {
            stage = Stage.HANDSHAKE;
            attempt = new DialAttempt(socket, address);
            FrameSocket.closeWhenRevoked(socket, context.tls());
        } else {
            socket.close();
        }
    }

    private void notConnected(PeerAddress address, Throwable failure) {
        String absent = unreachableReason(failure);
        if (absent == null) {
            failed(address, failure);
        } else {
            context.log()
                    .warnIfPersistent(
                            warningKey(), "cannot connect to server " + peer + " at " + address + ": " + absent);
            dialLater();
        }
    }

    /**
     * Explains why an address was unreachable and what to do, because exception messages only name system calls.
     * Returns null if the connection succeeded and the failure has another cause.
     */
    private static @Nullable String unreachableReason(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof UnknownHostException) {
                return "unknown host. Check peers.servers, DNS and /etc/hosts";
            } else if (each instanceof ConnectTimeoutException || each instanceof NoRouteToHostException) {
                return "no response. Check that the host is running, and check the network and firewalls";
            } else if (each instanceof ConnectException) {
                return "connection refused. Check that the server is running";
            }
        }
        return null;
    }

    private void onRejected(PeerAddress address) {
        context.log()
                .warnIfPersistent(
                        warningKey(),
                        "server " + peer + " at " + address
                                + " keeps closing connections from this server. If it is not still starting, check its log");
        dialLater();
    }

    private void failed(PeerAddress address, Throwable cause) {
        context.log()
                .warn(
                        warningKey(),
                        "handshake with server " + peer + " at " + address + " failed: "
                                + FrameSocket.explain(cause, context.tls()));
        dialLater();
    }

    private void onVersionMismatch(PeerAddress address, ProtocolVersions versions) {
        String message = "cannot connect to server " + peer + " at " + address + ": " + versions.describeMismatch();
        context.log().error(warningKey(), message);
        context.alerts().raiseTransient(warningKey(), message);
        dialLater();
    }

    /** Returns the key of this dialer's warnings and alerts. */
    private String warningKey() {
        return "dial " + peer;
    }

    private void dialLater() {
        leave(Stage.WAITING);
        // Add jitter, so that servers that start together do not dial simultaneously.
        int delayMs = waitMs / 2 + 1 + context.random().nextInt(waitMs);
        timer = context.vertx().setTimer(delayMs, fired -> dial());
        waitMs = Math.min(2 * waitMs, config.timing().retryMax());
    }

    /** One connection attempt, from hello to ready. */
    private final class DialAttempt implements FrameSocket.Listener {
        private final FrameSocket socket;
        private final PeerAddress address;
        private final HandshakeMessage.Hello hello = context.handshake().hello(peer);
        private final long timeoutTimer;

        DialAttempt(NetSocket connected, PeerAddress address) {
            this.address = address;
            socket = new FrameSocket(connected, HandshakeCodec.MESSAGE_BYTES_MAX, this);
            int timeoutMs = config.timing().handshake();
            timeoutTimer = context.vertx().setTimer(timeoutMs, t -> {
                socket.destroy();
                onLost(new TimeoutException("the handshake timed out after " + timeoutMs + " ms"));
            });
            socket.send(HandshakeCodec.encode(hello));
        }

        @Override
        public void onFrame(byte[] frame, boolean isStatus) throws ProtocolException {
            HandshakeMessage response = HandshakeCodec.decode(frame);
            if (response instanceof HandshakeMessage.Rejected refused && refused.reason() == RejectReason.LINKED) {
                // Normal when both sides dial at once. The other connection will become the link.
                context.vertx().cancelTimer(timeoutTimer);
                socket.destroy();
                context.duplicateIds().rejectedBy(peer);
                waitMs = config.timing().retryMax();
                dialLater();
                return;
            }
            if (response instanceof HandshakeMessage.Rejected refused && refused.reason() == RejectReason.VERSION) {
                onVersionMismatch(address, refused.versions());
                return;
            }
            HandshakeMessage.Welcome welcome = context.handshake().verifyWelcome(hello, response);
            PeerSecret secret = context.handshake().secret(hello, welcome);
            context.vertx().cancelTimer(timeoutTimer);
            socket.send(HandshakeCodec.encode(new HandshakeMessage.Ready(secret.dialerProof())));
            attempt = null;
            context.links()
                    .add(peer, socket, new PeerHandshake.LinkParameters(secret.fromAcceptor(), secret.fromDialer()));
        }

        @Override
        public void onLost(Throwable cause) {
            context.vertx().cancelTimer(timeoutTimer);
            attempt = null;
            if (FrameSocket.isClosedByPeer(cause)) {
                onRejected(address);
            } else {
                failed(address, cause);
            }
        }

        void abandon() {
            context.vertx().cancelTimer(timeoutTimer);
            socket.destroy();
        }
    }
}
