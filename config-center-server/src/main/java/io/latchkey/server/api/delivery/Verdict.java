package io.latchkey.server.api.delivery;

import java.util.Locale;

/** Whether a change is in effect. The CLI and the admin UI only display this decision. */
public enum Verdict {
    /** Every instance uses the change, and there is at least one. */
    APPLIED,
    /** Every connected instance uses the change. The others are probably no longer running. */
    APPLIED_WHERE_CONNECTED,
    /** An instance has not acknowledged the change, is denied, or may be about to reconnect. */
    PENDING,
    /** An instance may still use something built from the previous value, and can confirm the change later. */
    UNCONFIRMED,
    /** An instance rejects the change, needs a restart, or uses another value. */
    NOT_APPLIED,
    NO_INSTANCES,
    /** One of the keys has changed again. */
    SUPERSEDED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
