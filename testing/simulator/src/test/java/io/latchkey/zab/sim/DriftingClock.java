package io.latchkey.zab.sim;

/** A process's monotonic clock, with an arbitrary origin and up to 1% drift. */
final class DriftingClock {
    private static final int PPM_MAX = 10_000;

    private final SimClock clock;
    private final long startUs;
    private final int ppm;

    DriftingClock(SimClock clock, SimRandom random) {
        this.clock = clock;
        startUs = random.below(1 << 30);
        ppm = random.between(-PPM_MAX, PPM_MAX);
    }

    long nowUs() {
        return startUs + clock.nowMs() * 1_000 + clock.nowMs() * ppm / 1_000;
    }
}
