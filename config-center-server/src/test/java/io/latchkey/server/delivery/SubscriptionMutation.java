package io.latchkey.server.delivery;

/** Bugs that are injected into subscriptions, to prove that the simulated subscriber detects them. */
enum SubscriptionMutation {
    NONE,
    /** The missed changes lack the oldest one. */
    HISTORY_INCOMPLETE,
    /** The missed changes are read from the newest tree instead of the tree that the subscriber catches up to. */
    HISTORY_TOO_NEW,
    /** A server completes a sync without contacting its leader. */
    SYNC_WITHOUT_LEADER,
    /** Subscriptions are not notified that their server has missed transactions. */
    LOSS_NOT_REPORTED,
    /** A transaction is dispatched twice. */
    DISPATCHED_TWICE,
    /** A slow subscriber is sent changes although its buffer is full. */
    BACKPRESSURE_IGNORED,
    /** A subscriber exposes its values before it has received all of them. */
    PARTIAL_STATE_EXPOSED,
    /** A backup is restored without a restore marker. */
    RESTORED_WITHOUT_MARKER
}
