package io.latchkey.test;

import io.vertx.core.Vertx;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Tracks a freeze and its deadline. Confined to the event loop. */
final class FreezeTimer {
    private static final long NO_TIMER = -1;

    private final Vertx vertx;
    private boolean on;
    private long timer = NO_TIMER;

    FreezeTimer(Vertx vertx) {
        this.vertx = vertx;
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
            timer = vertx.setTimer(Math.max(1, time.toMillis()), id -> {
                timer = NO_TIMER;
                over.run();
            });
        }
    }

    void end() {
        on = false;
        vertx.cancelTimer(timer);
        timer = NO_TIMER;
    }
}
