package io.latchkey.zab.sim;

import java.util.SplittableRandom;

/**
 * The parameters of one run. The same setup always produces the same run.
 *
 * @param nodes the initial number of voters
 * @param observers the number of non-voting servers
 */
record Setup(long seed, int nodes, int observers, FaultProfile profile) {
    private static final int[] SIZES = {1, 3, 3, 3, 3, 3, 3, 5, 5, 5};

    Setup(long seed, int nodes, FaultProfile profile) {
        this(seed, nodes, 0, profile);
    }

    /** Derives the size (one, three or five voters, or five with two observers) and the fault profile from the seed. */
    static Setup of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int nodes = SIZES[random.nextInt(SIZES.length)];
        int observers = nodes == 5 && random.nextInt(3) == 0 ? 2 : 0;
        FaultProfile profile =
                random.nextInt(2) == 0 ? FaultProfile.MIXED : FaultProfile.values()[random.nextInt(FaultProfile.COUNT)];
        return new Setup(seed, nodes, observers, profile);
    }

    Setup withSeed(long other) {
        return new Setup(other, nodes, observers, profile);
    }

    /** @param count 1, 3, 5, or 7 for five and two observers */
    Setup withNodes(int count) {
        return count == 7 ? new Setup(seed, 5, 2, profile) : new Setup(seed, count, 0, profile);
    }

    Setup withProfile(FaultProfile other) {
        return new Setup(seed, nodes, observers, other);
    }

    /** Returns the number of voters and observers. */
    int size() {
        return nodes + observers;
    }

    /** Returns the command that replays this run. */
    String replay() {
        Setup drawn = of(seed);
        return "bin/latchkey-sim --seed " + seed + (size() == drawn.size() ? "" : " --nodes " + size())
                + (profile == drawn.profile ? "" : " --profile " + profile.option());
    }

    @Override
    public String toString() {
        return "seed " + seed + ", " + nodes + " nodes, " + (observers == 0 ? "" : observers + " observers, ")
                + profile.option() + " faults";
    }
}
