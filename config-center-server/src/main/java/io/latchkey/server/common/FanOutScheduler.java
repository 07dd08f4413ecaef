package io.latchkey.server.common;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Spreads the work that one change causes for many clients over several turns of an event loop, so that lease renewals
 * and the heartbeats of peers are served in between. A small fan-out runs immediately. Confined to the event loop.
 */
public final class FanOutScheduler {
    private static final Logger log = LoggerFactory.getLogger(FanOutScheduler.class);

    /** After this much work, the event loop reads its sockets. */
    static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Covers the write to the socket, which may follow the task. */
    static final long TASK_NANOS_MIN = TimeUnit.MICROSECONDS.toNanos(20);

    /** Beyond this many waiting tasks, the caller does the work, which slows down the writers. */
    static final int QUEUED_MAX = 100_000;

    private final LongSupplier nanoClock;
    private final Executor nextTurn;
    private final Deque<Lane> ready = new ArrayDeque<>();
    private final Lane shared = lane(() -> {}, e -> log.error("cannot notify a client", e));
    private long spentNanos;
    private int queued;
    private boolean scheduled;

    /** @param nextTurn runs a task after the event loop has read its sockets */
    public FanOutScheduler(LongSupplier nanoClock, Executor nextTurn) {
        this.nanoClock = nanoClock;
        this.nextTurn = nextTurn;
    }

    /** Uses a timer, because Netty runs ordinary tasks for up to a second before it reads the sockets again. */
    public static FanOutScheduler on(Context context) {
        ContextInternal loop = (ContextInternal) context;
        return new FanOutScheduler(() -> loop.nettyEventLoop().ticker().nanoTime(), turn -> {
            var _ = loop.nettyEventLoop().schedule(() -> loop.runOnContext(_ -> turn.run()), 0, TimeUnit.NANOSECONDS);
        });
    }

    /**
     * Creates the queue of one client.
     *
     * @param flush sends what tasks have written in a turn of their own
     * @param onFailure ends the client's connection after such a task has failed
     */
    public Lane lane(Runnable flush, Consumer<RuntimeException> onFailure) {
        return new Lane(flush, onFailure);
    }

    /** Runs a task now or in a later turn. */
    public void run(Runnable task) {
        shared.run(task);
    }

    /** Completes in a later turn, to which the work of its handlers is charged. */
    public Future<Void> turn() {
        Promise<Void> turn = Promise.promise();
        shared.add(turn::complete);
        return turn.future();
    }

    /** Returns whether clients that can catch up later should skip changes instead of queuing them. */
    public boolean isFull() {
        return queued >= QUEUED_MAX;
    }

    private void charge(Runnable task) {
        long start = nanoClock.getAsLong();
        try {
            task.run();
        } finally {
            spentNanos += Math.max(TASK_NANOS_MIN, nanoClock.getAsLong() - start);
        }
    }

    private void schedule() {
        if (!scheduled && !ready.isEmpty()) {
            scheduled = true;
            nextTurn.execute(this::runTurn);
        }
    }

    private void runTurn() {
        spentNanos = 0;
        try {
            while (spentNanos < TURN_NANOS && !ready.isEmpty()) {
                ready.remove().takeTurn();
            }
        } finally {
            scheduled = false;
            schedule();
        }
    }

    /** The tasks of one client, which run in order. Lanes take turns. */
    public final class Lane {
        private final Runnable flush;
        private final Consumer<RuntimeException> onFailure;
        private final Deque<Runnable> tasks = new ArrayDeque<>(0);
        private boolean isReady;

        private Lane(Runnable flush, Consumer<RuntimeException> onFailure) {
            this.flush = flush;
            this.onFailure = onFailure;
        }

        /** Runs the task now if this turn has time left, and otherwise later. */
        public void run(Runnable task) {
            if (isFull()) {
                runQueued();
            }
            if (tasks.isEmpty() && (spentNanos < TURN_NANOS || isFull())) {
                charge(task);
            } else {
                add(task);
            }
        }

        /** Runs the waiting tasks now, because something that must follow them is due. */
        public void runQueued() {
            while (!tasks.isEmpty()) {
                runNext();
            }
        }

        public boolean isEmpty() {
            return tasks.isEmpty();
        }

        private void add(Runnable task) {
            tasks.add(task);
            queued++;
            requestTurn();
        }

        private void requestTurn() {
            if (!isReady && !tasks.isEmpty()) {
                isReady = true;
                ready.add(this);
                schedule();
            }
        }

        private void runNext() {
            queued--;
            try {
                charge(tasks.remove());
            } catch (RuntimeException e) {
                onFailure.accept(e);
            }
        }

        private void takeTurn() {
            while (spentNanos < TURN_NANOS && !tasks.isEmpty()) {
                runNext();
            }
            isReady = false;
            requestTurn();
            charge(flush);
        }
    }
}
