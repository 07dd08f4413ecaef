package io.latchkey.client.internal.session;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.RejectionReason;
import io.latchkey.client.SignIn;
import io.latchkey.client.internal.net.Network;
import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.internal.net.TlsNetwork;
import io.latchkey.client.session.Loop;
import io.latchkey.client.session.MonotonicClock;
import io.latchkey.client.session.NetworkLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/**
 * A session with a cluster that spans reconnections and is replaced when it expires.
 *
 * <p>Confined to the event loop, except for {@link #state}, {@link #serverSession} and {@link #lastError}.
 *
 * <p>Once the local clock indicates that a session may have expired, it <em>is</em> expired, even if a server would
 * still accept it. The old session is closed on the server before a new one is opened, so that none of its ephemerals
 * remain. The exception is a session whose locks have a lock-delay or are within their stop time, which is left to
 * expire.
 *
 * <p>Closing the old session requires resuming it, which renews it. The close is therefore sent together with the
 * connect request, and is repeated only if a server turns the connection away, as it does without a quorum. After any
 * other failure, the session is left to expire.
 */
public final class ZkSession {
    static final String NO_RESPONSE = "no server has responded yet";

    /** A ping is sent after a third of the timeout, and an unresponsive server is abandoned after another third. */
    private static final int TIMEOUT_DIVISOR = 3;

    /** The in-flight limit per connection. More could delay pings until the session expires. */
    private static final int IN_FLIGHT_MAX = 1_024;
    /** The same limit for a slow link, which one request may exceed. */
    private static final int IN_FLIGHT_BYTES_MAX = 512 * 1024;

    /**
     * The number of rejections after which credentials are considered invalid. One server may not know a new user or
     * token yet.
     */
    private static final int AUTH_FAILURES_MAX = 2;

    private static final String REFUSED =
            "authentication failed: the access token is unknown, revoked or expired, or the password is"
                    + " incorrect; give the client new credentials";

    private static final int HOUSEKEEPING_PARTS = 60;
    private static final long HOUSEKEEPING_MILLIS_MIN = 10;
    private static final long HOUSEKEEPING_MILLIS_MAX = 200;

    private final Logger log;
    private final NetworkLoop loop;
    private final MonotonicClock clock;
    private final SessionConfig config;
    private final RetryTimers retries;
    private final Chroot chroot;
    private final Dialer dialer;
    private final SessionLink link;
    private final HedgedResume hedges;
    private final AuthBackoff authBackoff;
    private final SessionWatches watches = new SessionWatches();
    private final EntryTable entries = new EntryTable();
    private final PushTable pushes = new PushTable();
    private final List<SessionListener> listeners = new ArrayList<>();
    private final RequestQueue queue;
    /** Null if the credentials never change. */
    private final @Nullable TokenRotation rotation;

    private volatile ConnectionState state = ConnectionState.CONNECTING;
    /** When the last connection was lost, or null while the client is connected. */
    private volatile @Nullable Long disconnectedNanos;

    private volatile @Nullable ServerSession serverSession;
    private final AtomicLong pushProgress = new AtomicLong();
    private volatile String lastError = NO_RESPONSE;
    private @Nullable ServerSession sessionToClose;

    /** When {@link #checkTimeouts} last ran. It runs often, so a long gap indicates a process pause. */
    private long lastCheckNanos;
    /** The shortest response time so far, or -1. */
    private long roundTripNanos = -1;
    /** Authentication failures since the last successful connection. */
    private volatile int authFailures;

    private Runnable onAuthFailure = () -> {};

    private final DataLossDetector dataLossDetector;

    private Loop.@Nullable Timer housekeeping;
    private @Nullable Runnable whenClosed;

    /** Creates a session, which {@link #start} opens. */
    public ZkSession(SessionConfig config, NetworkLoop loop, MonotonicClock clock) {
        this(config, loop, clock, LoggerFactory.getLogger(ZkSession.class));
    }

