package io.latchkey.bench;

/**
 * One feature through one interface, to be timed at two sizes.
 *
 * @param name the interface and the feature, such as {@code http/publish}
 * @param size the usual size
 * @param unit what the size counts
 * @param needed how much longer the job itself takes at ten times the size: 1 or 10
 */
record GrowthCase(String name, int size, String unit, int needed, Setup setup) {
    /** Creates the data and the clients for the fixture's size. */
    interface Setup {
        Operation prepare(GrowthFixture fixture) throws Exception;
    }

    /** The timed work, which is repeated. */
    interface Operation {
        void run() throws Exception;

        /** Prepares the next run, and is not timed. */
        default void reset() throws Exception {}
    }

    /** A job that is the same at any size. */
    static GrowthCase constant(String name, int size, String unit, Setup setup) {
        return new GrowthCase(name, size, unit, 1, setup);
    }

    /** A job that touches every item. */
    static GrowthCase linear(String name, int size, String unit, Setup setup) {
        return new GrowthCase(name, size, unit, 10, setup);
    }
}
