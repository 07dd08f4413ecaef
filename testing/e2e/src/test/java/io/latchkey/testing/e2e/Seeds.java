package io.latchkey.testing.e2e;

import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** The seeds of randomized tests. Unlike dynamic tests, the invocations of a parameterized test each have a timeout. */
final class Seeds {
    private Seeds() {}

    /** Returns the new seed that {@code bin/test --long} passes, or a fixed one in the other tiers. */
    static long first() {
        return Long.getLong("test.seed", 1);
    }

    /** Returns the seeds in the system property, such as {@code 1-5,17}, or {@code count} seeds from {@link #first}. */
    static LongStream of(String property, int count) {
        String ranges = System.getProperty(property);
        if (ranges == null) {
            return LongStream.range(first(), first() + count);
        }
        return Stream.of(ranges.split(",", -1))
                .map(range -> range.split("-", 2))
                .flatMapToLong(
                        ends -> LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])));
    }

    /**
     * Runs a test and adds the seed to its failure, which may come from a helper that does not know the seed.
     *
     * @param property the system property that selects this seed
     */
    static void run(String property, long seed, Executable test) {
        try {
            test.execute();
        } catch (Throwable failure) {
            throw new AssertionError(
                    "seed %d failed; replay it with -D%s=%d: %s".formatted(seed, property, seed, failure), failure);
        }
    }
}
