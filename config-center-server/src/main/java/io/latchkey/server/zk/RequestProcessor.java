package io.latchkey.server.zk;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.Xid;
import io.latchkey.server.common.FanOutScheduler;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.config.validation.ClientWriteValidator;
import io.latchkey.server.monitoring.TraceMask;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.authz.ReadScopeCache;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.RequestMetadata;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.authz.Visibility;
import io.latchkey.server.zk.authn.ClientCertificate;
import io.latchkey.server.zk.authz.ClientReadFilter;
import io.latchkey.server.zk.authz.DeniedWrite;
import io.latchkey.server.zk.codec.ClientRequest;
import io.latchkey.server.zk.codec.ReplyCodec;
import io.latchkey.server.zk.codec.RequestCodec;
import io.latchkey.server.zk.lock.LockEntries;
import io.latchkey.server.zk.lock.LockEntry;
import io.latchkey.server.zk.stats.ConnectionStats;
import io.latchkey.server.zk.subscription.SubscribingConnection;
import io.latchkey.server.zk.watch.EventType;
import io.latchkey.server.zk.watch.WatchEvent;
import io.latchkey.server.zk.watch.WatchingConnection;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.AccessRules;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles one connection's requests in the order that {@link RequestSequencer} determines, and sends responses and
 * events. The content of a response is fixed when its request is handled, even if the client cannot receive it yet;
 * otherwise a slow reader would see its own later writes in it. The same applies to events.
 *
 * <p>Confined to the connection's event loop.
 */
final class RequestProcessor implements WatchingConnection, LockEntries.Listener, SubscribingConnection {
    private static final int HEADER_BYTES = 8;
    /** The memory of an event, excluding its path. */
    private static final int EVENT_BYTES = 128;

    private static final ClientRequest DISK_LOW = new ClientRequest.RejectedRequest(ErrorCode.NOT_READ_ONLY, false);
    private static final ClientRequest MALFORMED_VALUE =
            new ClientRequest.RejectedRequest(ErrorCode.BAD_ARGUMENTS, false);

    final ZkConnection connection;
    private final ZkLoop loop;
    private final ZkLimits limits;
    private final ReplyStream replies;
    private final ReadRequestHandler local;
    final RequestSequencer order;
    final AuthRequestHandler auth;
    private final ConnectionStats stats;
    private final ReadScopeCache reads = new ReadScopeCache();
    private long sessionId;
    private long attachment;
    private boolean extended;
    private boolean readOnly;
    private boolean firstRequest = true;
    private int timeoutMs;
    private boolean pushed;
    private boolean exiting;
    /** Null until the first paced push. */
    private @Nullable PushStream pushes;

    // Null until they are needed, because most connections only hold locks.
    private FanOutScheduler.@Nullable Lane eventLane;
    private FanOutScheduler.@Nullable Lane pushLane;

    RequestProcessor(
            ZkConnection connection,
            ZkLoop loop,
            ReplyStream replies,
            ConnectionStats stats,
            @Nullable ClientCertificate certificate) {
        this.connection = connection;
        this.loop = loop;
        this.limits = loop.server.config.limits();
        this.replies = replies;
        this.stats = stats;
        this.local = new ReadRequestHandler(this, replies, loop);
        this.order = new RequestSequencer(this, loop, local, stats);
        this.auth = new AuthRequestHandler(connection, loop, replies, order, certificate);
    }

    /**
     * Binds the session to this connection.
     *
     * @param extended whether the connection has negotiated the Latchkey extension
     */
    void begin(Session session, boolean extended) {
        this.extended = extended;
        sessionId = session.id();
        timeoutMs = session.timeoutMs();
        attachment = session.attachment();
        auth.begin(sessionId, readOnly);
    }

    /** Binds the session to this connection for as long as the server has no leader. */
    void beginReadOnly(Session session) {
        readOnly = true;
        begin(session, false);
    }

    boolean isReadOnly() {
        return readOnly;
    }

    @Override
    public long sessionId() {
        return sessionId;
    }

