package io.latchkey.server.common;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs warnings that may occur a thousand times per second, with a count of those suppressed. Per kind, the same
 * message is repeated after ten seconds and then with increasing intervals. Not thread-safe.
 */
public final class RateLimitedLogger {
    static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int GROWTH = 6;
    private static final long QUIET_NANOS_MAX = TimeUnit.HOURS.toNanos(1);
    /** A problem that recurs after this long is treated as new. */
    static final long RESET_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final Logger log;
    private final LongSupplier nanoClock;
    private final Map<String, Silence> silences = new HashMap<>();

    /** Uses the logger of the given class. */
    public RateLimitedLogger(Class<?> of) {
        this(LoggerFactory.getLogger(of), System::nanoTime);
    }

    public RateLimitedLogger(Logger log, LongSupplier nanoClock) {
        this.log = log;
        this.nanoClock = nanoClock;
    }

    /** @param kind one of a few constants, never peer-controlled */
    public void warn(String kind, String message) {
        long now = nanoClock.getAsLong();
        warn(silences.computeIfAbsent(kind, k -> new Silence(now - QUIET_NANOS)), now, message);
    }

    /**
     * Warns only if the problem persists, for conditions that are briefly normal, such as while servers start together.
     */
    public void warnIfPersistent(String kind, String message) {
        long now = nanoClock.getAsLong();
        warn(silences.computeIfAbsent(kind, k -> new Silence(now)), now, message);
    }

    private void warn(Silence silence, long now, String message) {
        if (!message.equals(silence.logged) || now - silence.seenNanos > RESET_NANOS) {
            silence.quietNanos = QUIET_NANOS;
        }
        silence.seenNanos = now;
        if (now - silence.lastNanos < silence.quietNanos) {
            silence.suppressed++;
            return;
        }
        String more = silence.logged == null || silence.suppressed == 0
                ? ""
                : " (" + silence.suppressed + " similar messages suppressed)";
        silence.lastNanos = now;
        silence.suppressed = 0;
        silence.quietNanos = Math.min(GROWTH * silence.quietNanos, QUIET_NANOS_MAX);
        silence.logged = message;
        log.warn("{}{}", message, more);
    }

    /** Marks the problem as resolved, so that the next warning of this kind is logged immediately. */
    public void reset(String kind) {
        silences.remove(kind);
    }

    private static final class Silence {
        long lastNanos;
        long seenNanos;
        long quietNanos = QUIET_NANOS;
        int suppressed;

        @Nullable
        String logged;

        Silence(long lastNanos) {
            this.lastNanos = lastNanos;
            this.seenNanos = lastNanos;
        }
    }
}
