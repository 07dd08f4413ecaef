package io.latchkey.test;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for expected events, with a timeout that is generous for the slowest machine. Interruptible. */
final class Await {
    private static final long LIMIT_SECONDS = 60;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private Await() {}

    /** @throws IllegalStateException if the future fails or times out */
    static <T> T await(String what, CompletableFuture<T> future) {
        try {
            return future.get(LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            throw interrupted(what);
        } catch (TimeoutException e) {
            throw timedOut(what);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IllegalStateException(what + " failed: " + cause.getMessage(), cause);
        }
    }

    /** Polls a condition that no event signals. */
    static void until(String what, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(LIMIT_SECONDS)) {
                throw timedOut(what);
            }
            if (Thread.interrupted()) {
                throw interrupted(what);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Sleeps for the given time. */
    static void sleep(Duration time) {
        long start = System.nanoTime();
        until("a pause", () -> System.nanoTime() - start >= time.toNanos());
    }

    private static IllegalStateException timedOut(String what) {
        return new IllegalStateException(what + " timed out after " + LIMIT_SECONDS + " s");
    }

    private static IllegalStateException interrupted(String what) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("interrupted during " + what);
    }
}
