package io.latchkey.zab.runtime;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for other threads without busy-spinning. */
public final class Waiting {
    private static final long PAUSE_NANOS = 50_000;

    private Waiting() {}

    /** Polls until the condition holds. */
    public static void until(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
