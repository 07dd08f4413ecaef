package io.latchkey.client.internal.session;

import io.latchkey.client.session.Loop;
import io.latchkey.client.session.MonotonicClock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits how long the event loop waits for other threads between two runs of its timers, which send the heartbeats. The
 * limit applies to the sum, because one read can bring many changes. Confined to the event loop.
 */
public final class LoopPatience {
    /** Far longer than work that does not block, and far shorter than a session timeout. */
    private static final long NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

    /** Per thread, because any number of clients can share an event loop of Vert.x. */
    private static final ThreadLocal<AtomicLong> SPENT_NANOS = ThreadLocal.withInitial(AtomicLong::new);

    private final Loop loop;
    private final MonotonicClock clock;
    private boolean resetScheduled;

    LoopPatience(Loop loop, MonotonicClock clock) {
        this.loop = loop;
        this.clock = clock;
    }

    long remainingNanos() {
        return NANOS_MAX - SPENT_NANOS.get().get();
    }

    /** Waits for as long as the limit allows, and returns whether the work is complete. */
    public boolean awaits(CompletableFuture<?> work) {
        AtomicLong spentNanos = SPENT_NANOS.get();
        if (!resetScheduled) {
            resetScheduled = true;
            var _ = loop.after(1, () -> {
                resetScheduled = false;
                spentNanos.set(0);
            });
        }
        CountDownLatch done = new CountDownLatch(1);
        var _ = work.whenComplete((_, _) -> done.countDown());
        long start = clock.nanos();
        try {
            return done.await(remainingNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            spentNanos.addAndGet(clock.nanos() - start);
        }
    }
}
