package io.latchkey.zab.sim;

/**
 * How fast a client takes what its server has for it. Most take it as it comes; of the others, which are in a part of
 * the runs, each lets every frame wait, some for long. When the faults are over all are quick.
 */
final class Reading {
    private static final long OF_ALL = -1;

    private final Dice dice;
    private boolean slow;

    private Reading(Dice dice, boolean slow) {
        this.dice = dice;
        this.slow = slow;
    }

    /** @param client its number */
    static Reading of(Simulation sim, int client) {
        long seed = sim.setup().seed();
        Dice dice = Dice.of(seed, Dice.Of.READER, client);
        return new Reading(dice, Dice.of(seed, Dice.Of.READER, OF_ALL).oneIn(4) && dice.oneIn(2));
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
