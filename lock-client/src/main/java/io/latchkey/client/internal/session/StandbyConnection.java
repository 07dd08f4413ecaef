package io.latchkey.client.internal.session;

import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.session.Loop;
import io.latchkey.client.session.NetworkLoop;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.ProtocolExtension;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains an idle connection to a second server, so that a failover needs no TLS handshake. A server recommends it if
 * it has more clients than the others could accept within a session timeout. Confined to the event loop.
 */
final class StandbyConnection {
    private static final Logger log = LoggerFactory.getLogger(ZkSession.class);

    /** Spreads the handshakes of one server's clients to about 50 per second. */
    private static final long SPREAD_MILLIS_PER_CLIENT = 20;

    private static final long SPREAD_MILLIS_MAX = 60_000;
    private static final long BACKOFF_MILLIS_MAX = 600_000;

    /** A server may be down, or a load balancer may choose the session's own server. */
    private static final int ATTEMPTS_PER_ROUND = 4;

    record ServerLoad(int serverId, int connections) {}

    private final NetworkLoop loop;
    private final Dialer primaryDialer;
    private final Dialer dialer;
    private final ServerSession session;
    private final ServerLoad primary;

    private @Nullable Connection connection;
    private boolean accepted;
    private Loop.@Nullable Timer timer;
    private long spreadMillis;
    private int attempts;

    /** @param primary the server that has the session */
    StandbyConnection(
            NetworkLoop loop, SessionConfig config, Dialer primaryDialer, ServerSession session, ServerLoad primary) {
        this.loop = loop;
        this.primaryDialer = primaryDialer;
        this.dialer = primaryDialer.forOtherServers(config);
        this.session = session;
        this.primary = primary;
    }

    /** Connects after a random delay. */
    void start() {
        scheduleRound(Math.min(SPREAD_MILLIS_MAX, SPREAD_MILLIS_PER_CLIENT * Math.max(1, primary.connections())));
    }

    private void scheduleRound(long spread) {
        spreadMillis = spread;
        attempts = 0;
        // Within a session timeout of a failure, other clients may still be resuming their sessions.
        setTimer(loop.after(session.timeoutMillis() + loop.network().random().nextLong(spread), this::dial));
    }

    private void dial() {
        attempts++;
        dialer.dial(this::onConnected, this::onFailure);
    }

    private void onConnected(Connection opened) {
        connection = opened;
        var frames = new ServerConnection.FrameSplitter(frame -> {
            HandshakeReply reply = HandshakeReply.read(frame);
            if (connection == opened && reply.renewedNanos() == null) {
                onResponse(opened, reply.standbyServerId());
            }
        });
        opened.listen(
                bytes -> {
                    try {
                        frames.accept(bytes);
                    } catch (MalformedFrameException e) {
                        onFailure("malformed frame: " + e.getMessage());
                    }
                },
                this::onRejected);
        sendRequest(opened);
    }

    private void sendRequest(Connection on) {
        setTimer(loop.after(session.timeoutMillis(), () -> onFailure("no response")));
        FieldWriter out = new FieldWriter();
        HandshakeReply.writeStandbyRequest(out, session);
        on.write(out.take());
    }

    private void onResponse(Connection on, @Nullable Integer serverId) {
        if (serverId == null) {
            onRejected("the server does not support it");
        } else if (serverId == primary.serverId()) {
            onFailure("the session is on the same server");
        } else {
            accepted = true;
            if (attempts > 0) {
                attempts = 0;
                log.info("session {} has a standby connection to {}", session, on);
            }
            setTimer(loop.after(ProtocolExtension.STANDBY_RENEWAL_MS, () -> sendRequest(on)));
        }
    }

    private void onRejected(String reason) {
        attempts = ATTEMPTS_PER_ROUND;
        onFailure(reason);
    }

    private void onFailure(String reason) {
        log.debug("session {} has no standby connection: {}", session, reason);
        boolean lost = accepted;
        disconnect();
        if (lost) {
            start();
        } else if (attempts < ATTEMPTS_PER_ROUND) {
            dial();
        } else {
            scheduleRound(Math.min(BACKOFF_MILLIS_MAX, 2 * spreadMillis));
        }
    }

    boolean isReady() {
        return accepted;
    }

    /** Stops, and returns the connection for the session to continue on, or null if none is ready. */
    @Nullable
    Connection promote() {
        Connection ready = accepted ? connection : null;
        if (ready != null) {
            connection = null;
            primaryDialer.adopt(dialer);
        }
        close();
        return ready;
    }

    void close() {
        dialer.stop();
        disconnect();
    }

    private void disconnect() {
        setTimer(null);
        accepted = false;
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    private void setTimer(Loop.@Nullable Timer next) {
        if (timer != null) {
            timer.cancel();
        }
        timer = next;
    }
}
