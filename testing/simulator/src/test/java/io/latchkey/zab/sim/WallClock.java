package io.latchkey.zab.sim;

/** One server's wall clock, which is off by up to two days and is occasionally stepped. */
final class WallClock {
    private static final int OFFSET_MAX_MS = 2 * 86_400_000;

    private final SimClock clock;
    private final long offsetMs;
    private long steppedMs;

    WallClock(SimClock clock, SimRandom random) {
        this.clock = clock;
        offsetMs = 4L * OFFSET_MAX_MS + random.below(OFFSET_MAX_MS);
    }

    long nowMs() {
        return clock.nowMs() + offsetMs + steppedMs;
    }

    /** Returns the sum of all steps. */
    long steppedMs() {
        return steppedMs;
    }

    void step(int ms) {
        steppedMs += ms;
    }
}
