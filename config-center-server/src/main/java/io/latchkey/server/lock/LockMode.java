package io.latchkey.server.lock;

/** Whether other clients may hold the lock at the same time. */
public enum LockMode {
    MUTEX,
    READER,
    WRITER,
    /** The tombstone of a lost holder, which blocks the lock for the lock-delay. */
    DELAY
}
