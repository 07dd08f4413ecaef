package io.latchkey.server.security.tls;

import io.latchkey.server.common.WorkerPool;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Computes the TLS handshakes of clients off the event loops. Each takes milliseconds, and when a server fails, its
 * clients all arrive at once. On an event loop they would delay the heartbeats of peers and sessions.
 *
 * <p>The newest handshake runs first. Clients abandon a slow handshake, so in FIFO order an overloaded server would work
 * only for clients that are about to leave. The queue holds at most one task per open connection. Thread-safe.
 */
public final class HandshakeQueue implements Shareable {
    /** Keeps a turn far below the time after which Vert.x reports a blocked worker. */
    private static final int TASKS_PER_TURN = 100;

    private final Vertx vertx;
    private final NavigableMap<Long, Runnable> waiting = new ConcurrentSkipListMap<>();
    private final AtomicLong sequence = new AtomicLong();
    private final Semaphore idleWorkers;

    HandshakeQueue(Vertx vertx, int workers) {
        this.vertx = vertx;
        this.idleWorkers = new Semaphore(workers);
    }

    /** Returns the queue that all ports of this Vert.x instance share. */
    public static HandshakeQueue of(Vertx vertx) {
        String name = HandshakeQueue.class.getName();
        return vertx.sharedData()
                .<String, HandshakeQueue>getLocalMap(name)
                .computeIfAbsent(name, absent -> new HandshakeQueue(vertx, WorkerPool.TLS.threads()));
    }

    /** Queues a delegated task of a connection's TLS engine. It is dropped if the connection closes first. */
    public void execute(Channel connection, Runnable task) {
        long position = sequence.incrementAndGet();
        ChannelFutureListener drop = closed -> waiting.remove(position);
        connection.closeFuture().addListener(drop);
        waiting.put(position, () -> {
            var unused = connection.closeFuture().removeListener(drop);
            task.run();
        });
        startTurn();
    }

    private void startTurn() {
        if (!waiting.isEmpty() && idleWorkers.tryAcquire()) {
            // A task reports its own failure to its connection.
            WorkerPool.TLS.run(vertx, this::runTurn).onComplete(turn -> {
                idleWorkers.release();
                startTurn();
            });
        }
    }

    private Void runTurn() {
        for (int i = 0; i < TASKS_PER_TURN; i++) {
            Map.Entry<Long, Runnable> newest = waiting.pollLastEntry();
            if (newest == null) {
                break;
            }
            newest.getValue().run();
        }
        return null;
    }
}
