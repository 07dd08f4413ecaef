package io.latchkey.test;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for conditions and futures with a deadline. */
final class Waiting {
    /** Far longer than the busiest machine needs; a passing test never reaches it. */
    static final Duration DEADLINE = Duration.ofMinutes(5);

    /** The timeout of sessions that must not expire, which is the maximum that the test servers allow. */
    static final Duration SESSION = Duration.ofMinutes(1);

    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private Waiting() {}

    static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    static void until(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + DEADLINE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("timed out waiting until: " + what);
            }
            LockSupport.parkNanos(STEP_NANOS);
        }
    }
}
