package io.latchkey.client.internal.session;

import io.latchkey.client.session.Loop;
import io.latchkey.client.session.MonotonicClock;
import io.latchkey.client.session.NetworkLoop;
import org.jspecify.annotations.Nullable;

/**
 * Slows the reconnects of a client whose credentials stay rejected. Each costs the servers a TLS handshake and a
 * transaction, and a revoked token affects a whole fleet. Confined to the event loop.
 */
final class AuthBackoff {
    private static final long PAUSE_MILLIS_MAX = 30_000;

    private final NetworkLoop loop;
    private final MonotonicClock clock;
    private final long graceMillis;
    private final Runnable dial;
    private @Nullable Long firstRejectionNanos;
    private Loop.@Nullable Timer pause;

    /** @param graceMillis how long after the first rejection there is no pause */
    AuthBackoff(NetworkLoop loop, MonotonicClock clock, long graceMillis, Runnable dial) {
        this.loop = loop;
        this.clock = clock;
        this.graceMillis = graceMillis;
        this.dial = dial;
    }

    /** Records a rejection. Returns true if it starts a pause, which ends by dialing. */
    boolean pauseAfterRejection() {
        if (firstRejectionNanos == null) {
            firstRejectionNanos = clock.nanos();
        }
        long rejectedMillis = (clock.nanos() - firstRejectionNanos) / 1_000_000;
        long millis = Math.min(PAUSE_MILLIS_MAX, (rejectedMillis - graceMillis) / 2);
        if (millis <= 1) {
            return false;
        }
        pause = loop.after(loop.network().random().nextLong(millis / 2, millis), this::endPause);
        return true;
    }

    /** Forgets the rejections, and ends any pause. */
    void reset() {
        firstRejectionNanos = null;
        endPause();
    }

    private void endPause() {
        if (pause != null) {
            pause.cancel();
            pause = null;
            dial.run();
        }
    }
}
