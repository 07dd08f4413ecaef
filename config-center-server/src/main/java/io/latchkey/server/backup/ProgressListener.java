package io.latchkey.server.backup;

/** Receives progress reports from long-running work. */
@FunctionalInterface
public interface ProgressListener {
    /** The number of znodes between reports. */
    int STEP = 100_000;

    /** @param line a human-readable message */
    void tell(String line);

    /** Reports a count once every {@link #STEP} znodes. */
    default void count(String what, long done) {
        if (done % STEP == 0) {
            tell(String.format("%s %,d znodes", what, done));
        }
    }
}
