package io.latchkey.client.internal.session;

import io.latchkey.client.session.MonotonicClock;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One server-side session, from opening to expiry. Each ephemeral node belongs to one session and is deleted with it.
 *
 * <p>The deadline is measured from when the last acknowledged request was <em>sent</em>, because the server's timer
 * cannot have started earlier. One sixth of the timeout is kept as a margin: a follower may need half a tick to report
 * a heartbeat to the leader, and may crash first.
 *
 * <p>With a stop time, the server's timeout is longer than the one that the client works with. The difference passes
 * between the loss of a lock and its next grant, provided that the client does not end the session earlier.
 */
public final class ServerSession {
    private static final int MARGIN_PARTS = 6;
    /** If the server grants too little for the stop time, it may use the part of the margin that exceeds this. */
    private static final int MARGIN_MILLIS_MIN = 1_000;

    private final long id;
    final byte[] password;
    private final MonotonicClock clock;
    /** The timeout on the server. */
    final int grantedMillis;

    private final int timeoutMillis;
    private final int requestedStopMillis;
    private final SessionDeadline deadline;
    private boolean lostLocks;
    private boolean lostDelayedLocks;
    private long lostNanos;

    /** @param requestedMillis the requested timeout without the stop time, over which it takes precedence */
    ServerSession(MonotonicClock clock, HandshakeReply reply, long sentNanos, int requestedMillis, int stopMillis) {
        this.clock = clock;
        this.id = reply.sessionId();
        this.password = reply.password();
        this.grantedMillis = reply.timeoutMillis();
        this.timeoutMillis = Math.max(grantedMillis - stopMillis, Math.min(requestedMillis, grantedMillis));
        this.requestedStopMillis = stopMillis;
        this.deadline = new SessionDeadline(clock, sentNanos + windowNanos());
    }

    public long id() {
        return id;
    }

    /** Returns the timeout that the server granted, without the stop time. */
    public int timeoutMillis() {
        return timeoutMillis;
    }

    /** Returns how much of the requested stop time is certain to pass between the deadline and a server's expiry. */
    public int stopMillis() {
        int spareMillis = Math.max(0, timeoutMillis / MARGIN_PARTS - MARGIN_MILLIS_MIN);
        return Math.min(requestedStopMillis, grantedMillis - timeoutMillis + spareMillis);
    }

    /** Returns the stop time with its margin, or 0 if none was requested. */
    public long stopWindowMillis() {
        return requestedStopMillis == 0 ? 0 : grantedMillis - windowNanos() / 1_000_000;
    }

    /** Returns whether no server can have expired the session yet. Once false, it stays false. Thread-safe. */
    public boolean alive() {
        return deadline.alive();
    }

    /** Returns how long the session is guaranteed to live without another response, in nanoseconds. Thread-safe. */
    public long remainingNanos() {
        return deadline.remainingNanos();
    }

    /**
     * Records that a lock was lost with this session. Confined to the event loop.
     *
     * @param delayed whether the lock has a lock-delay
     */
    public void onLockLost(boolean delayed) {
        lostLocks = true;
        lostDelayedLocks |= delayed;
        lostNanos = clock.nanos();
    }

    boolean hasLostLocks() {
        return lostLocks;
    }

    /** Returns whether the holders of lost locks are still within their stop time. */
    boolean isStopping() {
        return lostLocks && clock.nanos() - lostNanos < stopWindowMillis() * 1_000_000;
    }

    /** Returns whether the session must be left to expire, so that its lock-delays and its stop time apply. */
    boolean mustExpire() {
        return lostDelayedLocks || isStopping();
    }

    void acknowledged(long sentNanos) {
        deadline.extendTo(sentNanos + windowNanos());
    }

    void end() {
        deadline.end();
    }

    private long windowNanos() {
        long timeoutNanos = timeoutMillis * 1_000_000L;
        return timeoutNanos - timeoutNanos / MARGIN_PARTS;
    }

    @Override
    public String toString() {
        return "0x" + Long.toHexString(id);
    }

    /**
     * The time until which a session is known to be alive, by the local clock. Once any thread has seen it pass, it
     * stays passed regardless of later responses, so an invalid lease never becomes valid again.
     */
    private static final class SessionDeadline {
        /** A sentinel for a passed deadline. It is 292 years away from any real clock value. */
        private static final long PASSED = Long.MIN_VALUE;

        private final MonotonicClock clock;
        private final AtomicLong until;

        SessionDeadline(MonotonicClock clock, long untilNanos) {
            this.clock = clock;
            this.until = new AtomicLong(untilNanos);
        }

        boolean alive() {
            return remainingNanos() > 0;
        }

        /** Returns the remaining nanoseconds, or 0 once passed. */
        long remainingNanos() {
            while (true) {
                long now = until.get();
                if (now == PASSED) {
                    return 0;
                }
                long left = now - clock.nanos();
                if (left > 0) {
                    return left;
                }
                if (until.compareAndSet(now, PASSED)) {
                    return 0;
                }
            }
        }

        /** Extends the deadline unless it has passed. */
        void extendTo(long nanos) {
            while (alive()) {
                long now = until.get();
                if (now == PASSED || nanos - now <= 0 || until.compareAndSet(now, nanos)) {
                    return;
                }
            }
        }

        void end() {
            until.set(PASSED);
        }
    }
}
