package io.latchkey.server.lock;

import io.latchkey.server.lock.history.Hold;

/** How a hold ended. */
public enum ReleaseCause {
    /** The owning session deleted the entry, or an HTTP client deleted its lease. */
    RELEASED(Hold.Outcome.RELEASED),
    /** The owning session deleted the entry after marking it as having reached its maximum hold time. */
    MAX_HOLD(Hold.Outcome.MAX_HOLD),
    /** The holder closed its session. */
    SESSION_CLOSED(Hold.Outcome.SESSION_CLOSED),
    /** The session timed out, was given up by its client or revoked, or was ended by an administrator. */
    SESSION_EXPIRED(Hold.Outcome.SESSION_EXPIRED),
    /** An administrator force-released the entry with Latchkey's own command. */
    FORCED(Hold.Outcome.FORCED),
    /** Another session deleted the entry. */
    REMOVED(Hold.Outcome.REMOVED);

    final Hold.Outcome outcome;

    ReleaseCause(Hold.Outcome outcome) {
        this.outcome = outcome;
    }
}
