package io.latchkey.client.internal.net;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Daemon threads for callbacks, which should not block but may. Thread-safe.
 *
 * <p>Two kinds of threads take tasks from one queue. A few platform threads report a lost lease even while the
 * application's virtual threads occupy all carriers. Virtual threads take the backlog, so that any number of callbacks
 * can block, or wait for each other.
 */
public final class CallbackThreads implements Executor {
    private static final int PLATFORM_THREADS = 4;
    private static final int IDLE_SECONDS = 10;

    private final ThreadPoolExecutor platform;
    private final ThreadFactory virtual;
    private final AtomicInteger unfinished = new AtomicInteger();
    /** Whether a virtual thread is about to take a task. One at a time, so that none pile up without a carrier. */
    private final AtomicBoolean starting = new AtomicBoolean();

    /** @param name the thread name prefix */
    CallbackThreads(String name) {
        platform = new ThreadPoolExecutor(
                PLATFORM_THREADS,
                PLATFORM_THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                daemons(name));
        platform.allowCoreThreadTimeOut(true);
        virtual = Thread.ofVirtual().name(name, PLATFORM_THREADS + 1).factory();
    }

    private static ThreadFactory daemons(String name) {
        return Thread.ofPlatform().daemon().name(name, 1).factory();
    }

    /** Returns an executor for repetitions of one task. It discards a run while another is waiting to start. */
    public static Executor coalescing(String name) {
        return new ThreadPoolExecutor(
                0,
                1,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(1),
                daemons(name),
                new ThreadPoolExecutor.DiscardPolicy());
    }

    @Override
    public void execute(Runnable task) {
        unfinished.incrementAndGet();
        platform.execute(() -> {
            try {
                task.run();
            } finally {
                unfinished.decrementAndGet();
            }
        });
        if (unfinished.get() > 1) {
            takeBacklog();
        }
    }

    private void takeBacklog() {
        if (!platform.getQueue().isEmpty() && starting.compareAndSet(false, true)) {
            virtual.newThread(this::runNext).start();
        }
    }

    private void runNext() {
        Runnable task = platform.getQueue().poll();
        starting.set(false);
        takeBacklog();
        if (task != null) {
            task.run();
        }
    }

    /** Lets idle threads exit immediately. Later tasks still run, because results can arrive after a client is closed. */
    public void retire() {
        platform.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
    }
}
