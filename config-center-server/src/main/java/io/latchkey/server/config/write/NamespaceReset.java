package io.latchkey.server.config.write;

/**
 * A change that replaces the state of a namespace as a whole. Its rollouts and schedules were requested against the
 * earlier state, so they end in the same transaction.
 */
public enum NamespaceReset {
    /** All keys are restored to a point in time. */
    RESTORED,
    DELETED,
    /** Its deletion is undone. */
    UNDELETED
}
