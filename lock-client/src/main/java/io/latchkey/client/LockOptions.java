package io.latchkey.client;

import io.latchkey.protocol.MinHoldRequest;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@link AcquireOptions} with the further options of a {@link DLock}. Start with {@code AcquireOptions}, and chain the
 * {@code with} methods in any order. Immutable.
 */
public final class LockOptions {
    private static final Duration MIN_HOLD_MAX = Duration.ofMillis(MinHoldRequest.MS_MAX);

    private final AcquireOptions base;
    private final Duration minHold;

    LockOptions(AcquireOptions base, Duration minHold) {
        if (minHold.isNegative() || minHold.compareTo(MIN_HOLD_MAX) > 0) {
            throw new IllegalArgumentException(
                    "the minimum hold must be between 0 and " + MIN_HOLD_MAX.toDays() + " days, but is " + minHold);
        }
        this.base = base;
        this.minHold = minHold;
    }

    /** Returns the options that locks share with semaphores and multi-locks. */
    public AcquireOptions base() {
        return base;
    }

    /** Returns the minimum hold, or zero for none. */
    public Duration minHold() {
        return minHold;
    }

    /** Returns a copy as {@link AcquireOptions#withMinHold} does. */
    public LockOptions withMinHold(Duration shortest) {
        return new LockOptions(base, shortest);
    }

    /** Returns a copy as {@link AcquireOptions#withWaitAtMost} does. */
    public LockOptions withWaitAtMost(@Nullable Duration longest) {
        return new LockOptions(base.withWaitAtMost(longest), minHold);
    }

    /** Returns a copy as {@link AcquireOptions#withOwnerInfo} does. */
    public LockOptions withOwnerInfo(String info) {
        return new LockOptions(base.withOwnerInfo(info), minHold);
    }

    /** Returns a copy as {@link AcquireOptions#withMaxHold} does. */
    public LockOptions withMaxHold(Duration longest) {
        return new LockOptions(base.withMaxHold(longest), minHold);
    }

    /** Returns a copy as {@link AcquireOptions#withLockDelay} does. */
    public LockOptions withLockDelay(Duration pause) {
        return new LockOptions(base.withLockDelay(pause), minHold);
    }

    /** Returns a copy as {@link AcquireOptions#withRevocable} does. */
    public LockOptions withRevocable(boolean revocable) {
        return new LockOptions(base.withRevocable(revocable), minHold);
    }

    /** Returns a copy as {@link AcquireOptions#withFailOnDeadlock} does. */
    public LockOptions withFailOnDeadlock(boolean fails) {
        return new LockOptions(base.withFailOnDeadlock(fails), minHold);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LockOptions that && base.equals(that.base) && minHold.equals(that.minHold);
    }

    @Override
    public int hashCode() {
        return Objects.hash(base, minHold);
    }

    @Override
    public String toString() {
        return "LockOptions[" + base + ", minHold=" + minHold + "]";
    }
}
