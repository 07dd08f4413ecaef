package io.latchkey.client;

import io.latchkey.protocol.MinHoldRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Options that control how a lock is awaited and held. Immutable.
 *
 * @param waitAtMost the maximum wait, measured from the call, or null to wait indefinitely
 * @param ownerInfo the owner description shown by {@link DLock#inspect}, or null to use {@link ClientOptions#owner}
 * @param maxHold the {@link #withMaxHold maximum hold time}, or null to hold the lock for the lifetime of the session
 * @param lockDelay the {@link #withLockDelay lock-delay}, or zero for none
 * @param revocable whether other clients can {@link #withRevocable request a release}
 * @param victim whether the request {@link #withFailOnDeadlock fails on a deadlock}
 * @param minHold the {@link #withMinHold minimum hold}, or zero for none
 */
public record AcquireOptions(
        @Nullable Duration waitAtMost,
        @Nullable String ownerInfo,
        @Nullable Duration maxHold,
        Duration lockDelay,
        boolean revocable,
        boolean victim,
        Duration minHold)
        implements LockOptions {
    private static final int OWNER_CHARACTERS_MAX = 1024;
    private static final Duration MAX_HOLD_MAX = Duration.ofDays(3650);
    private static final Duration LOCK_DELAY_MAX = Duration.ofSeconds(60);
    private static final Duration MIN_HOLD_MAX = Duration.ofMillis(MinHoldRequest.MS_MAX);

    public AcquireOptions {
        if (waitAtMost != null && waitAtMost.isNegative()) {
            throw new IllegalArgumentException("the wait time must not be negative, but is " + waitAtMost);
        }
        if (ownerInfo != null && ownerInfo.length() > OWNER_CHARACTERS_MAX) {
            throw new IllegalArgumentException("owner info must not exceed " + OWNER_CHARACTERS_MAX + " characters");
        }
        if (maxHold != null && (maxHold.isZero() || maxHold.isNegative() || maxHold.compareTo(MAX_HOLD_MAX) > 0)) {
            throw new IllegalArgumentException(
                    "the maximum hold time must be positive and at most " + MAX_HOLD_MAX + ", but is " + maxHold);
        }
        if (lockDelay.isNegative() || lockDelay.compareTo(LOCK_DELAY_MAX) > 0) {
            throw new IllegalArgumentException(
                    "the lock-delay must be between 0 and " + LOCK_DELAY_MAX + ", but is " + lockDelay);
        }
        if (minHold.isNegative() || minHold.compareTo(MIN_HOLD_MAX) > 0) {
            throw new IllegalArgumentException(
                    "the minimum hold must be between 0 and " + MIN_HOLD_MAX.toDays() + " days, but is " + minHold);
        }
    }

    /** Returns options that wait indefinitely. */
    public static AcquireOptions waitForever() {
        return new AcquireOptions(null, null, null, Duration.ZERO, false, false, Duration.ZERO);
    }

    /** Returns options with a wait timeout. */
    public static AcquireOptions within(Duration waitAtMost) {
        return new AcquireOptions(waitAtMost, null, null, Duration.ZERO, false, false, Duration.ZERO);
    }

    /** Returns a copy with the given wait timeout, or with no timeout if it is null. */
    public AcquireOptions withWaitAtMost(@Nullable Duration longest) {
        return new AcquireOptions(longest, ownerInfo, maxHold, lockDelay, revocable, victim, minHold);
    }

    /** Returns a copy with the given owner description. */
    public AcquireOptions withOwnerInfo(String info) {
        return new AcquireOptions(waitAtMost, info, maxHold, lockDelay, revocable, victim, minHold);
    }

    /**
     * Returns a copy with a maximum hold time, measured from the grant with the local monotonic clock. When it elapses,
     * the lease becomes invalid, is reported lost with {@link LossReason#MAX_HOLD}, and is released. The client
     * enforces this limit, so a paused or partitioned process holds the lock until its session expires.
     *
     * @param longest a positive duration of at most 3650 days
     */
    public AcquireOptions withMaxHold(Duration longest) {
        return new AcquireOptions(waitAtMost, ownerInfo, longest, lockDelay, revocable, victim, minHold);
    }

    /**
     * Returns a copy with a minimum hold: the lock is not granted again until this long after its grant, even if
     * it is released, the client is closed or the session expires. Use it to run a scheduled job once per tick. A
     * release does not wait for the minimum hold, and a forced release ends it.
     *
     * <p>The servers enforce it for all clients with the leader's wall clock, so a leader change or restart does not
     * extend it. Acquisition takes one more round trip, which the wait timeout does not limit. With ZooKeeper, it fails
     * with {@link MinHoldUnsupportedException}. Semaphores and multi-locks do not support it.
     *
     * @param shortest at most 3650 days, rounded up to milliseconds, or zero for none
     */
    public AcquireOptions withMinHold(Duration shortest) {
        return new AcquireOptions(waitAtMost, ownerInfo, maxHold, lockDelay, revocable, victim, shortest);
    }

    /**
     * Returns a copy with a lock-delay: if the session expires while the lock is held, the lock is not granted again
     * for this duration. The delay gives in-flight requests of the previous holder time to complete or time out. It
     * does not apply if the lock is released, the {@link #withMaxHold maximum hold time} elapses, or the client is
     * closed.
     *
     * <p>The servers enforce the delay for all clients. It is measured from the session expiry with the leader's clock,
     * and restarts after a leader change. During the delay, {@link DLock#inspect} shows the holder without a session.
     *
     * <p>Requires a Latchkey server. With ZooKeeper or {@link ClientOptions.Builder#stockProtocol}, acquisition fails
     * with {@link LockUnavailableException}.
     *
     * @param pause at most 60 seconds, rounded up to milliseconds
     */
    public AcquireOptions withLockDelay(Duration pause) {
        return new AcquireOptions(waitAtMost, ownerInfo, maxHold, pause, revocable, victim, minHold);
    }

    /**
     * Returns a copy that lets other clients request a release, with {@link DLock#requestRelease} or Curator's {@code
     * Revoker}. The holder is notified through {@link LockLease#onRevoke} and decides whether to comply. Any client
     * with write permission on the queue entry can make the request.
     */
    public AcquireOptions withRevocable(boolean mayBeAskedBack) {
        return new AcquireOptions(waitAtMost, ownerInfo, maxHold, lockDelay, mayBeAskedBack, victim, minHold);
    }

    /**
     * Returns a copy whose request the servers may cancel to break a deadlock, which is a cycle of sessions that wait
     * for each other. The request then fails with a {@link LockUnavailableException} that describes the cycle. If
     * several requests in the cycle allow this, only the newest one fails. Has no effect on ZooKeeper servers.
     */
    public AcquireOptions withFailOnDeadlock(boolean fails) {
        return new AcquireOptions(waitAtMost, ownerInfo, maxHold, lockDelay, revocable, fails, minHold);
    }
}
