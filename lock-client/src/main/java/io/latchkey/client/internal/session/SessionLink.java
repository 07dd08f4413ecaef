package io.latchkey.client.internal.session;

import io.latchkey.client.internal.net.Network.Connection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a {@link ZkSession} over time: its current state, and what carries over from one server to the next.
 * Confined to the event loop.
 */
final class SessionLink {
    /** Any state can return to {@link #DISCONNECTED}. Otherwise they follow each other in this order. */
    enum State {
        /** Nothing is in progress, as before the first access token or during a pause after rejected credentials. */
        DISCONNECTED,
        /** Waiting for a socket and its TLS handshake, or for the next attempt. */
        DIALING,
        /** The connect request asks for a new session. */
        OPENING_SESSION,
        /** The connect request asks for the current session. */
        RESUMING_SESSION,
        /** The connect request asks for a locally expired session, only to close it. */
        CLOSING_EXPIRED_SESSION,
        /** The server has accepted the session, and is checking the credentials. */
        AUTHENTICATING,
        ESTABLISHED
    }

    private final Dialer dialer;
    private final Consumer<Connection> onConnected;
    private final Consumer<String> onUnreachable;

    private State state = State.DISCONNECTED;
    /** Null while disconnected or dialing. */
    private @Nullable ServerConnection connection;
    /** The connection on which a server rejected the session during its stop time. Closing confirms the loss there. */
    private @Nullable ServerConnection unconfirmed;

    private ServerConnection.SeenZxids seen = ServerConnection.SeenZxids.NOTHING;

    /**
     * @param onConnected must call {@link #begin}
     * @param onUnreachable receives the reason for each failed attempt
     */
    SessionLink(Dialer dialer, Consumer<Connection> onConnected, Consumer<String> onUnreachable) {
        this.dialer = dialer;
        this.onConnected = onConnected;
        this.onUnreachable = onUnreachable;
    }

    State state() {
        return state;
    }

    @Nullable
    ServerConnection connection() {
        return connection;
    }

    /** Returns the zxids seen on the current and earlier connections. */
    ServerConnection.SeenZxids seen() {
        return connection == null ? seen : connection.seen();
    }

    void forgetSeen() {
        seen = ServerConnection.SeenZxids.NOTHING;
    }

    /**
     * Tries the servers until one accepts a connection. An attempt in progress continues, because a second TLS handshake
     * would add to the load that has delayed it.
     */
    void dial() {
        if (state == State.DISCONNECTED) {
            state = State.DIALING;
            dialNext();
        }
    }

    private void dialNext() {
        dialer.dial(onConnected, reason -> {
            onUnreachable.accept(reason);
            dialNext();
        });
    }

    /** @param purpose the state that names what the connect request asks for */
    void begin(ServerConnection opened, State purpose) {
        connection = opened;
        state = purpose;
    }

    void onSessionAccepted() {
        state = State.AUTHENTICATING;
    }

    void onEstablished() {
        state = State.ESTABLISHED;
        dialer.onSessionEstablished();
    }

    /** Closes the connection, if there is one, and returns its in-flight requests. */
    List<PendingRequest<?>> discard() {
        ServerConnection old = connection;
        if (old == null) {
            return List.of();
        }
        release();
        seen = old.seen();
        return old.discard();
    }

    /** Gives up the connection without closing it. */
    void release() {
        connection = null;
        state = State.DISCONNECTED;
    }

    /** Keeps a released connection open for {@link #confirmLoss}. */
    void deferConfirmation(ServerConnection rejected) {
        if (unconfirmed != null) {
            var unused = unconfirmed.discard();
        }
        rejected.detach();
        unconfirmed = rejected;
    }

    /** Confirms to the server that rejected the session, if any, that the client has stopped using it. */
    void confirmLoss() {
        if (unconfirmed != null) {
            unconfirmed.confirmSessionLoss();
            unconfirmed = null;
        }
    }
}