    private ZkSession(SessionConfig config, NetworkLoop loop, MonotonicClock clock, Logger log) {
        this.log = log;
        this.config = config;
        this.retries = new RetryTimers(loop);
        this.loop = loop;
        this.clock = clock;
        this.lastCheckNanos = clock.nanos();
        this.chroot = new Chroot(config.servers().chroot());
        this.dataLossDetector = new DataLossDetector(config.timeoutMillis() * 1_000_000L);
        this.queue = new RequestQueue(config.requestMillis() * 1_000_000L, clock.nanos());
        Network network = config.tls() == null ? loop.network() : new TlsNetwork(loop.network(), config.tls());
        // Allows two servers to be tried in the margin left after abandoning an unresponsive one.
        this.dialer = new Dialer(
                loop, network, config.servers(), Math.max(100, config.timeoutMillis() / 8), config.timeoutMillis());
        this.link = new SessionLink(dialer, this::onConnected, this::onUnreachable);
        this.hedges = new HedgedResume(network, dialer, clock, this::sendHedge);
        this.authBackoff = new AuthBackoff(loop, clock, config.timeoutMillis(), this::dial);
        Supplier<String> source =
                config.signIn() == null ? null : config.signIn().source().orElse(null);
        this.rotation = source == null ? null : new TokenRotation(this, TokenSource.of(source), loop);
    }

    /** Creates a separate session that does not log, for trying other credentials. */
    ZkSession newProbe(SignIn signIn) {
        return new ZkSession(config.forProbe(signIn), loop, clock, NOPLogger.NOP_LOGGER);
    }

    /** Starts connecting. */
    public void start() {
        long period = Math.min(
                HOUSEKEEPING_MILLIS_MAX,
                Math.max(HOUSEKEEPING_MILLIS_MIN, config.timeoutMillis() / HOUSEKEEPING_PARTS));
        housekeeping = loop.every(period, this::checkTimeouts);
        if (rotation == null) {
            dial();
        } else {
            rotation.start();
        }
    }

    /** Sets the callback for authentication failure. Must be called before {@link #start}. */
    void onAuthFailure(Runnable then) {
        onAuthFailure = then;
    }

    /** Returns the current state. Thread-safe. */
    public ConnectionState state() {
        return state;
    }

    /** Returns the open session, if any. Thread-safe. */
    public @Nullable ServerSession serverSession() {
        return serverSession;
    }

    /** Returns why the last connection failed. Thread-safe. */
    public String lastError() {
        return lastError;
    }

    /** Returns the number of push frames received so far. Thread-safe. */
    public long pushProgress() {
        return pushProgress.get();
    }

    /** Returns the shortest response time so far, which estimates the distance to the servers, or 0. */
    public long roundTripMillis() {
        return Math.max(0, roundTripNanos) / 1_000_000;
    }

    void setLastError(String error) {
        lastError = error;
    }

    /** Returns whether the servers reject the credentials, so that waiting for a connection is pointless. Thread-safe. */
    public boolean isAuthRejected() {
        return authFailures >= AUTH_FAILURES_MAX;
    }

    /** Explains the missing connection. The symptom is omitted if the servers respond, but reject the credentials. */
    public String explain(String symptom) {
        return isAuthRejected() ? REFUSED : symptom + "; last error: " + lastError;
    }

    /** Returns the rejection that prevents a connection, or null. Thread-safe. */
    public @Nullable RejectionReason rejection() {
        return isAuthRejected() ? RejectionReason.AUTHENTICATION_FAILED : null;
    }

    boolean hasAuthFailures() {
        return authFailures > 0;
    }

    void resetAuthFailures() {
        authFailures = 0;
        authBackoff.reset();
    }

    /** Returns whether the connection can carry a request now. */
    boolean isReady() {
        return readyConnection() != null;
    }

    private @Nullable ServerConnection readyConnection() {
        ServerConnection open = link.connection();
        boolean ready =
                state == ConnectionState.CONNECTED && open != null && !open.isDraining() && !open.isAuthenticating();
        return ready ? open : null;
    }

    /** Adds a listener. Listeners are called in registration order. */
    public void addListener(SessionListener listener) {
        listeners.add(listener);
    }

    public void removeListener(SessionListener listener) {
        listeners.remove(listener);
    }

    /** Removes a watcher locally. */
    public void unwatch(String path, Watcher watcher) {
        watches.remove(path, watcher);
    }

    public int watchCount() {
        return watches.size();
    }

    /** Returns the number of queue entries whose status the servers push to this session. */
    public int subscribedEntryCount() {
        return entries.size();
    }

