package io.latchkey.server.zk;

import io.latchkey.protocol.OpCode;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.monitoring.ClientStats;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.tls.TlsErrorFormatter;
import io.latchkey.server.zkadmin.FourLetterWords;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.Future;
import java.io.IOException;
import java.security.MessageDigest;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection: its input, handshake and shutdown. The server pauses reading from a client that sends
 * requests faster than they are served or does not read its responses.
 *
 * <p>Confined to its event loop.
 */
final class ZkConnection extends ChannelInboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(ZkConnection.class);

    private enum State {
        NEW,
        /** The client has sent a four-letter word, whose response is being computed on other threads. */
        FOUR_LETTER_WORD,
        /** The client will resume its session here if its current server fails. */
        STANDBY,
        OPENING,
        OPEN,
        /** The client has been notified that its session is revoked, and may confirm the loss. */
        REVOKED,
        CLOSING
    }

    private static final String LOST =
            "this server's data is older than what clients have seen; it may have been restored from a backup or"
                    + " re-created";

    private final ZkLoop loop;
    private final Channel channel;
    final String address;
    private final int port;
    private final FrameParser frames;
    private final ReplyStream replies;
    private final ConnectionStats stats = new ConnectionStats();
    final RequestProcessor processor;
    final ConnectionMemory memory;

    private volatile State state = State.NEW; // Other threads read it for statistics.
    private boolean sessionRequested; // Whether the client has requested a session.
    private boolean turnDue;
    private boolean touched;
    private long deadlineTicks;
    private long revokedSessionId;

    /** The unanswered request to resume a session on this former standby connection, or null. */
    private @Nullable ConnectFrame promotion;

    /** @param certificate the client certificate, or null */
    ZkConnection(ZkLoop loop, Channel channel, String address, int port, @Nullable ClientCertificate certificate) {
        this.loop = loop;
        this.channel = channel;
        this.address = address;
        this.port = port;
        this.frames = new FrameParser(channel.alloc(), loop.server.config.frameBytesMax());
        this.replies = new ReplyStream(channel, stats, loop, this);
        this.processor = new RequestProcessor(this, loop, replies, stats, certificate);
        this.memory = new ConnectionMemory(this, loop.memory, frames, processor.order, replies);
    }

    /** Unlike the identity hash, this makes the iteration order of sets of connections reproducible. */
    @Override
    public int hashCode() {
        return 31 * address.hashCode() + port;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    boolean isOf(ZkLoop other) {
        return loop == other;
    }

    /** Returns whether the connection has a session and is writable. */
    boolean isOpen() {
        return state == State.OPEN;
    }

    /** Returns the address in ZooKeeper's format. */
    private String addressAndPort() {
        return "/" + address + ":" + port;
    }

    /** Returns the deadline for opening or closing this connection, in the event loop's ticks. */
    long deadlineTicks() {
        return deadlineTicks;
    }

    void setDeadlineTicks(long ticks) {
        deadlineTicks = ticks;
    }

    /** Thread-safe. */
    ClientConnection snapshot() {
        return stats.snapshot(addressAndPort(), ClientAuthenticator.nameOf(processor.caller()), isStandby());
    }

    /** Thread-safe. */
    ClientStats stats() {
        return stats.stats(addressAndPort().substring(1), channel.config().isAutoRead());
    }

    void resetStats() {
        stats.reset();
    }

    /** Traces a request if tracing is enabled. */
    void trace(long kind, int xid, int type) {
        if (loop.server.trace.isEnabled(kind)) {
            loop.server.trace.trace(addressAndPort(), "request " + xid + " " + OpCode.shortName(type));
        }
    }

    // Input.

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf in = (ByteBuf) message;
        if (state == State.CLOSING) {
            in.release();
            return;
        }
        memory.onRead();
        frames.add(in);
        loop.view().catchUp();
        processInput();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        replies.flush();
        loop.turnEnded();
        context.fireChannelReadComplete();
    }

    /** Processes as much buffered input as currently allowed. Call whenever a condition that blocked it has cleared. */
    void processInput() {
        try {
            processor.order.sendResponses();
            while (canProcessInput() && processFrame()) {
                // Each call handles one frame.
            }
            frames.compact();
            processor.closeIfDrained();
        } catch (MalformedRequestException e) {
            loop.logRejection("malformed", "Closing the connection of " + addressAndPort() + ": " + e.getMessage());
            close(e.getMessage());
        }
        boolean admitted = state != State.CLOSING && memory.chargeRequests();
        if (state == State.CLOSING) {
            memory.releaseRequests();
        } else {
            channel.config().setAutoRead(admitted && canProcessInput());
        }
    }

    void closeForMemory(MemoryAccount account, String reason) {
        account.rejected();
        loop.logRejection(
                "memory",
                "Closing the connection of " + addressAndPort() + ": " + reason + ", and it holds memory for "
                        + account.purpose());
        close(reason);
        abandon(); // It may already have been closing, waiting for its last response to be read.
    }

    boolean canProcessInput() {
        return (state == State.NEW
                        || state == State.STANDBY
                        || state == State.REVOKED
                        || (state == State.OPEN && processor.order.canAccept()))
                && replies.isWritable();
    }

    /** Handles one frame. Returns false if no complete frame is available. */
    private boolean processFrame() {
        JuteReader reader = loop.reader;
        if (state == State.NEW) {
            String word = frames.bufferedBytes() < Integer.BYTES ? null : FourLetterWords.parseWord(frames.peek());
            if (word != null) {
                respondToWord(word);
                return false;
            }
            if (!frames.next(reader)) {
                return false;
            }
            memory.onFrameComplete();
            loop.traffic.received(Integer.BYTES + reader.remaining());
            loop.traffic.opened();
            ConnectFrame request = ConnectFrame.decode(reader);
            sessionRequested = true;
            loop.onHalfOpenEnded();
            onConnectRequest(request, reader);
            return true;
        }
        if (!frames.next(reader)) {
            return false;
        }
        memory.onFrameComplete();
        if (state == State.REVOKED) {
            onFrameAfterRevocation(reader);
        } else if (state == State.STANDBY) {
            onConnectRequest(ConnectFrame.decode(reader), reader);
        } else {
            processor.onFrame(reader);
        }
        return true;
    }

    /** Records a heartbeat, which is reported to the leader at the end of the event loop's tick. */
    void touch() {
        if (!touched && !processor.auth.isAwaitingOwner()) {
            touched = true;
            loop.touched(this);
        }
    }

    void untouched() {
        touched = false;
    }

    private void respondToWord(String word) {
        FourLetterWords words = loop.server.allowedWords;
        int argumentBytes = words.argumentBytes(word);
        if (frames.bufferedBytes() < Integer.BYTES + argumentBytes) {
            return;
        }
        long argument = argumentBytes == 0 ? 0 : frames.peekArgument();
        loop.traffic.received(Integer.BYTES);
        state = State.FOUR_LETTER_WORD;
        Future<String> response = words.execute(word, argument, loop.report());
        response.onComplete(ignored -> sendWordResponse(response));
    }

    private void sendWordResponse(Future<String> response) {
        if (response.failed()) {
            fail(response.cause());
        } else if (state == State.FOUR_LETTER_WORD) {
            replies.writer().text(response.result());
            closeAfterReplies("the four-letter command has completed");
        }
    }

    // Sessions.

    private void onConnectRequest(ConnectFrame request, JuteReader rest) {
        if (request.seeksStandby()) {
            becomeStandby(request, rest);
            return;
        }
        if (state == State.STANDBY) {
            promotion = request;
            loop.standbyThrottle.onPromoted(channel.pipeline());
            loop.setDeadline(this);
        }
        handshake(request);
    }

    private void becomeStandby(ConnectFrame request, JuteReader rest) {
        Session session = sessionOf(request.sessionId(), rest.buffer());
        if (session != null && loop.standbys.accepts(address)) {
            state = State.STANDBY;
            loop.standbyThrottle.add(channel.pipeline());
            loop.setDeadline(this, StandbyPolicy.TIMEOUT_MS);
            request.acceptAsStandby(replies.writer(), loop.server.config.serverId());
            replies.sent(0);
        } else {
            close("this server does not accept the standby connection");
        }
    }

    /** Returns null if the session is unknown or the password is incorrect. */
    private @Nullable Session sessionOf(long id, byte @Nullable [] password) {
        Session session = loop.view().tree().session(id);
        return session != null && MessageDigest.isEqual(session.password(), password) ? session : null;
    }

    void recommendStandby(int connections) {
        replies.event(0, RequestProcessor.EVENT_BYTES, out -> out.crowded(loop.server.config.serverId(), connections));
        loop.scheduleTurnEnd(this);
    }

    /** See {@link ZkLoop#onLost}. A standby connection has seen no data, and would be expensive to replace. */
    void onLost() {
        if (state == State.OPENING && promotion != null) {
            loop.waitForLeader(this, promotion);
        } else if (state != State.STANDBY) {
            close("this server lost its leader, or this event loop missed transactions");
        }
    }

    boolean isStandby() {
        return state == State.STANDBY;
    }

    private void handshake(ConnectFrame request) {
        if (promotion != null && !loop.view().state().inBroadcast()) {
            state = State.OPENING;
            loop.waitForLeader(this, request);
            return;
        }
        if (!loop.view().state().serving()
                && !(request.acceptsReadOnly() && loop.server.config.rules().readOnly())) {
            close("this server is not serving");
            return;
        }
        if (request.lastZxidSeen() > loop.view().tree().zxid()) {
            clientIsAhead(request);
            return;
        }
        if (request.sessionId() != 0
                && RestoreMarker.invalidatesSession(loop.view().tree(), request.lastZxidSeen())) {
            loop.logRejection(
                    "lost",
                    "Expiring the session of " + addressAndPort() + ": it has seen zxid 0x"
                            + Long.toHexString(request.lastZxidSeen()) + " of a data set that has since been replaced");
            state = State.OPENING;
            rejectSession(request);
            return;
        }
        if (isRevoked(request.sessionId())) {
            state = State.OPENING;
            rejectRevokedSession(request);
            return;
        }
        if (!loop.server.unrestoredWatches.admit(request.sessionId(), processor, loop.watches)) {
            processor.logWatchLimit();
            close("there is still no capacity for the session's watches");
            return;
        }
        ServerState server = loop.view().state();
        if (!server.serving()) {
            openReadOnly(request);
            return;
        }
        if (request.prefersLeader() && !server.leading()) {
            if (server.inBroadcast() && request.sessionId() != 0 && loop.server.admission.isSurging()) {
                open(request); // A second handshake, in the leader's backlog, could cost the client its session.
            } else if (server.inBroadcast()) {
                redirectToLeader(request);
            } else {
                state = State.OPENING;
                loop.waitForLeader(this, request);
            }
            return;
        }
        open(request);
    }

    private boolean isRevoked(long sessionId) {
        return sessionId != 0 && SessionBinding.isRevoked(loop.view().tree(), loop.policy(), sessionId);
    }

    /**
     * Reports a revoked session as expired. A Latchkey client invalidates its locks and then confirms that with a close
     * request, after which the session need not wait for its timeout.
     */
    private void rejectRevokedSession(ConnectFrame request) {
        Session session = sessionOf(request.sessionId(), request.password());
        if (request.extension() == 0 || session == null) {
            rejectSession(request);
            return;
        }
        state = State.REVOKED;
        revokedSessionId = session.id();
        request.writeSessionExpired(replies.writer());
        replies.sent(0);
        loop.scheduleTurnEnd(this);
    }

    private void onFrameAfterRevocation(JuteReader frame) {
        frame.int32(); // The xid.
        if (frame.int32() == OpCode.CLOSE_SESSION.type()) {
            // Unlike a close, an expiry starts the lock-delays.
            loop.view()
                    .submit(Submission.ofServer(new Request.ExpireSession(revokedSessionId)))
                    .onFailure(e -> log.debug("a revoked session stays until its timeout: {}", e.toString()));
        }
        closeAfterReplies("the session's credentials are no longer valid");
    }

    private void open(ConnectFrame request) {
        state = State.OPENING;
        if (request.sessionId() != 0 && request.password().length != ConnectFrame.PASSWORD_BYTES) {
            rejectSession(request);
        } else {
            new SessionEstablisher(this, loop, request).start();
        }
    }

    private void openReadOnly(ConnectFrame request) {
        state = State.OPENING;
        Session session = ReadOnlyMode.open(request, loop);
        if (session == null) {
            rejectSession(request);
            return;
        }
        state = State.OPEN;
        processor.beginReadOnly(session);
        stats.opened(session.id(), session.timeoutMs());
        loop.openedReadOnly(this);
        request.acceptReadOnly(replies.writer(), session);
        replies.sent(0);
        loop.scheduleTurnEnd(this);
        processor.auth.bindCertificate();
    }

    /**
     * Handles a client that has seen changes this server lacks. The server may be lagging or may have lost them, and
     * syncs with the leader to find out which.
     */
    private void clientIsAhead(ConnectFrame request) {
        String reason = "Refusing session request for client " + addressAndPort() + " as it has seen zxid 0x"
                + Long.toHexString(request.lastZxidSeen()) + " our last zxid is 0x"
                + Long.toHexString(loop.view().tree().zxid());
        if (!loop.view().state().serving()) {
            loop.logRejection("ahead", reason + " client must try another server; if this persists, " + LOST);
            close(reason);
            return;
        }
        state = State.OPENING;
        loop.view().sync().onComplete(synced -> {
            if (state == State.OPENING && synced.failed()) {
                close(reason + ", and there is no leader to confirm the latest zxid");
            } else if (state == State.OPENING) {
                caughtUp(request, reason);
            }
        });
    }

    /** Called once this server has everything that was committed before the client connected. */
    private void caughtUp(ConnectFrame request, String reason) {
        if (request.lastZxidSeen() <= loop.view().tree().zxid()) {
            handshake(request);
            return;
        }
        loop.logRejection(
                "lost",
                reason + " and no server has that transaction, so the client must create a new session; " + LOST);
        if (request.writeServerBehind(replies.writer())) {
            replies.sent(0);
            closeAfterReplies(reason);
        } else if (request.sessionId() == 0) {
            open(request);
        } else {
            rejectSession(request);
        }
    }

    private void redirectToLeader(ConnectFrame request) {
        request.writeNotLeader(replies.writer());
        replies.sent(0);
        closeAfterReplies("the client prefers a connection to the leader");
    }

    /** Called when a leader is available again, after {@link ZkLoop#waitForLeader}. */
    void leaderFound(ConnectFrame request) {
        if (state == State.OPENING) {
            handshake(request);
        }
    }

    /** Binds the session to this connection. */
    void opened(Session session, ConnectFrame request) {
        if (state != State.OPENING) {
            return; // The client has disconnected. The session waits for it or times out.
        } else if (isRevoked(request.sessionId())) {
            rejectRevokedSession(request); // This server was lagging at the handshake.
            return;
        }
        state = State.OPEN;
        processor.begin(session, request.extension());
        stats.opened(session.id(), session.timeoutMs());
        loop.opened(this);
        promotion = null;
        if (request.extension() > 0 && channel.pipeline().get(SslHandler.class) != null) {
            loop.standbys.addCandidate(this);
        }
        request.accept(replies.writer(), session.id(), session.password(), session.timeoutMs());
        replies.sent(session.attachment());
        loop.scheduleTurnEnd(this);
        processor.auth.bindCertificate();
    }

    /** Rejects a client whose session does not exist. */
    void rejectSession(ConnectFrame request) {
        if (state == State.OPENING) {
            request.writeSessionExpired(replies.writer());
            replies.sent(0);
            closeAfterReplies("unknown session or incorrect session password");
        }
    }

    // Flushing and closing.

    /** Ends an event loop turn in which the connection wrote something or became able to continue. */
    void endTurn() {
        processInput();
        replies.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            resumeLater();
        }
        context.fireChannelWritabilityChanged();
    }

    /** Defers {@link #resume}, because the caller may be in the middle of a write. */
    void resumeLater() {
        if (!turnDue) {
            turnDue = true;
            channel.eventLoop().execute(this::resume);
        }
    }

    boolean mayResume() {
        return !replies.isBlocked();
    }

    /** Continues after the client has read its output or memory has become available. */
    void resume() {
        turnDue = false;
        replies.unblock();
        try {
            loop.view().catchUp();
            processor.onDrain();
            endTurn();
            loop.turnEnded();
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    /** Closes a connection that took too long to open or to read its last response. */
    void abandon() {
        if (state == State.CLOSING) {
            channel.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        } else {
            close("the client did not request a session in time");
        }
    }

    void closeAfterReplies(String reason) {
        if (state != State.CLOSING) {
            leave(reason);
            replies.flushAndClose();
        }
    }

    void close(@Nullable String reason) {
        if (state != State.CLOSING) {
            leave(reason);
            replies.release();
            channel.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        }
    }

    private void leave(@Nullable String reason) {
        log.debug(
                "closing the connection of {}, session 0x{}: {}",
                addressAndPort(),
                Long.toHexString(processor.sessionId()),
                reason);
        boolean hadSession = state == State.OPEN;
        state = State.CLOSING;
        if (!sessionRequested) {
            loop.onHalfOpenEnded();
        }
        loop.leaving(this, hadSession);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (state != State.CLOSING) {
            leave("the client disconnected");
        }
        memory.releaseRequests();
        replies.release();
        processor.order.end();
        processor.auth.release();
        loop.onClosed(this);
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(cause);
    }

    private void fail(Throwable cause) {
        if (cause.getCause() instanceof SSLException failure) {
            String reason = TlsErrorFormatter.describe(failure);
            loop.warn("tls-record", "TLS failed on the connection of " + addressAndPort() + ": " + reason);
        } else if (!(cause instanceof IOException)) {
            log.error("unexpected error; closing the connection of {}", addressAndPort(), cause);
        }
        close(cause.toString());
    }
}
