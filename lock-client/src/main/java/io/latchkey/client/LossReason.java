package io.latchkey.client;

/** Why a lease, a leadership term or the attendance at a double barrier ended. */
public enum LossReason {
    /** The session expired, as reported by a server or because no server responded before the local deadline. */
    SESSION_EXPIRED,
    /** The queue entry was deleted, by an administrator or because the servers expired the session. */
    ENTRY_REMOVED,
    /** The limit set by {@link AcquireOptions#withMaxHold} elapsed. */
    MAX_HOLD,
    /** The leader resigned, its listener threw, or its election was closed. Never reported for a lease. */
    RESIGNED,
    /** The client was closed. */
    CLIENT_CLOSED
}
