package io.latchkey.server.common;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Hands the accepted connections of a TLS port to the event loops, and bounds the handshakes in progress. When a server
 * fails, all its clients arrive at once. Starting every handshake would delay the heartbeats of peers and sessions by
 * seconds, and few handshakes would finish before their clients gave up. A waiting connection costs only its socket.
 *
 * <p>Confined to the acceptor thread, except for {@link #size}.
 */
final class AcceptQueue {
    /**
     * A handshake counts for at most this many turns of its event loop. A turn of an idle loop takes a millisecond, so
     * silent and distant clients hardly delay the others.
     */
    static final int TURNS_MAX = 48;

    static final int WAITING_MAX = 4_096;

    /**
     * If a handshake does not complete while the oldest connection has waited this long, the newest goes first. Clients
     * abandon slow attempts, so in FIFO order an overloaded server would work only for those that have left. Until then,
     * FIFO order keeps a short backlog from starving its oldest clients.
     */
    static final long FIFO_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** No client waits longer for a handshake. */
    static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private record Waiting(Channel connection, BooleanSupplier register, long sinceNanos) {}

    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final FileDescriptorBudget descriptors;
    private final LongSupplier nanoClock;
    private int startsLeft;
    private boolean newestFirst;
    private volatile int size;

    /** @param handshakesMax the number of handshakes that may be in progress */
    AcceptQueue(int handshakesMax, FileDescriptorBudget descriptors, LongSupplier nanoClock) {
        this.startsLeft = handshakesMax;
        this.descriptors = descriptors;
        this.nanoClock = nanoClock;
    }

    /**
     * @param acceptor the calling thread
     * @param register hands the connection to an event loop, or closes it and returns false
     */
    void add(Channel accepted, Executor acceptor, BooleanSupplier register) {
        while (!waiting.isEmpty() && (waiting.size() >= WAITING_MAX || !descriptors.hasCapacity(false))) {
            closeOldest();
        }
        descriptors.opened();
        waiting.add(new Waiting(accepted, register, nanoClock.getAsLong()));
        startNext(acceptor);
    }

    private void startNext(Executor acceptor) {
        while (startsLeft > 0 && !waiting.isEmpty()) {
            long oldestNanos = nanoClock.getAsLong() - waiting.getFirst().sinceNanos();
            if (oldestNanos > WAIT_NANOS_MAX) {
                closeOldest();
            } else {
                newestFirst &= oldestNanos >= FIFO_NANOS;
                start(newestFirst ? waiting.removeLast() : waiting.removeFirst(), acceptor);
            }
        }
        size = waiting.size();
    }

    private void start(Waiting next, Executor acceptor) {
        descriptors.closed(); // The registration counts it again.
        if (next.register().getAsBoolean()) {
            startsLeft--;
            Consumer<Boolean> ended = completed -> acceptor.execute(() -> {
                newestFirst |= !completed;
                startsLeft++;
                startNext(acceptor);
            });
            afterHandshake(next.connection(), TURNS_MAX, ended);
        }
    }

    /** @param then receives whether the handshake has completed, on the connection's event loop */
    private static void afterHandshake(Channel connection, int turnsLeft, Consumer<Boolean> then) {
        Runnable check = () -> {
            boolean completed = hasCompletedHandshake(connection);
            if (completed || turnsLeft == 1 || !connection.isOpen()) {
                then.accept(completed);
            } else {
                afterHandshake(connection, turnsLeft - 1, then);
            }
        };
        // Unlike a plain task, a timer lets the event loop serve its other connections first.
        var unused = connection.eventLoop().schedule(check, 1, TimeUnit.MILLISECONDS);
    }

    static boolean hasCompletedHandshake(Channel connection) {
        SslHandler tls = connection.pipeline().get(SslHandler.class);
        return tls != null && tls.handshakeFuture().isSuccess();
    }

    private void closeOldest() {
        waiting.removeFirst().connection().unsafe().closeForcibly(); // It has no event loop.
        descriptors.closed();
    }

    void closeAll() {
        while (!waiting.isEmpty()) {
            closeOldest();
        }
        size = 0;
    }

    /** Returns the number of waiting connections. Thread-safe. */
    int size() {
        return size;
    }
}
