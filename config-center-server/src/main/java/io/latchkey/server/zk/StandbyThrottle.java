package io.latchkey.server.zk;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits the input of standby connections in batches, with a round trip through the quorum between two batches. All
 * clients of a failed server resume their sessions at once, and would otherwise occupy the event loop until the peers
 * that share it time out. Input waits before it is decrypted, which is much of its cost.
 *
 * <p>The round trip also renews sessions that have waited long, which is cheaper than resuming them. A session therefore
 * survives a queue that outlasts its timeout. Confined to its event loop.
 */
final class StandbyThrottle {
    private static final Logger log = LoggerFactory.getLogger(StandbyThrottle.class);

    static final int READS_PER_BATCH = 64;

    /** This many heartbeats count as one read. An eighth of each batch is left to reads, so that the queue advances. */
    static final int HEARTBEATS_PER_READ = 8;

    /** A client that has left a frozen server arrives with half of its timeout, and needs its first heartbeat early. */
    private static final int FIRST_HEARTBEAT_DIVISOR = 12;

    private static final int HEARTBEAT_DIVISOR = 3;

    /** Keeps a session alive while its input waits. */
    interface Heartbeat {
        long timeoutNanos();

        /** Reports a heartbeat to the leader. Returns the confirmation, which may run after the next round trip. */
        Runnable report();
    }

    private final Supplier<Future<?>> roundTrip;
    private final BooleanSupplier leading;
    private final LongSupplier nanoTime;
    private final Set<Gate> waiting = new LinkedHashSet<>();
    private int readsLeft = READS_PER_BATCH;
    private boolean awaitingRoundTrip;

    /** @param roundTrip fails if there is no leader, or if the server is overloaded */
    StandbyThrottle(Supplier<Future<?>> roundTrip, BooleanSupplier leading, LongSupplier nanoTime) {
        this.roundTrip = roundTrip;
        this.leading = leading;
        this.nanoTime = nanoTime;
    }

    void add(ChannelPipeline connection, Heartbeat heartbeat) {
        Gate gate = connection.get(Gate.class);
        if (gate == null) {
            connection.addFirst(new Gate(heartbeat));
        } else {
            gate.heartbeat = heartbeat;
        }
    }

    /** Returns when the input that is being processed arrived, or a later time. */
    long arrivalNanos(ChannelPipeline connection) {
        Gate gate = connection.get(Gate.class);
        return gate == null ? nanoTime.getAsLong() : gate.arrivedNanos;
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
        int batchSize = batchSize();
        List<Runnable> confirmations = reportHeartbeats((HEARTBEATS_PER_READ - 1) * batchSize);
        roundTrip.get().onComplete(result -> {
            awaitingRoundTrip = false;
            if (result.succeeded()) {
                confirmations.forEach(Runnable::run);
                admitBatch(batchSize - confirmations.size() / HEARTBEATS_PER_READ);
            } else {
                log.debug("cannot sync with the leader; standby connections keep waiting", result.cause());
            }
        });
    }

    /** A follower's round trip has twice as many hops, so equal batches would favor the leader's clients. */
    private int batchSize() {
        return leading.getAsBoolean() ? READS_PER_BATCH : 2 * READS_PER_BATCH;
    }

    private List<Runnable> reportHeartbeats(int max) {
        long now = nanoTime.getAsLong();
        return waiting.stream()
                .filter(gate -> gate.heartbeatDueNanos - now <= 0)
                .sorted(Comparator.comparingLong(gate -> gate.heartbeatDueNanos - now))
                .limit(max)
                .map(gate -> gate.reportHeartbeat(now))
                .toList();
    }

    private void admitBatch(int reads) {
        for (readsLeft = reads; readsLeft > 0 && !waiting.isEmpty(); readsLeft--) {
            waiting.iterator().next().admit();
        }
        advance();
    }

    private record Input(ChannelHandlerContext context, Object bytes) {}

    /** Holds at most one read. A client sends one small request and waits, so further input passes without delay. */
    private final class Gate extends ChannelInboundHandlerAdapter {
        private @Nullable Input held;
        private boolean promoted;
        private long arrivedNanos = nanoTime.getAsLong();
        private Heartbeat heartbeat;
        private long heartbeatDueNanos;

        Gate(Heartbeat heartbeat) {
            this.heartbeat = heartbeat;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            arrivedNanos = nanoTime.getAsLong();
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
                heartbeatDueNanos = arrivedNanos + heartbeat.timeoutNanos() / FIRST_HEARTBEAT_DIVISOR;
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

        Runnable reportHeartbeat(long now) {
            Runnable confirmation = heartbeat.report();
            return () -> {
                heartbeatDueNanos = now + heartbeat.timeoutNanos() / HEARTBEAT_DIVISOR;
                confirmation.run();
            };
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
