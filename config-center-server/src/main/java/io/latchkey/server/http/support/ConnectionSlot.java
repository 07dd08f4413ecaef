package io.latchkey.server.http.support;

import io.latchkey.server.common.BufferCharge;
import io.latchkey.server.common.ClientShares;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.common.Reservation;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.impl.HttpServerConnection;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The place of one connection in its {@link ConnectionGate}. It also charges the input that the protocol decoder buffers
 * before the server sees a request: incomplete HTTP headers and incomplete gRPC messages. Confined to the connection's
 * event loop, except for the volatile fields.
 */
public final class ConnectionSlot extends ChannelInboundHandlerAdapter {
    /** The input that the fixed cost of a connection covers. */
    private static final int FREE_BYTES = 8 << 10;

    /** More than the decoder accepts for a request line with its headers. */
    private static final int HEAD_BYTES_MAX = 64 << 10;

    /** More than the HTTP/2 frames and headers around one gRPC message. */
    private static final int FRAMING_BYTES = 2 << 10;

    private final ConnectionGate gate;
    private final Channel channel;
    private final boolean grpc;
    private final MemoryAccount account;
    private final BufferCharge charge;

    /** The memory of a regular connection; null while the connection is in the reserve. */
    volatile @Nullable Reservation admission;

    /** Whether a connection in the reserve has sent a request that may use it. */
    volatile boolean serving;

    /** The HTTP/2 streams that were answered without being admitted, and are still open. */
    int unadmittedStreams;

    /** The admitted requests that have not been answered. */
    int requests;

    /** The bytes that the socket has accepted from all {@link ResponseQueue}s of this connection. */
    long sentBytes;

    /** The large HTTP/2 responses that wait until the connection is no longer congested, in FIFO order. */
    final Set<ResponseQueue> yielding = new LinkedHashSet<>();

    private @Nullable AtomicInteger newConnections;
    private long undecodedBytes;
    private @Nullable String credential;

    ConnectionSlot(ConnectionGate gate, Channel channel, MemoryLedger ledger, boolean grpc) {
        this.gate = gate;
        this.channel = channel;
        this.grpc = grpc;
        this.account = grpc ? ledger.httpBodies : ledger.httpClients;
        this.charge = new BufferCharge(account);
    }

    /** Returns null if the transport does not expose accepted connections, so that no gate has seen this one. */
    public static @Nullable ConnectionSlot of(HttpConnection connection) {
        return connection instanceof HttpServerConnection server
                ? server.channelHandlerContext().pipeline().get(ConnectionSlot.class)
                : null;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        undecodedBytes += message instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
        context.fireChannelRead(message);
        // The HTTP decoder keeps its buffers at their largest size, as bytes and as text.
        long wanted = undecodedBytes <= FREE_BYTES
                ? 0
                : 2 * (grpc ? undecodedBytes : Math.min(undecodedBytes, HEAD_BYTES_MAX));
        long more = wanted - charge.bytes();
        if (!channel.isOpen() || (more <= 0 && !grpc)) {
            return;
        }
        if (more <= 0 || account.hasCapacity(more) || (grpc && account.used() <= charge.bytes())) {
            charge.resize(wanted);
        } else {
            account.rejected();
            close();
        }
    }

    /** A failed socket is an ordinary disconnect, which Vert.x would log as an error until it has decoded a request. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException) {
            close();
        } else {
            context.fireExceptionCaught(cause);
        }
    }

    /** The codec sends the small responses first. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        context.fireChannelWritabilityChanged();
        if (channel.isWritable() && !yielding.isEmpty()) {
            context.executor().execute(this::resumeYielding);
        }
    }

    private void resumeYielding() {
        while (channel.isWritable() && !yielding.isEmpty()) {
            ResponseQueue next = yielding.iterator().next();
            yielding.remove(next);
            next.pump();
        }
    }

    /** Counts this connection until its first request arrives or it closes. */
    void countAsNew(AtomicInteger count) {
        newConnections = count;
        count.incrementAndGet();
    }

    private void stopCountingAsNew() {
        if (newConnections != null) {
            newConnections.decrementAndGet();
            newConnections = null;
        }
    }

    /** Reports that the decoder has delivered the head of an HTTP request. */
    void headDecoded() {
        stopCountingAsNew();
        undecodedBytes = 0;
    }

    /** Announces a request body, which is charged separately. */
    void expectBody(long bytes) {
        undecodedBytes -= bytes;
    }

    /** Reports that the decoder has delivered a gRPC message of this length. */
    public void messageDecoded(int bytes) {
        undecodedBytes = Math.max(0, undecodedBytes - bytes - bytes / 100 - FRAMING_BYTES);
        charge.resize(Math.min(charge.bytes(), 2 * undecodedBytes));
    }

    /** Whether this is a regular connection. One in the reserve becomes regular if capacity has become available. */
    boolean isAdmitted() {
        return admission != null || gate.tryAdmit(this);
    }

    /** Counts the connection for the credential of its latest request, or for none. */
    void chargeTo(@Nullable String latest, ClientShares shares) {
        if (Objects.equals(credential, latest)) {
            return;
        }
        if (credential != null) {
            shares.remove(credential);
        }
        credential = channel.isOpen() ? latest : null;
        if (credential != null) {
            shares.add(credential);
        }
    }

    /** Whether the client has left earlier output unread. */
    boolean isCongested() {
        return channel.isActive() && !channel.isWritable();
    }

    /** Closes the connection without waiting for unsent output. Thread-safe. */
    public void close() {
        ChannelHandlerContext first = channel.pipeline().context(this);
        if (first != null) {
            first.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        }
    }

    void release() {
        stopCountingAsNew();
        charge.resize(0);
    }
}
