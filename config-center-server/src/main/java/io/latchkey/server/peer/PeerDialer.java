package io.latchkey.server.peer;

import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.peer.HandshakeMessage.Refusal;
import io.latchkey.server.security.tls.ServerTls;
import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Dials one peer until there is a link, no matter which side has made it, and again when the link is lost. The pauses
 * between attempts are short at first and get longer. A link that is lost at once does not count as success, so the
 * pauses still get longer. Belongs to the loop of the links.
 */
final class PeerDialer {
    private final Context context;
    private final PeerConfig config;
    private final int peer;
    final List<PeerAddress> addresses;
    private int dialed;
    private int waitMs;
    private Stage stage = Stage.WAITING;
    private long timer = -1;
    private @Nullable Attempt attempt;

    private enum Stage {
        WAITING,
        CONNECTING,
        HANDSHAKE,
        LINKED,
        STOPPED
    }

    /** @param addresses where the peer may be, to be tried in turns; not empty */
    PeerDialer(Context context, PeerConfig config, int peer, List<PeerAddress> addresses) {
        this.context = context;
        this.config = config;
        this.peer = peer;
        this.addresses = List.copyOf(addresses);
        this.waitMs = config.timing().retryMin();
    }

    /**
     * What all dialers of a server share.
     *
     * @param tls null for connections in clear
     */
    record Context(
            Vertx vertx,
            NetClient client,
            PeerHandshake handshake,
            PeerLinkRegistry links,
            RateLimitedLogger log,
            DuplicateServerIdDetector namesakes,
            RandomGenerator random,
            @Nullable ServerTls tls) {
        String explain(String why) {
            return tls == null ? why : tls.explain(why);
        }
    }

    /**
     * If two servers know each other, the one with the higher id dials a little earlier. So they rarely dial at the
     * same time.
     */
    void start() {
        if (peer < config.self()) {
            dial();
        } else {
            waitMs = config.timing().retryMax();
            dialLater();
        }
    }

    /** Whether a connection of this dialer is in the middle of a handshake. */
    boolean isInHandshake() {
        return stage == Stage.HANDSHAKE;
    }

    /** There is a link, so an attempt that is under way is given up. */
    void linkUp() {
        context.log().forget(kind());
        leave(Stage.LINKED);
    }

    /**
     * The link is down.
     *
     * @param lasted whether the link was up long enough to dial again after a short pause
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
        Attempt unfinished = attempt;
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
            attempt = new Attempt(socket, address);
        } else {
            socket.close();
        }
    }

    private void notConnected(PeerAddress address, Throwable failure) {
        String absent = whyUnreachable(failure);
        if (absent == null) {
            failed(address, FrameSocket.reason(failure));
        } else {
            context.log().warnIfItLasts(kind(), "cannot connect to server " + peer + " at " + address + ": " + absent);
            dialLater();
        }
    }

    /**
     * Why nobody was reached at an address, and what to do about it: the messages of exceptions tell of system calls.
     * Null if somebody was reached, so that the trouble is another one.
     */
    private static @Nullable String whyUnreachable(Throwable failure) {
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

    private void turnedAway(PeerAddress address) {
        context.log()
                .warnIfItLasts(
                        kind(),
                        "server " + peer + " at " + address
                                + " keeps closing connections from this server. If it is not still starting, check its log");
        dialLater();
    }

    private void failed(PeerAddress address, String why) {
        context.log()
                .warn(kind(), "handshake with server " + peer + " at " + address + " failed: " + context.explain(why));
        dialLater();
    }

    /** Of warnings. */
    private String kind() {
        return "dial " + peer;
    }

    private void dialLater() {
        leave(Stage.WAITING);
        // a random part, so that servers that start together do not dial at the same time
        int delayMs = waitMs / 2 + 1 + context.random().nextInt(waitMs);
        timer = context.vertx().setTimer(delayMs, fired -> dial());
        waitMs = Math.min(2 * waitMs, config.timing().retryMax());
    }

    /** One connection, from hello to ready. */
    private final class Attempt implements FrameSocket.Listener {
        private final FrameSocket socket;
        private final PeerAddress address;
        private final HandshakeMessage.Hello hello = context.handshake().hello(peer);
        private final long timeoutTimer;

        Attempt(NetSocket connected, PeerAddress address) {
            this.address = address;
            socket = new FrameSocket(connected, HandshakeCodec.MESSAGE_BYTES_MAX, this);
            int timeoutMs = config.timing().handshake();
            timeoutTimer = context.vertx().setTimer(timeoutMs, t -> {
                socket.destroy();
                onLost("the handshake timed out after " + timeoutMs + " ms");
            });
            socket.send(HandshakeCodec.encode(hello));
        }

        @Override
        public void onFrame(byte[] frame, boolean isStatus) throws ProtocolException {
            HandshakeMessage answer = HandshakeCodec.decode(frame);
            if (answer instanceof HandshakeMessage.Refused refused && refused.why() == Refusal.LINKED) {
                // Usual when both dial at once: the other connection becomes the link soon.
                context.vertx().cancelTimer(timeoutTimer);
                socket.destroy();
                context.namesakes().refusedBy(peer);
                waitMs = config.timing().retryMax();
                dialLater();
                return;
            }
            HandshakeMessage.Welcome welcome = context.handshake().accepted(hello, answer);
            PeerSecret secret = context.handshake().secret(hello, welcome);
            context.vertx().cancelTimer(timeoutTimer);
            socket.send(HandshakeCodec.encode(new HandshakeMessage.Ready(secret.dialerProof())));
            attempt = null;
            context.links()
                    .add(
                            peer,
                            socket,
                            new PeerHandshake.Terms(welcome.version(), secret.fromAcceptor(), secret.fromDialer()));
        }

        @Override
        public void onLost(String why) {
            context.vertx().cancelTimer(timeoutTimer);
            attempt = null;
            if (why.equals(FrameSocket.CLOSED)) {
                turnedAway(address);
            } else {
                failed(address, why);
            }
        }

        void abandon() {
            context.vertx().cancelTimer(timeoutTimer);
            socket.destroy();
        }
    }
}