    /**
     * Returns whether to try an extension request, which is the case if the server negotiated the extension or there is
     * no connection. If the next server lacks it, the request fails with {@link ResultCode#UNIMPLEMENTED} without being
     * sent.
     */
    public boolean maySupportExtension() {
        ServerConnection open = link.connection();
        return config.offer() != RequestedFeatures.STOCK
                && (state != ConnectionState.CONNECTED || open == null || open.isExtended());
    }

    /** Returns whether the current server pushes keys to subscribers. */
    public boolean supportsPush() {
        ServerConnection open = link.connection();
        return open != null && open.isExtended();
    }

    /** Asks the server to end the session when the connection ends, and then runs the callback. */
    void announceExit(Runnable announced) {
        ServerConnection open = link.connection();
        // A stop time covers work in other processes, which outlives this one.
        if (config.stopMillis() > 0 || state != ConnectionState.CONNECTED || open == null || !open.isExtended()) {
            announced.run();
            return;
        }
        open.sendExiting();
        submit(ZkRequest.sync("/"), serverSession, outcome -> announced.run());
    }

    /** Returns the listeners for pushed keys. */
    public PushTable pushes() {
        return pushes;
    }

    /**
     * Sets the listener, one per path, for an entry whose status is pushed after this session's {@link
     * LockRequest#acquire}.
     */
    public void subscribeEntry(String path, EntryListener listener) {
        entries.add(path, listener);
    }

    /** Removes the listener of an entry. */
    public void unsubscribeEntry(String path) {
        entries.remove(path);
    }

    /**
     * Sends a request after all previously submitted ones.
     *
     * @param scope the owning session. The request waits for a connection as long as that session lives, and fails with
     *     {@link ResultCode#SESSION_EXPIRED} when it ends. If null, any session may be used and the wait is limited by
     *     the request timeout.
     * @param callback called exactly once, on the event loop, possibly before this method returns
     */
    public <R> void submit(ZkRequest<R> request, @Nullable ServerSession scope, Consumer<RequestResult<R>> callback) {
        PendingRequest<R> pending = new PendingRequest<>(request, scope, clock.nanos(), callback);
        ServerConnection open = link.connection();
        if (state == ConnectionState.CLOSED) {
            pending.failed(ResultCode.CLOSED);
        } else if (scope != null && scope != serverSession) {
            pending.failed(ResultCode.SESSION_EXPIRED);
        } else if (queue.size() + (open == null ? 0 : open.inFlightCount()) >= config.queuedMax()) {
            pending.failed(ResultCode.UNAVAILABLE);
        } else {
            queue.add(pending);
            sendQueued();
        }
    }

    /**
     * Runs a retry after a pause, or as soon as the client is closed. The retry must not repeat after {@link
     * ResultCode#CLOSED}.
     */
    public void retryAfter(long millis, Runnable retry) {
        retries.schedule(millis, retry);
    }

    /** Returns the time since the connection was lost, or zero while the client is connected. Thread-safe. */
    public Duration disconnectedFor() {
        Long since = disconnectedNanos;
        return since == null ? Duration.ZERO : Duration.ofNanos(clock.nanos() - since);
    }

    /** Creates the missing nodes of the chroot. Must be called before the first node under it is created. */
    public void createChroot() {
        for (String level : chroot.levels()) {
            submit(ZkRequest.createRoot(level), null, outcome -> {
                if (outcome.code() == ResultCode.NO_AUTH) {
                    log.warn(
                            "path {} of the connect string does not exist, and this client is not allowed to"
                                    + " create it",
                            level);
                }
            });
        }
    }

    /** Sends queued requests up to the in-flight limit. Called again after each response. */
    private void sendQueued() {
        for (ServerConnection open = readyConnection();
                open != null && open.inFlightCount() < IN_FLIGHT_MAX && open.inFlightBytes() < IN_FLIGHT_BYTES_MAX;
                open = readyConnection()) {
            PendingRequest<?> next = queue.poll();
            if (next == null) {
                return;
            }
            send(open, next);
        }
    }

    private void send(ServerConnection on, PendingRequest<?> pending) {
        if (pending.request.extended && !on.isExtended()) {
            pending.failed(ResultCode.UNIMPLEMENTED);
        } else {
            on.send(pending, serverSession);
        }
    }

