package io.latchkey.zab.sim;

/**
 * The server limits of one run. Some seeds make them so small that the workload reaches them.
 *
 * @param pendingMax the capacity of the engine's inbox
 * @param queuedRequestsMax the outstanding requests per connection
 * @param dataBytesMax the memory limit of the tree
 * @param loops the number of event loops of the client port
 * @param loopLagMs the maximum delay before an event loop runs a task
 */
record Limits(int pendingMax, int queuedRequestsMax, long dataBytesMax, int loops, int loopLagMs) {
    static Limits of(long seed) {
        SimRandom random = SimRandom.of(seed, SimRandom.Of.LIMITS, 0);
        return new Limits(
                random.oneIn(8) ? random.between(4, 12) : 10_000,
                random.oneIn(8) ? random.between(1, 4) : 1_000,
                random.oneIn(10) ? random.between(100, 200) << 10 : Long.MAX_VALUE,
                random.oneIn(4) ? 2 : 1,
                random.oneIn(4) ? random.between(1, 10) : 0);
    }

    boolean hasDataLimit() {
        return dataBytesMax != Long.MAX_VALUE;
    }
}
