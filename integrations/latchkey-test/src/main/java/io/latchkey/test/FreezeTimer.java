package io.latchkey.test;

import io.latchkey.client.session.MonotonicClock;
import io.vertx.core.Vertx;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a freeze and its deadline. It uses the clock of the sessions, so that a freeze has the same effect on a busy
 * machine. Confined to the event loop.
 */
final class FreezeTimer {
    private static final long NO_TIMER = -1;

    private final Vertx vertx;
    private final MonotonicClock clock;
    private boolean on;
    private long timer = NO_TIMER;

    FreezeTimer(Vertx vertx, MonotonicClock clock) {
        this.vertx = vertx;
        this.clock = clock;
    }

    boolean on() {
        return on;
    }

    /**
     * Starts a freeze, or restarts its timer.
     *
     * @param time the duration, or null to last until {@link #end}
     * @param over runs after that time, unless the freeze was ended or restarted
     */
    void begin(@Nullable Duration time, Runnable over) {
        end();
        on = true;
        if (time != null) {
            schedule(time, over);
        }
    }

    private void schedule(Duration time, Runnable over) {
        long start = clock.nanos();
        timer = vertx.setTimer(Math.max(1, time.toMillis()), id -> {
            Duration remaining = time.minusNanos(clock.nanos() - start);
            if (remaining.isNegative()) {
                timer = NO_TIMER;
                over.run();
            } else {
                schedule(remaining, over);
            }
        });
    }

    void end() {
        on = false;
        vertx.cancelTimer(timer);
        timer = NO_TIMER;
    }
}
