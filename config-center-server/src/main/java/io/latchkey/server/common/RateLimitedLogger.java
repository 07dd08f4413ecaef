package io.latchkey.server.common;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs warnings about problems that may happen a thousand times a second, with the number of those that were left out.
 * Of each kind, the same text comes again after ten seconds, and then ever more rarely. Not thread-safe.
 */
public final class RateLimitedLogger {
    static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int GROWTH = 6;
    private static final long QUIET_NANOS_MAX = TimeUnit.HOURS.toNanos(1);
    /** A problem that was not seen for so long is a new one. */
    static final long OVER_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final Logger log;
    private final LongSupplier nanoClock;
    private final Map<String, Silence> silences = new HashMap<>();

    /** Logs in the name of a class. */
    public RateLimitedLogger(Class<?> of) {
        this(LoggerFactory.getLogger(of), System::nanoTime);
    }

    public RateLimitedLogger(Logger log, LongSupplier nanoClock) {
        this.log = log;
        this.nanoClock = nanoClock;
    }

    /** @param kind one of few, never anything that a peer chooses */
    public void warn(String kind, String message) {
        long now = nanoClock.getAsLong();
        warn(silences.computeIfAbsent(kind, k -> new Silence(now - QUIET_NANOS)), now, message);
    }

    /** The same for what is usual for a moment, as when servers start together: told if it still happens after that. */
    public void warnIfItLasts(String kind, String message) {
        long now = nanoClock.getAsLong();
        warn(silences.computeIfAbsent(kind, k -> new Silence(now)), now, message);
    }

    private void warn(Silence silence, long now, String message) {
        if (!message.equals(silence.told) || now - silence.seenNanos > OVER_NANOS) {
            silence.quietNanos = QUIET_NANOS;
        }
        silence.seenNanos = now;
        if (now - silence.lastNanos < silence.quietNanos) {
            silence.suppressed++;
            return;
        }
        String more = silence.told == null || silence.suppressed == 0
                ? ""
                : " (" + silence.suppressed + " similar messages suppressed)";
        silence.lastNanos = now;
        silence.suppressed = 0;
        silence.quietNanos = Math.min(GROWTH * silence.quietNanos, QUIET_NANOS_MAX);
        silence.told = message;
        log.warn("{}{}", message, more);
    }

    /** The problem is solved, so the next warning of this kind is logged at once. */
    public void forget(String kind) {
        silences.remove(kind);
    }

    private static final class Silence {
        long lastNanos;
        long seenNanos;
        long quietNanos = QUIET_NANOS;
        int suppressed;

        @Nullable
        String told;

        Silence(long lastNanos) {
            this.lastNanos = lastNanos;
            this.seenNanos = lastNanos;
        }
    }
}
