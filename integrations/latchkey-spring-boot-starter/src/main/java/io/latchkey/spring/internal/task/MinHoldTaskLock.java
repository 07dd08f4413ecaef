package io.latchkey.spring.internal.task;

import io.latchkey.client.FencingToken;
import io.latchkey.client.LockLease;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** An ordinary lock whose minimum hold is {@code lockAtMostFor} while the task runs, and then {@code lockAtLeastFor}. */
final class MinHoldTaskLock implements TaskLock {
    private static final Duration LONGEST = Duration.ofDays(3650);

    private final LockLease lease;
    private final long requestedNanos;

    /** The time from the request to the last extension. */
    private volatile Duration extendedAfter = Duration.ZERO;

    MinHoldTaskLock(LockLease lease, long requestedNanos) {
        this.lease = lease;
        this.requestedNanos = requestedNanos;
    }

    @Override
    public FencingToken token() {
        return lease.token();
    }

    @Override
    public CompletionStage<Boolean> extend(Duration atMost) {
        extendedAfter = Duration.ofNanos(System.nanoTime() - requestedNanos);
        return lease.changeHoldAsync(fromGrant(atMost), fromGrant(atMost));
    }

    @Override
    public CompletionStage<Boolean> release(Duration atLeast) {
        return lease.changeHoldAsync(atLeast.isZero() ? atLeast : fromGrant(atLeast), LONGEST)
                .thenCombine(lease.releaseAsync(), Boolean::logicalOr);
    }

    private Duration fromGrant(Duration fromExtension) {
        Duration total = extendedAfter.plus(fromExtension);
        return total.compareTo(LONGEST) < 0 ? total : LONGEST;
    }
}
