package io.latchkey.testing.e2e;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waiting for what must come. */
public final class Waiting {
    /** Far longer than the busiest machine takes; nobody waits for its end when all is well. */
    public static final Duration DEADLINE = Duration.ofMinutes(5);

    private static final long STEP_MILLIS = 20;

    private Waiting() {}

    /** Something that may fail while it does not hold. */
    @FunctionalInterface
    interface Condition {
        boolean holds() throws Exception;
    }

    /** What comes of it. */
    public static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    static void until(String what, Condition condition) {
        until(what, () -> "", condition);
    }

    /** Waits until a condition holds; what fails meanwhile does not hold. */
    static void until(String what, Supplier<String> details, Condition condition) {
        long end = System.nanoTime() + DEADLINE.toNanos();
        Exception last = null;
        while (System.nanoTime() - end < 0) {
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (Exception e) {
                last = e;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(STEP_MILLIS));
        }
        throw new AssertionError("never happened: " + what + "\n" + details.get(), last);
    }
}
