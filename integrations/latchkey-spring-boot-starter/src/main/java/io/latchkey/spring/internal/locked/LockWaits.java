package io.latchkey.spring.internal.locked;

import io.latchkey.spring.Locked;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * Ends the waits of {@link Locked} methods when the application stops, so that a job that waits for another instance
 * does not delay the shutdown. Thread-safe.
 */
public final class LockWaits implements SmartLifecycle {
    private final Set<Wait> waits = ConcurrentHashMap.newKeySet();
    private final RunningCalls calls;
    /** The thread that stops the application, or null until then. */
    private volatile @Nullable Thread stopper;

    private volatile boolean running;

    public LockWaits(RunningCalls calls) {
        this.calls = calls;
    }

    /** One call's wait for its lock. */
    final class Wait implements AutoCloseable {
        private final Runnable abort;
        private volatile boolean ended;

        private Wait(Runnable abort) {
            this.abort = abort;
        }

        /** Returns whether the call must not wait, or no longer wait, for other lock holders. */
        boolean isEnded() {
            return ended;
        }

        @Override
        public void close() {
            waits.remove(this);
        }
    }

    /**
     * Registers a wait. A call from the thread that stops the application, such as a destruction callback, is part of
     * the shutdown and waits normally.
     *
     * @param abort unblocks the caller; must not block
     */
    Wait begin(Runnable abort) {
        Wait wait = new Wait(abort);
        waits.add(wait);
        Thread stopping = stopper;
        if (stopping != null && stopping != Thread.currentThread()) {
            wait.ended = true;
        }
        return wait;
    }

    /** After a web server's graceful shutdown, and just before Spring's task executors and schedulers. */
    @Override
    public int getPhase() {
        return Integer.MAX_VALUE / 2 + 1;
    }

    @Override
    public void start() {
        stopper = null;
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        stopper = Thread.currentThread();
        calls.startTimeout();
        for (Wait wait : waits) {
            wait.ended = true;
            wait.abort.run();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
