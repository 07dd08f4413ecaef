package io.latchkey.server.zk;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.OpCode;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.monitoring.ClientStats;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.tls.TlsErrorFormatter;
import io.latchkey.server.zk.authn.ClientAuthenticator;
import io.latchkey.server.zk.authn.ClientCertificate;
import io.latchkey.server.zk.codec.ConnectFrame;
import io.latchkey.server.zk.codec.FrameParser;
import io.latchkey.server.zk.stats.ClientConnection;
import io.latchkey.server.zk.stats.ConnectionStats;
import io.latchkey.server.zkadmin.FourLetterWords;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection: its input and shutdown. The server pauses reading from a client that sends
 * requests faster than they are served or does not read its responses.
 *
 * <p>Confined to its event loop.
 */
final class ZkConnection extends ChannelInboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(ZkConnection.class);

    private final ZkLoop loop;
    private final Channel channel;
    final String address;
    private final int port;
    private final FrameParser frames;
    private final ReplyStream replies;
    private final ConnectionStats stats = new ConnectionStats();
    final RequestProcessor processor;
    final ConnectionMemory memory;

    private volatile ConnectionPhase phase = ConnectionPhase.NEW; // Other threads read it for statistics.
    private boolean sessionRequested; // Whether the client has requested a session.
    private boolean turnDue;
    private boolean touched;
    private long deadlineTicks;
    private long revokedSessionId;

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
        return phase == ConnectionPhase.OPEN;
    }

    /** Returns whether the client is still waiting for the response to its connect request. */
    boolean isOpening() {
        return phase == ConnectionPhase.OPENING;
    }

    private void enter(ConnectionPhase next) {
        phase = phase.to(next);
    }

    /** Returns the address in ZooKeeper's format. */
    String addressAndPort() {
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
        return stats.snapshot(addressAndPort(), ClientAuthenticator.nameOf(processor.caller()));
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
        if (phase == ConnectionPhase.CLOSING) {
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
        } catch (MalformedFrameException e) {
            loop.logRejection("malformed", "Closing the connection of " + addressAndPort() + ": " + e.getMessage());
            close(e.getMessage());
        }
        boolean admitted = phase != ConnectionPhase.CLOSING && memory.chargeRequests();
        if (phase == ConnectionPhase.CLOSING) {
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
        return phase.readsFrames() && (!isOpen() || processor.order.canAccept()) && mayRespond();
    }

    /** Pushes can keep the socket full for longer than a session lasts, so one response may wait behind them. */
    private boolean mayRespond() {
        return replies.isWritable() || (processor.hasPushed() && replies.isAllWritten());
    }

    /** Returns the time of the event loop's monotonic clock. */
    long nanos() {
        return channel.eventLoop().ticker().nanoTime();
    }

    /** Handles one frame. Returns false if no complete frame is available. */
    private boolean processFrame() {
        if (phase == ConnectionPhase.NEW) {
            String word = frames.bufferedBytes() < Integer.BYTES ? null : FourLetterWords.parseWord(frames.peek());
            if (word != null) {
                respondToWord(word);
                return false;
            }
        }
        FieldReader frame = frames.next();
        if (frame == null) {
            return false;
        }
        memory.onFrameComplete();
        if (phase == ConnectionPhase.NEW) {
            loop.traffic.received(Integer.BYTES + frame.remaining());
            loop.traffic.opened();
            ConnectFrame request = ConnectFrame.decode(frame);
            sessionRequested = true;
            loop.onHalfOpenEnded();
            enter(ConnectionPhase.OPENING);
            new SessionHandshake(this, loop, replies, request).proceed();
        } else if (phase == ConnectionPhase.REVOKED) {
            onFrameAfterRevocation(frame);
        } else {
            processor.onFrame(frame);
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
        enter(ConnectionPhase.FOUR_LETTER_WORD);
        // A server that has not served knows its users only from the journal.
        Future<?> users = FourLetterWords.isProbe(word)
                ? Future.succeededFuture()
                : loop.journal().load();
        Future<String> response = users.compose(loaded -> {
            AccessPolicy policy = loop.policy();
            boolean closed = loop.server.signIn.lacksUser(policy);
            return words.execute(
                    word, argument, loop.report(), (verb, target) -> !closed && policy.allowsAnonymous(verb, target));
        });
        response.onComplete(ignored -> sendWordResponse(response));
    }

    private void sendWordResponse(Future<String> response) {
        if (response.failed()) {
            fail(response.cause());
        } else if (phase == ConnectionPhase.FOUR_LETTER_WORD) {
            replies.writer().writeBytes(response.result().getBytes(StandardCharsets.UTF_8));
            closeAfterReplies("the four-letter command has completed");
        }
    }

    // Sessions.

    /** Accepts the connect request, and binds the session to this connection. */
    void opened(Session session, ConnectFrame request) {
        enter(ConnectionPhase.OPEN);
        processor.begin(session, request.extended());
        stats.opened(session.id(), session.timeoutMs());
        loop.opened(this);
        request.accept(replies.writer(), session.id(), session.password(), session.timeoutMs());
        replies.sent(session.attachment());
        loop.scheduleTurnEnd(this);
        processor.auth.bindCertificate();
    }

    void openedReadOnly(Session session, ConnectFrame request) {
        enter(ConnectionPhase.OPEN);
        processor.beginReadOnly(session);
        stats.opened(session.id(), session.timeoutMs());
        loop.openedReadOnly(this);
        request.acceptReadOnly(replies.writer(), session);
        replies.sent(0);
        loop.scheduleTurnEnd(this);
        processor.auth.bindCertificate();
    }

    /** Waits for the client to confirm the loss of its revoked session. */
    void awaitLossConfirmation(long sessionId) {
        enter(ConnectionPhase.REVOKED);
        revokedSessionId = sessionId;
        loop.scheduleTurnEnd(this);
    }

    private void onFrameAfterRevocation(FieldReader frame) {
        frame.readInt(); // The xid.
        if (frame.readInt() == OpCode.CLOSE_SESSION.type()) {
            // Unlike a close, an expiry starts the lock-delays.
            loop.view()
                    .submit(Submission.ofServer(new Request.ExpireSession(revokedSessionId)))
                    .onFailure(e -> log.debug("a revoked session stays until its timeout: {}", e.toString()));
        }
        closeAfterReplies("the session's credentials are no longer valid");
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
        if (phase == ConnectionPhase.CLOSING) {
            channel.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        } else {
            close("the client did not request a session in time");
        }
    }

    void closeAfterReplies(String reason) {
        if (phase != ConnectionPhase.CLOSING) {
            leave(reason);
            replies.flushAndClose();
        }
    }

    void close(@Nullable String reason) {
        if (phase != ConnectionPhase.CLOSING) {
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
        boolean hadSession = phase == ConnectionPhase.OPEN;
        enter(ConnectionPhase.CLOSING);
        if (!sessionRequested) {
            loop.onHalfOpenEnded();
        }
        loop.leaving(this, hadSession);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (phase != ConnectionPhase.CLOSING) {
            processor.onDisconnect();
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

    void fail(Throwable cause) {
        if (cause.getCause() instanceof SSLException failure) {
            String reason = TlsErrorFormatter.describe(failure);
            loop.warn("tls-record", "TLS failed on the connection of " + addressAndPort() + ": " + reason);
        } else if (!(cause instanceof IOException)) {
            log.error("unexpected error; closing the connection of {}", addressAndPort(), cause);
        } else if (isOpen()) {
            processor.onDisconnect(); // A process that exits with unread input resets its connection.
        }
        close(cause.toString());
    }
}
