package io.latchkey.zab.sim;

/** A process's monotonic clock: up to one in a hundred too fast or too slow, and of its own beginning. */
final class DriftingClock {
    private static final int PPM_MAX = 10_000;

    private final SimClock clock;
    private final long startUs;
    private final int ppm;

    DriftingClock(SimClock clock, SimRandom dice) {
        this.clock = clock;
        startUs = dice.below(1 << 30);
        ppm = dice.between(-PPM_MAX, PPM_MAX);
    }

    long nowUs() {
        return startUs + clock.nowMs() * 1_000 + clock.nowMs() * ppm / 1_000;
    }
}
