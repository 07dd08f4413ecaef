package io.latchkey.zab.runtime.dispatch;

import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** Helpers for waiting on the engine's threads. */
public final class EngineThreads {
    private EngineThreads() {}

    /**
     * Waits uninterruptibly for the thread to exit, unless it is the calling thread. Restores the interrupt status
     * afterwards.
     */
    public static void join(@Nullable Thread thread) {
        if (thread == null || thread == Thread.currentThread()) {
            return;
        }
        runUninterruptibly(thread::join);
    }

    public static void await(CountDownLatch latch) {
        runUninterruptibly(latch::await);
    }

    private interface Waiting {
        void runUninterruptibly() throws InterruptedException;
    }

    private static void runUninterruptibly(Waiting waiting) {
        boolean interrupted = false;
        boolean done = false;
        while (!done) {
            try {
                waiting.runUninterruptibly();
                done = true;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
