package io.latchkey.client.testing;

import io.latchkey.client.session.MonotonicClock;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** A system clock that a test can advance. To the client, a jump looks like a process pause. */
public final class ShiftedClock implements MonotonicClock {
    private static final int SPEED_UP = 10;
    /** Caps each step, so that a stall of the machine is not amplified. */
    private static final long STEP_NANOS_MAX = 500_000_000;

    private final AtomicLong offsetNanos = new AtomicLong();

    @Override
    public long nanos() {
        return System.nanoTime() + offsetNanos.get();
    }

    public void jump(Duration time) {
        offsetNanos.addAndGet(time.toNanos());
    }

    /** Runs the clock ten times faster until the condition holds, which still gives a client time to react. */
    public void fastForwardUntil(String description, BooleanSupplier condition) throws TimeoutException {
        AtomicLong last = new AtomicLong(System.nanoTime());
        Waiting.until(description, () -> {
            long now = System.nanoTime();
            offsetNanos.addAndGet(Math.min(STEP_NANOS_MAX, SPEED_UP * (now - last.getAndSet(now))));
            return condition.getAsBoolean();
        });
    }
}
