package io.latchkey.zab.testing;

import java.lang.reflect.Method;
import java.util.stream.LongStream;
import org.junit.jupiter.api.TestInfo;

/** An inclusive range of seeds for a randomized test. */
public record Seeds(long first, long last) {
    /** Above the fixed seeds, so that a long test adds coverage even without {@code test.seed}. */
    private static final long DEFAULT_FIRST = 1_000_000;

    /** One run of a randomized test. */
    public interface Check {
        void run(long seed) throws Exception;
    }

    public Seeds {
        if (last < first) {
            throw new IllegalArgumentException("the last seed must be at least " + first + ", but is " + last);
        }
    }

    /**
     * Returns the seeds of a long test. They start at the system property {@code test.seed}, which {@code bin/test
     * --long} chooses at random. {@code -Dseeds=17} or {@code -Dseeds=1-1000} replaces them.
     */
    public static Seeds forLongRun(int count) {
        long first = Long.getLong("test.seed", DEFAULT_FIRST);
        return new Seeds(first, first + count - 1).overriddenBy("seeds");
    }

    /** Returns the seed or the range {@code FIRST-LAST} in a system property, or this range if it is not set. */
    public Seeds overriddenBy(String property) {
        String value = System.getProperty(property);
        if (value == null) {
            return this;
        }
        String[] bounds = value.split("-", 2);
        return new Seeds(Long.parseLong(bounds[0]), Long.parseLong(bounds[bounds.length - 1]));
    }

    /** Returns the command that replays one seed of a test that uses {@link #forLongRun}. */
    public static String replay(Method test, long seed) {
        return "bin/test " + test.getDeclaringClass().getSimpleName() + "#" + test.getName() + " -Dseeds=" + seed;
    }

    static AssertionError failure(Method test, long seed, Throwable cause) {
        return new AssertionError("seed " + seed + " failed; replay: " + replay(test, seed) + "\n" + cause, cause);
    }

    public long count() {
        return last - first + 1;
    }

    public LongStream stream() {
        return LongStream.rangeClosed(first, last);
    }

    /** Runs the seeds in order. The first failure ends the run, and reports its seed and the replay command. */
    public void check(TestInfo test, Check check) {
        for (long seed = first; seed <= last; seed++) {
            try {
                check.run(seed);
            } catch (Exception | Error e) {
                throw failure(test.getTestMethod().orElseThrow(), seed, e);
            }
        }
    }
}
