package io.latchkey.client.internal.session;

import io.latchkey.client.session.MonotonicClock;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One server-side session, from opening to expiry. Each ephemeral node belongs to one session and is deleted with it.
 *
 * <p>The deadline is measured from when the last acknowledged request was <em>sent</em>, because the server's timer
 * cannot have started earlier. One sixth of the timeout is kept as a margin: a follower may need half a tick to report
 * a heartbeat to the leader, and may crash first.
 */
public final class ServerSession {
    private static final int MARGIN_PARTS = 6;

    private final long id;
    final byte[] password;
    final MonotonicClock clock;
    private final int timeoutMillis;
    private final SessionDeadline deadline;
    private int delayedLocks;

    ServerSession(MonotonicClock clock, HandshakeReply reply, long sentNanos) {
        this.clock = clock;
        this.id = reply.sessionId();
        this.password = reply.password();
        this.timeoutMillis = reply.timeoutMillis();
        this.deadline = new SessionDeadline(clock, sentNanos + windowNanos());
    }

    public long id() {
        return id;
    }

    /** Returns the timeout that the server granted. */
    public int timeoutMillis() {
        return timeoutMillis;
    }

    /** Returns whether no server can have expired the session yet. Once false, it stays false. Thread-safe. */
    public boolean alive() {
        return deadline.alive();
    }

    /** Returns how long the session is guaranteed to live without another response, in nanoseconds. Thread-safe. */
    public long remainingNanos() {
        return deadline.remainingNanos();
    }

    /** Adjusts the number of held locks that have a lock-delay. Confined to the event loop. */
    public void adjustDelayedLocks(int more) {
        delayedLocks += more;
    }

    /** Returns whether the session must be left to expire, because closing it would skip the lock-delays. */
    boolean mustExpire() {
        return delayedLocks > 0;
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
