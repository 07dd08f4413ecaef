package io.latchkey.client.internal.net;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Threads for callbacks, which should not block but may. The pool starts with two threads and doubles, up to
 * {@value #THREADS_MAX}, whenever tasks are waiting and none has completed for a while. A blocking callback thus does
 * not delay the others. Threads exit after ten idle seconds, or as soon as they are idle after {@link #retire}.
 */
final class GrowingPool implements Executor {
    static final int THREADS_MAX = 256;

    private static final int THREADS = 2;
    private static final int STALL_CHECK_MILLIS = 50;
    private static final int IDLE_SECONDS = 10;

    private final ThreadPoolExecutor pool;
    private final Executor later =
            CompletableFuture.delayedExecutor(STALL_CHECK_MILLIS, TimeUnit.MILLISECONDS, Runnable::run);
    private final AtomicBoolean checkScheduled = new AtomicBoolean();
    private long completedAtLastCheck; // The completed task count at the last check.

    GrowingPool(ThreadFactory threads) {
        pool = new ThreadPoolExecutor(
                THREADS, THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
        pool.allowCoreThreadTimeOut(true);
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(task);
        scheduleStallCheck();
    }

    /** Lets idle threads exit immediately. Later tasks still run, because results can arrive after a client is closed. */
    void retire() {
        pool.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
    }

    private void scheduleStallCheck() {
        if (!pool.getQueue().isEmpty() && checkScheduled.compareAndSet(false, true)) {
            later.execute(this::growIfStalled);
        }
    }

    /** Adds threads if needed. Never runs concurrently. */
    private void growIfStalled() {
        long endedNow = pool.getCompletedTaskCount();
        if (pool.getQueue().isEmpty()) {
            pool.setCorePoolSize(THREADS);
        } else if (endedNow == completedAtLastCheck) {
            int more = Math.min(2 * pool.getCorePoolSize(), THREADS_MAX);
            pool.setMaximumPoolSize(more); // First, since the core size must not exceed it.
            pool.setCorePoolSize(more);
        }
        completedAtLastCheck = endedNow;
        checkScheduled.set(false);
        scheduleStallCheck();
    }
}
