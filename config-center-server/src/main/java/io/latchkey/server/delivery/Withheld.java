package io.latchkey.server.delivery;

/** Why a subscriber receives no values: it would treat keys as deleted that no user has deleted. */
public enum Withheld {
    /** The subscriber may read nothing, or may not read a key that it holds. */
    DENIED,
    /** The cluster has no trace of a key that the subscriber holds. */
    DATA_LOST
}
