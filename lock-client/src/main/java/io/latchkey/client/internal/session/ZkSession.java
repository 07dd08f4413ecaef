package io.latchkey.client.internal.session;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.internal.net.TlsNetwork;
import io.latchkey.client.internal.session.LockRequest.EntryStatus;
import io.latchkey.client.internal.session.PushedKeys.PushTable;
import io.latchkey.client.internal.session.ServerConnection.PendingRequest;
import io.latchkey.client.session.Loop;
import io.latchkey.client.session.MonotonicClock;
import io.latchkey.client.session.NetworkLoop;
import io.latchkey.protocol.ProtocolExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A session with an ensemble, kept alive over any number of connections, and replaced by a new one when it has expired.
 *
 * <p>Loop only, except {@link #state}, {@link #serverSession} and {@link #lastTrouble}, which any thread may read.
 *
 * <p>When our own clock says that a session may have expired, it <em>is</em> over, even if a server would still take
 * it: before a new session is opened, the old one is closed on the server, so that nothing ephemeral of it stays
 * behind. Only a session that held locks with a lock-delay is not closed: the delay begins when the servers let the
 * session expire.
 */
public final class ZkSession {
    private static final Logger LOG = LoggerFactory.getLogger(ZkSession.class);
    /** Pings are sent after a third of the timeout, a silent server is given up after another third. */
    private static final int PARTS = 3;

    /** Requests that wait for their answer on a connection: more would keep pings waiting until the session is over. */
    private static final int IN_FLIGHT_MAX = 1_024;

    /**
     * After how many refusals the sign-in counts as wrong. One server may not know yet of a user or a token that was
     * made just now.
     */
    private static final int REFUSALS = 2;

    private static final String REFUSED =
            "authentication failed: the access token is unknown, revoked or expired, or the password is"
                    + " incorrect; give the client new credentials";

    private static final int HOUSEKEEPING_PARTS = 60;
    private static final long HOUSEKEEPING_MILLIS_MIN = 10;
    private static final long HOUSEKEEPING_MILLIS_MAX = 200;

    private final NetworkLoop loop;
    private final MonotonicClock clock;
    private final SessionConfig config;
    private final Chroot chroot;
    private final Dialer dialer;
    private final SessionWatches watches = new SessionWatches();
    private final EntryTable entries = new EntryTable();
    private final PushTable pushes = new PushTable();
    private final List<SessionListener> listeners = new ArrayList<>();
    private final RequestQueue queue;
    private volatile ConnectionState state = ConnectionState.CONNECTING;
    private volatile @Nullable ServerSession serverSession;
    private volatile String lastTrouble = "no server has responded yet";
    private @Nullable ServerSession sessionToClose;
    private @Nullable ServerConnection link;
    /** When {@link #checkTimeouts} ran last: as it runs often, a long gap shows that the process stood still. */
    private long lookedNanos;
    /** Sign-ins that were refused since the last good connection. */
    private int refusals;

    private Runnable whenRefused = () -> {};

    private ServerConnection.Seen seen = ServerConnection.Seen.NOTHING;
    private final DataLossDetector lostHistory;

    private Loop.@Nullable Timer housekeeping;
    private @Nullable Runnable whenClosed;

    /** Makes a session; {@link #start} opens it. */
    public ZkSession(SessionConfig config, NetworkLoop loop, MonotonicClock clock) {
        this.config = config;
        this.loop = loop;
        this.clock = clock;
        this.lookedNanos = clock.nanos();
        this.chroot = new Chroot(config.servers().chroot());
        this.lostHistory = new DataLossDetector(config.timeoutMillis() * 1_000_000L);
        this.queue = new RequestQueue(config.requestMillis() * 1_000_000L, clock.nanos());
        // two servers can be tried within the margin that is left when a silent one is given up
        this.dialer = new Dialer(
                loop,
                config.tls() == null ? loop.network() : new TlsNetwork(loop.network(), config.tls()),
                config.servers(),
                Math.max(100, config.timeoutMillis() / 8),
                config.timeoutMillis());
    }

    /** Begins to connect. */
    public void start() {
        long period = Math.min(
                HOUSEKEEPING_MILLIS_MAX,
                Math.max(HOUSEKEEPING_MILLIS_MIN, config.timeoutMillis() / HOUSEKEEPING_PARTS));
        housekeeping = loop.every(period, this::checkTimeouts);
        dial();
    }

    /** Sets what to run when servers refuse the client's sign-in. To be called before {@link #start}. */
    void whenRefused(Runnable then) {
        whenRefused = then;
    }

    /** The state as of now. Any thread. */
    public ConnectionState state() {
        return state;
    }

    /** The session that is open, if any. Any thread. */
    public @Nullable ServerSession serverSession() {
        return serverSession;
    }

    /** Why the last connection failed, in words. Any thread. */
    public String lastTrouble() {
        return lastTrouble;
    }

    /** Whether servers refuse the client's sign-in, so that waiting for a connection is of no use. Loop only. */
    public boolean isRefused() {
        return refusals >= REFUSALS;
    }

    /** Adds a listener, called in the order of adding. */
    public void addListener(SessionListener listener) {
        listeners.add(listener);
    }

    /** Forgets a listener. */
    public void removeListener(SessionListener listener) {
        listeners.remove(listener);
    }

    /** Forgets a watcher. */
    public void unwatch(String path, Watcher watcher) {
        watches.remove(path, watcher);
    }

    /** Number of watches held. */
    public int watchCount() {
        return watches.size();
    }

    /** Number of entries in queues that servers follow for this session. */
    public int followedCount() {
        return entries.size();
    }

    /**
     * Whether to try one of Latchkey's own requests: if the server has agreed on them, or if there is no connection
     * just now. If the next server doesn't know them, the request fails with {@link ResultCode#UNIMPLEMENTED} without being
     * sent.
     */
    public boolean mayBeExtended() {
        return config.offer() != RequestedFeatures.STOCK
                && (state != ConnectionState.CONNECTED || link == null || link.extension() > 0);
    }

    /** Whether the present server pushes keys to who follows them. */
    public boolean isPushedTo() {
        return link != null && link.extension() >= ProtocolExtension.PUSHED;
    }

    /** Who gets what is pushed. */
    public PushTable pushes() {
        return pushes;
    }

    /**
     * Sets who is told of an entry that the server follows since this session's {@link LockRequest#acquire}; one
     * listener for each path.
     */
    public void follow(String path, EntryListener listener) {
        entries.add(path, listener);
    }

    /** Removes the listener of an entry. */
    public void unfollow(String path) {
        entries.remove(path);
    }

    /**
     * Sends a request, behind all requests submitted before.
     *
     * @param scope    the session it belongs to: it waits for a connection as long as that session lives and fails with
     *                 {@link ResultCode#SESSION_EXPIRED} with it. Null for any session: it waits for a connection at most the
     * request time.
     * @param callback is called exactly once, on the loop, possibly before this returns
     */
    public <R> void submit(ZkRequest<R> request, @Nullable ServerSession scope, Consumer<RequestResult<R>> callback) {
        PendingRequest<R> pending = new PendingRequest<>(request, scope, clock.nanos(), callback);
        if (state == ConnectionState.CLOSED) {
            pending.failed(ResultCode.CLOSED);
        } else if (scope != null && scope != serverSession) {
            pending.failed(ResultCode.SESSION_EXPIRED);
        } else if (queue.size() + (link == null ? 0 : link.inFlightCount()) >= config.queuedMax()) {
            pending.failed(ResultCode.UNAVAILABLE);
        } else {
            queue.add(pending);
            sendQueued();
        }
    }

    /**
     * Makes the nodes that the chroot of the connect string names, as far as they are missing. To be called before the
     * first node below them is made.
     */
    public void makeRoot() {
        for (String level : chroot.levels()) {
            submit(ZkRequest.createRoot(level), null, outcome -> {
                if (outcome.code() == ResultCode.NO_AUTH) {
                    LOG.warn(
                            "path {} of the connect string does not exist, and this client is not allowed to"
                                    + " create it",
                            level);
                }
            });
        }
    }

    /** Sends as many requests as the connection takes. This is called again when one of them is answered. */
    private void sendQueued() {
        while (state == ConnectionState.CONNECTED && link != null && link.inFlightCount() < IN_FLIGHT_MAX) {
            PendingRequest<?> next = queue.poll();
            if (next == null) {
                return;
            }
            send(link, next);
        }
    }

    private void send(ServerConnection on, PendingRequest<?> pending) {
        if (pending.request.extension > on.extension()) {
            pending.failed(ResultCode.UNIMPLEMENTED);
        } else {
            on.send(pending, serverSession);
        }
    }

    /** Closes the session on the server, or gives up after half a timeout; everything outstanding fails. */
    public void close(Runnable closed) {
        if (state == ConnectionState.CLOSED) {
            closed.run();
            return;
        }
        ServerSession last = serverSession;
        if (last != null) {
            last.end();
        }
        serverSession = null;
        List<PendingRequest<?>> rest = queue.takeAll();
        boolean polite = state == ConnectionState.CONNECTED && link != null;
        become(ConnectionState.CLOSED, last);
        rest.forEach(pending -> pending.failed(ResultCode.CLOSED));
        whenClosed = closed;
        if (polite && link != null) {
            link.sendClose();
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
        // what was sent may have happened, but nothing of the session outlives it
        discardLink()
                .forEach(pending ->
                        pending.failed(pending.scope == null ? ResultCode.CONNECTION_LOST : ResultCode.CLOSED));
        watches.clear();
        entries.clear();
        dialer.stop();
        if (housekeeping != null) {
            housekeeping.cancel();
        }
        closed.run();
    }

    // ---- connecting

    private void dial() {
        if (state != ConnectionState.CLOSED) {
            dialer.dial(this::onConnected, this::onUnreachable);
        }
    }

    private void onUnreachable(String why) {
        lastTrouble = why;
        LOG.debug("cannot connect to {}", why);
        dial();
    }

    private void onConnected(Connection connection) {
        ServerConnection opened = new ServerConnection(loop, clock, connection, chroot, watches, new Events());
        link = opened;
        ServerSession wanted = sessionToClose != null ? sessionToClose : serverSession;
        if (wanted == null) {
            // with the last zxid seen, so that a server that lags behind does not show us older data
            opened.sendHandshake(seen, config.timeoutMillis(), 0, new byte[0], wishFor(null));
        } else {
            opened.sendHandshake(seen, wanted.timeoutMillis(), wanted.id(), wanted.password, wishFor(wanted));
        }
    }

    /**
     * Looks for the leader only if there is time: a session that may end soon goes to the first server that takes it.
     */
    private RequestedFeatures wishFor(@Nullable ServerSession wanted) {
        if (config.offer() != RequestedFeatures.LEADER) {
            return config.offer();
        }
        boolean hasTime = wanted == null || wanted.remainingNanos() > wanted.timeoutMillis() * 1_000_000L / 2;
        return hasTime && dialer.mayChoose() ? RequestedFeatures.LEADER : RequestedFeatures.EXTENDED;
    }

    private void onHandshake(ServerConnection link, HandshakeReply reply) {
        if (reply.leaderElsewhere()) {
            dialer.sentAway();
            broken("reconnecting to the leader");
            return;
        }
        if (reply.behind()) {
            onBehind(link);
            return;
        }
        lostHistory.forget();
        if (sessionToClose != null) {
            closeOldSession(link, reply);
            return;
        }
        ServerSession current = serverSession;
        if (current == null) {
            if (reply.refused()) {
                broken("the server rejected the session request");
                return;
            }
            ServerSession opened = new ServerSession(clock, reply, link.handshakeNanos());
            serverSession = opened;
            signIn(link, opened);
        } else if (reply.refused()) {
            sessionToClose = null;
            expire(current, "the server reported the expiry");
            dial();
        } else if (checkAlive()) {
            current.acknowledged(link.handshakeNanos());
            signIn(link, current);
        }
    }

    /**
     * The server lacks changes that this client has seen. It may catch up, and other servers may have them. If servers
     * say so again and again for as long as a session lasts, the changes are lost for good. Then the client starts
     * over, since it could never connect otherwise.
     */
    private void onBehind(ServerConnection link) {
        lostHistory.serverIsBehind(clock.nanos());
        if (serverSession == null && lostHistory.isCertain()) {
            LOG.error(
                    "{} does not have zxid 0x{}, which this client has seen: the cluster has lost data or was restored"
                            + " from an older backup. The client's locks and pending requests are lost, and it starts a new session",
                    link.server(),
                    Long.toHexString(link.seen().lastZxid()));
            lostHistory.forget();
            sessionToClose = null;
            List<PendingRequest<?>> none = discardLink();
            if (!none.isEmpty()) {
                throw new IllegalStateException("requests were sent before the session was open");
            }
            seen = ServerConnection.Seen.NOTHING;
            dial();
        } else {
            broken("the server lags behind the changes that this client has seen");
        }
    }

    /** Closes, on the server, a session that is over for this client. */
    private void closeOldSession(ServerConnection link, HandshakeReply reply) {
        if (reply.refused()) {
            sessionToClose = null;
            broken("the previous session has been closed");
        } else {
            link.sendClose();
        }
    }

    /**
     * The connection counts only when the server has accepted the sign-in. A server that refuses it is left, like one
     * that does not answer.
     */
    private void signIn(ServerConnection link, ServerSession current) {
        if (config.signIn() == null) {
            attached(link, current);
        } else {
            link.sendSignIn(config.signIn());
        }
    }

    private void attached(ServerConnection link, ServerSession current) {
        dialer.succeeded();
        refusals = 0;
        LOG.info("session {} established on {}, timeout {} ms", current, link.server(), current.timeoutMillis());
        link.sendWatches(watches);
        // first, so that what listeners submit now is sent behind what has waited
        become(ConnectionState.CONNECTED, current);
        sendQueued();
        if (link.extension() > 0) {
            entries.rejoin(this, current);
        } else {
            entries.unfollow();
        }
    }

    // ---- losing

    private final class Events implements ServerConnection.Listener {
        @Override
        public void onHandshake(ServerConnection from, HandshakeReply reply) {
            ZkSession.this.onHandshake(from, reply);
        }

        @Override
        public void onAnswered(ServerConnection from) {
            checkAlive();
        }

        @Override
        public void onAcknowledged(ServerConnection from, long sentNanos) {
            ServerSession current = serverSession;
            if (current != null && checkAlive()) {
                current.acknowledged(sentNanos);
            }
        }

        @Override
        public void onRoom(ServerConnection from) {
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
            entries.tell(entry);
        }

        @Override
        public void onPushed(PushedKeys keys) {
            pushes.tell(keys);
        }

        @Override
        public void onSignedIn(ServerConnection from, boolean known) {
            ServerSession current = serverSession;
            if (known && current != null && checkAlive()) {
                attached(from, current);
            } else if (!known) {
                refused(from);
            }
        }

        @Override
        public void onBroken(ServerConnection from, String why) {
            broken(why);
        }
    }

    /**
     * A server refuses the sign-in. From the second refusal on, requests that wait for a connection fail at once: to
     * wait longer would change nothing.
     */
    private void refused(ServerConnection by) {
        if (++refusals == 1) {
            LOG.error("{} rejected {}: {}", by.server(), config.signIn(), REFUSED);
        }
        broken(REFUSED);
        if (refusals >= REFUSALS) {
            whenRefused.run();
        }
    }

    private void broken(String why) {
        // after too many refusals, servers close the connection without an answer
        boolean refused = isRefused();
        lastTrouble = (link == null ? "" : link.server() + ": ") + (refused ? REFUSED : why);
        if (state == ConnectionState.CLOSED) {
            finishClose();
            return;
        }
        LOG.debug("connection lost: {}", lastTrouble);
        List<PendingRequest<?>> lost = discardLink();
        if (why.equals(ServerConnection.SESSION_CLOSED)) {
            sessionToClose = null;
        }
        ServerSession current = serverSession;
        if (state == ConnectionState.CONNECTED && current != null) {
            LOG.info("session {} is suspended: {}", current, lastTrouble);
            become(ConnectionState.SUSPENDED, current);
        }
        // what was sent is repeated before what was not sent yet
        List<PendingRequest<?>> unsent = queue.takeAll();
        lost.forEach(pending -> pending.failed(ResultCode.CONNECTION_LOST));
        if (state == ConnectionState.CLOSED) { // one of those callbacks has closed the client
            unsent.forEach(pending -> pending.failed(ResultCode.CLOSED));
        } else {
            queue.addAll(unsent);
        }
        if (refused) {
            queue.takeOfNoSession().forEach(pending -> pending.failed(ResultCode.UNAVAILABLE));
        }
        dial();
    }

    private boolean checkAlive() {
        ServerSession current = serverSession;
        if (current == null || current.alive()) {
            return true;
        }
        sessionToClose = current.mustExpire() ? null : current;
        long stillMillis = (clock.nanos() - lookedNanos) / 1_000_000;
        if (stillMillis > current.timeoutMillis() / 2) {
            lastTrouble = "this process was paused for " + stillMillis
                    + " ms (for example by garbage collection, system sleep or CPU starvation)";
        }
        expire(current, "no server responded within the session timeout; last error: " + lastTrouble);
        dial();
        return false;
    }

    private void expire(ServerSession ended, String why) {
        LOG.warn("session {} has expired: {}", ended, why);
        ended.end();
        serverSession = null;
        List<PendingRequest<?>> lost = new ArrayList<>(discardLink());
        lost.addAll(queue.takeOfSession());
        watches.clear();
        entries.clear();
        become(ConnectionState.EXPIRED, ended);
        for (PendingRequest<?> pending : lost) {
            pending.failed(pending.scope == null ? ResultCode.CONNECTION_LOST : ResultCode.SESSION_EXPIRED);
        }
        if (state == ConnectionState.EXPIRED) {
            become(ConnectionState.CONNECTING, null);
        }
    }

    private List<PendingRequest<?>> discardLink() {
        ServerConnection old = link;
        link = null;
        if (old == null) {
            return List.of();
        }
        seen = old.seen();
        return old.discard();
    }

    private void become(ConnectionState next, @Nullable ServerSession about) {
        state = next;
        for (SessionListener listener : List.copyOf(listeners)) {
            listener.onState(next, about);
        }
    }

    // ---- time

    private void checkTimeouts() {
        if (state == ConnectionState.CLOSED || !checkAlive()) {
            return;
        }
        long now = clock.nanos();
        lookedNanos = now;
        ServerSession current = serverSession;
        long partNanos = (current == null ? config.timeoutMillis() : current.timeoutMillis()) * 1_000_000L / PARTS;
        ServerConnection open = link;
        if (open != null && open.silentNanos(now) > partNanos) {
            broken("no response for " + open.silentNanos(now) / 1_000_000 + " ms");
        } else if (open != null && state == ConnectionState.CONNECTED && open.idleNanos(now) > partNanos) {
            open.sendPing();
        }
        if (state == ConnectionState.CONNECTED) {
            queue.connected(now);
        } else {
            queue.takeOverdue(now).forEach(pending -> pending.failed(ResultCode.UNAVAILABLE));
        }
    }
}
