package io.latchkey.server.backup;

/** Receives progress reports from long-running work. */
@FunctionalInterface
public interface ProgressListener {
    /** The number of znodes between reports. */
    int STEP = 100_000;

    /** @param line a human-readable message */
    void report(String line);

    /** Reports a count once every {@link #STEP} znodes. */
    default void reportCount(String what, long done) {
        if (done % STEP == 0) {
            report(String.format("%s %,d znodes", what, done));
        }
    }
}