    /** Closes the session on the server, giving up after half the timeout. All outstanding requests fail. */
    public void close(Runnable closed) {
        if (state == ConnectionState.CLOSED) {
            closed.run();
            return;
        }
        link.confirmLoss();
        hedges.cancel();
        ServerSession last = serverSession;
        // After the deadline, the session is left to expire, because a close would hide the loss of its locks.
        boolean expired = last != null && !last.alive();
        if (last != null) {
            last.end();
        }
        serverSession = null;
        List<PendingRequest<?>> rest = queue.takeAll();
        boolean graceful =
                state == ConnectionState.CONNECTED && link.state() == SessionLink.State.ESTABLISHED && !expired;
        transitionTo(ConnectionState.CLOSED, last);
        retries.close();
        if (rotation != null) {
            rotation.stop();
        }
        rest.forEach(pending -> pending.failed(ResultCode.CLOSED));
        whenClosed = closed;
        ServerConnection open = link.connection();
        if (graceful && open != null) {
            open.sendClose();
            Loop.Timer unused = loop.after(config.timeoutMillis() / 4L, this::finishClose);
        } else {
            finishClose();
        }
    }

    private void finishClose() {
        Runnable closed = whenClosed;
        if (closed == null) {
            return;
        }
        whenClosed = null;
        // Sent requests may have been applied, but nothing scoped to the session outlives it.
        link.discard()
                .forEach(pending ->
                        pending.failed(pending.scope == null ? ResultCode.CONNECTION_LOST : ResultCode.CLOSED));
        watches.clear();
        entries.clear();
        dialer.stop();
        authBackoff.reset();
        if (housekeeping != null) {
            housekeeping.cancel();
        }
        closed.run();
    }

    // Connecting.

    void dial() {
        if (state != ConnectionState.CLOSED) {
            link.dial();
        }
    }

    private void onUnreachable(String reason) {
        lastError = reason;
        log.debug("cannot connect to {}", reason);
    }

    private void onConnected(Connection connection) {
        ServerConnection opened =
                new ServerConnection(loop, clock, connection, chroot, watches, new ConnectionEvents());
        if (sessionToClose != null && sessionToClose.mustExpire()) {
            sessionToClose = null;
        }
        ServerConnection.SeenZxids seen = link.seen();
        ServerSession wanted = sessionToClose != null ? sessionToClose : serverSession;
        if (wanted == null) {
            link.begin(opened, SessionLink.State.OPENING_SESSION);
            // Send the last seen zxid so that a lagging server cannot serve older data.
            opened.sendHandshake(seen, config.timeoutMillis() + config.stopMillis(), 0, new byte[0], featuresFor(null));
        } else {
            link.begin(
                    opened,
                    sessionToClose != null
                            ? SessionLink.State.CLOSING_EXPIRED_SESSION
                            : SessionLink.State.RESUMING_SESSION);
            opened.sendHandshake(seen, wanted.grantedMillis, wanted.id(), wanted.password, featuresFor(wanted));
            if (sessionToClose != null) {
                opened.sendClose(sessionToClose);
            }
        }
    }

    private ServerConnection sendHedge(Connection connection, ServerSession wanted) {
        ServerConnection hedge = new ServerConnection(loop, clock, connection, chroot, watches, new ConnectionEvents());
        hedge.sendHandshake(link.seen(), wanted.grantedMillis, wanted.id(), wanted.password, featuresFor(wanted));
        return hedge;
    }

    private void onHedgeResponse(ServerConnection hedge, HandshakeReply reply) {
        // This server may lack what the client has seen since the connect request.
        if (reply.isServerBehind() || !hedge.seen().equals(link.seen())) {
            hedges.discard(hedge);
            return;
        }
        if (link.connection() != null) {
            disconnect("no response before another connection responded");
        }
        if (hedges.promote(hedge)) {
            link.begin(hedge, SessionLink.State.RESUMING_SESSION);
            onHandshake(hedge, reply);
        }
    }

    /**
     * Requests redirection to the leader only if there is time. A session close to expiry uses the first server that
     * accepts it.
     */
    private RequestedFeatures featuresFor(@Nullable ServerSession wanted) {
        if (config.offer() != RequestedFeatures.LEADER) {
            return config.offer();
        }
        boolean hasTime = wanted == null || wanted.remainingNanos() > wanted.timeoutMillis() * 1_000_000L / 2;
        return hasTime && dialer.mayAcceptRedirect(roundTripMillis())
                ? RequestedFeatures.LEADER
                : RequestedFeatures.EXTENDED;
    }

