package io.latchkey.zab.tree;

/**
 * Thrown when a transaction does not apply to the tree, or the digest differs from the leader's. The replica must stop
 * serving and resynchronize.
 */
public final class InconsistentStateException extends Error {
    private static final long serialVersionUID = 1;

    public InconsistentStateException(String message) {
        super(message);
    }
}
