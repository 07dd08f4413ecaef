package io.latchkey.testing.e2e;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits for conditions and futures with a deadline. */
public final class Waiting {
    /** Far longer than the busiest machine needs; a passing test never reaches it. */
    public static final Duration DEADLINE = Duration.ofMinutes(5);

    private static final long STEP_MILLIS = 20;

    private Waiting() {}

    /** A condition that may throw while it does not yet hold. */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws Exception;
    }

    /** Waits for the stage, and returns its result. */
    public static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    public static void until(String what, Condition condition) {
        until(what, () -> "", condition);
    }

    /** Waits until a condition holds. An exception counts as false. */
    static void until(String what, Supplier<String> details, Condition condition) {
        long deadline = System.nanoTime() + DEADLINE.toNanos();
        Exception last = null;
        while (System.nanoTime() - deadline < 0) {
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (Exception e) {
                last = e;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(STEP_MILLIS));
        }
        throw new AssertionError("timed out waiting until: " + what + "\n" + details.get(), last);
    }
}
