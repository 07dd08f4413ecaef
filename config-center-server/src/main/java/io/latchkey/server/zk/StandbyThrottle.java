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
 * that share it time out. Input waits before it is decrypted, which is much of its cost.
 *
 * <p>Confined to its event loop.
 */
final class StandbyThrottle {
    private static final Logger log = LoggerFactory.getLogger(StandbyThrottle.class);

    static final int READS_PER_BATCH = 64;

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

    /** Ends the throttling, because the leader ends a resumed session that does not authenticate in time. */
    void onPromoted(ChannelPipeline connection) {
        connection.get(Gate.class).promoted = true;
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

    /** A follower's round trip has twice as many hops, so equal batches would favor the leader's clients. */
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

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            if (held != null) {
                admit();
                context.fireChannelRead(bytes);
            } else if (promoted) {
                context.pipeline().remove(this);
                context.fireChannelRead(bytes);
            } else if (readsLeft > 0) {
                readsLeft--;
                context.fireChannelRead(bytes);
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
                input.context().fireChannelRead(input.bytes());
                input.context().fireChannelReadComplete();
            }
        }

        private @Nullable Input take() {
            Input input = held;
            held = null;
            waiting.remove(this);
            return input;
        }
    }
}
