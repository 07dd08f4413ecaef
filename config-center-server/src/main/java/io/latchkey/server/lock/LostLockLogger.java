package io.latchkey.server.lock;

import io.latchkey.server.lock.history.Hold;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs lost locks by name, up to a limit per minute. Not thread-safe. */
final class LostLockLogger {
    static final int LINES_PER_WINDOW = 100;
    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final Logger LOG = LoggerFactory.getLogger(LostLockLogger.class);

    private final LongSupplier nanoClock;
    private long windowStartNanos;
    private long losses;

    LostLockLogger(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    void log(Hold hold) {
        if (losses == 0) {
            windowStartNanos = nanoClock.getAsLong();
        }
        if (++losses <= LINES_PER_WINDOW) {
            LOG.warn(
                    "{} '{}' was lost{} ({}): owner '{}', session 0x{}, fencing token {}",
                    LockInspector.kind(hold.path()) == QueueType.ELECTION ? "leadership of" : "lock",
                    ForcedReleases.printable(LockInspector.name(hold.path())),
                    hold.startMs() == Hold.UNOBSERVED
                            ? ""
                            : " after " + Math.max(0, hold.endMs() - hold.startMs()) + " ms",
                    hold.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                    ForcedReleases.printable(hold.owner()),
                    Long.toHexString(hold.session()),
                    hold.token());
        }
    }

    /** Ends an elapsed window, and reports how many losses it suppressed. */
    void tick() {
        if (losses > 0 && nanoClock.getAsLong() - windowStartNanos >= WINDOW_NANOS) {
            if (losses > LINES_PER_WINDOW) {
                LOG.warn(
                        "{} more locks were lost in the last minute; list them with: latchkey locks history --lost",
                        losses - LINES_PER_WINDOW);
            }
            losses = 0;
        }
    }
}
