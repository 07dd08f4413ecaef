package io.latchkey.testing.faults.injection;

import java.time.Duration;
import java.util.Locale;
import java.util.Random;

/** A group of faults with the same mechanism, and the range of their durations. */
public enum FaultKind {
    KILL(300, 3_000),
    PAUSE(1_000, 5_000),
    /** Long enough for an election, and often for a lock holder's session to expire. */
    PARTITION(2_500, 7_000),
    POWER(300, 2_000);

    private final int minMs;
    private final int maxMs;

    FaultKind(int minMs, int maxMs) {
        this.minMs = minMs;
        this.maxMs = maxMs;
    }

    Duration randomDuration(Random random) {
        return Duration.ofMillis(random.nextInt(minMs, maxMs));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
