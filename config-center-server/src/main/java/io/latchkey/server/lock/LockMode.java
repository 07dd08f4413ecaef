package io.latchkey.server.lock;

/** Whether other clients may hold the lock at the same time. */
public enum LockMode {
    MUTEX,
    READER,
    WRITER,
    /** A permit of a semaphore, or a request for permits. */
    PERMIT,
    /** The tombstone of a former holder, which blocks the lock for its lock-delay or minimum hold. */
    DELAY
}
