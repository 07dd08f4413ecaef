package io.latchkey.client.internal.lock;

import io.latchkey.client.FencingToken;
import io.latchkey.client.LossReason;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs lost locks by name, up to a limit per minute. Confined to the event loop. */
final class LossLogger {
    static final int LINES_PER_WINDOW = 20;
    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final Logger LOG = LoggerFactory.getLogger(LossLogger.class);

    private long windowStartNanos;
    private int lines;

    void log(FencingToken token, LossReason reason, long nowNanos) {
        if (reason == LossReason.CLIENT_CLOSED) {
            return; // The application caused it.
        }
        if (lines == 0 || nowNanos - windowStartNanos >= WINDOW_NANOS) {
            windowStartNanos = nowNanos;
            lines = 0;
        }
        if (lines < LINES_PER_WINDOW) {
            lines++;
            LOG.warn(
                    "lock {} was lost ({}), fencing token {}{}",
                    token.lock(),
                    reason,
                    token.zxid(),
                    lines < LINES_PER_WINDOW ? "" : "; further losses in this minute are not logged");
        }
    }
}
