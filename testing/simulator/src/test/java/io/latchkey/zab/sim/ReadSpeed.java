package io.latchkey.zab.sim;

/**
 * How fast a client takes what its server has for it. Most take it as it comes; of the others, which are in a part of
 * the runs, each lets every frame wait, some for long. When the faults are over all are quick.
 */
final class ReadSpeed {
    private static final long OF_ALL = -1;

    private final SimRandom dice;
    private boolean slow;

    private ReadSpeed(SimRandom dice, boolean slow) {
        this.dice = dice;
        this.slow = slow;
    }

    /** @param client its number */
    static ReadSpeed of(Simulation sim, int client) {
        long seed = sim.setup().seed();
        SimRandom dice = SimRandom.of(seed, SimRandom.Of.READER, client);
        return new ReadSpeed(
                dice, SimRandom.of(seed, SimRandom.Of.READER, OF_ALL).oneIn(4) && dice.oneIn(2));
    }

    boolean isSlow() {
        return slow;
    }

    /** How long the next frame waits. */
    int waitMs() {
        return dice.oneIn(12) ? dice.between(200, 2_000) : dice.between(1, 100);
    }

    void hurry() {
        slow = false;
    }
}
