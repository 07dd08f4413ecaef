package io.latchkey.server.lock;

/** How a hold ended. */
public enum ReleaseCause {
    /** The owning session deleted the entry. */
    RELEASED,
    /** The owning session deleted the entry after marking it as having reached its maximum hold time. */
    MAX_HOLD,
    /** The session was closed. */
    SESSION_CLOSED,
    /** The session expired. */
    SESSION_EXPIRED,
    /** An administrator force-released the entry with Latchkey's own command. */
    FORCED,
    /** Another session deleted the entry. */
    REMOVED
}
