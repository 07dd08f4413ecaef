package io.latchkey.zab.sim;

/**
 * How fast a client reads from its connection. Most read immediately. Some runs have slow readers, which delay every
 * frame, sometimes for long. After the fault phase, all clients are fast.
 */
final class ReadSpeed {
    private static final long SHARED_STREAM = -1;

    private final SimRandom random;
    private boolean slow;

    private ReadSpeed(SimRandom random, boolean slow) {
        this.random = random;
        this.slow = slow;
    }

    /**
     * @param client the client's number
     */
    static ReadSpeed of(Simulation sim, int client) {
        long seed = sim.setup().seed();
        SimRandom random = SimRandom.of(seed, SimRandom.Of.READER, client);
        return new ReadSpeed(
                random, SimRandom.of(seed, SimRandom.Of.READER, SHARED_STREAM).oneIn(4) && random.oneIn(2));
    }

    boolean isSlow() {
        return slow;
    }

    /** Returns the delay before the next frame is read. */
    int waitMs() {
        return random.oneIn(12) ? random.between(200, 2_000) : random.between(1, 100);
    }

    void hurry() {
        slow = false;
    }
}
