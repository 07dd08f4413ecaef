package io.latchkey.server.common;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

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
        log(Level.WARN, kind, message, QUIET_NANOS);
    }

    /** Like {@link #warn}, for a problem that lasts until an operator acts. */
    public void error(String kind, String message) {
        log(Level.ERROR, kind, message, QUIET_NANOS);
    }

    /**
     * Warns only if the problem persists, for conditions that are briefly normal, such as while servers start together.
     */
    public void warnIfPersistent(String kind, String message) {
        log(Level.WARN, kind, message, 0);
    }

    /** @param elapsedNanos how much of the quiet period before the first message counts as elapsed */
    private void log(Level level, String kind, String message, long elapsedNanos) {
        long now = nanoClock.getAsLong();
        Silence silence = silences.computeIfAbsent(kind, _ -> new Silence(now - elapsedNanos));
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
        log.atLevel(level).log("{}{}", message, more);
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
