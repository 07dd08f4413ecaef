package io.latchkey.server.backup;

/** Is told how far long work is. */
@FunctionalInterface
public interface ProgressListener {
    /** The progress is told after each of so many znodes. */
    int STEP = 100_000;

    /** @param line for people */
    void tell(String line);

    /** Tells only every {@link #STEP} znodes. */
    default void count(String what, long done) {
        if (done % STEP == 0) {
            tell(String.format("%s %,d znodes", what, done));
        }
    }
}
