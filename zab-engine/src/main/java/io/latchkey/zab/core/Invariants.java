package io.latchkey.zab.core;

/** Invariant checks that stay enabled in production. Not for validating user or network input. */
public final class Invariants {
    private Invariants() {}

    /**
     * @param invariant a description of the condition
     * @throws InvariantViolationError if the condition is false
     */
    public static void that(boolean holds, String invariant) {
        if (!holds) {
            throw new InvariantViolationError(invariant);
        }
    }
}
