package io.latchkey.client;

import java.time.Duration;
import java.util.Map;

/**
 * Statistics of a client's locks and semaphores, excluding elections. Totals are counted since the client was opened.
 *
 * @param held the number currently held. Each lock of a multi-lock is counted, and permits acquired together count as
 *     one.
 * @param waiting the number of waiting requests
 * @param granted the total number of grants
 * @param waited the total wait time of these grants
 * @param lost the total number of lost leases, by reason
 */
public record LockUsage(int held, int waiting, long granted, Duration waited, Map<LossReason, Long> lost) {
    public LockUsage {
        lost = Map.copyOf(lost);
    }

    /** Returns the statistics of an unused client. */
    public static LockUsage none() {
        return new LockUsage(0, 0, 0, Duration.ZERO, Map.of());
    }

    /** Returns the number of leases lost for the given reason. */
    public long lost(LossReason reason) {
        return lost.getOrDefault(reason, 0L);
    }
}
