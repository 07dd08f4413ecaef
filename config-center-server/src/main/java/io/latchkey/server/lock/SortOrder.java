package io.latchkey.server.lock;

/** The sort order of queues. */
public enum SortOrder {
    /** Locks, then elections, then other queues, each by path. */
    NAME,
    /** Longest queue first. */
    WAITING,
    /** Longest current hold first. */
    HELD
}