    private void onHandshake(ServerConnection from, HandshakeReply reply) {
        if (reply.isRedirectToLeader()) {
            dialer.onRedirected();
            broken("reconnecting to the leader");
            return;
        }
        if (reply.isServerBehind()) {
            onBehind(from);
            return;
        }
        dataLossDetector.reset();
        switch (link.state()) {
            case OPENING_SESSION -> onOpenResponse(from, reply);
            case RESUMING_SESSION -> onResumeResponse(from, reply, Objects.requireNonNull(serverSession));
            case CLOSING_EXPIRED_SESSION -> onExpiredSessionResponse(reply);
            default -> throw new IllegalStateException("a connect response in state " + link.state());
        }
    }

    private void onOpenResponse(ServerConnection from, HandshakeReply reply) {
        if (reply.isRejected()) {
            broken("the server rejected the session request");
            return;
        }
        ServerSession opened =
                new ServerSession(clock, reply, from.handshakeNanos(), config.timeoutMillis(), config.stopMillis());
        serverSession = opened;
        if (rotation != null) {
            rotation.onNewSession();
        }
        authenticate(from, opened);
    }

    private void onResumeResponse(ServerConnection from, HandshakeReply reply, ServerSession current) {
        if (reply.isRejected()) {
            link.release(); // Keep it open until the listeners have been notified.
            expire(current, "the server reported the expiry");
            link.deferConfirmation(from);
            if (state == ConnectionState.CLOSED || !current.isStopping()) {
                link.confirmLoss();
            }
            dial();
        } else if (checkAlive()) {
            hedges.cancel();
            current.acknowledged(from.handshakeNanos());
            authenticate(from, current);
        }
    }

    /**
     * Handles a server that lacks changes this client has seen. It may catch up, or other servers may have them. If
     * servers keep reporting this for a whole session timeout, the changes are permanently lost and the client starts
     * over, since it could otherwise never connect.
     */
    private void onBehind(ServerConnection on) {
        dataLossDetector.serverIsBehind(clock.nanos());
        if (serverSession == null && dataLossDetector.isCertain()) {
            log.error(
                    "{} does not have zxid 0x{}, which this client has seen: the cluster has lost data or was restored"
                            + " from an older backup. The client's locks and pending requests are lost, and it starts a new session",
                    on.server(),
                    Long.toHexString(on.seen().lastZxid()));
            dataLossDetector.reset();
            sessionToClose = null;
            if (!link.discard().isEmpty()) {
                throw new IllegalStateException("requests were sent before the session was open");
            }
            link.forgetSeen();
            dial();
        } else {
            broken("the server lags behind the changes that this client has seen");
        }
    }

    /** Handles the connect response for a locally expired session. The response to its close ends the connection. */
    private void onExpiredSessionResponse(HandshakeReply reply) {
        sessionToClose = null;
        if (reply.isRejected()) {
            broken("the previous session has been closed");
        }
    }

    /**
     * Authenticates before the connection is used. A server that rejects the credentials is treated like an
     * unresponsive one.
     */
    private void authenticate(ServerConnection on, ServerSession current) {
        link.onSessionAccepted();
        SignIn signIn = config.signIn();
        // ZooKeeper would reject a token that the environment provides for a Latchkey cluster.
        if (signIn == null || (signIn.isFromEnvironment() && !on.isExtended())) {
            attached(on, current);
        } else {
            on.sendAuth(rotation == null ? signIn : rotation.present());
        }
    }

    /** Presents the current token on the open connection, if there is one. */
    void reauthenticate() {
        ServerConnection open = readyConnection();
        if (open != null && rotation != null) {
            open.sendAuth(rotation.present());
        }
    }

    private void attached(ServerConnection on, ServerSession current) {
        link.onEstablished();
        resetAuthFailures();
        log.info("session {} established on {}, timeout {} ms", current, on.server(), current.timeoutMillis());
        on.sendWatches(watches);
        // Change the state first, so that what listeners submit is sent after the queued requests.
        transitionTo(ConnectionState.CONNECTED, current);
        sendQueued();
        if (on.isExtended()) {
            entries.rejoin(this, current);
        } else {
            entries.unsubscribeAll();
        }
    }

