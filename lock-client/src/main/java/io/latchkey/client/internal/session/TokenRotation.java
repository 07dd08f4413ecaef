package io.latchkey.client.internal.session;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.SignIn;
import io.latchkey.client.session.Loop;
import io.latchkey.client.session.NetworkLoop;
import io.latchkey.protocol.AccessToken;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a session to each new secret of its {@link TokenSource}. Confined to the event loop.
 *
 * <p>A server closes the connection on which it rejects a secret, which would suspend the session's locks. A connected
 * client therefore tries a new secret on a short-lived probe session first.
 */
final class TokenRotation {
    private static final Logger LOG = LoggerFactory.getLogger(TokenRotation.class);
    /** After this time the secret is sent untried, because a server at its connection limit admits no probe. */
    private static final long PROBE_MILLIS = 2_000;

    private final ZkSession session;
    private final TokenSource source;
    private final NetworkLoop loop;
    private final TokenPoller poller;
    private final TokenSelector tokens;
    private boolean dialing;
    private @Nullable String lastFault;
    private @Nullable AccessToken presented;
    private @Nullable AccessToken inUse;
    private @Nullable ZkSession probe;

    TokenRotation(ZkSession session, TokenSource source, NetworkLoop loop) {
        this.session = session;
        this.source = source;
        this.loop = loop;
        this.tokens = new TokenSelector(source.fallback());
        this.poller = new TokenPoller(source, loop, this::onToken, this::onFault);
    }

    /** Starts reading the source, and connects the session once there is a token. */
    void start() {
        session.setLastError(source + " does not respond");
        poller.start();
    }

    void stop() {
        poller.stop();
        closeProbe();
    }

    private void onToken(AccessToken token) {
        lastFault = null;
        if (tokens.offer(token)) {
            closeProbe();
            session.resetAuthFailures();
            if (!tokens.fitsSession(token)) {
                LOG.warn(
                        "{} now provides {}, which cannot take over the session of {}; the client switches when that"
                                + " session ends. Use 'latchkey tokens rotate' to keep sessions and locks",
                        source,
                        token,
                        presented);
            }
        }
        advance();
    }

    private void onFault(String fault) {
        if (!fault.equals(lastFault)) {
            lastFault = fault;
            LOG.warn("{}; the client {}", fault, dialing ? "keeps its current access token" : "retries every second");
        }
        if (!dialing) {
            session.setLastError(fault);
        }
        advance();
    }

    private void advance() {
        List<AccessToken> candidates = tokens.candidates();
        if (candidates.isEmpty()) {
            return;
        }
        if (!dialing) {
            dialing = true;
            session.setLastError(ZkSession.NO_RESPONSE);
            session.dial();
        } else if (probe == null && inUse != null && !candidates.get(0).equals(inUse) && session.isReady()) {
            startProbe(candidates.get(0));
        }
    }

    private void startProbe(AccessToken token) {
        ZkSession started = session.newProbe(SignIn.token(token.text()));
        probe = started;
        started.addListener((state, about) -> {
            if (state == ConnectionState.CONNECTED) {
                loop.execute(() -> finishProbe(started, session::reauthenticate));
            }
        });
        started.onAuthFailure(() -> finishProbe(started, () -> reject(token)));
        Loop.Timer unused = loop.after(PROBE_MILLIS, () -> finishProbe(started, session::reauthenticate));
        started.start();
    }

    private void finishProbe(ZkSession finished, Runnable then) {
        if (finished == probe) {
            closeProbe();
            then.run();
        }
    }

    private void closeProbe() {
        ZkSession open = probe;
        probe = null;
        if (open != null) {
            open.close(() -> {});
        }
    }

    void onNewSession() {
        tokens.onNewSession();
    }

    /** Returns the credentials to send now. */
    SignIn present() {
        presented = tokens.present();
        return SignIn.token(presented.text());
    }

    void onAccepted() {
        AccessToken token = Objects.requireNonNull(presented);
        if (inUse != null && !token.equals(inUse)) {
            LOG.info("authenticated with the new secret of {} from {}", token, source);
        }
        inUse = token;
        tokens.onAccepted(token);
        source.onAccepted(token);
    }

    /** Records that the presented token was rejected, and returns whether an untried token remains. */
    boolean onRejected() {
        return reject(Objects.requireNonNull(presented));
    }

    private boolean reject(AccessToken token) {
        boolean hasFallback = tokens.onRejected(token);
        if (hasFallback && !token.equals(inUse) && !session.hasAuthFailures()) {
            LOG.warn(
                    "the servers rejected {} from {} as unknown, revoked or expired; the client keeps its previous"
                            + " access token",
                    token,
                    source);
        }
        return hasFallback;
    }
}
