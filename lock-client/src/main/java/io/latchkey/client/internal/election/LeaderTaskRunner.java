package io.latchkey.client.internal.election;

import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@code onElected}, where many applications do all of the leader's work, and interrupts it when the term ends,
 * as Curator does. Thread-safe.
 */
final class LeaderTaskRunner {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderTaskRunner.class);
    /** Bounds the search, because exception causes can form a cycle. */
    private static final int CAUSES_MAX = 100;

    private final ReentrantLock guard = new ReentrantLock();
    private @Nullable Thread worker;
    private boolean lost;
    private boolean interrupted;

    /**
     * Runs the work on this thread and afterwards clears any interrupt meant for it. An exception caused by that
     * interrupt is not a failure.
     */
    void run(Runnable work) {
        guard.lock();
        try {
            worker = Thread.currentThread();
            interruptIfLost();
        } finally {
            guard.unlock();
        }
        try {
            work.run();
        } catch (Exception e) { // Kotlin code throws InterruptedException itself.
            if (!hasInterrupted() || !isCausedByInterrupt(e)) {
                throw e;
            }
            LOG.debug("The leader's work was interrupted because its term ended", e);
        } finally {
            end();
        }
    }

    private boolean hasInterrupted() {
        guard.lock();
        try {
            return interrupted;
        } finally {
            guard.unlock();
        }
    }

    private static boolean isCausedByInterrupt(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .anyMatch(InterruptedException.class::isInstance);
    }

    private void end() {
        guard.lock();
        try {
            worker = null;
            if (interrupted) {
                boolean unused = Thread.interrupted();
            }
        } finally {
            guard.unlock();
        }
    }

    /** Interrupts the work now, or as soon as it starts. */
    void interruptWork() {
        guard.lock();
        try {
            lost = true;
            interruptIfLost();
        } finally {
            guard.unlock();
        }
    }

    private void interruptIfLost() {
        if (lost && worker != null && !interrupted) {
            interrupted = true;
            worker.interrupt();
        }
    }
}
