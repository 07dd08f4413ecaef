package io.latchkey.zab.core;

/** Thrown when an invariant is violated. The server must stop before it sends an incorrect message. */
public final class InvariantViolationError extends Error {
    private static final long serialVersionUID = 1;

    public InvariantViolationError(String invariant) {
        super(invariant);
    }
}