    // Connection loss.

    private final class ConnectionEvents implements ServerConnection.Listener {
        @Override
        public void onHandshake(ServerConnection from, HandshakeReply reply) {
            onRoundTrip(from.handshakeNanos());
            if (hedges.owns(from)) {
                onHedgeResponse(from, reply);
            } else {
                ZkSession.this.onHandshake(from, reply);
            }
        }

        @Override
        public void onResponse(ServerConnection from) {
            checkAlive();
        }

        @Override
        public void onAcknowledged(ServerConnection from, long sentNanos) {
            onRoundTrip(sentNanos);
            ServerSession current = serverSession;
            if (current != null && checkAlive()) {
                current.acknowledged(sentNanos);
            }
        }

        @Override
        public void onCapacityAvailable(ServerConnection from) {
            sendQueued();
        }

        @Override
        public void onEvent(WatchEvent event) {
            for (Watcher watcher : watches.take(event)) {
                watcher.onEvent(event);
            }
        }

        @Override
        public void onStatus(EntryStatus entry) {
            entries.dispatch(entry);
        }

        @Override
        public void onPushProgress() {
            pushProgress.incrementAndGet();
        }

        @Override
        public void onPushed(PushedKeys keys) {
            pushes.dispatch(keys);
        }

        @Override
        public void onAuthResult(ServerConnection from, boolean known) {
            ServerSession current = serverSession;
            if (known && rotation != null) {
                rotation.onAccepted();
            }
            if (known && link.state() == SessionLink.State.ESTABLISHED) {
                sendQueued();
            } else if (known && current != null && checkAlive()) {
                attached(from, current);
            } else if (!known) {
                onAuthRejected(from);
            }
        }

        @Override
        public boolean onReadOnly() {
            return dialer.tryLeaveReadOnlyServer(clock.nanos());
        }

        @Override
        public void onBroken(ServerConnection from, String reason) {
            if (hedges.owns(from)) {
                hedges.discard(from);
            } else {
                broken(reason);
            }
        }

        private void onRoundTrip(long sentNanos) {
            long nanos = clock.nanos() - sentNanos;
            roundTripNanos = roundTripNanos < 0 ? nanos : Math.min(roundTripNanos, nanos);
        }
    }

    /** Handles rejected credentials. From the second rejection, requests waiting for a connection fail immediately. */
    private void onAuthRejected(ServerConnection by) {
        if (rotation != null && rotation.onRejected()) {
            broken(REFUSED);
            return;
        }
        int failures = authFailures + 1; // Only the event loop writes it.
        authFailures = failures;
        if (failures == 1) {
            log.warn("{} rejected {}: {}", by.server(), config.signIn(), REFUSED);
        }
        broken(REFUSED, true);
        if (authFailures >= AUTH_FAILURES_MAX) {
            onAuthFailure.run();
        }
    }

    private void broken(String reason) {
        ServerConnection open = link.connection();
        broken(reason, open != null && open.isAuthenticating());
    }

    /** @param authFailed whether authentication failed with no other credentials left to try */
    private void broken(String reason, boolean authFailed) {
        boolean rejected = authFailed && isAuthRejected();
        disconnect(reason);
        if (rejected && state == ConnectionState.CONNECTING && authBackoff.pauseAfterRejection()) {
            abandonUnusedSession();
        } else {
            dial();
        }
    }

    private void disconnect(String reason) {
        // After too many failures, servers close the connection without responding.
        boolean refused = isAuthRejected();
        ServerConnection open = link.connection();
        lastError = (open == null ? "" : open.server() + ": ") + (refused ? REFUSED : reason);
        if (state == ConnectionState.CLOSED) {
            finishClose();
            return;
        }
        log.debug("connection lost: {}", lastError);
        List<PendingRequest<?>> unsent = new ArrayList<>(open == null ? List.of() : open.takeResendable());
        List<PendingRequest<?>> lost = link.discard();
        ServerSession current = serverSession;
        if (state == ConnectionState.CONNECTED && current != null) {
            log.info("session {} is suspended: {}", current, lastError);
            transitionTo(ConnectionState.SUSPENDED, current);
        }
        // Retries of sent requests go before the unsent ones.
        unsent.addAll(queue.takeAll());
        lost.forEach(pending -> pending.failed(ResultCode.CONNECTION_LOST));
        if (state == ConnectionState.CLOSED) { // A callback closed the client.
            unsent.forEach(pending -> pending.failed(ResultCode.CLOSED));
        } else {
            queue.addAll(unsent);
        }
        if (refused) {
            queue.takeUnscoped().forEach(pending -> pending.failed(ResultCode.UNAVAILABLE));
        }
    }

