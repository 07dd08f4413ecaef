package io.latchkey.testing.faults.history;

/** How an {@link Operation} ended. */
public enum Outcome {
    OK,
    /** A conditional write was rejected because the register had another version. */
    CONFLICT,
    /** The connection or session was lost. A write may or may not have been committed. */
    UNKNOWN,
    /** The server returned an error that no fault explains, for example that the register does not exist. */
    UNEXPECTED
}
