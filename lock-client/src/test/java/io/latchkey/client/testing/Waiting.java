package io.latchkey.client.testing;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Blocking waits with a generous timeout. */
public final class Waiting {
    /** Long enough that only a bug exceeds it, on any machine. */
    public static final Duration BOUND = Duration.ofMinutes(5);

    private static final long PAUSE_NANOS_MIN = 1_000_000;
    private static final long PAUSE_NANOS_MAX = 20_000_000;

    private Waiting() {}

    /** Waits for the result of a stage. */
    public static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(BOUND.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Waits for the next element of a queue. */
    public static <T> T take(BlockingQueue<T> queue) throws InterruptedException, TimeoutException {
        T next = queue.poll(BOUND.toNanos(), TimeUnit.NANOSECONDS);
        if (next == null) {
            throw new TimeoutException("timed out waiting for an element");
        }
        return next;
    }

    /** Polls until the condition holds. */
    public static void until(String description, BooleanSupplier condition) throws TimeoutException {
        long deadline = System.nanoTime() + BOUND.toNanos();
        long pauseNanos = PAUSE_NANOS_MIN;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new TimeoutException("timed out waiting until: " + description);
            }
            LockSupport.parkNanos(pauseNanos);
            pauseNanos = Math.min(PAUSE_NANOS_MAX, pauseNanos + pauseNanos / 4); // polling may load the server
        }
    }

    /**
     * Waits until a thread is parked and has handled any interrupt. A blocking call may park with or without a timeout:
     * {@code acquire()} uses one for its first ten seconds.
     */
    public static void untilParked(Thread thread) throws TimeoutException {
        until(thread.getName() + " is parked", () -> !thread.isInterrupted() && isParked(thread));
    }

    private static boolean isParked(Thread thread) {
        Thread.State state = thread.getState();
        if (state == Thread.State.TERMINATED) {
            throw new AssertionError(thread.getName() + " has ended instead of blocking");
        }
        return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
    }

    /** Simulates application code that blocks a callback thread. */
    public static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
