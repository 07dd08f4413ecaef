package io.latchkey.zab.sim;

import java.util.List;
import java.util.SplittableRandom;

/**
 * The random stream of one component of a run. Each component has its own, so that removing clients or faults does not
 * change the choices of the rest. That makes it possible to shrink a failing seed.
 */
final class SimRandom {
    /** The component that owns a stream. */
    enum Of {
        SHAPE,
        FAULTS,
        FAULT,
        CALM,
        SNAPSHOTS,
        NODE,
        DISK,
        NETWORK,
        CLIENT,
        READER,
        SECTORS,
        VERSIONS,
        UPGRADES,
        RECURSIVE,
        LOCKS,
        LOSSES,
        LIMITS,
        EVENT_LOOPS,
        WORKLOADS
    }

    private final SplittableRandom random;

    private SimRandom(long seed) {
        random = new SplittableRandom(seed);
    }

    /**
     * @param seed the run's seed
     * @param number distinguishes components of the same kind
     */
    static SimRandom of(long seed, Of part, long number) {
        // hash the seed first, because seeds that differ by a constant would give the same stream, shifted
        long partSeed = new SplittableRandom(seed ^ (part.ordinal() + 1) * 0x5851_f42d_4c95_7f2dL).nextLong();
        return new SimRandom(new SplittableRandom(partSeed ^ number * 0x2545_f491_4f6c_dd1dL).nextLong());
    }

    /** Returns a uniform value from 0 to {@code bound} - 1. */
    int below(int bound) {
        return random.nextInt(bound);
    }

    /** Returns true with probability 1 / {@code n}. */
    boolean oneIn(int n) {
        return random.nextInt(n) == 0;
    }

    /** Returns a uniform value from {@code min} to {@code max}, inclusive. */
    int between(int min, int max) {
        return min + random.nextInt(max - min + 1);
    }

    <T> T of(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    long next() {
        return random.nextLong();
    }
}
