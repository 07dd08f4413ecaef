package io.latchkey.zab.sim;

/** The timing of a server's ticks, with jitter and up to 1% drift. */
final class DriftingTicks {
    private static final int DRIFT_MAX_US = SimNode.TICK_MS * 10;
    private static final int JITTER_MAX_MS = 2;

    private final SimRandom random;
    private final long tickUs;
    private long dueUs;

    DriftingTicks(SimRandom random) {
        this.random = random;
        tickUs = SimNode.TICK_MS * 1_000L + random.between(-DRIFT_MAX_US, DRIFT_MAX_US);
    }

    /** Returns the shortest time in which any server can count this many milliseconds in ticks. */
    static int shortestMs(int nominalMs) {
        int tickUs = SimNode.TICK_MS * 1_000;
        return (int) ((long) nominalMs * (tickUs - DRIFT_MAX_US) / tickUs);
    }

    /** Returns the earliest time of a future tick, where 1 is the one that is scheduled. */
    long earliestMs(long tick) {
        return (dueUs + (tick - 1) * tickUs) / 1_000 - JITTER_MAX_MS;
    }

    void start(long nowMs) {
        dueUs = nowMs * 1_000;
    }

    /** Returns the delay until the next tick. */
    long delayMs(long nowMs) {
        dueUs += tickUs;
        return Math.max(1, dueUs / 1_000 + random.between(-JITTER_MAX_MS, JITTER_MAX_MS) - nowMs);
    }
}
