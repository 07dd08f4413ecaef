package io.latchkey.server.zk;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits the input of standby connections in batches, with a round trip through the quorum between two batches. All
 * clients of a failed server resume their sessions at once, and would otherwise occupy the event loop until the peers
 * that share it time out. Input waits before it is decrypted, which is much of its cost. Confined to its event loop.
 */
final class StandbyThrottle {
    private static final Logger log = LoggerFactory.getLogger(StandbyThrottle.class);

    static final int READS_PER_BATCH = 128;

    private final Supplier<Future<?>> roundTrip;
    private final BooleanSupplier leading;
    private final Set<Gate> waiting = new LinkedHashSet<>();
    private int readsLeft = READS_PER_BATCH;
    private boolean awaitingRoundTrip;

    /** @param roundTrip fails if there is no leader, or if the server is overloaded */
    StandbyThrottle(Supplier<Future<?>> roundTrip, BooleanSupplier leading) {
        this.roundTrip = roundTrip;
        this.leading = leading;
    }

    void add(ChannelPipeline connection) {
        if (connection.get(Gate.class) == null) {
            connection.addFirst(new Gate());
        }
    }

    /**
     * Ends the throttling after one more read. That is usually the authentication, which thereby yields to the sessions
     * that have not been renewed yet.
     *
     * @return the {@link System#nanoTime} at which the connection's latest input arrived
     */
    long onPromoted(ChannelPipeline connection) {
        Gate gate = connection.get(Gate.class);
        gate.promoted = true;
        return gate.arrivedNanos;
    }

    boolean hasBacklog() {
        return !waiting.isEmpty();
    }

    /** Requests the next batch if input is waiting. Must be called periodically, to retry a failed round trip. */
    void advance() {
        if (waiting.isEmpty() || awaitingRoundTrip) {
            return;
        }
        awaitingRoundTrip = true;
        roundTrip.get().onComplete(result -> {
            awaitingRoundTrip = false;
            if (result.succeeded()) {
                admitBatch();
            } else {
                log.debug("cannot sync with the leader; standby connections keep waiting", result.cause());
            }
        });
    }

    /**
     * A follower's round trip has twice as many hops. With equal batches, the leader would spend its time on
     * authenticating its own clients while the follower's sessions expire.
     */
    private int batchSize() {
        return leading.getAsBoolean() ? READS_PER_BATCH : 2 * READS_PER_BATCH;
    }

    private void admitBatch() {
        for (readsLeft = batchSize(); readsLeft > 0 && !waiting.isEmpty(); readsLeft--) {
            waiting.iterator().next().admit();
        }
        advance();
    }

    private record Input(ChannelHandlerContext context, Object bytes) {}

    /** Holds at most one read. A client sends one small request and waits, so further input passes without delay. */
    private final class Gate extends ChannelInboundHandlerAdapter {
        private @Nullable Input held;
        private boolean promoted;
        private long arrivedNanos;

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            arrivedNanos = System.nanoTime();
            if (held != null) {
                admit();
                pass(context, bytes);
            } else if (readsLeft > 0) {
                readsLeft--;
                pass(context, bytes);
            } else {
                held = new Input(context, bytes);
                waiting.add(this);
                advance();
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            if (held == null) {
                context.fireChannelReadComplete();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            Input abandoned = take();
            if (abandoned != null) {
                ReferenceCountUtil.release(abandoned.bytes());
            }
            context.fireChannelInactive();
        }

        void admit() {
            Input input = take();
            if (input != null) {
                pass(input.context(), input.bytes());
                input.context().fireChannelReadComplete();
            }
        }

        private void pass(ChannelHandlerContext context, Object bytes) {
            if (promoted && !context.isRemoved()) {
                context.pipeline().remove(this);
            }
            context.fireChannelRead(bytes);
        }

        private @Nullable Input take() {
            Input input = held;
            held = null;
            waiting.remove(this);
            return input;
        }
    }
}
