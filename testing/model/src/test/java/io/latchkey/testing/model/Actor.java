package io.latchkey.testing.model;

import java.util.Locale;

/** The identities of a run. Each has a dedicated role, which operations change. */
enum Actor {
    /** The administrator, whose permissions never change. */
    ANN,
    BOB,
    CAL,
    EVE,
    /** An application token that {@link #ANN} creates, and is accountable for. */
    BOT;

    String userName() {
        return name().toLowerCase(Locale.ROOT);
    }

    Actor person() {
        return this == BOT ? ANN : this;
    }
}
