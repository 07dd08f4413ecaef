package io.latchkey.zab.core;

/** Invariants that stay on in production. Not for mistakes that a user or the network can make. */
public final class Invariants {
    private Invariants() {}

    /**
     * @param invariant what must be true, in words
     * @throws InvariantViolationError if it is not
     */
    public static void that(boolean holds, String invariant) {
        if (!holds) {
            throw new InvariantViolationError(invariant);
        }
    }
}
