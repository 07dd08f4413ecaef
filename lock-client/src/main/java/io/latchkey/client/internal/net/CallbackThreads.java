package io.latchkey.client.internal.net;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Daemon threads for callbacks, which should not block but may. Thread-safe.
 *
 * <p>In one bounded pool, callbacks that wait for results could occupy all the threads that would deliver them. There is
 * therefore one pool per nesting level. A result runs one level deeper than a running callback that may be waiting for
 * it: one that started the operation, or that blocks on its future.
 */
public final class CallbackThreads implements Executor {
    private static final int LEVELS = 4;

    private final List<GrowingPool> pools;

    @SuppressWarnings("ThreadLocalUsage") // One per client, and set only on its own threads.
    private final ThreadLocal<@Nullable Callback> current = new ThreadLocal<>();

    /** @param name the thread name prefix */
    CallbackThreads(String name) {
        ThreadFactory threads = daemons(name);
        pools = Stream.generate(() -> new GrowingPool(threads)).limit(LEVELS).toList();
    }

    private static ThreadFactory daemons(String name) {
        AtomicInteger number = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, name + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    @Override
    public void execute(Runnable task) {
        submit(null, task);
    }

    /** Prepares the delivery of an operation that the current thread starts. */
    public <T> ResultDelivery<T> newDelivery() {
        Result result = new Result();
        result.onWait();
        return new ResultDelivery<>(new ResultFuture<>(result::onWait), result);
    }

    /** Lets idle threads exit immediately. Later tasks still run, because results can arrive after a client is closed. */
    public void retire() {
        pools.forEach(GrowingPool::retire);
    }

    private void submit(@Nullable Callback waiter, Runnable task) {
        Callback callback = new Callback(Callback.running(waiter));
        pools.get(callback.level).execute(() -> {
            current.set(callback);
            try {
                task.run();
            } finally {
                callback.returned = true;
                current.remove();
            }
        });
    }

    /** One run of a task. */
    private static final class Callback {
        /** The callback that may be waiting for this one, and so for the operations that this one starts. */
        final @Nullable Callback waiter;

        final int level;
        volatile boolean returned;

        Callback(@Nullable Callback waiter) {
            this.level = waiter == null ? 0 : Math.min(waiter.level + 1, LEVELS - 1);
            this.waiter = waiter != null && waiter.level == level ? waiter.waiter : waiter; // Bounds the chain.
        }

        /** Returns the callback or its nearest waiter that has not returned, or null. */
        static @Nullable Callback running(@Nullable Callback callback) {
            return callback == null || !callback.returned ? callback : running(callback.waiter);
        }
    }

    /** The task that completes one future. It can be queued on several levels, and runs on the first that is free. */
    private final class Result implements Executor {
        private final AtomicReference<@Nullable Runnable> pending = new AtomicReference<>();

        /** The callbacks that may be waiting. */
        private final Queue<Callback> waiters = new ConcurrentLinkedQueue<>();

        /** Records that the current thread may wait for this result. */
        void onWait() {
            Callback callback = current.get();
            if (callback == null) {
                return;
            }
            waiters.removeIf(waiter -> waiter.equals(callback) || Callback.running(waiter) == null);
            waiters.add(callback);
            if (pending.get() != null) {
                submit(callback, this::runOnce);
            }
        }

        @Override
        public void execute(Runnable task) {
            pending.set(task);
            if (waiters.isEmpty()) {
                submit(null, this::runOnce);
            }
            waiters.forEach(waiter -> submit(waiter, this::runOnce));
        }

        private void runOnce() {
            Runnable task = pending.getAndSet(null);
            if (task != null) {
                task.run();
            }
        }
    }
}