    /** Leaves a session that never authenticated to time out. It owns nothing, so listeners are not notified. */
    private void abandonUnusedSession() {
        ServerSession unused = serverSession;
        serverSession = null;
        if (unused != null) {
            unused.end();
            queue.takeSessionScoped().forEach(pending -> pending.failed(ResultCode.SESSION_EXPIRED));
        }
    }

    /** Runs a task once a session whose deadline has passed is replaced, so that no further request fails with it. */
    public void afterExpiry(ServerSession ended, Runnable then) {
        Runnable check = () -> {
            checkAlive();
            then.run();
        };
        if (ended != serverSession || !loop.offer(check)) {
            then.run();
        }
    }

    private boolean checkAlive() {
        ServerSession current = serverSession;
        if (current == null || current.alive()) {
            return true;
        }
        sessionToClose = current;
        long stillMillis = (clock.nanos() - lastCheckNanos) / 1_000_000;
        if (stillMillis > current.timeoutMillis() / 2) {
            lastError = "this process was paused for " + stillMillis
                    + " ms (for example by garbage collection, system sleep or CPU starvation)";
        }
        expire(current, explain("no server responded within the session timeout"));
        dial();
        return false;
    }

    private void expire(ServerSession ended, String reason) {
        log.warn("session {} has expired: {}", ended, reason);
        ended.end();
        hedges.cancel();
        serverSession = null;
        List<PendingRequest<?>> lost = new ArrayList<>(link.discard());
        lost.addAll(queue.takeSessionScoped());
        watches.clear();
        entries.clear();
        transitionTo(ConnectionState.EXPIRED, ended);
        for (PendingRequest<?> pending : lost) {
            pending.failed(pending.scope == null ? ResultCode.CONNECTION_LOST : ResultCode.SESSION_EXPIRED);
        }
        if (state == ConnectionState.EXPIRED) {
            transitionTo(ConnectionState.CONNECTING, null);
        }
    }

    private void transitionTo(ConnectionState next, @Nullable ServerSession about) {
        if (next == ConnectionState.CONNECTED) {
            disconnectedNanos = null;
        } else if (disconnectedNanos == null) {
            disconnectedNanos = clock.nanos();
        }
        state = next;
        for (SessionListener listener : List.copyOf(listeners)) {
            listener.onState(next, about);
        }
    }

    // Timeouts.

    private void checkTimeouts() {
        if (state == ConnectionState.CLOSED || !checkAlive()) {
            return;
        }
        long now = clock.nanos();
        lastCheckNanos = now;
        ServerSession current = serverSession;
        long timeoutNanos = (current == null ? config.timeoutMillis() : current.timeoutMillis()) * 1_000_000L;
        long partNanos = timeoutNanos / TIMEOUT_DIVISOR;
        ServerConnection open = link.connection();
        // An upload and a password check show no progress, and would start over on another server. They get all the
        // time that a failover does not need.
        boolean slow = open != null && (open.isUploading() || link.state() == SessionLink.State.AUTHENTICATING);
        boolean keepsWaiting = slow && current != null && current.remainingNanos() > partNanos;
        if (open != null && open.silentNanos(now) > partNanos && !keepsWaiting) {
            sessionToClose = null; // The server may have renewed it.
            hedges.onUnresponsive();
            broken("no response for " + open.silentNanos(now) / 1_000_000 + " ms");
        } else if (open != null && link.state() == SessionLink.State.ESTABLISHED && open.idleNanos(now) > partNanos) {
            open.sendPing();
        }
        if (current != null) {
            hedges.tick(current, link.connection());
        }
        if (state == ConnectionState.CONNECTED) {
            queue.connected(now);
        } else {
            queue.takeOverdue(now).forEach(pending -> pending.failed(ResultCode.UNAVAILABLE));
        }
    }
}
