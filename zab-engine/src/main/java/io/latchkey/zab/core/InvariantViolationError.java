package io.latchkey.zab.core;

/** Something that must always hold does not: this server has to stop before it says anything wrong. */
public final class InvariantViolationError extends Error {
    private static final long serialVersionUID = 1;

    public InvariantViolationError(String invariant) {
        super(invariant);
    }
}