    /** Makes the order in which watchers are notified reproducible; see {@link ZkConnection#hashCode}. */
    @Override
    public int hashCode() {
        return connection.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    /** Identifies the transaction that bound the session to this connection. */
    long attachment() {
        return attachment;
    }

    @Override
    public String address() {
        return connection.address;
    }

    @Override
    public Caller caller() {
        return auth.caller();
    }

    @Override
    public ClientReadFilter readFilter() {
        return new ClientReadFilter(reads.scope(loop.policy(), caller()), caller(), extended);
    }

    /** Returns the visibility of a znode that follows from the client's write permission. */
    Visibility visibilityFromWriteAccess(String path) {
        return ReadScopeCache.visibilityFromWriteAccess(loop.policy(), caller(), path);
    }

    void logWatchLimit() {
        loop.logRejection(
                "watches",
                "Rejecting a watch of " + connection.address
                        + ": the watch limit of the connection or the server is reached; see 'latchkey memory'");
    }

    void closeAfterReplies(String reason) {
        connection.closeAfterReplies(reason);
    }

    /** Closes the connection of a stopping server once every accepted request has its response. */
    void closeIfDrained() {
        if (loop.isDraining() && connection.isOpen() && order.isIdle()) {
            if (extended) {
                replies.event(0, EVENT_BYTES, ReplyCodec::stopping);
            }
            closeAfterReplies("this server is shutting down");
        }
    }

    /** @throws MalformedFrameException if the frame lacks even a header */
    void onFrame(FieldReader frame) {
        int bytes = frame.remaining();
        if (bytes < HEADER_BYTES) {
            throw new MalformedFrameException("a request of " + bytes + " bytes is shorter than its header");
        }
        int xid = frame.readInt();
        int type = frame.readInt();
        if (xid == Xid.PUSH && type == OpCode.PING.type() && pushes != null) {
            pushes.onReceipt();
            connection.resumeLater();
            return;
        }
        exiting |= extended && xid == Xid.EXITING && type == OpCode.PING.type();
        stats.received(xid, type);
        loop.traffic.received(Integer.BYTES + bytes);
        connection.trace(type == OpCode.PING.type() ? TraceMask.PINGS : TraceMask.REQUESTS, xid, type);
        connection.touch();
        ClientRequest request = admit(
                reportsLoss(xid, type)
                        ? new ClientRequest.CloseSession(sessionId, true)
                        : resolved(RequestCodec.decode(type, frame, sessionId, extended)));
        firstRequest = false;
        if (request instanceof ClientRequest.Auth r) {
            auth.handle(xid, r);
        } else if (request instanceof ClientRequest.Sasl r) {
            auth.handle(xid, r);
        } else if (auth.requiresAuthentication(request)) {
            replies.respond(xid, 0, ErrorCode.SIGN_IN_REQUIRED);
            closeAfterReplies("the client is not authenticated, and client.signInRequired is set");
        } else if (auth.isAwaitingOwner() && !SessionCredentials.mayPrecedeOwner(request)) {
            loop.logRejection(
                    "resumed",
                    "Closing the connection of " + connection.address + ": it resumed session 0x"
                            + Long.toHexString(sessionId)
                            + " without authenticating as the session's user or access token");
            closeAfterReplies("the client resumed the session without its credential");
        } else if (!auth.admits(request)) {
            closeAfterReplies("the client port is nearly full");
        } else if (request instanceof ClientRequest.Local r && order.isEmpty()) {
            perform(r, xid);
        } else if (request instanceof ClientRequest.Update r
                && ClientWriteValidator.needsValidation(loop.view().tree(), r.request())) {
            validateValues(xid, r, bytes);
        } else {
            order.add(xid, request, bytes, RequestMetadata.NOT_VALIDATED);
        }
    }

    /**
     * Returns whether a request closes a session whose locks the client has lost. An unmarked close as the first
     * request counts too, because a holder that continues its session always rejoins its queues first.
     */
    private boolean reportsLoss(int xid, int type) {
        return type == OpCode.CLOSE_SESSION.type()
                && (xid == Xid.CLOSE_AFTER_LOSS || (xid != Xid.CLOSE_WITHOUT_LOSS && extended && firstRequest));
    }

    /** Rejects values that do not match their declared format. */
    private void validateValues(int xid, ClientRequest.Update request, int bytes) {
        DataTree tree = loop.view().tree();
        order.check("the published values", bytes, loop.validate(tree, request.request()), fault -> {
            if (fault != null) {
                loop.warn("format", "rejected a value from " + connection.address + ": " + fault);
            }
            order.add(xid, fault == null ? request : MALFORMED_VALUE, bytes, tree.zxid());
        });
    }

    @SuppressWarnings("ReferenceEquality")
    private ClientRequest resolved(ClientRequest request) {
        if (request instanceof ClientRequest.Update r) {
            Request lasting =
                    loop.server.config.rules().ttlEnabled() ? r.request() : RequestCodec.withoutTtl(r.request());
            Request converted = ClientPortAuthorizer.withFolders(lasting, loop.policy(), caller());
            return converted == r.request() ? r : new ClientRequest.Update(r.op(), converted, r.ops(), r.note());
        }
        return request instanceof ClientRequest.Reconfig r
                ? new ClientRequest.Update(
                        OpCode.RECONFIG,
                        loop.server.reconfigurations.resolve(
                                r, caller(), loop.policy(), loop.view().tree()),
                        List.of())
                : request;
    }

    /**
     * Rejects writes that cannot be served now, so that they cost no disk I/O and the client receives the error in
     * order.
     */
    private ClientRequest admit(ClientRequest request) {
        if (readOnly) {
            return ReadOnlyMode.admit(request, loop.server);
        }
        boolean refused =
                request instanceof ClientRequest.Ordered r && loop.view().rejectsForLowDisk(r.request());
        return refused ? DISK_LOW : request;
    }

    void perform(ClientRequest.Local request, int xid) {
        local.perform(request, xid);
        count(false, 0);
    }

    private void count(boolean update, long nanos) {
        loop.traffic.responded(update, nanos);
        stats.responded(nanos);
    }

    // Responses.

    /** Returns a submission that creates or attaches a session, before there is a caller. */
    Submission sessionlessSubmission(Request request) {
        return new Submission(0, 0, caller(), null, request);
    }

    @Override
    public void respond(int xid, ErrorCode err) {
        replies.respond(xid, loop.view().tree().zxid(), err);
    }

    void respondToPing() {
        local.ping();
        count(false, 0); // Heartbeat latency would distort the request statistics.
    }

    /** Responds that the lock of a non-waiting request is held. */
    void respondLockHeld(int xid, long sinceNanos) {
        replies.respond(xid, loop.view().tree().zxid(), ErrorCode.NOT_EMPTY);
        count(true, System.nanoTime() - sinceNanos);
    }

    /** Responds to a completed sync. */
    void respond(int xid, ClientRequest.Sync request, long sinceNanos) {
        long zxid = loop.view().tree().zxid();
        replies.respond(zxid, out -> out.path(xid, zxid, request.path()));
        count(false, System.nanoTime() - sinceNanos);
    }

    /** @param sinceNanos the arrival time, on a monotonic clock */
    void respond(int xid, ClientRequest.Ordered request, Committed committed, long sinceNanos) {
        Result result = committed.result();
        auditIfDenied(request, result);
        sendQueuedChanges();
        if (pushes != null) {
            pushes.beforeResponse(committed.zxid());
        }
        if (request.op() == OpCode.RECONFIG && result instanceof Result.Updated r) {
            byte[] text = loop.server.reconfigurations.membership.zooKeeperText(committed.tree());
            long zxid =
                    loop.view().tree().zxid(); // Events for other clients' changes may have been sent since the commit.
            replies.respond(zxid, out -> out.data(xid, zxid, text, r.stat()));
        } else if (request instanceof ClientRequest.Acquire r && !(result instanceof Result.Failed)) {
            local.locks().respond(xid, r, committed);
        } else if (request instanceof ClientRequest.TakePermits r && !(result instanceof Result.Failed)) {
            local.locks().respond(xid, r, committed);
        } else {
            long zxid = committed.zxid();
            replies.respond(zxid, out -> out.result(xid, zxid, request, result));
        }
        count(true, System.nanoTime() - sinceNanos);
        if (request instanceof ClientRequest.CloseSession) {
            local.subscriptions().end(true);
            closeAfterReplies("the client closed its session");
        } else if (result instanceof Result.Failed f
                && (f.why() == ErrorCode.SESSION_MOVED || f.why() == ErrorCode.SESSION_EXPIRED)) {
            closeAfterReplies("the session has moved or expired");
        } else if (result instanceof Result.Failed f && f.why() == ErrorCode.QUOTA_EXCEEDED) {
            loop.warn(
                    "quota",
                    "Rejecting a write of " + connection.address
                            + ": the data limit, a namespace limit or a hard quota is reached; see 'latchkey memory'");
        }
    }

    private void auditIfDenied(ClientRequest.Ordered request, Result result) {
        Resource target = DeniedWrite.target(request.request(), result);
        PasswordChecker signIns = loop.server.signIn.passwords();
        if (target != null && signIns != null) {
            signIns.permissionDenials().increment();
            signIns.audit()
                    .deniedWrites()
                    .record(
                            RequestAttribution.of(caller()),
                            target,
                            request.op().name());
        }
    }

    // Events.

    @Override
    public boolean canSeeEvent(EventType type, String path) {
        Visibility visibility = reads.scope(loop.policy(), caller()).of(path);
        return visibility == Visibility.ALL || (visibility == Visibility.WAY && type != EventType.DATA);
    }

    @Override
    public void onEvents(long zxid, Supplier<List<WatchEvent>> events) {
        eventLane = eventLane == null ? newLane() : eventLane;
        eventLane.run(() -> {
            for (WatchEvent event : events.get()) {
                if (canSeeEvent(event.type(), event.changedPath())) {
                    sendEvent(event.type(), event.path(), zxid, event.acl());
                }
            }
        });
    }

    /** @param acl see {@link WatchEvent#acl} */
    void sendEvent(EventType type, String path, long zxid, @Nullable List<Acl> acl) {
        boolean allowed = acl == null || AccessRules.allows(acl, Acl.READ, caller());
        if (allowed && mayNotify()) {
            replies.event(zxid, EVENT_BYTES + path.length(), out -> out.event(zxid, type, path));
            loop.scheduleTurnEnd(connection);
        }
    }

    @Override
    public FanOutScheduler.Lane pushLane() {
        pushLane = pushLane == null ? newLane() : pushLane;
        return pushLane;
    }

    private FanOutScheduler.Lane newLane() {
        return loop.view().fanOut().lane(this::flush, this::fail);
    }

    /** Sends the events and pushes that wait for their turn, so that the next frame does not expose their changes first. */
    void sendQueuedChanges() {
        sendQueuedEvents();
        if (pushLane != null) {
            pushLane.runQueued();
        }
    }

    private void sendQueuedEvents() {
        if (eventLane != null) {
            eventLane.runQueued();
        }
    }

    @Override
    public void onEntry(LockEntry entry, long zxid) {
        sendQueuedChanges();
        if (mayNotify()) {
            replies.event(zxid, EVENT_BYTES + entry.path().length(), out -> out.entry(zxid, entry));
            loop.scheduleTurnEnd(connection);
        }
    }

    private boolean mayNotify() {
        if (connection.isOpen() && replies.isTooFarBehind(limits.unsentBytesMax())) {
            loop.logRejection(
                    "events",
                    "Closing the connection of " + connection.address + ": its unread watch events exceed the limit of "
                            + limits.unsentBytesMax() + " bytes per connection, or the memory for responses");
            connection.close("the client is not reading its watch events, and too many are queued");
        }
        return connection.isOpen();
    }

    // Pushes.

    @Override
    public boolean isFull() {
        if (!replies.isWritable() || (pushes != null && pushes.isFull())) {
            return true;
        }
        MemoryLedger ledger = loop.memory.ledger;
        // Paced pushes wait without filling the send buffers.
        boolean full = ledger.responses.isOverdrawn() || (ledger.responses.isFull() && ledger.sendBuffers.isFull());
        if (full) {
            loop.memory.await(connection);
        }
        return full;
    }

    @Override
    public void push(int id, int flags, long zxid, List<byte[]> segments, String cursor) {
        sendQueuedEvents(); // After a reconnect, the client expects no events up to the last zxid that it has seen.
        pushed = true;
        if (pushes == null) {
            pushes = new PushStream(replies, loop.memory, new PushWindow(connection::nanos, timeoutMs));
        }
        pushes.add(id, flags, zxid, segments, cursor);
        loop.scheduleTurnEnd(connection);
    }

    boolean hasPushed() {
        return pushed;
    }

    @Override
    public boolean hasQueuedPushes() {
        return pushes != null && !pushes.isEmpty();
    }

    boolean pushesHoldScarceMemory() {
        return pushes != null && pushes.holdsScarceMemory();
    }

    @Override
    public void discardPushes(int id) {
        if (pushes != null) {
            pushes.discard(id);
        }
    }

    @Override
    public void warn(String reason) {
        loop.warn("subscription", "Rejecting a subscription of " + connection.addressAndPort() + ": " + reason);
    }

    @Override
    public void flush() {
        if (connection.isOpen()) {
            connection.endTurn();
        }
    }

    @Override
    public void fail(Throwable cause) {
        connection.fail(cause);
    }

    /**
     * Called when the client's side has ended the connection. If it had announced its exit, its process is gone. An
     * expiry starts the lock-delays, because the process may have been in the middle of its work.
     */
    void onDisconnect() {
        if (exiting) {
            loop.view()
                    .submit(new Submission(
                            sessionId, attachment, Caller.SERVER, null, new Request.ExpireSession(sessionId)))
                    .onFailure(e -> loop.warn("exit", "The session of an exited client stays until its timeout: " + e));
        }
    }

    /** Stops all pushes before the connection closes. */
    void leave() {
        auth.leave();
        local.subscriptions().end(false);
    }

    /** Called when the client's buffer has drained. */
    void onDrain() {
        if (pushes != null) {
            pushes.proceed();
        }
        if (!hasQueuedPushes()) {
            local.subscriptions().onDrain();
        }
    }
}
