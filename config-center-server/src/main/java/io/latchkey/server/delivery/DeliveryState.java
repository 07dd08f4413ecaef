package io.latchkey.server.delivery;

/** The delivery status at one client. If several apply, the first takes precedence. */
public enum DeliveryState {
    OFFLINE,
    PENDING,
    REFUSED,
    /** The value takes effect after a restart. */
    RESTART,
    /** Another property source takes precedence. */
    OVERRIDDEN,
    /** The client has a different value from a gray release. */
    GRAY,
    /** The value is bound, but something built from the previous value may still be in use. */
    UNCONFIRMED,
    APPLIED
}
